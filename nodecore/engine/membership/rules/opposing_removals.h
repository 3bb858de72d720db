// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves the case that two sides of a network partition have removed each other with --force, and now meet
// again.
//
// REMOVED is final, so merging the two tables record by record would remove both sides. Therefore a removal
// records who began it (Member::removedBy) and how many ring members then reported the member as unreachable
// (Member::supporters); both values never change. Two removals oppose each other if each one removes the
// author of the other and neither table contains both. The one with more supporters prevails; if they are
// equal, the one whose author has the smaller id. The other removal is void. A table that contains both shows
// that the author was removed later, which voids nothing.
//
// Every node decides the same, whoever told it of the removals and however much of the two tables it has
// seen. In a circle of opposing removals the weakest one is void, so at least one member remains. A member
// whose removal prevails is still running and gives back its data (node/give_back.h), so nothing that either
// side acknowledged is lost. Pure.
#pragma once

#include "nodecore/engine/membership/table/member_table.h"

namespace ringmaster {

class OpposingRemovals {
public:
    // Both tables must outlive this object and must not change.
    OpposingRemovals(const MemberTable& ours, const MemberTable& theirs)
        : m_ours(ours)
        , m_theirs(theirs)
    {}

    // Returns true if this record of their table is a void removal, which must not be merged.
    bool isVoid(const Member& theirs) const;
    // Returns true if this record of their table is a removal that prevails over our removal of its author.
    bool prevails(const Member& theirs) const;
    // Returns the members whose removal in our table is void, with their records from the other table.
    std::vector<Member> restored() const;

private:
    const MemberTable& m_ours;
    const MemberTable& m_theirs;
};

} // namespace ringmaster
