// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the requests of the checker's clients, and judges their answers. Pure: the caller sends the
// requests and passes the time in.
//
// A key has a short life, so memory does not grow with time:
//   1. Active. The clients read, write, merge and delete it, operationsPerKey times.
//   2. Resting, so that faults have time to do harm.
//   3. A final read asks all its primaries. If it finds a value, the key is deleted and rests again.
//   4. When a final read finds the key absent, its history is dropped.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/lab/check/key_record.h"

#include <deque>
#include <random>

namespace ringmaster::check {

struct Request {
    quint64 keyNumber = 0;
    history::OpId id = 0;
    QByteArray key;
    history::OpKind kind = history::OpKind::Read;
    QByteArray value;
    QByteArray context;
    ClientOptions options;
};

class Workload {
public:
    static constexpr int clients = 4;
    static constexpr size_t activeKeys = 2;
    static constexpr size_t operationsPerKey = 20;
    static constexpr size_t maxRestingKeys = 500; // beyond this the oldest is given up
    static constexpr size_t maxClosingOperations = 8;
    static constexpr std::chrono::seconds restTime{2};

    // REQUIRES: the cluster has a ring.
    Workload(QByteArray prefix, ClusterSnapshot cluster, quint64 seed);

    // Takes the latest state of the cluster.
    void follow(const ClusterSnapshot& cluster);
    const ClusterSnapshot& cluster() const { return m_cluster; }

    // Begins the client's next request, to be sent to `node`. Returns nothing if there is nothing to do now.
    // REQUIRES: the client has no request under way.
    std::optional<Request> next(int client, const QString& node, MonoTime now);
    void answered(const Request& request, const ClientResult<ClientValue>& result, MonoTime now);

    // True if a history breaks a promise, as far as the cluster is known. No request begins until decide().
    bool hasSuspects() const { return m_hasSuspects; }
    // Judges the suspects again, allowing for changes that follow() has not reported yet. views: what the
    // members know now. A witness ends the workload. REQUIRES: no request is under way.
    std::optional<Witness> decide(const QList<ClusterSnapshot>& views);

    // Begins no new keys. The others get their final reads at once, until one of these fails.
    void windDown();
    // True after windDown() or a witness, when no key is left.
    bool isDone() const { return m_phase != Phase::Running && m_keys.empty(); }

    // Returns the keys that were given up since the last call. They may exist: the caller removes them.
    QList<QByteArray> takeAbandoned() { return std::exchange(m_abandoned, {}); }
    // True if a write had no clear outcome, so that a key may appear after its final read.
    bool hadUnclearWrite() const { return m_hadUnclearWrite; }
    const Counts& counts() const { return m_counts; }
    size_t operationsKept() const;

private:
    enum class Phase { Running, WindingDown, GivingUp };
    // The last answer about a key that a client has got.
    struct Session {
        std::optional<history::OpId> answer;
        QByteArray context;
        bool mustMerge = false; // the answer had siblings
    };
    struct LiveKey {
        KeyRecord record;
        std::array<Session, clients> sessions = {};
        std::optional<Session> toDelete = {}; // the last final read, if it found a value
        int running = 0;                      // requests
        bool isActive = true;
        bool isSuspect = false;
        MonoTime restsUntil = {};
    };

    bool chance(double probability);
    std::optional<Request> nextClosing(int client, const QString& node, MonoTime now);
    quint64 pickActiveKey();
    history::Operation drawOperation(const Session& session);
    history::Operation closingOperation(const LiveKey& key) const;
    Request begin(quint64 number, history::Operation operation, const Session& session, const QString& node);
    void afterClosing(quint64 number, const Session& session, MonoTime now);
    void closingFailed(quint64 number, MonoTime now);
    void rest(quint64 number, MonoTime until);
    void retire(quint64 number);
    void abandon(quint64 number);
    void settle();

    QByteArray m_prefix;
    ClusterSnapshot m_cluster;
    int m_replicas;
    std::mt19937_64 m_random;
    Phase m_phase = Phase::Running;
    quint64 m_lastKey = 0;
    std::map<quint64, LiveKey> m_keys; // by number
    std::vector<quint64> m_active;
    std::deque<quint64> m_resting; // without running requests; the longest waiting first
    MonoTime m_noClosingBefore;    // after a failure, so that retries leave time for the active keys
    QList<QByteArray> m_abandoned;
    bool m_hasSuspects = false;
    bool m_hadUnclearWrite = false;
    Counts m_counts;
};

} // namespace ringmaster::check
