// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/ordinary_register.h"

#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/request/write_terms.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/writing.h"
#include "nodecore/engine/version/edit.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/heir.h"
#include "nodecore/engine/version/seen.h"
#include "nodecore/engine/version/spare_actors.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>
#include <chrono>
#include <memory>

namespace ringmaster::strict {

namespace {

// An overwrite that another node is still storing comes after a decision that has not seen it, although it
// has begun earlier. So a decision is stamped early, but not before a write that has failed with its node.
constexpr Duration stampedEarlyBy = std::chrono::milliseconds(500);

Stamp stampOfDecision(const Author& author, const SiblingSet& seen)
{
    const MonoTime early{author.now.sinceStart - stampedEarlyBy};
    return author.stamps.stampFor(std::max(early, author.lastLoss), seen.lastOverwrite());
}

// The writer may have read an ordinary write that has not reached this majority yet.
VersionVector replacedBy(const PutRequest& write, const SiblingSet& state)
{
    VersionVector replaced = state.context();
    if (write.isUpdate || state.hasStates() || crdt::markOf(write.context) != crdt::Mark::None)
        return replaced;
    for (const VersionVector::Entry& seen : write.context.entries()) {
        if (!isMajorityActor(seen.actor) && seen.actor != ballotActor)
            replaced.raise(seen.actor, seen.counter, seen.minted);
    }
    return replaced;
}

} // namespace

quint64 ballotIn(QByteArrayView set)
{
    return SiblingSet::counterIn(set, ballotActor, lastMajorityActor);
}

Result<OrdinaryRegister> OrdinaryRegister::decode(const Key& key, QByteArrayView set, const Author& author)
{
    OrdinaryRegister state(key, author);
    if (set.isEmpty())
        return state;
    Result<SiblingSet> siblings = SiblingSet::decode(key, set);
    if (!siblings)
        return std::unexpected(siblings.error());
    state.m_set = *std::move(siblings);
    const std::vector<Sibling> all = state.m_set.allSiblings();
    const auto decided = std::ranges::find(all, Dot{author.actor, state.version()}, &Sibling::dot);
    Result<Lineage> lineage =
        decided == all.end() ? Lineage::lostUpTo(state.version()) : Lineage::in(decided->metadata);
    if (!lineage)
        return std::unexpected(lineage.error());
    state.m_lineage = *std::move(lineage);
    return state;
}

// A set that names its ballot needs no vote once it is chosen, and a reader's context for it stays good.
QByteArray OrdinaryRegister::encodedFor(quint64 ballot) const
{
    if (ballot == version())
        return m_set.encoded();
    SiblingSet set = m_set;
    VersionVector mark;
    mark.raise(ballotActor, ballot);
    if (set.versionCount() == 0) // only a tombstone is reaped
        set.write(m_key, mark, std::nullopt, m_author->actor, {}, ballot - 1,
                  m_lineage.addedTo(withExpiredMark({})));
    else
        set.discard(mark);
    return set.encoded();
}

quint64 OrdinaryRegister::version() const
{
    return m_set.counterOf(m_author->actor);
}

SiblingSet OrdinaryRegister::shown(const Clocks& clocks) const
{
    SiblingSet set = m_set;
    set.hideExpired(clocks.reached());
    return set;
}

RequestResult<PutResponse> OrdinaryRegister::apply(const PutRequest& write, quint64 version,
                                                   const Clocks& clocks,
                                                   std::span<const wire::Receipt> recalled)
{
    const wire::Receipt receipt = receiptOf(write, version);
    if (const wire::Receipt* earlier = m_lineage.find(receipt, recalled))
        return repeat(write, *earlier, clocks);
    SiblingSet present = shown(clocks);
    if (!isMet(write.precondition, present, write.context, write.contextExpiry) ||
        isRenewedSince(write.seenRenewal, present))
        return std::unexpected(
            RequestFailure{.error = {ErrorCode::PreconditionFailed, describeFailed(write.precondition)},
                           .quorum = {},
                           .present = std::move(present)});
    return change(write, receipt, clocks).transform_error([](Error why) {
        return RequestFailure{.error = std::move(why), .quorum = {}};
    });
}

Result<PutResponse> OrdinaryRegister::change(const PutRequest& write, const wire::Receipt& receipt,
                                             const Clocks& clocks)
{
    Lineage lineage = m_lineage;
    lineage.add(receipt);
    lineage.proposedBy(m_author->id, receipt.version);
    Edit edit = editOf(write, m_author->now);
    // The other conditions have waited for the very state that they replace.
    if (write.precondition == Precondition::Present && !edit.isUpdate &&
        m_author->stamps.isOvertaken(edit.began, m_set.lastOverwrite()))
        return std::unexpected(overtakenWrite());
    followRenewal(edit, m_set, clocks.reached());
    if (edit.keepsExpiry)
        edit.metadata = asHeirOf(edit.metadata, shown(clocks), receipt.version);
    const Ttl ttl = ttlIn(edit.metadata);
    edit.replacesAll = true;
    edit.context = replacedBy(write, m_set);
    if (!edit.isUpdate)
        edit.metadata = withStamp(edit.metadata, stampOfDecision(*m_author, m_set));
    // As for a strict key, a minority of wrong clocks cannot shorten the TTL.
    crdt::Written written{.dot = {}, .at = ttl == noTtl ? clocks.own() : clocks.notPassed()};
    edit.metadata = lineage.addedTo(withTtl(
        edit.metadata, ttlEndingAt(edit.endsAt, ttl, clocks.disagree() ? clocks.reached() : written.at)));
    if (m_author->notesSeen)
        edit.metadata = withSeen(edit.metadata, seenBy(edit));
    SiblingSet next = m_set;
    const SpareActors::Minter minter{m_author->actor, receipt.version - 1};
    if (crdt::concerns(edit, next)) {
        edit.priorRead = std::make_shared<const SiblingSet>(shown(clocks));
        const Result<crdt::Written> state = crdt::write(
            std::move(edit), next, m_key, [minter](const VersionVector&) { return minter; }, written.at,
            crdt::Layout::Counters);
        if (!state)
            return std::unexpected(state.error());
        written = *state;
    } else {
        written.dot =
            ringmaster::apply(std::move(edit), next, m_key, m_author->actor, written.at, receipt.version - 1);
    }
    // An older decided version has stayed: a plain value beside the counter, set or map that was updated.
    if (written.dot.counter != receipt.version)
        return failure(ErrorCode::Conflict,
                       QStringLiteral("The key has values of several types. Nothing was written. Choose one "
                                      "with \"ringctl resolve\"."));
    m_set = next;
    m_lineage = std::move(lineage);
    next.hideExpired(written.at);
    return PutResponse{.dot = written.dot, .siblings = std::move(next), .quorum = {}};
}

// The context of the answer must not cover a later write, which the client has not seen.
RequestResult<PutResponse> OrdinaryRegister::repeat(const PutRequest& write, const wire::Receipt& receipt,
                                                    const Clocks& clocks) const
{
    if (!isReceiptFor(receipt, write))
        return std::unexpected(idempotencyIdReused());
    PutResponse response{.dot = {m_author->actor, receipt.version}, .siblings = shown(clocks), .quorum = {}};
    if (write.isUpdate || std::ranges::count(m_set.allSiblings(), response.dot, &Sibling::dot) > 0)
        return response;
    response.siblings = {};
    response.siblings.write(m_key, write.context, write.content, m_author->actor, clocks.own(),
                            receipt.version - 1, editOf(write, {}).metadata);
    return response;
}

} // namespace ringmaster::strict
