// SPDX-License-Identifier: GPL-3.0-or-later
// Fills one page of a range: gets candidates from NameRounds, and reads them in waves, side by side. The
// reads decide which keys exist, and repair stale replicas as usual. RowCopies spares most of them.
//
// A page ends at its limit, at maxBytes, or after fillTime. It also ends before a key that cannot be read,
// and fails if it has no key by then.
#pragma once

#include "nodecore/engine/index/name_rounds.h"
#include "nodecore/engine/request/range_request.h"

#include <chrono>
#include <memory>
#include <optional>
#include <vector>

namespace ringmaster {

// Its pending callbacks own it.
class RangeOperation : public std::enable_shared_from_this<RangeOperation> {
public:
    static constexpr Duration fillTime = std::chrono::milliseconds(500);
    static constexpr qsizetype maxBytes = 8 * 1024 * 1024; // only a page of one item exceeds it

    RangeOperation(const IndexPorts& ports, NameRounds& rounds, RangeRequest request, RangeCallback done);

    // indexed: the cluster's prefixes.
    void start(const QByteArrayList& indexed);

private:
    struct Read {
        RequestResult<SiblingSet> found = {}; // empty unless the values are wanted
        bool exists = false;
        qsizetype bytes = 0;
    };

    KeyInterval rest() const;
    int namesWanted() const;
    void askForNames();
    void beginWave();
    void addRead(size_t place, RequestResult<GetResponse> result);
    void endRead();
    void proceed();
    void fail(RequestFailure failure);

    const IndexPorts& m_ports;
    NameRounds& m_rounds;
    const RangeRequest m_request;
    const OperationTime m_time;
    const RangeCallback m_done;
    RangePage m_page;        // `next` is the last key that was decided
    Candidates m_candidates; // those after it
    RowCopies m_copies;
    int m_misses = 0; // how many names were asked for in vain
    // The reads of the first candidates. Those that do not fit into the page are dropped from its end.
    std::vector<Read> m_wave;
    size_t m_runningReads = 0;
    qsizetype m_bytes = 0;       // of the page and the wave
    qsizetype m_largestRead = 0; // in bytes
    bool m_isFull = false;
};

} // namespace ringmaster
