// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/strict_keys.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/strict/version_skip.h"

#include <algorithm>
#include <memory>

namespace ringmaster::strict {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxHeldBytes = qsizetype{128} * 1024 * 1024;

qsizetype bytesHeldBy(const Call& call)
{
    constexpr qsizetype overhead = 4096;
    return overhead + (call.request.content ? call.request.content->size() : 0);
}

std::optional<Error> whyTooWeak(const RequestOptions& options, size_t primaries)
{
    const int majority = majorityOf(primaries);
    if (!options.demandsSloppy && options.quorum.value_or(majority) >= majority)
        return std::nullopt;
    return Error{
        ErrorCode::Malformed,
        u"This key is strict: %1 of its %2 primaries decide, so a request can ask neither for a smaller quorum nor for fallbacks. Only a stale read can."_s
            .arg(majority)
            .arg(primaries)};
}

// True if no other voter can remember the numbers that this node has promised.
bool votesAlone(const Membership& membership)
{
    return membership.table().ringMembers().size() <= 1 || membership.settings().now.replicas == 1;
}

} // namespace

template <class Message>
void StrictKeys::send(NodeId to, Message message)
{
    if (to == m_ports.peers.self())
        handle(to, message);
    else
        m_ports.send(to, std::move(message));
}

StrictKeys::StrictKeys(const Ports& ports, Coordinator& coordinator, Hooks hooks)
    : m_ports(ports)
    , m_coordinator(coordinator)
    , m_voter{Electorate(m_ports, [this] { m_upkeep.wake(); }), Promises(ports.store), VoteStore(m_ports)}
    , m_upkeep(m_ports, m_voter,
               {.members = std::move(hooks.members),
                .isDeciding =
                    [this] {
                        return std::ranges::any_of(m_proposers, [this](const auto& entry) {
                            return m_ports.membership.settings().changesKindOf(entry.first.bytes());
                        });
                    },
                .areSummariesSound = std::move(hooks.areSummariesSound),
                .finish = [this](const Key& key) { m_finisher.finish(key); }})
    , m_acceptor(m_ports, m_voter,
                 [this](NodeId to, wire::VoteReply reply) { sendReply(to, std::move(reply)); })
    , m_requests(m_ports, [this](NodeId to, wire::VoteRequest request) { send(to, std::move(request)); })
    , m_router(m_ports, [this](CallPtr call) { leadIfAwaited(std::move(call)); })
    , m_finisher(m_ports, m_voter,
                 {.routeToLeader = [this](const CallPtr& call) { m_router.routeToLeader(call); },
                  .lead = [this](CallPtr call) { lead(std::move(call)); }})
    , m_context{.ports = m_ports,
                .voter = m_voter,
                .outbox = m_requests,
                .idle = [this](const Key& key) { dropWhenIdle(key); },
                .sortBySpeed = std::bind_front(&Coordinator::sortBySpeed, &coordinator),
                .lastLoss = ports.clock.now()}
{
    coordinator.setDecisions(
        {.isRunning =
             [this](const Key& key) {
                 const auto found = m_proposers.find(key);
                 return found != m_proposers.end() && !found->second.isIdle();
             },
         .await =
             [this](const Key& key, std::function<void()> resume) {
                 m_proposers.at(key).afterDecision(std::move(resume));
             },
         .hasOpenVote = [this](const Key& key) { return m_voter.votes.openVote(key) != nullptr; }});
}

void StrictKeys::start(bool isIntact)
{
    const bool hasHistory = m_voter.electorate.load();
    const bool hasPromises = m_voter.promises.load();
    const Result<QByteArrayList> damaged = m_voter.votes.load();
    const bool isSound = hasHistory && hasPromises && damaged && damaged->isEmpty();
    // The store reports its loss until it has a new actor, and that write follows this one.
    if ((!hasPromises || m_ports.store.hasLostWrites()) && votesAlone(m_ports.membership))
        skipVersions(versionAfterLoss(m_voter.promises.highest(), m_ports.clock.wallNow()),
                     [](const Result<void>&) {});
    if (!isSound || (!isIntact && !m_voter.electorate.history().isEmpty()))
        votesMayBeLost();
    if (damaged && !damaged->isEmpty()) {
        WriteBatch batch;
        for (const QByteArray& name : *damaged)
            batch.remove(SideTable::Votes, name);
        m_ports.store.write(std::move(batch), [](const Result<void>&) {});
    }
    m_upkeep.start();
    membersChanged();
}

void StrictKeys::membersChanged()
{
    if (!m_upkeep.isNeeded())
        return;
    if (m_voter.electorate.isVoter() && m_ports.peers.isUnfilled(m_ports.peers.self()))
        votesMayBeLost();
    m_voter.electorate.followRing();
    m_upkeep.wake();
}

void StrictKeys::votesMayBeLost()
{
    if (m_upkeep.isNeeded())
        m_voter.electorate.doubt();
}

bool StrictKeys::isMovingVotes() const
{
    const Electorate& electorate = m_voter.electorate;
    // Nobody asks a removed member for its votes, or tells it that they have moved.
    return m_upkeep.isNeeded() && !m_ports.peers.ring().isEmpty() &&
           m_ports.membership.own().state != MemberState::Removed &&
           (electorate.view() == 0 || electorate.history().terms().size() > 1);
}

bool StrictKeys::objectsToReaping(const Key& key)
{
    if (m_proposers.contains(key) || m_requests.holds(key) || m_acceptor.isBusyWith(key))
        return true;
    if (isMutant(Mutant::ReapForgetsBallot)) { // promises must outlive their keys
        std::destroy_at(&m_voter.promises);
        std::construct_at(&m_voter.promises, m_ports.store);
    }
    return false;
}

void StrictKeys::get(GetRequest request, GetCallback done)
{
    route(Call::Kind::Read,
          {.key = std::move(request.key),
           .content = {},
           .context = {},
           .options = request.options,
           .trace = request.trace,
           .needsMajority = request.needsMajority},
          [done = std::move(done)](RequestResult<PutResponse> result) {
              done(std::move(result).transform([](PutResponse&& read) {
                  return GetResponse{std::move(read.siblings), std::move(read.quorum)};
              }));
          });
}

void StrictKeys::put(PutRequest request, PutCallback done)
{
    route(Call::Kind::Write, std::move(request), std::move(done));
}

void StrictKeys::route(Call::Kind kind, PutRequest request, PutCallback done)
{
    const MonoTime deadline = m_ports.clock.now() + std::min(request.options.timeout, maxRequestTimeout);
    const auto call = std::make_shared<Call>(
        Call{.kind = kind, .request = std::move(request), .done = std::move(done), .deadline = deadline});
    const HashRing& ring = m_ports.peers.ring();
    if (const auto why = whyTooWeak(call->request.options,
                                    std::min(ring.nodes().size(), static_cast<size_t>(ring.replicas())));
        why && !call->request.needsMajority)
        return call->done(failureOf(*call, *why));
    m_router.route(call);
}

std::optional<Error> StrictKeys::whyNotToLead(const Call& call) const
{
    if (m_heldBytes > maxHeldBytes)
        return Error{ErrorCode::Unavailable,
                     u"Too many requests are waiting for a majority. Try again in a moment."_s};
    const std::vector<NodeId>& primaries =
        m_ports.peers.ring().preferenceList(m_ports.replica.slot(call.request.key));
    const auto canStore = [this](NodeId node) {
        return m_ports.peers.isReachable(node) && m_ports.peers.takesValues(node);
    };
    const auto isFull = [&](NodeId node) { return m_ports.peers.isReachable(node) && !canStore(node); };
    // A value that only a minority stores would have to be finished from the reserves of the full disks.
    if (call.request.content && std::ranges::any_of(primaries, isFull) &&
        std::ranges::count_if(primaries, canStore) < majorityOf(primaries.size()))
        return Error{ErrorCode::ReadOnly,
                     u"Too many primaries of this %1 have a full disk or are down."_s.arg(
                         m_ports.isStrict(call.request.key) ? u"strict key" : u"key")};
    return std::nullopt;
}

void StrictKeys::leadIfAwaited(CallPtr call)
{
    const std::optional<ForwardedBy> origin = call->request.origin;
    LateOverwrites& late = m_coordinator.lateOverwrites();
    if (call->kind != Call::Kind::Write || !origin || !m_ports.decidesConditions() ||
        !late.isInDoubt(*origin, {m_ports.clock.now(), call->deadline}))
        return lead(std::move(call));
    late.confirm(*origin, call->deadline, [this, call](const RequestResult<void>& confirmed) {
        if (confirmed)
            lead(call);
        else
            call->done(std::unexpected(confirmed.error()));
    });
}

void StrictKeys::lead(CallPtr call)
{
    if (call->kind != Call::Kind::Write || !call->request.needsMajority)
        return propose(std::move(call));
    m_coordinator.decide({.request = std::move(call->request),
                          .time = {m_ports.clock.now(), call->deadline},
                          .done = std::move(call->done)},
                         [this, call](PendingWrite&& write) {
                             call->request = std::move(write.request);
                             call->done = std::move(write.done);
                             propose(call);
                         });
}

void StrictKeys::propose(CallPtr call)
{
    const Key key = call->request.key;
    const ClusterSettings& settings = m_ports.membership.settings();
    if (call->kind != Call::Kind::Settle &&
        (settings.strict.covers(key.bytes()) == call->request.needsMajority ||
         settings.changesKindOf(key.bytes())))
        return call->done(std::unexpected(RequestFailure{.error = keyChangesItsKind(), .quorum = {}}));
    if (const std::optional<Error> why = whyNotToLead(*call))
        return call->done(failureOf(*call, *why));
    m_heldBytes += bytesHeldBy(*call);
    call->done = [this, bytes = bytesHeldBy(*call),
                  done = std::move(call->done)](RequestResult<PutResponse> result) {
        m_heldBytes -= bytes;
        done(std::move(result));
    };
    m_proposers.try_emplace(key, m_context, key).first->second.add(std::move(call));
}

void StrictKeys::sendReply(NodeId to, wire::VoteReply reply)
{
    reply.highest = m_voter.promises.highest();
    reply.clock = m_ports.clock.wallNow();
    send(to, std::move(reply));
}

void StrictKeys::dropWhenIdle(const Key& key)
{
    m_idle.push_back(key);
    if (m_idle.size() > 1)
        return;
    m_ports.after({}, [this] {
        for (const Key& idle : std::exchange(m_idle, {})) {
            if (const auto found = m_proposers.find(idle);
                found != m_proposers.end() && found->second.isIdle())
                m_proposers.erase(found);
        }
    });
}

void StrictKeys::handle(NodeId from, const wire::VoteReply& reply)
{
    m_voter.promises.observe(reply.highest);
    for (const wire::VoteReply::Item& item : reply.items) {
        if (const auto found = m_proposers.find(item.key); found != m_proposers.end())
            found->second.handle(from, item, reply.clock);
    }
}

void StrictKeys::linkLost(NodeId node)
{
    m_context.lastLoss = m_ports.clock.now();
    m_upkeep.linkLost(node);
    m_router.linkLost(node);
    for (auto& [key, proposer] : m_proposers)
        proposer.linkLost(node);
}

void StrictKeys::skipVersions(quint64 upTo, Store::WriteDone done)
{
    if (upTo > maxStrictVersion / 2)
        return done(failure(ErrorCode::Malformed, u"The version's number is impossibly large."_s));
    m_voter.promises.promiseForAllKeys(upTo);
    m_voter.promises.whenDurable(upTo, std::move(done));
}

} // namespace ringmaster::strict
