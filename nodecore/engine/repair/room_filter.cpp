// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/room_filter.h"

namespace ringmaster {

namespace {

bool mergeNeedsRoom(const ReceivedSet& received, const QByteArray& own, const StoreHealth& health)
{
    if (own.isEmpty())
        return health.isReserveLow || SiblingSet::hasValue(received.set);
    SiblingSet merged = SiblingSet::decode(received.key, own).value_or(SiblingSet());
    const Result<SiblingSet> incoming = SiblingSet::decode(received.key, received.set);
    return incoming && merged.merge(*incoming) && merged.hasValue();
}

} // namespace

std::vector<size_t> leaveOutWhatNeedsRoom(std::vector<ReceivedSet>& sets, Replica& replica,
                                          const Store& store)
{
    std::vector<size_t> leftOut;
    const StoreHealth health = store.health();
    if (health.state != StoreHealth::State::ReadOnly)
        return leftOut;
    size_t next = 0;
    for (qsizetype bytes = 0; next < sets.size() && bytes < SetMerger::mostBytesMerged; ++next) {
        ReceivedSet& received = sets[next];
        if (received.set.isEmpty())
            continue;
        const Result<QByteArray> own = replica.read(received.key);
        bytes += own ? own->size() : 0;
        // A damaged copy may have any value, but a tombstone may be what repairs it.
        if (own ? mergeNeedsRoom(received, *own, health) : SiblingSet::hasValue(received.set)) {
            received.set.clear();
            leftOut.push_back(next);
        }
    }
    sets.erase(sets.begin() + static_cast<ptrdiff_t>(next), sets.end());
    return leftOut;
}

Error noRoomForValues()
{
    return {ErrorCode::ReadOnly, QStringLiteral("The disk is full, so the node has stored no value.")};
}

} // namespace ringmaster
