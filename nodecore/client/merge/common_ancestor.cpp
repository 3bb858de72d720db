// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/common_ancestor.h"

#include <algorithm>

namespace ringmaster {

const ClientVersion* commonAncestor(const QList<ClientVersion>& versions)
{
    const ClientVersion* latest = nullptr;
    for (const ClientVersion& version : versions) {
        const bool isCommon =
            version.supersededMs && std::ranges::all_of(versions, [&](const ClientVersion& other) {
                return other.supersededMs || hadSeen(other, version);
            });
        if (isCommon && (latest == nullptr || hadSeen(version, *latest)))
            latest = &version;
    }
    return latest;
}

} // namespace ringmaster
