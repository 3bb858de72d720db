// SPDX-License-Identifier: GPL-3.0-or-later
// Reads in the usual case, of a key whose own copy is sound and has no expired value.
//
// With R=1 the own copy is the answer. Otherwise the reads of one turn share a message with the digests of
// the own copies, and the R - 1 fastest peers say which of them they hold too. The other primaries are asked
// if a peer is slow. A read that is not confirmed begins anew as a ReadOperation.
//
// Single-threaded.
#pragma once

#include "nodecore/engine/request/batches/read_traces.h"
#include "nodecore/engine/request/batches/usual_case.h"
#include "nodecore/engine/request/replica_probes.h"

#include <QSet>

#include <map>

namespace ringmaster {

class BatchedReads {
public:
    using BeginAnew =
        std::function<void(GetRequest, OperationTime, GetCallback, std::vector<NodeId> compared)>;

    BatchedReads(const BatchPorts& ports, ReplicaRanking& ranking, ReplicaProbes& probes, Duration hedgeDelay,
                 BeginAnew beginAnew)
        : m_ports(ports)
        , m_ranking(ranking)
        , m_probes(probes)
        , m_hedgeDelay(hedgeDelay)
        , m_beginAnew(std::move(beginAnew))
    {}

    // Takes over the request and the callback; or returns false, and leaves both as they are.
    [[nodiscard]] bool tryBegin(GetRequest& request, OperationTime time, GetCallback& done);
    // Like a read of all primaries, but instead of beginning anew it fails, after the hedge delay at the
    // latest.
    [[nodiscard]] bool tryCompareAll(const Key& key, GetCallback& done);
    // Succeeds, without siblings, if the request's quorum of primaries has this clockDigestOf() the key.
    // Fails where a read would begin anew.
    void compareClocks(GetRequest request, quint64 digest, OperationTime time, GetCallback done);
    void handle(NodeId from, const wire::ReadBatchReply& reply);
    void linkLost(NodeId node);
    // Call this when the ring has changed.
    void beginAllAnew();
    void addKeysTo(QSet<Key>& keys) const;

private:
    enum class Purpose { Read, Compare, CompareClocks };
    struct Read {
        GetRequest request;
        OperationTime time;
        GetCallback done;
        GetResponse response; // if the peers confirm it
        std::optional<TracedRead> traced;
    };
    struct Batch {
        BatchRoute route;
        Purpose purpose = Purpose::Read;
        qsizetype peersNeeded = 0;
        wire::ReadBatchRequest message;
        std::vector<Read> reads = {};
        QVarLengthArray<DigestQuestion, 4> asked = {}; // the first peers of the route
        QVarLengthArray<NodeId, 4> answered = {};
        MonoTime givesUpAt = {}; // each read then has half of its time left
        TimerId timer = {};
    };

    bool join(GetRequest& request, OperationTime time, GetCallback& done, Purpose purpose);
    void enqueue(const UsualCase& usual, Purpose purpose, quint64 digest, Read&& read);
    Batch& openBatch(const UsualCase& usual, Purpose purpose, MonoTime now);
    void send(wire::RequestId id);
    void hedge(wire::RequestId id);
    bool ask(Batch& batch, qsizetype peers);
    void conclude(Batch batch);
    void traceConfirmed(const Batch& batch, size_t index);
    Batch take(wire::RequestId id);
    void beginAnew(Batch batch);
    void beginAnew(Read& read, const Batch& batch);

    BatchPorts m_ports;
    ReplicaRanking& m_ranking;
    ReplicaProbes& m_probes;
    const Duration m_hedgeDelay;
    const BeginAnew m_beginAnew;
    std::map<wire::RequestId, Batch> m_batches;
    MonoTime m_pausedUntil;
    LateDigests m_lateDigests{m_ports.node};
};

} // namespace ringmaster
