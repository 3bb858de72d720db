// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/forwarding.h"
#include "nodecore/engine/request/running_operations.h"
#include "nodecore/engine/version/metadata.h"

#include <QSet>

#include <algorithm>

namespace ringmaster {

Coordinator::Coordinator(OperationPorts ports, Timers& timers, Store& store, wire::RequestIds& ids,
                         LargeRequests& largeReads, LargeRequests& largeWrites)
    : m_ports(ports)
    , m_timers(timers)
    , m_store(store)
    , m_ids(ids)
    , m_largeReads(largeReads)
    , m_largeWrites(largeWrites)
    , m_batchedReads({m_ports, timers, ids}, hedgeDelay,
                     [this](GetRequest request, OperationTime time, GetCallback done) {
                         beginRead(std::move(request), time, std::move(done), {});
                     })
    , m_batchedWrites({m_ports, timers, ids},
                      {.add =
                           [this](wire::RequestId id, WriteOperation operation) {
                               const MonoTime deadline = operation.time().deadline;
                               track(m_writes, id, std::move(operation), deadline);
                           },
                       .feed = [this](wire::RequestId id, const auto& event) { feed(m_writes, id, event); }})
{}

std::optional<RequestFailure> Coordinator::validate(const RequestOptions& options,
                                                    const char* quorumName) const
{
    // While N changes, allow the larger N: another node may know only one of the two.
    const int n = std::max(m_ports.peers.ring().replicas(), m_ports.peers.rings().next().replicas());
    const auto malformed = [](const QString& message) {
        return RequestFailure{{ErrorCode::Malformed, message}, {}, false};
    };
    if (m_ports.peers.ring().isEmpty()) {
        return RequestFailure{
            {ErrorCode::Unavailable, QStringLiteral("This node has not joined a ring yet.")}, {}, false};
    }
    if (options.quorum && (*options.quorum < 1 || *options.quorum > n)) {
        return malformed(QStringLiteral("%1=%2 is not a valid quorum: use 1 to %3, the number of replicas.")
                             .arg(QLatin1String(quorumName))
                             .arg(*options.quorum)
                             .arg(n));
    }
    if (options.primaryQuorum && (*options.primaryQuorum < 0 || *options.primaryQuorum > n)) {
        return malformed(QStringLiteral("p%1=%2 is not a valid quorum: use 0 to %3, the number of replicas.")
                             .arg(QLatin1String(quorumName))
                             .arg(*options.primaryQuorum)
                             .arg(n));
    }
    return std::nullopt;
}

OperationTime Coordinator::timeLimitsOf(const RequestOptions& options) const
{
    const MonoTime now = m_ports.clock.now();
    return {now,
            now + std::clamp<Duration>(options.timeout, std::chrono::milliseconds(1), maxRequestTimeout)};
}

void Coordinator::get(GetRequest request, GetCallback done)
{
    request.options = withOwnQuorum(std::move(request.options), m_ports.peers, &Replication::readQuorum);
    const OperationTime limits = timeLimitsOf(request.options);
    if (isUntraced(request.trace) && m_largeReads.isSmall(request.key, 0, limits.began) &&
        !validate(request.options, "r") && m_batchedReads.tryBegin(request, limits, done))
        return;
    const MonoTime deadline = limits.deadline;
    const Key key = request.key;
    auto begin = [this, request = std::move(request), deadline,
                  done = std::move(done)](std::optional<LargeRequests::Permit> permit) mutable {
        if (!permit) {
            const Error why = tooManyLargeRequests(QStringLiteral("Nothing was read."));
            return done(tl::make_unexpected(RequestFailure{why, {}, false}));
        }
        const OperationTime time{m_ports.clock.now(), deadline}; // began: now, not when the read was queued
        beginRead(std::move(request), time, std::move(done), std::move(*permit));
    };
    m_largeReads.admit(key, 0, deadline, std::move(begin));
}

void Coordinator::beginRead(GetRequest request, OperationTime time, GetCallback done,
                            LargeRequests::Permit permit)
{
    if (std::optional<RequestFailure> refused = validate(request.options, "r"))
        return done(tl::make_unexpected(std::move(*refused)));
    const wire::RequestId id = m_ids.next();
    ReadOperation operation(id, m_ports, std::move(request), time, id.number(), std::move(done));
    operation.start();
    if (operation.finished())
        return; // answered from this node's own copy, or failed
    track(m_reads, id, std::move(operation), time.deadline, std::move(permit)).hedge =
        m_timers.startAt(time.began + hedgeDelay,
                         [this, id] { feed(m_reads, id, [](ReadOperation& running) { running.hedge(); }); });
}

void Coordinator::beginAnew(Running<ReadOperation> outdated)
{
    const MonoTime deadline = outdated.operation.time().deadline;
    ReadOperation::Unanswered read = outdated.operation.abandon();
    beginRead(std::move(read.request), {m_ports.clock.now(), deadline}, std::move(read.done),
              std::move(outdated.permit));
}

void Coordinator::put(PutRequest&& request, PutCallback done)
{
    request.options = withOwnQuorum(std::move(request.options), m_ports.peers, &Replication::writeQuorum);
    const OperationTime time = timeLimitsOf(request.options);
    if (tryForwardOverwrite(request, time, done))
        return;
    if (isSmall(request, time))
        return coordinateOrForward(std::move(request), time, std::move(done), {});
    admitWrite(std::move(request), time, std::move(done),
               [this, time](PutRequest admitted, PutCallback answer, LargeRequests::Permit permit) {
                   coordinateOrForward(std::move(admitted), time, std::move(answer), std::move(permit));
               });
}

bool Coordinator::isSmall(const PutRequest& request, OperationTime time)
{
    return m_largeWrites.isSmall(request.key, bodyBytesOf(request), time.began);
}

void Coordinator::admitWrite(PutRequest&& request, OperationTime time, PutCallback done, BeginWrite begin)
{
    const Key key = request.key;
    const qsizetype bodyBytes = bodyBytesOf(request);
    m_largeWrites.admit(
        key, bodyBytes, time.deadline,
        [request = std::move(request), done = std::move(done),
         begin = std::move(begin)](std::optional<LargeRequests::Permit> permit) mutable {
            if (permit)
                return begin(std::move(request), std::move(done), std::move(*permit));
            const bool isNamed = !request.idempotencyId.isEmpty();
            const Error why = tooManyLargeRequests(
                isNamed ? QStringLiteral("This attempt wrote nothing, but an earlier attempt with the same "
                                         "idempotency id may still become visible.")
                        : QStringLiteral("Nothing was written."));
            done(tl::make_unexpected(RequestFailure{why, {}, isNamed}));
        });
}

void Coordinator::coordinateOrForward(PutRequest&& request, OperationTime time, PutCallback done,
                                      LargeRequests::Permit permit)
{
    if (std::optional<RequestFailure> refused = validate(request.options, "w"))
        return done(tl::make_unexpected(std::move(*refused)));
    if (mustReadBeforeForwarding(request)) {
        return readBeforeOverwrite(
            std::move(request), time, std::move(done), std::move(permit),
            [this, time](PutRequest read, PutCallback answer, LargeRequests::Permit held) {
                forward(std::move(read), time, std::move(answer), std::move(held));
            });
    }
    const bool isReplica =
        m_ports.peers.ring().isPrimary(m_ports.peers.self(), m_ports.replica.slot(request.key));
    if (isReplica && !isForFirstPrimary(request) && !isSkippedAsFull(m_ports.peers.self(), request) &&
        m_ports.replica.canMint(request.key))
        coordinate(std::move(request), time, std::move(done), std::move(permit));
    else
        forward(std::move(request), time, std::move(done), std::move(permit));
}

namespace {

RequestFailure firstAttemptInProgress()
{
    return {{ErrorCode::Unavailable,
             QStringLiteral(
                 "The first attempt at this write has not finished. This attempt wrote nothing; try again "
                 "in a moment, with the same idempotency id and context.")},
            {},
            true};
}

} // namespace

void Coordinator::coordinate(PutRequest&& request, OperationTime time, PutCallback done,
                             LargeRequests::Permit permit)
{
    if (request.idempotencyId.isEmpty())
        return checkAndWrite(std::move(request), time, std::move(done), std::move(permit));
    const RememberedWrites::Name name{request.idempotencyId, request.key};
    RememberedWrites::Lookup known = m_remembered.begin(request, m_ports.clock.now());
    if (std::holds_alternative<RememberedWrites::InProgress>(known))
        return done(tl::make_unexpected(firstAttemptInProgress()));
    if (std::holds_alternative<RememberedWrites::IdReused>(known))
        return done(tl::make_unexpected(idempotencyIdReused()));
    if (auto* answer = std::get_if<RememberedWrites::Acknowledged>(&known))
        return done(std::move(answer->response));
    PutCallback answered = [this, name, done = std::move(done)](const RequestResult<PutResponse>& result) {
        m_remembered.answered(name, result, m_ports.clock.now());
        done(result);
    };
    if (auto* earlier = std::get_if<RememberedWrites::Minted>(&known))
        beginWrite(std::move(request), time, std::move(answered), std::move(earlier->minted),
                   std::move(permit));
    else
        checkAndWrite(std::move(request), time, std::move(answered), std::move(permit));
}

namespace {

Edit editOf(const PutRequest& request)
{
    const QByteArray metadata = request.isExpiry ? withExpiredMark({}) : withTtl({}, request.ttl);
    return {.content = request.content,
            .context = request.context,
            .replaces = request.replaces,
            .precondition = request.precondition,
            .metadata = withContentType(metadata, request.contentType),
            .replacesAll = request.replacesAll,
            .wantsOwnContext = request.wantsOwnContext,
            .endsAt = request.endsAt};
}

} // namespace

void Coordinator::beginWrite(PutRequest&& request, OperationTime time, PutCallback done,
                             std::optional<Replica::Minted> earlier, LargeRequests::Permit permit)
{
    if (!m_ports.peers.isOrdinary(request.key.bytes()))
        return done(tl::make_unexpected(RequestFailure{keyChangesItsKind(), {}, earlier.has_value()}));
    if (!earlier && !permit.isLarge() && isUntraced(request.trace)) {
        if (const auto ticket = m_batchedWrites.tryBegin(request, time, done))
            return mintForBatch(*ticket);
    }
    const wire::RequestId id = m_ids.next();
    WriteOperation operation(id, m_ports, std::move(request), time, std::move(done));
    if (!operation.start(earlier ? RequestEffect::MayBeWritten : RequestEffect::NothingWritten))
        return;
    const WriteOperation& kept =
        track(m_writes, id, std::move(operation), time.deadline, std::move(permit)).operation;
    const PutRequest& write = kept.request();
    const RememberedWrites::Name name{write.idempotencyId, write.key};
    const auto minted = [this, id, name](const Result<Replica::Minted>& result) {
        m_remembered.mintFinished(name, result, m_ports.clock.now());
        m_batchedWrites.flush();
        feed(m_writes, id, [&result](WriteOperation& running) { running.minted(result); });
    };
    const HintOrigin origin{m_ports.peers.self(), write.trace.value};
    if (earlier)
        m_ports.replica.confirm(kept.hintOwner(), write.key, std::move(*earlier), origin, minted);
    else if (const std::optional<NodeId> owner = kept.hintOwner())
        m_ports.replica.mintAsHint(*owner, write.key, editOf(write), origin, minted);
    else
        m_ports.replica.mint(write.key, editOf(write), minted);
}

void Coordinator::mintForBatch(BatchedWrites::Ticket ticket)
{
    const PutRequest& request = BatchedWrites::requestOf(ticket);
    m_ports.replica.mint(request.key, editOf(request), [this, ticket](Result<Replica::Minted> result) {
        if (const PutRequest& write = BatchedWrites::requestOf(ticket); !write.idempotencyId.isEmpty())
            m_remembered.mintFinished({write.idempotencyId, write.key}, result, m_ports.clock.now());
        m_batchedWrites.minted(ticket, std::move(result));
    });
}

void Coordinator::handle(NodeId from, const wire::ReadReply& reply)
{
    if (m_placements.contains(reply.to.id))
        feedReadReply(m_placements, from, reply);
    else
        feedReadReply(m_reads, from, reply);
}

void Coordinator::handle(NodeId from, const wire::WriteReply& reply)
{
    feedReply(m_writes, from, reply);
}

void Coordinator::handle(NodeId from, const wire::KeysReply& reply)
{
    feedReply(m_listings, from, reply);
}

void Coordinator::handle(NodeId from, const wire::HintsReturned& returned)
{
    for (const TraceId trace : returned.traces)
        m_ports.note(trace, {TraceEvent::HintReturned, from, false, returned.owner});
}

std::vector<bool> Coordinator::areInFlight(const std::vector<Key>& keys) const
{
    QSet<Key> busy;
    m_batchedReads.addKeysTo(busy);
    m_batchedWrites.addKeysTo(busy);
    for (const auto& [id, running] : m_reads)
        busy.insert(running.operation.key());
    for (const auto& [id, running] : m_writes)
        busy.insert(running.operation.request().key);
    std::vector<bool> which;
    which.reserve(keys.size());
    for (const Key& key : keys)
        which.push_back(busy.contains(key));
    return which;
}

std::optional<Key> Coordinator::keyOfRead(wire::RequestId id) const
{
    if (const auto read = m_reads.find(id); read != m_reads.end())
        return read->second.operation.key();
    if (const auto look = m_placements.find(id); look != m_placements.end())
        return look->second.operation.key();
    return std::nullopt;
}

void Coordinator::linkLost(NodeId node)
{
    m_missed.becameUnreachable(node);
    m_batchedReads.beginAllAnew();
    m_batchedWrites.linkLost(node);
    const auto tell = [node](auto& running) { running.linkLost(node); };
    feedAll(m_reads, tell);
    feedAll(m_writes, tell);
    feedAll(m_listings, tell);
    feedAll(m_placements, tell);
    failForwardedTo(node);
    m_lateOverwrites.linkLost(node);
}

// By a timer: a client's callback must not be called in the middle of a change of the membership.
void Coordinator::ringChanged()
{
    m_missed.suspectOwnCopies(m_ports.clock.now());
    m_timers.startAt(m_ports.clock.now(), [this] {
        m_batchedReads.beginAllAnew();
        feedAll(m_reads, [](auto&) {}); // feed() begins them anew
        feedAll(m_listings, [](auto&) {});
    });
}

} // namespace ringmaster
