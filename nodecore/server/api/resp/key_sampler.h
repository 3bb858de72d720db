// SPDX-License-Identifier: GPL-3.0-or-later
// Estimates the keys and the TTLs of each database from this node's own copies, so INFO waits for no other
// node. The figures are exact if the node is a replica of all keys, and these are few. On the node's thread.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/redis_database.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QTimer>

#include <array>
#include <functional>
#include <vector>

namespace ringmaster {

struct DatabaseFigures {
    qint64 keys = 0;
    qint64 expires = 0;    // keys with a TTL
    qint64 averageTtl = 0; // of those, in milliseconds

    // The same shares among another number of keys.
    DatabaseFigures scaledTo(qint64 count) const;
};
using KeyspaceFigures = std::array<DatabaseFigures, respDatabaseCount>;

class KeySampler {
public:
    using Done = std::function<void(const KeyspaceFigures&)>;

    // node, copies: must outlive the sampler.
    explicit KeySampler(const NodeHealth& node);
    void readFrom(const OwnCopyService& copies) { m_copies = &copies; }

    // Libraries send INFO on each new connection. So callers share a sample, sampling takes a small part of
    // the time, and a caller gets the previous sample if the disk is slow.
    void estimate(Done done);

private:
    struct Sample {
        KeyspaceFigures figures = {}; // with the sum of the TTLs in place of the average
        qint64 keys = 0;
        bool isComplete = false;
    };

    void read(const ObjectCursor& from);
    void take(const Result<OwnObjectsPage>& page);
    void answer();

    const NodeHealth& m_node;
    const OwnCopyService* m_copies = nullptr;
    Sample m_last;
    Sample m_next;
    QElapsedTimer m_sampling; // valid while m_next is being read
    QDeadlineTimer m_rest;
    std::vector<Done> m_waiting;
    QTimer m_wait;
};

} // namespace ringmaster
