// SPDX-License-Identifier: GPL-3.0-or-later
// A client for the native HTTP API, for one node, or for several of which the first available one answers.
//
// Asynchronous: calls return at once and run their callback exactly once, on the client's thread. The
// callback never runs after the context object or the client is destroyed. It may delete the client.
// Connections are kept alive. No function throws.
//
// If a read gets no answer, it goes to the next node. A write does so only if no connection could be made. A
// write that was sent is never repeated, and its error says that it may exist.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/client/key_history.h"
#include "nodecore/engine/version/crdt/value.h"
#include "nodecore/io/httpclient/node_request.h"
#include "nodecore/protocol/answers/replica.h"
#include "nodecore/protocol/answers/ring_change.h"
#include "nodecore/protocol/answers/stats.h"
#include "nodecore/protocol/answers/traces.h"
#include "nodecore/protocol/whole_value.h"
#include "nodecore/protocol/words/error_word.h"

#include <QByteArray>
#include <QJsonArray>
#include <QJsonObject>
#include <QList>
#include <QObject>
#include <QPair>
#include <QUrl>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>

namespace ringmaster {

class Credentials;

struct ClientQuorum {
    struct Answer {
        QString node;
        ApiWord<ReplicaRole> role;
        double ms = 0;
    };
    struct Missing {
        QString node;
        ApiWord<ReplicaRole> role;
        QString reason;
    };
    int n = 0;
    int needed = 0;
    QString coordinator;
    QString trace; // its id; may be empty
    QList<Answer> answered;
    QList<Missing> missing;
};

struct ClientValue {
    QList<ClientSibling> siblings; // empty if the key is absent
    QByteArray context;            // replaces exactly these siblings
    // The rest of a key that is too large for one answer: resolve these first, then read again.
    int siblingsLeft = 0;
    ClientQuorum quorum;
    // Number of siblings. After a write that did not request them, larger than siblings.size().
    int siblingCount = 0;
    double tookMs = 0;                // measured by this program
    std::optional<ClientTrace> trace; // the trace at the time of the answer, if ClientOptions::trace is set
    // Of a strict key: the number of its version, or 0 if a read has found no value.
    std::optional<quint64> version = {};
    std::optional<qint64> sum = {}; // after an update with one increment: its result

    bool isStrict() const { return version.has_value(); }
};

struct ClientPlacement {
    struct Replica {
        QString node;
        ApiWord<ReplicaRole> role;
        bool reachable = false;
        // Only dots, without values; nothing if the replica did not answer.
        std::optional<QList<ClientSibling>> siblings;
        QString error;
    };
    Position position;
    Slot slot;
    QList<Replica> replicas;
};

struct ClientKeysPage {
    QList<QByteArray> keys;
    QString nextCursor; // empty on the last page
    int nextSlot = 0;   // where the next page begins; slotCount after the last page
};

// The reason of a failed call, from the API or the network.
struct ClientError {
    int status = 0; // HTTP status; 0: no answer
    ApiWord<ErrorWord> word;
    QString message; // for people
    std::optional<ClientQuorum> quorum;
    bool mayExist = false;
    QByteArray context; // for "absent": the context for a write
    QJsonObject body;
    TlsProblem tls = TlsProblem::None; // for "tls_failed"
};

template <class T>
using ClientResult = std::expected<T, ClientError>;
template <class T>
using ClientCallback = std::function<void(ClientResult<T>)>;

struct ClientOptions {
    std::optional<int> quorum = {}; // R or W
    std::optional<int> primaryQuorum = {};
    std::optional<bool> sloppy = {};
    std::optional<int> timeoutMs = {};
    bool returnSiblings = true; // for writes: return the key's siblings after the write
    // For writes: a random name of 1 to 64 visible ASCII characters. A retry uses the same name and the
    // context of the first attempt; if the coordinator remembers the name, it repeats its first answer.
    QByteArray idempotencyId = {};
    bool trace = false;
    bool ifAbsent = false; // for writes: fail with PreconditionFailed if the key has a value
    // For writes: fail with PreconditionFailed if the key has changed since the read of the write's context.
    bool ifUnchanged = false;
    // Only for put() and remove(): replace whatever the key holds by now. Takes no context and no condition.
    bool overwrites = false;
    // For put(): the value was never in a cluster, so a set or a map does not get the limits of a copy.
    bool isNewValue = false;
    bool isStale = false; // for get(): one replica is enough, also for a strict key
};

// One read or write of a batch; all but the first two are only for writes.
struct ClientBatchEntry {
    RequestTrace::Kind op = RequestTrace::Kind::Get;
    Key key;
    WholeValue value = {};
    QByteArray ringContext = {};
    QByteArray idempotencyId = {}; // see ClientOptions
    bool ifUnchanged = false;      // see ClientOptions
    bool overwrites = false;       // see ClientOptions
};

class NodeClient : public QObject {
    Q_OBJECT
public:
    // Asks the nodes in this order, starting with the one that answered last.
    explicit NodeClient(QList<QUrl> nodes, QObject* parent = nullptr);
    ~NodeClient() override;

    void setNodes(QList<QUrl> nodes);
    QList<QUrl> nodes() const;
    // Replaces the keyring (httpclient/keyring.h) for all later calls of this client.
    void setCredentials(std::shared_ptr<const Credentials> credentials);

    // An absent key is a value without siblings, not an error.
    void get(const Key& key, const ClientOptions& options, QObject* context,
             ClientCallback<ClientValue> done);
    // To replace a value that was read, use rewrite().
    void put(const Key& key, const WholeValue& value, const QByteArray& ringContext,
             const ClientOptions& options, QObject* context, ClientCallback<ClientValue> done);
    void remove(const Key& key, const QByteArray& ringContext, const ClientOptions& options, QObject* context,
                ClientCallback<ClientValue> done);
    // Adds to a strict key. The answer has the sum as its value. ttl: applies if this creates the key.
    void increment(const Key& key, qint64 by, std::chrono::seconds ttl, const ClientOptions& options,
                   QObject* context, ClientCallback<ClientValue> done);
    // Changes a counter, a set or a map. A counter takes one increment. Use put() for Scope::Whole.
    void update(const Key& key, const crdt::Update& update, std::chrono::seconds ttl,
                const ClientOptions& options, QObject* context, ClientCallback<ClientValue> done);
    // Adds or removes a strict prefix. Answers when all members use the result.
    void setStrict(const QByteArray& prefix, bool isStrict, QObject* context,
                   ClientCallback<QJsonObject> done);
    // Sends many reads, or many writes, in one request. The results are in the order of the entries, without
    // quorums; the options' time is for the whole batch. REQUIRES: only reads or only writes, each key once.
    void batch(const QList<ClientBatchEntry>& entries, const ClientOptions& options, QObject* context,
               ClientCallback<QList<ClientResult<ClientValue>>> done);
    void placement(const Key& key, QObject* context, ClientCallback<ClientPlacement> done);
    void keys(const QByteArray& prefix, const QString& cursor, int limit, QObject* context,
              ClientCallback<ClientKeysPage> done);
    // Sends a GET to any path of the API that returns JSON.
    void json(const QString& path, QObject* context, ClientCallback<QJsonObject> done);
    // Sends a POST with a JSON object and returns the answer's object. Counts as a write.
    void post(const QString& path, const QJsonObject& body, QObject* context,
              ClientCallback<QJsonObject> done);
    // The same with another method, such as "PUT" or "DELETE", which has no body.
    void send(const QByteArray& method, const QString& path, const QJsonObject& body, QObject* context,
              ClientCallback<QJsonObject> done);

    // Data of a single node: use a client for one node. Traces have no steps; the latest is first.
    void traces(int limit, QObject* context, ClientCallback<QList<ClientTrace>> done);
    // Returns "absent" if this node does not have the trace (any more).
    void trace(const QString& id, QObject* context, ClientCallback<ClientTrace> done);
    void stats(QObject* context, ClientCallback<ClientStats> done);
    void hints(QObject* context, ClientCallback<ClientHints> done);
    // A page may be empty without being the last.
    void conflicts(const QString& cursor, int limit, QObject* context,
                   ClientCallback<ClientConflictsPage> done);
    void history(const Key& key, QObject* context, ClientCallback<ClientKeyHistory> done);
    // Returns the node's live keys in each of `parts` equal parts of the ring, clockwise from position 0.
    void density(int parts, QObject* context, ClientCallback<QList<qint64>> done);
    // Starts a comparison with all members that the node reaches, and returns their number. stats() shows
    // when it is complete.
    void repair(std::optional<Slot> slot, QObject* context, ClientCallback<int> done);
    // Starts to read and verify all data of the node, and returns the number of passes completed before.
    // stats() shows when it is complete.
    void scrub(QObject* context, ClientCallback<qint64> done);
    // Returns the effects of changes of the ring, as described in resources/manual/clients/http-api.md,
    // without making them. To make a change, use post().
    void plan(const QJsonArray& changes, QObject* context, ClientCallback<ClientPlan> done);
    // Returns the running change of the ring, and this node's progress.
    void progress(QObject* context, ClientCallback<ClientProgress> done);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
