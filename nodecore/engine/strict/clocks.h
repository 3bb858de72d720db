// SPDX-License-Identifier: GPL-3.0-or-later
// The wall clocks of a key's primaries, as one round has heard them. Pure.
//
// A TTL begins at a time that a majority has not passed, and ends when a majority says so. So a minority of
// wrong clocks, ahead or behind, can never shorten it.
#pragma once

#include "nodecore/base/types.h"

#include <cstddef>
#include <vector>

namespace ringmaster::strict {

class Clocks {
public:
    struct Reading {
        WallTime now;
        quint64 dueVersion = 0; // see VoteReply::Item
    };

    // readings: of at least a majority of the primaries. With fewer, `own` stands in, and nothing is over.
    Clocks(WallTime own, std::vector<Reading> readings, size_t primaries);

    // Of the node that decides. Only for times on which no expiry depends.
    WallTime own() const { return m_own; }
    // The latest time that the clocks of a majority have reached.
    WallTime reached() const;
    // The earliest time that the clocks of a majority have not passed.
    WallTime notPassed() const;
    // True if each of a majority has reached `end`, or has counted the version's TTL to its end.
    bool isOver(quint64 version, WallTime end) const;
    // True if reached() and notPassed() differ noticeably.
    bool disagree() const;
    // True if the readings of further primaries could change a result noticeably.
    bool isDisputed() const;

private:
    WallTime m_own;
    std::vector<Reading> m_readings; // ascending
    size_t m_majority;
};

} // namespace ringmaster::strict
