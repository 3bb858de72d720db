// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/changelog/change_feed.h"

namespace ringmaster {

QString sentenceOf(FeedGap::Cause cause)
{
    switch (cause) {
    case FeedGap::Cause::Trimmed:
        return QStringLiteral("The change log no longer has the changes that follow this position.");
    case FeedGap::Cause::OtherHistory:
        return QStringLiteral(
            "This position is not in the node's change log: it is from another node, or the "
            "node's data was replaced or restored, or its change log was off for a time.");
    case FeedGap::Cause::Damaged:
        return QStringLiteral("The change that follows this position is damaged on the node's disk.");
    }
    return {};
}

} // namespace ringmaster
