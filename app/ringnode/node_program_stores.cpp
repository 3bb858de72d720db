// SPDX-License-Identifier: GPL-3.0-or-later
// NodeProgram: replaces the store in the data folder, when the members reject it or a removed node joins
// again.
#include "app/ringnode/node_program.h"
#include "nodecore/engine/node/data_folder.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/server/host/stores/set_aside_reader.h"
#include "nodecore/server/host/system_random.h"

#include <QDir>

namespace ringmaster {

Result<QString> NodeProgram::replaceStore(WriteBatch batch)
{
    m_refusalTimer.stop();
    m_store->close(); // before the host, as in close()
    m_host.reset();
    m_store.reset();
    auto folder = setStoreAside(m_options.store.directory);
    if (!folder)
        return folder;
    auto store = SqliteStore::open(m_options.store);
    if (!store)
        return std::unexpected(store.error());
    m_store = std::move(*store);
    m_store->write(std::move(batch),
                   [](const Result<void>&) {}); // committed before anything that serve() writes
    return folder;
}

void NodeProgram::followStoreVerdict()
{
    if (!m_host || m_drainTimer.isActive())
        return;
    const auto remembered = recall(*m_store);
    if (!remembered)
        return stop(refuse(NodeExitCode::DataRefused, remembered.error()));
    if (m_host->node().storeVerdict() == StoreVerdict::Stop)
        return stop(refuse(NodeExitCode::DataRefused,
                           claimedStoreError(remembered->standing, m_options.host.node.name)));
    if (const auto failed = serveFromSuccessor(*remembered))
        stop(*failed);
}

std::optional<NodeExitCode> NodeProgram::serveFromSuccessor(const Remembered& old)
{
    const bool isDiscarded = m_host && m_host->node().storeVerdict() == StoreVerdict::Discard &&
                             recordsOfClientsIn(*m_store) == quint64{0};
    SystemRandom random;
    const auto folder = replaceStore(successorOf(old, random));
    if (!folder)
        return refuse(NodeExitCode::DataRefused, folder.error());
    if (isDiscarded) {
        QDir(*folder).removeRecursively();
        m_log.write(
            {Severity::Warning,
             "founding-undone",
             QStringLiteral("this node has founded a cluster, but the cluster of the node at {member} has "
                            "it as a member: it has lost its disk. It has taken no writes, and joins that "
                            "cluster again"),
             {{"member", old.standing.claimantAddress}}});
    } else {
        m_log.write({Severity::Warning,
                     "copy-set-aside",
                     QStringLiteral("this node has set its data aside, and gets the cluster's data from the "
                                    "members. \"ringctl cluster merge {node}\" merges the folder back"),
                     {{"node", m_options.host.node.name}, {"folder", *folder}}});
    }
    return serve();
}

Identity NodeProgram::identityIn(const Remembered& remembered) const
{
    const NodeConfig& config = m_options.host.node;
    return {config.cluster, config.name, config.partitioner,
            remembered.identity ? remembered.identity->generation : 0};
}

std::optional<NodeExitCode> NodeProgram::rejoin()
{
    const auto remembered = recall(*m_store);
    if (!remembered)
        return refuse(NodeExitCode::DataRefused, remembered.error());
    const Identity identity = identityIn(*remembered);
    const bool isWithheld = remembered->standing.isClaimed || remembered->standing.isOutdated;
    if (isWithheld && checkIdentity(remembered->identity, identity)) {
        m_joinsAgainWhenRemoved = true; // an outdated store cannot have learned of a removal
        return serveFromSuccessor(*remembered);
    }
    if (const auto generation = generationToRejoin(*remembered, identity); !generation)
        return refuse(NodeExitCode::DataRefused, generation.error());
    const Member* removed = remembered->members.find(nodeIdFor(identity.name, identity.generation));
    if (!removed->mayGiveBack)
        return joinAgain(*remembered);
    m_log.write({Severity::Warning, "gives-back-before-rejoining",
                 QStringLiteral("%1 was removed from the cluster: it hands its data to the current owners, "
                                "then joins again as a new member")
                     .arg(identity.name)});
    m_joinsAgainWhenRemoved = true;
    return serve();
}

// Creates a store with the next generation of the node's name, and therefore a new node id.
std::optional<NodeExitCode> NodeProgram::joinAgain(const Remembered& removed)
{
    Identity identity = identityIn(removed);
    const auto generation = generationToRejoin(removed, identity);
    if (!generation)
        return refuse(NodeExitCode::DataRefused, generation.error());
    const Result<quint64> left = recordsOfClientsIn(*m_store);
    if (!left)
        return refuse(NodeExitCode::DataRefused, left.error());
    identity.generation = *generation;
    SystemRandom random;
    WriteBatch batch;
    rememberIdentity(batch, identity, ActorId{random.next()});
    rememberMembers(batch, removed.members);
    rememberSecrets(batch, removed.secrets);
    const auto folder = replaceStore(std::move(batch));
    if (!folder)
        return refuse(NodeExitCode::DataRefused, folder.error());
    if (*left == 0)
        std::ignore = markAsMerged(*folder); // without the mark, ringctl status names the folder
    const QString what = *left == 0 ? QStringLiteral("the current owners hold all its data")
                                    : QStringLiteral("the cluster had stopped waiting for its data, so %1 "
                                                     "keys were set aside and are not served")
                                          .arg(*left);
    m_log.write({Severity::Warning,
                 "joins-again",
                 QStringLiteral(
                     "%1 was removed and now joins as a new member: %2. Leave out --rejoin at the next start")
                     .arg(identity.name, what),
                 {{"folder", *folder}}});
    return serve();
}

// Runs from the event loop, because it destroys the node whose signal asked for it.
void NodeProgram::joinAgainNow()
{
    m_joinsAgainWhenRemoved = false;
    const auto remembered = recall(*m_store);
    const auto failed =
        remembered ? joinAgain(*remembered) : refuse(NodeExitCode::DataRefused, remembered.error());
    if (failed)
        stop(*failed);
}

} // namespace ringmaster
