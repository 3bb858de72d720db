// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/retries.h"

#include <QTimer>

#include <utility>

namespace ringmaster {

// 503 and 504 also come from proxies.
bool isTransient(const ClientError& error)
{
    if (error.status == 0)
        return error.word != ErrorWord::BadAnswer && error.tls == TlsProblem::None;
    return error.status == 503 || error.status == 504;
}

ClientError refusalOf(const Error& why)
{
    ClientError error;
    error.word = errorWordOf(why.code);
    error.status = httpStatusOf(errorWordOf(why.code));
    error.message = why.message;
    return error;
}

bool Retries::mayRepeat(const Backoff& backoff)
{
    if (!backoff.hasOutlasted(m_patience) && m_exhausted.hasExpired())
        return !m_isCancelled;
    m_exhausted.setRemainingTime(m_patience);
    return false;
}

void Retries::after(const ClientError& error, Backoff& backoff, Choice choice)
{
    if (!isTransient(error))
        return choice.giveUp();
    const std::chrono::milliseconds pause = backoff.afterFailure();
    if (!mayRepeat(backoff))
        return choice.giveUp();
    const quint64 number = m_nextNumber++;
    m_waiting.emplace(number, std::move(choice));
    QTimer::singleShot(pause, this, [this, number] {
        if (const auto due = m_waiting.extract(number))
            due.mapped().repeat();
    });
    Q_EMIT waiting(error);
}

void Retries::cancel()
{
    m_isCancelled = true;
    for (const auto& [number, choice] : std::exchange(m_waiting, {}))
        choice.giveUp();
}

} // namespace ringmaster
