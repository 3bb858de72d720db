// SPDX-License-Identifier: GPL-3.0-or-later
// Reads in the usual case, with R of 1 or 2, of a key whose own copy is sound and has no TTL.
//
// With R=1 the own copy is the answer. With R=2, the reads of one turn share a message with the digests of
// the own copies, and a peer says which of them it holds too. The other primaries are asked if that peer is
// slow. A read that is not confirmed begins anew as a ReadOperation.
//
// Single-threaded.
#pragma once

#include "nodecore/engine/request/batches/usual_case.h"

#include <QSet>

#include <map>

namespace ringmaster {

class BatchedReads {
public:
    using BeginAnew = std::function<void(GetRequest, OperationTime, GetCallback)>;

    BatchedReads(const BatchPorts& ports, Duration hedgeDelay, BeginAnew beginAnew)
        : m_ports(ports)
        , m_hedgeDelay(hedgeDelay)
        , m_beginAnew(std::move(beginAnew))
    {}

    // Takes over the request and the callback; or returns false, and leaves both as they are.
    [[nodiscard]] bool tryBegin(GetRequest& request, OperationTime time, GetCallback& done);
    void handle(NodeId from, const wire::ReadBatchReply& reply);
    // Call this when a link is lost or the ring has changed.
    void beginAllAnew();
    void addKeysTo(QSet<Key>& keys) const;

private:
    struct Read {
        GetRequest request;
        OperationTime time;
        GetCallback done;
        GetResponse response; // if a peer confirms it
    };
    struct Batch {
        BatchRoute route;
        wire::ReadBatchRequest message;
        std::vector<Read> reads = {};
        qsizetype asked = 0;     // the first peers of the route
        MonoTime givesUpAt = {}; // each read then has half of its time left
        TimerId timer = {};
    };

    Batch& openBatch(const BatchRoute& route, MonoTime now);
    void send(wire::RequestId id);
    void hedge(wire::RequestId id);
    bool ask(Batch& batch, qsizetype peers);
    Batch take(wire::RequestId id);
    void beginAnew(Batch batch);

    BatchPorts m_ports;
    const Duration m_hedgeDelay;
    const BeginAnew m_beginAnew;
    std::map<wire::RequestId, Batch> m_batches;
    MonoTime m_pausedUntil;
    quint64 m_rotation = 0;
};

} // namespace ringmaster
