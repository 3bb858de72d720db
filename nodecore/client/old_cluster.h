// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster before a finalized 0.3.0 may drop content types, or take counters, sets and maps for plain
// values, and still report success. Whatever writes these asks first.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/protocol/words/upgrade_words.h"

#include <QJsonObject>

namespace ringmaster {

// versions: the answer of route::versions; empty if there is none. Returns Conflict for such a cluster.
[[nodiscard]] inline Result<void> checkProtocolInUse(const QJsonObject& versions)
{
    if (versions.value(field::protocolInUse).toInt(protocolVersion) >= oldestProtocolVersion)
        return {};
    return failure(ErrorCode::Conflict,
                   QStringLiteral("The cluster is too old for this program. Upgrade it to 0.3.0 or later, "
                                  "and run \"ringctl cluster finalize\"."));
}

} // namespace ringmaster
