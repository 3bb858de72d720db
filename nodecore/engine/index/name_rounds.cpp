// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/name_rounds.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/request/admission.h"
#include "nodecore/engine/ring/common_ranges.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <set>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration nameRetryDelay = std::chrono::milliseconds(50);
constexpr Duration nameRetryTime = std::chrono::milliseconds(500);

NameQuorum majorityIn(const HashRing& ring, quint64 view)
{
    return {&ring, majorityOf(ring.preferenceList(Slot{0}).size()), view};
}

// The slots in which a read would believe this node that a key is absent.
std::vector<SlotRange> slotsProvenBy(const IndexPorts& ports)
{
    const RingView& rings = ports.peers.rings();
    std::vector<SlotRange> proven;
    for (const SlotRange range : commonRanges(rings.current(), rings.next())) {
        if (!rings.holds(ports.peers.self(), range.first) || ports.membership.mayLack(range.first))
            continue;
        if (!proven.empty() && proven.back().last.value + 1 == range.first.value)
            proven.back().last = range.last;
        else
            proven.push_back(range);
    }
    return proven;
}

Result<IndexedStore::Rows> indexedNames(const IndexPorts& ports, IndexBuilder& builder,
                                        const wire::NamesRequest& request)
{
    if (!startsWithAny(request.keys.commonPrefix(), builder.complete()) &&
        !isMutant(Mutant::AnswerFromIncompleteIndex))
        return failure(ErrorCode::Unavailable, u"its index is being built (%1 %)"_s.arg(builder.percent()));
    Result<IndexedStore::Rows> found = ports.store.names(request);
    if (!found && found.error().code == ErrorCode::Damaged) {
        builder.doubt();
        ports.log.write(
            {Severity::Warning, "index-damaged",
             u"a row of the index is damaged, so this node builds its index anew. Check its disk"_s});
    }
    return found;
}

// Returns this node's share of a range: the keys for which it may hold a value, and where that proves the
// absence of other keys. Its rehearsal is IndexedStore::rehearseNames().
wire::NamesReply ownNames(const IndexPorts& ports, IndexBuilder& builder, const wire::NamesRequest& request)
{
    wire::NamesReply reply{.to = wire::replyTo(request)};
    Candidates found = candidatesIn(ports.hints.values().keys(), request);
    // A vote for a delete counts too: it may have replaced the vote for a chosen value, and never be chosen.
    if (!isMutant(Mutant::OverlookOpenVotes))
        found.merge(candidatesIn(ports.voter.votes.votes(), request), request);
    if (Result<IndexedStore::Rows> indexed = indexedNames(ports, builder, request)) {
        found.merge(std::move(indexed->found), request);
        reply.copies.reserve(found.names.size());
        for (const Key& key : found.names) {
            const bool isWhole = !ports.hints.holds(key) && !ports.replica.isHeldBack(key);
            reply.copies.push_back(isWhole ? indexed->copies.value(key) : QByteArray());
        }
    } else {
        reply.error = indexed.error();
    }
    reply.names = std::move(found.names);
    reply.upTo = std::move(found.upTo);
    if (request.rings != ports.peers.rings().digest() || ports.peers.isUnfilled(ports.peers.self()))
        reply.provenSlots = slotsProvenBy(ports);
    reply.view = ports.voter.electorate.isVoter() ? ports.voter.electorate.view() : 0;
    return reply;
}

} // namespace

// The result is valid until the rings or their history change.
std::vector<NameQuorum> NameRounds::quorumsOf(const Question& question) const
{
    const RingView& rings = m_ports.peers.rings();
    const QByteArrayList& strict = m_ports.membership.settings().strict.all();
    std::vector<NameQuorum> quorums;
    if (strict.isEmpty() || !startsWithAny(question.keys.commonPrefix(), strict)) {
        const auto [now, next] = answersNeeded(rings, question.options, &Replication::readQuorum);
        quorums.push_back({&rings.next(), next});
        if (rings.isChanging() && !isMutant(Mutant::RangeAsksOneRing))
            quorums.push_back({&rings.current(), now});
    }
    const auto isMet = [&question](const QByteArray& prefix) {
        return !question.keys.intersected(KeyInterval::withPrefix(prefix)).isEmpty();
    };
    if (std::ranges::any_of(strict, isMet)) {
        const strict::Electorate& electorate = m_ports.voter.electorate;
        for (const auto& [id, term] : electorate.history().terms())
            quorums.push_back(majorityIn(term.ring, electorate.view()));
        if (electorate.history().isEmpty())
            quorums.push_back(majorityIn(rings.current(), 0)); // nobody counts before the first term
    }
    return quorums;
}

void NameRounds::ask(Question question)
{
    if (std::optional<RequestFailure> refused = validateQuorums(m_ports.peers, question.options, "r"))
        return question.done(std::unexpected(*std::move(refused)));
    const wire::NamesRequest request{.id = m_ports.ids.next(),
                                     .rings = m_ports.peers.rings().digest(),
                                     .keys = question.keys,
                                     .order = question.order,
                                     .limit = static_cast<quint16>(question.limit),
                                     .budget = question.time.budget(m_ports.clock)};
    const TimerId deadline = m_ports.timers.startAt(question.time.deadline,
                                                    [this, id = request.id] { conclude(id, Wait::IsOver); });
    askMembers(m_rounds.emplace(request.id, Round{std::move(question), request, deadline}).first->second);
}

void NameRounds::askMembers(Round& round)
{
    std::set<NodeId> members;
    for (const NameQuorum& quorum : quorumsOf(round.question))
        members.insert(quorum.ring->nodes().begin(), quorum.ring->nodes().end());
    const bool isMember = members.erase(m_ports.peers.self()) > 0;
    const QByteArray message = wire::encode(round.request);
    for (const NodeId node : members) {
        const SendResult sent =
            m_ports.peers.isReachable(node) ? m_ports.requests.send(node, message) : SendResult::NoLink;
        if (sent == SendResult::Queued)
            round.tally.markAsked(node);
        else
            round.tally.markMissing(node, sent == SendResult::NoLink ? MissingReason::Unreachable
                                                                     : MissingReason::Overloaded);
    }
    if (!isMember)
        return conclude(round.request.id, Wait::GoesOn);
    round.tally.markAsked(m_ports.peers.self());
    askSelf(round.request);
}

void NameRounds::askSelf(const wire::NamesRequest& request)
{
    const auto rehearse = [request](StoreReader& reader) { IndexedStore::rehearseNames(reader, request); };
    const auto answer = [this, request] {
        handle(m_ports.peers.self(), ownNames(m_ports, m_builder, request));
    };
    if (m_preloader.mustWaitFor(rehearse))
        m_preloader.load(rehearse, answer);
    else
        answer();
}

void NameRounds::handle(NodeId from, const wire::NamesRequest& request)
{
    (void)m_ports.notices.send(from, wire::encode(ownNames(m_ports, m_builder, request)));
}

void NameRounds::handle(NodeId from, wire::NamesReply reply)
{
    const wire::RequestId id = reply.to.id;
    const auto found = m_rounds.find(id);
    if (found == m_rounds.end()) // most rounds end before their last reply
        return m_ports.ids.isOwn(id) ? void() : m_ports.ids.droppedAsUnknown(id);
    Round& round = found->second;
    Candidates names{reply.names, reply.upTo};
    if (!round.tally.awaits(from) || reply.to != wire::replyTo(round.request) ||
        !names.answers(round.request))
        return m_ports.ids.droppedAsMismatched();
    round.answer.copies.add(from, reply);
    round.answer.found.merge(std::move(names), round.request);
    round.tally.markAnswered(from, std::move(reply), round.question.time.since(m_ports.clock));
    conclude(id, Wait::GoesOn);
}

void NameRounds::linkLost(NodeId node)
{
    for (const wire::RequestId id : running()) {
        if (const auto found = m_rounds.find(id);
            found != m_rounds.end() && found->second.tally.awaits(node)) {
            found->second.tally.markMissing(node, MissingReason::Unreachable);
            conclude(id, Wait::GoesOn);
        }
    }
}

void NameRounds::ringChanged()
{
    for (const wire::RequestId id : running()) {
        if (m_rounds.contains(id))
            conclude(id, Wait::GoesOn);
    }
}

void NameRounds::conclude(wire::RequestId id, Wait wait)
{
    const Round& round = m_rounds.at(id);
    if (round.request.rings != m_ports.peers.rings().digest())
        return ask(take(id).question);
    std::vector<NodeId> unheard = round.tally.missing(MissingReason::NoAnswer);
    const bool canHearMore = wait == Wait::GoesOn && !unheard.empty();
    if (canHearMore && round.tally.awaits(m_ports.peers.self()))
        return; // a read always asks this node's own copy
    for (const NameQuorum& quorum : quorumsOf(round.question)) {
        const std::optional<SlotRange> gap = round.tally.gapIn(quorum);
        if (gap && !canHearMore) {
            Round failed = take(id);
            retryOrFail(std::move(failed.question), failed.tally.reportOf(quorum, *gap), wait);
        }
        if (gap)
            return;
    }
    std::ranges::copy(round.tally.missing(MissingReason::Overloaded), std::back_inserter(unheard));
    const bool mayLackHints = !unheard.empty() && !round.tally.missing(MissingReason::Unreachable).empty();
    if (mayLackHints && canHearMore)
        return;
    Round ended = take(id);
    ended.answer.copies.keepAgreed(m_ports, ended.question.options);
    if (mayLackHints)
        ended.question.done(std::unexpected(hintsUnheard(unheard, {}, m_ports.peers)));
    else
        ended.question.done(std::move(ended.answer));
}

void NameRounds::retryOrFail(Question question, QuorumReport report, Wait wait)
{
    const MonoTime next = m_ports.clock.now() + nameRetryDelay;
    const auto unreachable =
        std::ranges::count(report.missing, MissingReason::Unreachable, &QuorumReport::Missing::reason);
    if (report.n - unreachable >= report.needed &&
        next < std::min(question.time.deadline, question.time.began + nameRetryTime)) {
        m_ports.timers.startAt(next, [this, question = std::move(question)] { ask(question); });
        return;
    }
    report.coordinator = m_ports.peers.self();
    const Error why{wait == Wait::IsOver ? ErrorCode::DeadlinePassed : ErrorCode::QuorumNotMet,
                    u"A part of the range cannot be read: "_s + describeQuorum(report, m_ports.peers)};
    question.done(std::unexpected(RequestFailure{.error = why, .quorum = std::move(report)}));
}

NameRounds::Round NameRounds::take(wire::RequestId id)
{
    Round round = std::move(m_rounds.extract(id).mapped());
    m_ports.timers.cancel(round.deadline);
    return round;
}

// Ending one round may begin and end others.
std::vector<wire::RequestId> NameRounds::running() const
{
    std::vector<wire::RequestId> ids;
    ids.reserve(m_rounds.size());
    for (const auto& [id, round] : m_rounds)
        ids.push_back(id);
    return ids;
}

} // namespace ringmaster
