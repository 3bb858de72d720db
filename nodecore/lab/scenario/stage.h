// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster as one run of a script uses it: carries out statements, checks conditions, and cleans up.
//
// Make one call at a time, and wait for its callback; only look() and interrupt() may be called meanwhile.
// Each callback runs once, now or later, unless the stage is destroyed first. Lives on one thread.
#pragma once

#include "nodecore/client/member_calls.h"
#include "nodecore/lab/scenario/cluster_port.h"
#include "nodecore/lab/scenario/script_clients.h"
#include "nodecore/lab/scenario/sight.h"
#include "nodecore/lab/scenario/write_load.h"

#include <QDeadlineTimer>
#include <QRandomGenerator>

namespace ringmaster::scenario {

struct Verdict {
    bool isOk = true;
    QString remark = {}; // what was seen, or what went wrong; may be empty if all is well
};

class Stage : public QObject {
public:
    using Done = std::function<void(const Verdict&)>;

    // How long an action may be retried, and each part of the cleaning up.
    static constexpr std::chrono::seconds patience{30};

    // With Alike, "any" hits the same nodes in every run, and on a cluster of the run's own, the same
    // replicas are asked and answer in the same order.
    enum class Runs { Varied, Alike };

    // port: must outlive the stage.
    Stage(ClusterPort& port, Script script, Runs runs);

    // Empty until open() has succeeded.
    const QList<RunKey>& keys() const { return m_keys; }
    const Cast& cast() const { return m_cast; }

    // Prepares the cluster, waits until all nodes are up, names the keys and assigns the roles. Writes
    // nothing.
    void open(const Done& done);
    // REQUIRES: open() has succeeded; also for look().
    void run(const Statement& statement, const Done& done);
    void look(const std::function<void(const Sight&)>& done);
    // Makes the present call fail as soon as none of its requests is under way.
    void interrupt();
    // Ends the load, heals, restarts, and deletes the keys. The remark of a failure says what is left.
    void cleanUp(const Done& done);

private:
    using Task = std::function<void(const Done&)>;
    using NodeTask = std::function<void(const QString& node, const Done&)>;
    using Answer = ClientResult<ClientValue>;
    using Answers = ClientResult<QList<Answer>>;

    // Repeats the task until it succeeds. Gives its last verdict after `limit`, or after interrupt().
    void retry(const Task& task, std::chrono::milliseconds limit, const Done& done);
    void retryUntil(const Task& task, QDeadlineTimer deadline, const Done& done);
    // Runs the task for all nodes side by side, and gives the first failure.
    static void forEach(const QStringList& nodes, const NodeTask& task, const Done& done);
    // Runs the tasks one after another, up to the first failure.
    static void inOrder(QList<Task> tasks, const Done& done);
    Task patiently(Task task);
    // Returns a callback for the node's answer, which gives `judge` the value and reports an error itself.
    template <class T, class Judge>
    static ClientCallback<T> judged(const QString& node, const Done& done, Judge judge)
    {
        return [=](const ClientResult<T>& answer) {
            done(answer ? judge(*answer) : unanswered(node, answer.error()));
        };
    }
    static Verdict unanswered(const QString& node, const ClientError& error);

    void readRing(const Done& done);
    void checkAbilities(const Done& done);
    void assignKeysAndRoles(const Done& done);
    // True if the run is for slides, on a cluster of its own.
    bool isStaged() const;
    void spaceNodes(const Done& done);
    void timePeers(const Done& done);
    void addMember(const MemberSnapshot& member);
    const RunKey& keyOf(const Statement& statement) const;
    QString keysLeftWords() const;
    NodeClient& client(const QString& node) { return m_clients.of(node); }
    QStringList runningNodes() const;
    ClientOptions fromAllReplicas() const;
    void readAll(const QList<Key>& keys, const std::function<void(const Answers&)>& done);
    void deleteKeys(const Done& done);

    // stage_actions.cpp
    void act(const Statement& statement, const QStringList& nodes, const Done& done);
    void request(Statement statement, const Done& done);
    void show(const Statement& statement, const QStringList& nodes, const Done& done);
    void rest(std::chrono::milliseconds time, const Done& done);
    void awaitNotice(const Done& done);
    void settle(const Done& done);
    void inject(Verb verb, const QStringList& nodes, double number, const Done& done);
    void injectAtRandom(Verb verb, const Done& done);
    void sendFaults(const Done& done);
    void kill(const QString& node, const Done& done);
    void bringBack(const QStringList& nodes, const Done& done);
    void join(const Done& done);
    void stopLoad(const Done& done);

    // stage_conditions.cpp
    void check(const Statement& statement, const QStringList& nodes, const Done& done);
    void checkCopy(const Statement& statement, const QString& node, const Done& done);
    Verdict checkAnswer(const Statement& statement) const;
    void checkTrace(Verb verb, const QStringList& nodes, const Done& done);
    void checkView(const QString& observer, const QStringList& members, bool areUp, const Done& done);
    void checkNoticed(const QString& observer, const Done& done);
    void checkAllUp(const Done& done);
    void checkNoHints(const Done& done);
    void checkNoWriteLost(const Done& done);
    QByteArrayList answeredItems() const;
    static QString answerWords(const Answer& answer, KeyKind kind = KeyKind::Plain);
    static std::optional<QByteArray> newestValue(const Answer& answer);

    // stage_sight.cpp
    Sight emptySight() const;
    void lookAt(NodeSight& node, const Done& done);
    void lookAtRing(const Done& done);
    void lookAtTrees(TreeSight& trees, const Done& done);
    void learnActors(const QString& node, const Done& done);
    void rememberRequest(const Statement& statement);
    void rememberTrace(const QString& id, const QString& coordinator);
    void findTraceOfRefusal(const Key& key, const std::function<void()>& done);
    void lookAtTraces(const QString& node, const Done& done);

    ClusterPort& m_port;
    const Script m_script;
    const QByteArray m_randomName; // begins the keys of the load, and keys without a short name
    QList<RunKey> m_keys;
    ScriptClients m_scriptClients;
    const Runs m_runs;
    QRandomGenerator m_random;
    NodeClient m_anyNode{{}};
    ClusterSnapshot m_cluster; // when the run began
    QStringList m_members;     // in the order of the first key's walk around the ring
    MemberClients m_clients;
    Cast m_cast;
    FaultLedger m_faults;
    WriteLoad m_load;
    qint64 m_writesBefore = 0; // acknowledged writes of the load when the present statement began

    Answer m_answer;                       // to the latest request
    Verb m_answerVerb = Verb::Get;         // of that request
    KeyKind m_answerKind = KeyKind::Plain; // of its key
    QString m_via;                         // the node that took it
    RequestSight m_request;
    struct Traced {
        QString id;
        QStringList nodes;                      // that keep its trace
        QMap<QString, ClientTrace> copies = {}; // by node; they outlast its end
    };
    QList<Traced> m_traced;       // the latest requests
    ClusterSnapshot m_clusterNow; // after a join
    ActorNames m_actors;
    QStringList m_treeNodes; // of the latest "show trees"
    Slot m_treeSlot;
    bool m_isNoticed = true; // the nodes have had their time to notice the latest fault
    Done m_preparing;        // waits for the port
    bool m_isInterrupted = false;
};

} // namespace ringmaster::scenario
