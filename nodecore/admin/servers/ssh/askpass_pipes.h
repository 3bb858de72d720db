// SPDX-License-Identifier: GPL-3.0-or-later
// Carries the questions of one login from ssh to this process, and the answers back.
//
// ssh starts the program SSH_ASKPASS for each question, and reads the answer from its output. Here that
// program is a script that uses two named pipes and only the shell's built-in commands. So a secret stands in
// no command line, environment or file.
#pragma once

#include <QString>

#include <chrono>
#include <optional>

namespace ringmaster {

struct SshPrompt {
    QString text;
    qint64 process = 0; // the ssh that asks; each jump host has its own
    bool isOfJumpHost = false;
    bool isNotice = false; // such as "touch your security key"; it takes no answer
};

class AskpassPipes {
public:
    // The program for SSH_ASKPASS. It finds the pipes through RINGMASTER_ASKPASS_PIPES, which is `path`.
    static QString script();

    // Makes two pipes whose names begin with `path`. The destructor removes them.
    explicit AskpassPipes(QString path);
    ~AskpassPipes();
    Q_DISABLE_COPY_MOVE(AskpassPipes)

    bool isOpen() const { return m_questions >= 0 && m_answers >= 0; }
    // Waits up to `longest`.
    std::optional<SshPrompt> nextPrompt(std::chrono::milliseconds longest);
    // ssh reads only the first line, and at most 1023 bytes.
    void answer(const QString& text) const;

private:
    QString m_path;
    int m_questions;
    int m_answers;
    QByteArray m_unread;
};

} // namespace ringmaster
