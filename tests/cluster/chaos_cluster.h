// SPDX-License-Identifier: GPL-3.0-or-later
// A local cluster of real processes on free ports. The processes always end with the test.
#pragma once

#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/client/node_client.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/answer_to.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <algorithm>
#include <csignal>

namespace ringmaster {

class ChaosCluster {
public:
    // arguments: more options for each ringnode.
    explicit ChaosCluster(int nodes, const QStringList& arguments = {},
                          const QString& program = programPath("ringnode"))
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(QStringLiteral("cluster"));
        spec.nodes = nodes;
        spec.basePort = 0;
        spec.peerBasePort = 0;
        spec.program = program;
        spec.extraArguments = arguments;
        auto opened = LocalCluster::open(spec);
        if (opened)
            m_cluster = std::move(*opened);
        else
            qWarning("%s", qPrintable(opened.error().message));
    }
    ~ChaosCluster()
    {
        for (const NodeProcess* node : m_cluster ? m_cluster->nodes() : QList<NodeProcess*>()) {
            if (node->pid() > 0)
                ::kill(static_cast<pid_t>(node->pid()), SIGKILL);
        }
    }

    [[nodiscard]] bool start()
    {
        if (!m_cluster)
            return false;
        QSignalSpy serving(m_cluster.get(), &LocalCluster::allServing);
        QSignalSpy failed(m_cluster.get(), &LocalCluster::startFailed);
        m_cluster->startAll();
        const bool decided =
            QTest::qWaitFor([&] { return !serving.isEmpty() || !failed.isEmpty(); }, patienceMs);
        if (!failed.isEmpty())
            qWarning("%s", qPrintable(failed.first().first().toString()));
        return decided && !serving.isEmpty();
    }

    // Stops all nodes with SIGTERM and waits for their end.
    [[nodiscard]] bool stop()
    {
        QSignalSpy stopped(m_cluster.get(), &LocalCluster::stopped);
        m_cluster->stopAll();
        return QTest::qWaitFor([&] { return !stopped.isEmpty(); }, patienceMs);
    }
    // Starts another node, which joins the ring. Returns its index, or -1 on failure.
    [[nodiscard]] int addNode()
    {
        const auto added = m_cluster->addNode();
        if (!added)
            qWarning("%s", qPrintable(added.error().message));
        return added ? size() - 1 : -1;
    }

    // Returns when the process has ended, and no other node reaches it. REQUIRES: no node is frozen.
    [[nodiscard]] bool kill(int i) const
    {
        node(i)->kill();
        const auto isNoticed = [&] {
            return node(i)->pid() == 0 && std::ranges::none_of(present(), [&](int observer) {
                       return node(observer)->pid() > 0 &&
                              member(name(i), observer).value(QStringLiteral("reachable")).toBool();
                   });
        };
        return QTest::qWaitFor(isNoticed, patienceMs);
    }

    LocalCluster& local() { return *m_cluster; }
    NodeProcess* node(int i) const { return m_cluster->nodes().at(i); }
    QString name(int i) const { return node(i)->spec().name; }
    QUrl url(int i) const { return m_cluster->urls().at(i); }
    QString dataOf(int i) const { return node(i)->spec().folder + QStringLiteral("/data"); }
    int size() const { return static_cast<int>(m_cluster->nodes().size()); }
    // The nodes that should run, in order.
    QList<int> present() const
    {
        QList<int> all;
        for (int i = 0; i < size(); ++i) {
            if (!m_away.contains(i))
                all.append(i);
        }
        return all;
    }
    // Marks a node that has left or was removed and does not run.
    void setAway(int i) { m_away.insert(i); }

    // Runs ringctl against one node.
    RingctlResult ctl(const QStringList& arguments, int askedNode = 0) const
    {
        return ringctl(arguments, {}, url(askedNode).toString());
    }
    // GETs a path of one node's API. Returns an empty object if the node does not answer.
    QJsonObject json(int i, const QString& path) const
    {
        NodeClient client({url(i)});
        return answerTo<QJsonObject>([&](QObject* context, auto done) { client.json(path, context, done); })
            .value_or(QJsonObject());
    }
    // Returns true if a node accepted the request.
    [[nodiscard]] bool post(int i, const QString& path, const QJsonObject& body = {}) const
    {
        NodeClient client({url(i)});
        return answerTo<QJsonObject>(
                   [&](QObject* context, auto done) { client.post(path, body, context, done); })
            .has_value();
    }
    // POST /api/v1/faults
    [[nodiscard]] bool inject(int i, const QJsonObject& faults) const
    {
        return post(i, QStringLiteral("/api/v1/faults"), faults);
    }
    // The member's record in observer's member list; empty if observer does not know the member or does not
    // answer.
    QJsonObject member(const QString& member, int observer = 0) const
    {
        const QJsonObject view = json(observer, QStringLiteral("/api/v1/members"));
        for (const QJsonValue& one : view.value(QStringLiteral("members")).toArray()) {
            if (one[QStringLiteral("name")].toString() == member)
                return one.toObject();
        }
        return {};
    }
    QString state(const QString& name, int observer = 0) const
    {
        return member(name, observer).value(QStringLiteral("state")).toString();
    }

private:
    QTemporaryDir m_folder;
    std::unique_ptr<LocalCluster> m_cluster;
    QSet<int> m_away;
};

} // namespace ringmaster
