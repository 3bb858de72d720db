// SPDX-License-Identifier: GPL-3.0-or-later
// The traces of reads that the own copy answers, alone or confirmed by digests.
//
// In a trace each replica is asked once and answers once. So the steps of a batched read are recorded when
// its outcome is known, each with its true time. A read that begins anew records only its questions, and the
// ReadOperation adds the answers.
//
// Single-threaded.
#pragma once

#include "nodecore/engine/request/operation.h"

#include <deque>
#include <span>
#include <vector>

namespace ringmaster {

struct DigestQuestion {
    NodeId peer;
    MonoTime at;
};

struct TracedRead {
    TraceId trace;
    MonoTime began;
    std::vector<Dot> dots; // of the own copy
};

// Records a read whose answers all equal the own copy.
void traceConfirmedRead(TraceLog& log, const TracedRead& read, const QuorumReport& report,
                        std::span<const DigestQuestion> questions = {});
void traceUnconfirmedRead(TraceLog& log, const TracedRead& read, std::span<const DigestQuestion> questions);

// Records the replies that arrive after a read has met its quorum. Waits for at most TraceLog::maxTraces.
class LateDigests {
public:
    struct Awaited {
        wire::RequestId batch;
        NodeId peer;
        size_t index = 0; // in the batch
        TracedRead read;
    };

    explicit LateDigests(const OperationPorts& ports)
        : m_ports(ports)
    {}

    void await(Awaited awaited);
    void handle(NodeId from, const wire::ReadBatchReply& reply);
    void linkLost(NodeId node);

private:
    const OperationPorts& m_ports;
    std::deque<Awaited> m_awaited;
};

} // namespace ringmaster
