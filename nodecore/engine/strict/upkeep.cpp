// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/upkeep.h"

#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/strict/pull_answer.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster::strict {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration tickEvery = std::chrono::milliseconds(250);
constexpr quint64 ticksPerRepetition = 20; // of a state that nobody waits for
constexpr Duration abandonedAfter = std::chrono::seconds(1);
constexpr int votesPerSweep = 256;

} // namespace

Upkeep::Upkeep(const Ports& ports, Voter& voter, Hooks hooks)
    : m_ports(ports)
    , m_voter(voter)
    , m_hooks(std::move(hooks))
    , m_pull(ports, voter, [this] { wake(); })
    , m_prefixChange(ports, voter, m_states, {m_hooks.members, m_hooks.isDeciding, [this] { wake(); }})
{}

bool Upkeep::isNeeded() const
{
    return m_ports.decidesConditions() || m_ports.membership.settings().usesStrictKeys() ||
           !m_voter.electorate.history().isEmpty() || m_prefixChange.hasRequest() || !m_states.empty();
}

void Upkeep::start()
{
    m_lead.load();
    tickLater();
}

// The ticks also let Timers notice soon that the node has stood still.
void Upkeep::tickLater()
{
    m_ports.after(tickEvery, [this] {
        if (isNeeded())
            tick();
        tickLater();
    });
}

void Upkeep::wake()
{
    if (!isNeeded() || std::exchange(m_isWoken, true))
        return;
    m_ports.after({}, [this] {
        m_isWoken = false;
        proceed();
    });
}

// Messages may be lost, so a state is repeated while somebody may wait for it.
void Upkeep::tick()
{
    const bool isAwaited =
        m_voter.electorate.history().terms().size() != 1 || m_ports.membership.settings().nextStrict;
    const bool repeatsAll =
        ++m_ticks % ticksPerRepetition == 0 || isAwaited || m_ports.replica.stamps().takeLeap();
    std::erase_if(m_announced, [&](const auto& entry) { return repeatsAll || !stateInView(entry.first); });
    proceed();
    sweep();
    m_lead.storeIfChanged();
    if (m_voter.electorate.view() != 0)
        m_voter.promises.stayAhead();
}

void Upkeep::proceed()
{
    if (m_voter.electorate.history().isEmpty())
        beginHistory();
    moveVotes();
    m_prefixChange.proceed();
    announce();
}

// A second first term would not know the votes of the real one, so no member may have a history.
void Upkeep::beginHistory()
{
    const auto hasNone = [this](const auto& entry) {
        const auto state = m_states.find(entry.first);
        return entry.first == m_ports.peers.self() || isFormer(entry.second) ||
               (state != m_states.end() && !state->second.hasHistory);
    };
    if (!m_ports.peers.ring().isEmpty() && std::ranges::all_of(m_ports.membership.table().members(), hasNone))
        m_voter.electorate.begin();
}

const wire::VoterState* Upkeep::stateInView(NodeId member) const
{
    const auto state = m_states.find(member);
    return state != m_states.end() && state->second.view == m_voter.electorate.view() ? &state->second
                                                                                      : nullptr;
}

// A pull skips the slots that anti-entropy has made equal, so it waits for the end of a refill.
void Upkeep::moveVotes()
{
    Electorate& electorate = m_voter.electorate;
    const bool hasOneTerm = electorate.history().terms().size() == 1;
    if (electorate.view() == 0 || (hasOneTerm && electorate.isVoter()))
        return;
    const NodeId self = m_ports.peers.self();
    if (m_hooks.areSummariesSound() && !m_ports.peers.isUnfilled(self))
        m_pull.proceed([this](NodeId node) { return stateInView(node) != nullptr; });
    const bool hasPulled = m_pull.isComplete();
    if (hasPulled && m_pull.lacksMajority() && m_ports.membership.settings().usesStrictKeys() &&
        std::exchange(m_warnedView, electorate.view()) != electorate.view())
        m_ports.log.write(
            {Severity::Error, "strict-majority-removed",
             u"a majority of the primaries of some strict keys was removed. Their latest writes may be lost, and their version numbers may repeat"_s});
    if (hasOneTerm) {
        if (hasPulled && !m_ports.peers.isUnfilled(self))
            electorate.recovered();
        return;
    }
    const auto isReady = [&](NodeId node) {
        const wire::VoterState* state = stateInView(node);
        return node == self ? hasPulled : state != nullptr && state->hasPulled;
    };
    const HashRing& ring = electorate.history().deciding();
    const auto hasMajority = [&](const Token& token) {
        const std::vector<NodeId>& primaries = ring.preferenceList(token.slot);
        return std::ranges::count_if(primaries, isReady) >= majorityOf(primaries.size());
    };
    if (std::ranges::all_of(ring.tokens(), hasMajority))
        electorate.retireEarlierTerms();
}

void Upkeep::announce()
{
    const Electorate& electorate = m_voter.electorate;
    const wire::VoterState own{.ring = m_ports.peers.ring().digestNumber(),
                               .view = electorate.view(),
                               .hasHistory = !electorate.history().isEmpty(),
                               .hasPulled = m_pull.isComplete(),
                               .isVoter = electorate.isVoter(),
                               .settings = m_prefixChange.settings(),
                               .stage = m_prefixChange.stage()};
    ByteWriter history;
    for (const NodeId peer : m_ports.membership.linkedPeers()) {
        if (!m_ports.peers.isReachable(peer) || std::exchange(m_announced[peer], own) == own)
            continue;
        wire::VoterState message = own;
        if (m_ports.transport.termsWith(peer).version >= firstVersionWithKindsOfWrite)
            message.stamp = m_ports.replica.stamps().now();
        if (own.hasHistory && (own.view == 0 || !stateInView(peer))) {
            if (history.size() == 0)
                electorate.history().encode(history);
            message.history = history.result();
        }
        m_ports.send(peer, std::move(message));
    }
}

void Upkeep::handle(NodeId from, wire::VoterState state)
{
    m_ports.replica.stamps().observe(state.stamp);
    const QByteArray history = std::exchange(state.history, {});
    const bool isSameView = state.view != 0 && state.view == m_voter.electorate.view();
    if (!history.isEmpty() && !isSameView && state.ring == m_ports.peers.ring().digestNumber()) {
        ByteReader reader(history);
        m_voter.electorate.merge(RingHistory::decode(reader));
    }
    // The peer has had to ignore this node's history, or does not know this node's view.
    if (std::exchange(m_states[from], state).ring != state.ring || (isSameView && !history.isEmpty()))
        m_announced.erase(from);
    wake();
}

void Upkeep::handle(NodeId from, const wire::PullRequest& request) const
{
    m_preloader.load(
        [this, from, request](StoreReader& reader) { rehearsePull(reader, m_voter, from, request); },
        [this, from, request] {
            if (auto reply =
                    m_hooks.areSummariesSound() ? answerPull(m_ports, m_voter, from, request) : std::nullopt)
                m_ports.send(from, std::move(*reply));
        });
}

void Upkeep::linkLost(NodeId node)
{
    m_states.erase(node);
    m_announced.erase(node);
}

bool Upkeep::isVoter(NodeId member) const
{
    if (member == m_ports.peers.self())
        return m_voter.electorate.isVoter();
    const auto state = m_states.find(member);
    return state == m_states.end() || state->second.isVoter;
}

void Upkeep::sweep()
{
    const Electorate& electorate = m_voter.electorate;
    const auto& votes = m_voter.votes.votes();
    for (int left = electorate.view() == 0 ? 0 : votesPerSweep; left > 0; --left) {
        const auto next = m_sweptUpTo ? votes.upper_bound(*m_sweptUpTo) : votes.begin();
        if (next == votes.end())
            return m_sweptUpTo.reset();
        const auto [key, vote] = *next;
        m_sweptUpTo = key;
        if (m_ports.clock.now() - vote.since < abandonedAfter || m_voter.votes.isWriting(key))
            continue;
        const bool isOwn = electorate.isPrimary(m_ports.peers.self(), key);
        const bool hasMoved = !isOwn && electorate.history().terms().size() == 1;
        const bool hasOtherKind =
            vote.isOrdinary ? m_ports.isStrict(key) : m_ports.peers.isOrdinary(key.bytes());
        if (hasMoved || hasOtherKind || m_voter.votes.hasReached(key, vote.proposal.ballot))
            m_voter.votes.drop(key);
        else if (isOwn && vote.isOpen())
            m_hooks.finish(key);
    }
}

} // namespace ringmaster::strict
