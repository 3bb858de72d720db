// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/clusters.h"

#include "nodecore/lab/scenario/story_tokens.h"

#include <QDir>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

// With a history, each version says what its writer had seen.
QStringList clusterArguments(const Script& script)
{
    QByteArrayList strict;
    for (const ScriptKey& key : script.keys) {
        if (key.isStrict())
            strict.append(key.name);
    }
    QStringList arguments{u"--history=16"_s};
    if (!strict.isEmpty())
        arguments.append(u"--strict="_s + QString::fromUtf8(strict.join(',')));
    return arguments;
}

QStringList tokenArguments(const QList<Slot>& tokens)
{
    QStringList numbers;
    for (const Slot token : tokens)
        numbers.append(QString::number(token.value));
    return {u"--token-positions="_s + numbers.join(u',')};
}

} // namespace

FolderCluster::FolderCluster(std::unique_ptr<LocalCluster> cluster)
    : m_cluster(std::move(cluster))
{
    for (NodeProcess* process : m_cluster->nodes())
        process->adoptRunning();
}

int TemporaryCluster::nodesFor(const Script& script)
{
    const QStringList named = script.nodes();
    int nodes = Script::mostNodes;
    while (nodes > script.leastNodes && !named.contains(u"n%1"_s.arg(nodes)))
        --nodes;
    return std::max(nodes, nodesForRoles(script));
}

void TemporaryCluster::prepare(const Script& script, Ready ready)
{
    if (const Result<void> created = create(script); !created)
        return ready(std::unexpected(created.error()));
    m_ready = std::move(ready);
    m_cluster->startAll();
}

Result<void> TemporaryCluster::create(const Script& script)
{
    discard();
    m_folder = std::make_unique<QTemporaryDir>(QDir::temp().filePath(u"ringmaster-story-XXXXXX"_s));
    if (!m_folder->isValid())
        return failure(ErrorCode::Unavailable,
                       u"A temporary folder cannot be created: %1"_s.arg(m_folder->errorString()));
    LocalClusterSpec spec;
    spec.folder = m_folder->path();
    spec.cluster = QDir(spec.folder).dirName(); // unique, so that it never mixes with another cluster
    spec.nodes = nodesFor(script);
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.extraArguments = clusterArguments(script);
    m_tokens = storyTokens(script.keys, spec.nodes);
    for (const QList<Slot>& tokens : std::as_const(m_tokens))
        spec.ownArguments.append(tokenArguments(tokens));
    spec.program = m_program;
    auto opened = LocalCluster::open(spec);
    if (!opened)
        return std::unexpected(opened.error());
    m_cluster = std::move(*opened);
    const auto answer = [this](const Result<QList<QUrl>>& result) {
        if (m_ready)
            std::exchange(m_ready, nullptr)(result);
    };
    LocalCluster* cluster = m_cluster.get();
    QObject::connect(cluster, &LocalCluster::allServing, cluster, [=] { answer(cluster->urls()); });
    QObject::connect(cluster, &LocalCluster::startFailed, cluster,
                     [=](const QString& message) { answer(failure(ErrorCode::Unavailable, message)); });
    return {};
}

Result<MemberSnapshot> TemporaryCluster::addNode()
{
    if (m_cluster->nodes().size() >= Script::mostNodes)
        return failure(ErrorCode::TooLarge,
                       u"a temporary cluster has at most %1 nodes"_s.arg(Script::mostNodes));
    m_tokens.append(joinerTokens(m_tokens));
    return m_cluster->addNode(tokenArguments(m_tokens.last())).transform([](const NodeProcess* process) {
        MemberSnapshot member;
        member.name = process->spec().name;
        member.httpAddress = process->spec().httpAddress;
        return member;
    });
}

void TemporaryCluster::discard()
{
    m_ready = nullptr;
    for (NodeProcess* process : m_cluster ? m_cluster->nodes() : QList<NodeProcess*>())
        process->kill();
    m_cluster.reset();
    m_folder.reset();
}

} // namespace ringmaster::scenario
