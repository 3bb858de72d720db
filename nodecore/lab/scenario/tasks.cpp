// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/tasks.h"

#include <QTimer>

#include <memory>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds retryAfter{50};

} // namespace

Verdict holdsIf(bool holds, const QString& otherwise)
{
    return {holds, holds ? QString() : otherwise};
}

Verdict unanswered(const QString& node, const ClientError& error)
{
    return {false, u"%1: %2"_s.arg(node, error.message)};
}

void forEach(const QStringList& nodes, const NodeTask& task, const Done& done)
{
    if (nodes.isEmpty())
        return done({});
    const auto left = std::make_shared<qsizetype>(nodes.size());
    const auto result = std::make_shared<Verdict>();
    for (const QString& node : nodes) {
        task(node, [=](const Verdict& verdict) {
            if (result->isOk && !verdict.isOk)
                *result = verdict;
            if (--*left == 0)
                done(*result);
        });
    }
}

void inOrder(QList<Task> tasks, const Done& done)
{
    if (tasks.isEmpty())
        return done({});
    const Task first = tasks.takeFirst();
    first([=](const Verdict& verdict) { verdict.isOk ? inOrder(tasks, done) : done(verdict); });
}

void Retrier::retry(const Task& task, std::chrono::milliseconds limit, const Done& done)
{
    retryUntil(task, QDeadlineTimer(limit), done);
}

void Retrier::retryUntil(const Task& task, QDeadlineTimer deadline, const Done& done)
{
    task([=, this](const Verdict& verdict) {
        if (verdict.isOk || deadline.hasExpired() || m_isInterrupted)
            return done(verdict);
        QTimer::singleShot(retryAfter, this, [=, this] { retryUntil(task, deadline, done); });
    });
}

Task Retrier::patiently(Task task)
{
    return [this, task = std::move(task)](const Done& done) { retry(task, longestWait, done); };
}

void Retrier::rest(std::chrono::milliseconds time, const Done& done)
{
    const QDeadlineTimer end(time);
    retryUntil([end](const Done& slept) { slept({end.hasExpired()}); },
               QDeadlineTimer(QDeadlineTimer::Forever), done);
}

} // namespace ringmaster::scenario
