// SPDX-License-Identifier: GPL-3.0-or-later
// The one way in which the window writes a person's keys; tests/repo/tidy refuses any other. GUI thread.
//
// On a cluster that is marked as production, the writer asks before a write that costs data, as WriteWords
// decides. A declined write fails with an error that says so. The writer reports each write that has
// succeeded, and can undo the latest ones.
//
// Callbacks behave like those of NodeClient. A client or a port must outlive the context of its call.
#pragma once

#include "nodecore/client/undo.h"
#include "ui/session/key_value_port.h"
#include "ui/session/writes/undo_step.h"
#include "ui/session/writes/write_words.h"

#include <QElapsedTimer>
#include <QObject>

#include <functional>

namespace ringmaster {

class Session;
class UserPort;

class KeyWriter : public QObject {
    Q_OBJECT
public:
    static constexpr qsizetype mostUndos = 32;

    // session: must outlive the writer.
    explicit KeyWriter(Session& session);

    // client: whose write it is, for the journal; may be null.
    [[nodiscard]] PendingCall write(KeyValuePort& port, const WriteOrder& order,
                                    ClientCallback<ClientValue> done, const UserPort* client = nullptr);
    // Deletes what the order's context covers.
    [[nodiscard]] PendingCall remove(const WriteOrder& order, ClientCallback<ClientValue> done);
    void save(const KeyEdit& edit, QObject* context, ClientCallback<KeyEditOutcome> done);
    // Writes an earlier value again; see writeUndo().
    void restore(const Key& key, const KeyPast& past, const ClientVersion& earlier, QObject* context,
                 ClientCallback<ClientValue> done);
    // Sends the update once. If its outcome is unknown, the error first says what another attempt would do.
    // Digits that are put into a field with a number stay a number.
    void update(NodeClient& client, const UpdateOrder& order, QObject* context,
                ClientCallback<ClientValue> done);
    // Adds to a strict key; see NodeClient::increment().
    void increment(NodeClient& client, const Key& key, qint64 by, std::chrono::seconds ttl,
                   const ClientOptions& options, QObject* context, ClientCallback<ClientValue> done);

    // For a job on many keys, which shows its own report. Calls `begin` at once, or after the user has
    // agreed.
    void permitJob(const WriteQuestion& question, QObject* context, const std::function<void()>& begin);
    // The same for the undo of a write with this report.
    void permitUndo(const QString& report, QObject* context, const std::function<void()>& begin);
    // Reports a job that has ended. From now on, an earlier job has no undo. undo: may be empty.
    void reportJob(const QString& report, const std::function<void()>& undo);
    // Makes `undo` the latest undo, in place of that of an earlier job. An empty function only removes that.
    void setUndoOfJob(const QString& report, const std::function<void()>& undo);

    // Takes back the latest write, and then the one before it.
    void undo();
    // Call this when the remembered values belong to another cluster or user.
    void forgetUndos();

Q_SIGNALS:
    // The receiver asks the user, and calls `answer` once. Without a receiver, the write is never sent.
    void consentNeeded(const ringmaster::WriteQuestion& question, const std::function<void(bool)>& answer);
    void wrote(const QString& report, bool canUndo);
    // The write that wrote() has reported last is no longer the one that undo() takes back.
    void undoWithdrawn();
    void undoFailed(const QString& problem);
    void keyRestored(const ringmaster::Key& key); // by an undo

private:
    struct Undo {
        QString report;
        QList<UndoStep> steps = {};     // that are left, in their order
        std::function<void()> job = {}; // in place of steps; with neither, the write has no undo
        QString coordinator = {};
        QElapsedTimer age = {};
    };
    using Send = std::function<void(const ClientCallback<ClientValue>&)>;

    void ask(const WriteQuestion& question, QObject* context, const std::function<void()>& agreed,
             const std::function<void(const ClientError&)>& declined);
    void replace(const KeyReplacement& change, QObject* context, const Send& send,
                 ClientCallback<ClientValue> done);
    void sendUpdate(NodeClient& client, const KeyUpdate& change, QObject* context,
                    ClientCallback<ClientValue> done);
    void remember(const QString& report, const QList<UndoStep>& steps, const ClientValue& answer);
    void push(Undo undo);
    void continueUndo(Undo undo);
    NodeClient& clientOf(const Key& key) const;
    NodeClient& clientOf(const Undo& undo) const;

    Session& m_session;
    QList<Undo> m_undos; // the latest is last
    PendingCall m_undoing;
};

} // namespace ringmaster
