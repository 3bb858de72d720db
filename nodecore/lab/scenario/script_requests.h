// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the reads and writes of a script, and keeps the latest answer for the conditions that follow it, and
// the latest traces for the picture. One thread; destroying it cancels its requests.
#pragma once

#include "nodecore/lab/scenario/run_cluster.h"
#include "nodecore/lab/scenario/script_clients.h"
#include "nodecore/lab/scenario/sight.h"

namespace ringmaster::scenario {

// Returns the values themselves, or the members of a set and the like.
QByteArrayList itemsIn(KeyKind kind, const QByteArrayList& values);
QString answerWords(const Answer& answer, KeyKind kind = KeyKind::Plain);

class ScriptRequests : public QObject {
public:
    // cluster and retrier: must outlive the object.
    ScriptRequests(RunCluster& cluster, Retrier& retrier)
        : m_cluster(cluster)
        , m_retrier(retrier)
    {}

    void request(Statement statement, const Done& done);
    Verdict checkAnswer(const Statement& statement) const;
    void checkTrace(Verb verb, const QStringList& nodes, const Done& done);

    // Reads the node's part of the latest traces.
    void lookAtTraces(const QString& node, const Done& done);
    QList<Timeline> timelines() const;
    const RequestSight& latest() const { return m_request; }
    const ScriptClients& clients() const { return m_scriptClients; }

private:
    struct Traced {
        QString id;
        QStringList nodes;                      // that keep its trace
        QMap<QString, ClientTrace> copies = {}; // by node; they outlast its end
    };

    QByteArrayList answeredItems() const;
    void rememberRequest(const Statement& statement);
    void rememberTrace(const QString& id, const QString& coordinator);
    void findTraceOfRefusal(const Key& key, const std::function<void()>& done);

    RunCluster& m_cluster;
    Retrier& m_retrier;
    ScriptClients m_scriptClients;
    Answer m_answer;                       // to the latest request
    Verb m_answerVerb = Verb::Get;         // of that request
    KeyKind m_answerKind = KeyKind::Plain; // of its key
    QString m_via;                         // the node that took it
    RequestSight m_request;
    QList<Traced> m_traced; // the latest requests
};

} // namespace ringmaster::scenario
