// SPDX-License-Identifier: GPL-3.0-or-later
// The first attempt at the records of a large import, through the bulk routes: one request reads the contexts
// of some hundred keys, and one writes their values.
//
// It repeats nothing and explains no failure. A record that was not written comes back with what is known
// about it, and the Importer goes on from there. A node that fails a request is left out for a while.
#pragma once

#include "nodecore/admin/bulk/format.h"
#include "nodecore/admin/bulk/on_conflict.h"
#include "nodecore/client/node_client.h"
#include "nodecore/io/httpclient/node_pool.h"
#include "nodecore/protocol/bulk_format.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace ringmaster {

class BulkLoader {
public:
    struct Attempt {
        enum class End { NotWritten, MayBeStored, Written, Skipped };
        Record record;
        End end = End::NotWritten;
        std::optional<QByteArray> context = {}; // if the key was read
    };
    using Chunk = std::vector<Attempt>;
    struct Options {
        OnConflict onConflict;
        bool returnsPresent = false; // a key with a value comes back without a write
    };

    // ended: gets each record that was taken, once, and never from within tryAdd().
    BulkLoader(const QList<QUrl>& nodes, Options options, std::function<void(const Chunk&)> ended);

    // Returns false if the record is large, has several values or a content type, or if all nodes are left
    // out.
    [[nodiscard]] bool tryAdd(const Record& record);

private:
    struct Target {
        QUrl url;
        QDeadlineTimer leftOut{0};
    };
    using ChunkPtr = std::shared_ptr<Chunk>;
    enum class Call { Contexts, Values };

    Target* nextTarget();
    void sendOpen();
    void readContexts(Target& node, const ChunkPtr& chunk);
    void writeValues(Target& node, const ChunkPtr& chunk, const QByteArray& stamp);
    void post(Target& node, Call call, const BulkRequest& bulk, std::function<void(BulkAnswer)> done);

    const Options m_options;
    const std::function<void(const Chunk&)> m_ended;
    std::vector<Target> m_targets;
    size_t m_turn = 0;
    Chunk m_open;
    Target* m_openFor = nullptr;
    qsizetype m_openBytes = 0;
    QTimer m_endOfTurn;
    NodePool m_pool; // last member, because its callbacks use the others
};

} // namespace ringmaster
