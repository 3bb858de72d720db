// SPDX-License-Identifier: GPL-3.0-or-later
// The steps of a run, which end later with a verdict, and the ways to combine them. A task calls its callback
// once, now or later. One thread.
#pragma once

#include "nodecore/client/node_client.h"

#include <QDeadlineTimer>
#include <QObject>

#include <chrono>
#include <functional>

namespace ringmaster::scenario {

struct Verdict {
    bool isOk = true;
    QString remark = {}; // what was seen, or what went wrong; may be empty if all is well
};

using Done = std::function<void(const Verdict&)>;
using Task = std::function<void(const Done&)>;
using NodeTask = std::function<void(const QString& node, const Done&)>;

// A condition that holds needs no remark.
Verdict holdsIf(bool holds, const QString& otherwise);
Verdict unanswered(const QString& node, const ClientError& error);

// Runs the task for all nodes side by side, and gives the first failure.
void forEach(const QStringList& nodes, const NodeTask& task, const Done& done);
// Runs the tasks one after another, up to the first failure.
void inOrder(QList<Task> tasks, const Done& done);

// Returns a callback for the node's answer, which gives `judge` the value and reports an error itself.
template <class T, class Judge>
ClientCallback<T> judged(const QString& node, const Done& done, Judge judge)
{
    return [=](const ClientResult<T>& answer) {
        done(answer ? judge(*answer) : unanswered(node, answer.error()));
    };
}

// Repeats tasks until they succeed. Destroying it ends the repetitions without a verdict.
class Retrier : public QObject {
public:
    // How long an action may be retried, and each part of the cleaning up.
    static constexpr std::chrono::seconds longestWait{30};

    // Gives the task's last verdict after `limit`, or while the retrier is interrupted.
    void retry(const Task& task, std::chrono::milliseconds limit, const Done& done);
    // Returns the task, repeated for up to longestWait.
    Task patiently(Task task);
    void rest(std::chrono::milliseconds time, const Done& done);

    void setInterrupted(bool isInterrupted) { m_isInterrupted = isInterrupted; }
    bool isInterrupted() const { return m_isInterrupted; }

private:
    void retryUntil(const Task& task, QDeadlineTimer deadline, const Done& done);

    bool m_isInterrupted = false;
};

} // namespace ringmaster::scenario
