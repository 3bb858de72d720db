// SPDX-License-Identifier: GPL-3.0-or-later
// Runs functions on cells atomically: reads the key, applies the function, and writes on the condition that
// the key is unchanged. If it has changed, the function runs again. A write whose outcome is unknown is never
// repeated. A function that needs a majority gets one for its write, or for its read if it changes nothing.
//
// The writes of one key stand in a line, and those that wait share the next read and write. So clients of one
// node do not compete, and a pipeline needs few commits. Other reads of one key share their read if they
// arrive in the same turn of the event loop.
//
// Lives on the engine's thread; long updates run on threads of their own.
#pragma once

#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/modify/cell.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QThreadPool>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace ringmaster {

struct CellUpdate {
    ClientKeys keys; // of the client
    std::optional<Key> key;
    bool isWrite = false;
    bool isInLine = false; // also a read takes effect after the key's earlier writes, and before later ones
    bool needsNoValue = false; // see PutRequest
    bool isCondition = false;  // the function is short, and will most likely need a majority
    quint64 connection = 0;
    bool isLong = false;                 // must not hold the engine's thread
    bool isBrief = false;                // looks at few items, so it is quick even in a large set or map
    std::function<void(Cell&)> function; // only its last run counts
    // The response is empty if the cell has not changed.
    std::function<void(const RequestResult<PutResponse>&)> done;
    QDeadlineTimer deadline{defaultRequestTimeout};
    std::optional<RequestOptions> options = {}; // of the write, which no other update then shares
    bool writesAlone = false;                   // set after a shared write was refused
};

class CellUpdates : public QObject {
public:
    CellUpdates();
    ~CellUpdates() override;

    // Calls the update's `done` once, unless this object is destroyed first.
    void run(CellUpdate update);

private:
    struct Round {
        std::optional<Key> key;
        std::vector<CellUpdate> updates;
        bool isQueued = false; // the key's other writes wait for it
        bool hasTurn = false;
        bool isReadDecided = false; // `read` includes all that a majority has decided
        bool isGuess = false;       // `read` is only this node's copy
        bool isReadWhole = false;   // enough complete primaries have answered
        SiblingSet read = {};
        Cell cell = {};
        std::vector<Result<void>> results = {};
        MonoTime began = {};
    };
    using RoundPtr = std::shared_ptr<Round>;

    void beginSoon();
    void beginDue();
    // Takes the first of the updates, and the next ones that may share its round.
    void beginRound(const Key& key, std::deque<CellUpdate>& waiting, bool isQueued);
    void read(const RoundPtr& round, bool mayGuess = false);
    void compute(const RoundPtr& round, const SiblingSet& siblings);
    void apply(Round& round) const;
    void applyOnThread(quint64 connection);
    void write(const RoundPtr& round);
    void confirmRead(const RoundPtr& round);
    void repeat(const RoundPtr& round, const SiblingSet& present);
    void separate(const RoundPtr& round);
    // Leaves the updates after the first `kept` to the next rounds.
    void putBack(Round& round, size_t kept);
    void fail(const RoundPtr& round, const RequestFailure& why);
    void advanceLine(const Round& ended);
    void finish(const RoundPtr& round, const RequestResult<PutResponse>& written = {});

    QHash<Key, std::deque<CellUpdate>> m_waiting; // has an entry for each key with a running write
    // What begins at the end of this turn: the next rounds of these lines, and the reads outside of lines.
    std::vector<Key> m_dueLines;
    QHash<Key, std::deque<CellUpdate>> m_reads;
    bool m_isBeginPosted = false;
    // Each connection uses one thread at a time, for the first of its rounds.
    QHash<quint64, std::deque<RoundPtr>> m_longRounds;
    QThreadPool m_threads;
};

} // namespace ringmaster
