// SPDX-License-Identifier: GPL-3.0-or-later
// Takes expired keys out of this node's names while nobody can delete them: a delete needs all primaries and
// a ring at rest. Otherwise every range would have to read each of these keys.
//
// A row goes when all of its object's values are due on this node (ExpiryIndex), and have also expired by
// their own times. A wrong wall clock ends nothing early: a jump forward does not count, and no TTL ends
// before the node has run that long, because the clock may have been ahead at its start. Any later write of
// the key brings the row back. So does the scrubber, if the clock has been set back to before the expiry.
#pragma once

#include "nodecore/engine/index/index_ports.h"
#include "nodecore/engine/storage/preloader.h"

#include <optional>

namespace ringmaster {

class ExpiredNames {
public:
    explicit ExpiredNames(const IndexPorts& ports);

    // Call this every few seconds while there is an index. It begins a pass if one is of use.
    void review();

private:
    bool areDeletesBlocked() const;
    WallTime steadyWallTime() const;
    // Returns the longest TTL in the set if all its values have expired.
    std::optional<Ttl> expiredTtlOf(const Key& key, const QByteArray& encoded, WallTime now) const;
    void loadStep();
    void step();

    const IndexPorts& m_ports;
    Preloader m_preloader{m_ports.store};
    const MonoTime m_began;
    const WallTime m_beganOnWall;
    QByteArray m_place; // in the ExpiryIndex; the keys up to here have been handled
    // When to look at these keys again, because the node had not run long enough for some.
    std::optional<MonoTime> m_beginsAnewAt;
    bool m_isInPass = false;
};

} // namespace ringmaster
