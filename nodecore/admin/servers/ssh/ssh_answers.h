// SPDX-License-Identifier: GPL-3.0-or-later
// Answers the questions of all logins of one SshShell: from memory, or by asking the user, one question at a
// time. Thread-safe.
//
// A password is repeated only to the server or jump host that it was typed for; a passphrase serves all
// logins. One-time codes are not kept.
#pragma once

#include "nodecore/admin/servers/ssh/askpass_pipes.h"
#include "nodecore/admin/servers/ssh/ssh_shell.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QSet>

#include <condition_variable>
#include <mutex>

namespace ringmaster {

// One login's part of the conversation.
struct SshDialogue {
    QString server;
    QString proxy;                  // how the server is reached; equal for servers behind one jump host
    qint64 process = 0;             // that has asked last
    QHash<QString, int> given = {}; // by topic: the serial number of the last answer to that process
    QString lastTopic = {};
    bool hasSkippedKey = false; // nobody could be asked for a key's passphrase
};

class SshAnswers {
public:
    SshAnswers(SshAsker ask, SshTeller tell);

    // Blocks while the user is asked. After an error the login must end without an answer.
    [[nodiscard]] Result<QString> answer(SshDialogue& dialogue, const SshPrompt& prompt,
                                         const std::stop_token& stop);

    // Shows the notice, unless one with this text was shown before.
    void tell(const SshNotice& notice);

    // Call one of these at the end of each login.
    void noteEnd(const SshDialogue& dialogue);
    void noteRefusal(const SshDialogue& dialogue, const Error& error);
    // True for a minute after a login that the server has refused or the user has declined.
    bool isPaused(const QString& server);

private:
    struct Answer {
        QString text;
        int serial = 0;
        // Other logins wait while the first one tries a secret, so that a typing error is one failed login.
        QDeadlineTimer trial;
    };
    struct Pause {
        Error reason;
        QDeadlineTimer end;
    };

    // These require m_mutex.
    void endTrial(const SshDialogue& dialogue);
    void forgetGiven(const SshDialogue& dialogue, const QString& topic);
    std::optional<Error> reasonNotToAsk(const SshDialogue& dialogue, const QString& topic) const;
    Result<QString> askUser(std::unique_lock<std::mutex>& lock, SshDialogue& dialogue,
                            const SshQuestion& question, const std::stop_token& stop);

    const SshAsker m_ask;
    const SshTeller m_tell;
    std::mutex m_mutex; // guards the rest
    std::condition_variable_any m_changed;
    bool m_isAsking = false;
    int m_serials = 0;
    QHash<QString, Answer> m_answers;          // by topic
    QHash<QString, QDeadlineTimer> m_declined; // by topic
    QHash<QString, Pause> m_pauses;            // by server
    QSet<QString> m_told;
};

} // namespace ringmaster
