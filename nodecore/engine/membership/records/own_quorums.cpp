// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/records/own_quorums.h"

namespace ringmaster {

namespace {

// The entry has two bytes, R and W; 0 stands for an option that was not given.
constexpr QByteArrayView entryName = "own quorums";

struct Quorum {
    std::optional<int> ReplicationWish::*option;
    int Replication::*value;
};
constexpr Quorum bothQuorums[] = {{&ReplicationWish::readQuorum, &Replication::readQuorum},
                                  {&ReplicationWish::writeQuorum, &Replication::writeQuorum}};

} // namespace

Result<OwnQuorums> OwnQuorums::recall(const Remembered& folder, const ReplicationWish& options, Store& store,
                                      Log& log)
{
    const Result<std::optional<QByteArray>> entry = store.side(SideTable::Meta, entryName.toByteArray());
    if (!entry)
        return std::unexpected(entry.error());
    OwnQuorums own(options, store, log);
    if (*entry) {
        ByteReader from(**entry);
        own.m_stored.emplace();
        for (const Quorum quorum : bothQuorums) {
            if (const int value = from.u8(); value > 0)
                *own.m_stored.*quorum.option = value;
        }
    }
    own.m_inherited = own.m_stored;
    if (folder.identity && !folder.members.settings().isKnown() && !folder.members.ringMembers().empty())
        own.m_inherited = ReplicationWish{std::nullopt, options.readQuorum, options.writeQuorum};
    return own;
}

ReplicationWish OwnQuorums::clusterOptions() const
{
    ReplicationWish options = m_options;
    for (const Quorum quorum : bothQuorums) {
        if (m_inherited && *m_inherited.*quorum.option == options.*quorum.option)
            (options.*quorum.option).reset();
    }
    return options;
}

void OwnQuorums::update(const ClusterSettings& settings)
{
    if (!m_inherited)
        return;
    const bool wasChanged = settings.version > ClusterSettings::foundedVersion;
    const Replication before = m_least;
    Replication used = settings.now;
    for (const Quorum quorum : bothQuorums) {
        std::optional<int>& inherited = *m_inherited.*quorum.option;
        const std::optional<int>& option = m_options.*quorum.option;
        if (wasChanged && inherited == settings.now.*quorum.value)
            inherited.reset();
        // Without the option the node had a majority, and another node's option may have set less.
        const int majority = wasChanged ? 0 : settings.now.replicas / 2 + 1;
        const int own = !option ? majority : option == inherited ? *option : 0;
        m_least.*quorum.value = own > settings.now.*quorum.value ? own : 0;
        used.*quorum.value = std::max(used.*quorum.value, std::min(own, used.replicas));
    }
    if (m_least != before && used != settings.now)
        m_log.write(
            {Severity::Warning,
             "own-quorums",
             QStringLiteral("the cluster has {cluster}, but requests to this node use {own}, as before "
                            "the upgrade. \"ringctl cluster set\" gives all nodes the same quorums"),
             {{"cluster", describe(settings.now)}, {"own", describe(used)}}});
    save();
}

// If the store refuses, the next update() tries again.
void OwnQuorums::save()
{
    if (m_stored == m_inherited || std::exchange(m_isSaving, true))
        return;
    ByteWriter to;
    for (const Quorum quorum : bothQuorums)
        to.u8(static_cast<quint8>((*m_inherited.*quorum.option).value_or(0)));
    WriteBatch batch;
    batch.put(SideTable::Meta, entryName.toByteArray(), to.take());
    m_store.write(std::move(batch), [this, written = m_inherited](const Result<void>& stored) {
        m_isSaving = false;
        if (!stored)
            return;
        m_stored = written;
        save();
    });
}

} // namespace ringmaster
