// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/cluster_port.h"

#include "nodecore/client/client_json.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

Result<QByteArray> answeredBody(const NodeResult& result, const QString& node)
{
    if (!result)
        return failure(ErrorCode::Unavailable,
                       u"%1 does not answer (%2)."_s.arg(node, result.error().detail));
    if (result->status == 200)
        return result->body;
    const ClientError error = errorFrom(result->status, result->body);
    const bool mayPass =
        result->status >= 500 || error.word == ErrorWord::Conflict || error.word == ErrorWord::TooSlow;
    return failure(mayPass ? ErrorCode::Unavailable : ErrorCode::Malformed,
                   u"%1: %2"_s.arg(node, error.message));
}

bool Attempts::mayRepeatAfter(const Error& error)
{
    constexpr int leastAttempts = 3;
    const std::chrono::milliseconds pause = m_backoff.afterFailure();
    if (error.code == ErrorCode::Malformed ||
        (m_backoff.failures() >= leastAttempts && m_backoff.hasOutlasted(m_patience)))
        return false;
    m_port.pause(pause);
    return !m_port.isInterrupted();
}

} // namespace ringmaster
