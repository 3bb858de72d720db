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
[[nodiscard]] inline Result<void> checkProtocolInUse(const QJsonObject& versions,
                                                     quint16 needed = oldestProtocolVersion)
{
    if (versions.value(field::protocolInUse).toInt(protocolVersion) >= needed)
        return {};
    const bool isForProgram = needed == oldestProtocolVersion;
    return failure(
        ErrorCode::Conflict,
        QStringLiteral("The cluster is too old for %1. Upgrade it to %2 or later, "
                       "and run \"ringctl cluster finalize\".")
            .arg(isForProgram ? u"this program" : u"this data", isForProgram ? u"0.3.0" : u"0.4.0"));
}

} // namespace ringmaster
