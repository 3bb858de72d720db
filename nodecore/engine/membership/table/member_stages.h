// SPDX-License-Identifier: GPL-3.0-or-later
// Stages of a member on its way out of the ring, derived from its record.
#pragma once

#include "nodecore/engine/membership/table/member.h"

namespace ringmaster {

// A LEAVING member without tokens is off the ring.
inline bool holdsTokens(const Member& member)
{
    return member.state == MemberState::Ready ||
           (member.state == MemberState::Leaving && !member.tokens.empty());
}

// It is off the ring, accepts no data, and hands over what it still holds.
inline bool isHandingOver(const Member& member)
{
    return member.state == MemberState::Leaving && member.tokens.empty() && !member.target &&
           !member.isRemoval;
}

// It has left or was removed, and belongs to the cluster only if it joins again.
inline bool isFormer(const Member& member)
{
    return member.state == MemberState::Left || member.state == MemberState::Removed;
}

// Other members are removing it.
inline bool isBeingRemoved(const Member& member)
{
    return member.state == MemberState::Leaving && member.isRemoval;
}

// Other members have removed it or are removing it.
inline bool isGone(const Member& member)
{
    return isBeingRemoved(member) || member.state == MemberState::Removed;
}

// It was removed and may not give back data any more.
inline bool isWrittenOff(const Member& member)
{
    return member.state == MemberState::Removed && !member.mayGiveBack;
}

} // namespace ringmaster
