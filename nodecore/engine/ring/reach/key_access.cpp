// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/reach/key_access.h"

#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>

namespace ringmaster {

namespace {

Headcount& addTimes(int factor, const Headcount& added, Headcount& sum)
{
    sum.up += factor * added.up;
    sum.withValues += factor * added.withValues;
    sum.complete += factor * added.complete;
    sum.writers += factor * added.writers;
    sum.hintTakers += factor * added.hintTakers;
    sum.voters += factor * added.voters;
    sum.writingVoters += factor * added.writingVoters;
    return sum;
}

} // namespace

Headcount Headcount::of(const MemberReach& member)
{
    const bool votes = member.isVoter.value_or(false);
    return {.up = 1,
            .withValues = member.isEmptied ? 0 : 1,
            .complete = member.isComplete() ? 1 : 0,
            .writers = member.takesWrites ? 1 : 0,
            .hintTakers = member.takesWrites && member.takesHints ? 1 : 0,
            .voters = votes ? 1 : 0,
            .writingVoters = votes && member.takesWrites ? 1 : 0};
}

Headcount& Headcount::operator+=(const Headcount& other)
{
    return addTimes(1, other, *this);
}

Headcount& Headcount::operator-=(const Headcount& other)
{
    return addTimes(-1, other, *this);
}

KeyNodes KeyNodes::withoutPrimary(const Headcount& lost) const
{
    KeyNodes rest = withoutFallback(lost);
    rest.primaries -= lost;
    return rest;
}

KeyNodes KeyNodes::withoutFallback(const Headcount& lost) const
{
    KeyNodes rest = *this;
    rest.ring -= lost;
    return rest;
}

KeyAccess KeyNodes::access(const Quorums& quorums) const
{
    // A read asks one fallback for each unreachable primary. Only a primary is sure to have the value.
    const int readFallbacks = std::min(replicas - primaries.up, ring.up - primaries.up);
    const bool canRead = primaries.withValues > 0 && primaries.up + readFallbacks >= quorums.read;
    // A fallback also replaces a primary that refuses a write. But the coordinator stores the write first,
    // and a fallback coordinates only if no primary is reachable.
    const int writeFallbacks = ring.hintTakers - primaries.hintTakers;
    const bool hasCoordinator = primaries.writers > 0 || primaries.up == 0;
    const int majority = majorityOf(static_cast<size_t>(replicas));
    return {.canRead = canRead,
            .canWrite = hasCoordinator && primaries.writers + writeFallbacks >= quorums.write,
            .canList = primaries.complete >= quorums.read,
            .readAwaitsRefill = canRead && primaries.withValues + readFallbacks < quorums.read,
            .primariesCanRead = primaries.up >= quorums.read,
            .primariesCanWrite = primaries.writers >= quorums.write,
            .canReadStrict = primaries.voters >= majority,
            .canWriteStrict = primaries.writingVoters >= majority};
}

} // namespace ringmaster
