// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/strict_versions.h"

#include "nodecore/engine/strict/version_skip.h"
#include "nodecore/protocol/route.h"

#include <QDateTime>

#include <algorithm>
#include <chrono>

namespace ringmaster {

using namespace Qt::StringLiterals;

Result<void> skipStrictVersions(ClusterPort& port, const SourceSurvey& target, qint64 highest)
{
    const quint64 upTo = strict::versionAfterTakeover(static_cast<quint64>(highest),
                                                      WallTime{QDateTime::currentMSecsSinceEpoch()});
    const QByteArray path = QByteArray(route::strictSkip.data()) + "?up_to=" + QByteArray::number(upTo);
    QStringList failures = target.missing.values();
    for (const auto& [name, url] : target.sources) {
        if (const auto answer = answeredBody(
                port.exchange({{url, {"POST", path, {}, {}}}}, std::chrono::seconds(10))[0], name);
            !answer)
            failures.append(answer.error().message);
    }
    const qsizetype members = target.missing.size() + std::ssize(target.sources);
    if (2 * failures.size() < std::min<qsizetype>(target.members.replicas, members))
        return {};
    return failure(ErrorCode::QuorumNotMet,
                   u"The version numbers of strict keys could repeat. "_s + failures.join(u' '));
}

} // namespace ringmaster
