// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/exchange/cluster_check.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/membership/table/member_stages.h"

#include <algorithm>

namespace ringmaster {

namespace {

// A program that does not describe its store is accepted by the name of its cluster.
bool hasClusterId(const Hello& peer)
{
    return peer.store && !peer.store->isClusterIdOpen;
}

} // namespace

QString clusterIdText(const std::vector<quint64>& ids)
{
    return ids.empty() ? QString() : QString::number(ids.front(), 16).rightJustified(16, QLatin1Char('0'));
}

void ClusterCheck::describe(StoreClaim& own) const
{
    own.clusterIds = m_secrets.known().clusterIds();
    own.isClusterIdOpen = m_records.standing().isClusterIdOpen;
}

bool ClusterCheck::isOtherCluster(const std::vector<quint64>& ids) const
{
    const std::vector<quint64>& own = m_secrets.known().clusterIds();
    if (own.empty() || ids.empty() || m_records.standing().isClusterIdOpen ||
        isMutant(Mutant::IgnoreClusterId))
        return false;
    return std::find_first_of(own.begin(), own.end(), ids.begin(), ids.end()) == own.end();
}

bool ClusterCheck::isClaimedBy(const Hello& peer) const
{
    return peer.cluster == m_config.identity.cluster && hasClusterId(peer) &&
           isOtherCluster(peer.store->clusterIds) && peer.store->findMissing(m_records.id()) != nullptr &&
           m_records.table().members().size() == 1 && !m_records.standing().isFoundedOnPurpose;
}

std::optional<Error> ClusterCheck::validate(const Hello& peer) const
{
    if (!hasClusterId(peer))
        return std::nullopt;
    if (isMutant(Mutant::BelieveWipedFounder) && (isClaimedBy(peer) || peer.store->missing.empty()))
        return std::nullopt;
    const QString& own = m_records.self().name;
    if (isOtherCluster(peer.store->clusterIds)) {
        return Error{
            ErrorCode::Foreign,
            QStringLiteral("%1 and %2 belong to two clusters that are both named \"%3\", with the ids %4 "
                           "and %5. Nothing was exchanged. Check --data, --peer and --join; two "
                           "clusters that run at the same time need different ports.")
                .arg(peer.name, own, peer.cluster, clusterIdText(peer.store->clusterIds),
                     clusterIdText(m_secrets.known().clusterIds()))};
    }
    const StoreClaim::MissingMember* namesake = peer.store->findMissing(m_records.id());
    if (m_config.isFirstStart && m_secrets.known().isEmpty() && namesake != nullptr &&
        namesake->holdsTokens) {
        return Error{ErrorCode::Foreign,
                     QStringLiteral("The cluster of %1 already has a member named %2, but this %2 is new "
                                    "(--first-start). If it is that member and has lost its disk, start it "
                                    "without --first-start.")
                         .arg(peer.name, own)};
    }
    return std::nullopt;
}

void ClusterCheck::greeted(const Hello& peer)
{
    const bool isOfOtherCluster = peer.cluster != m_config.identity.cluster || validate(peer).has_value();
    if (!isOfOtherCluster)
        m_foreign.erase(peer.node);
    else if (m_records.table().find(peer.node) != nullptr)
        m_foreign.insert(peer.node);

    if (!isOfOtherCluster || !isClaimedBy(peer) || m_records.standing().isClaimed)
        return;
    StoreStanding standing = m_records.standing();
    standing.isClaimed = true;
    standing.claimantAddress = peer.peerAddress;
    m_records.changeStanding(std::move(standing),
                             [this](const Result<void>& stored) { m_isClaimStored = stored.has_value(); });
}

bool ClusterCheck::acceptsTable(const Hello& peer, const std::vector<QByteArray>& secrets) const
{
    if (!hasClusterId(peer) || secrets == m_secrets.known().all() || isMutant(Mutant::BelieveWipedFounder))
        return true;
    ClusterSecrets theirs;
    for (const QByteArray& secret : secrets)
        theirs.add(secret);
    return !isOtherCluster(theirs.clusterIds());
}

// The id is final once this node has the secret of every member, or those of a member whose id is final.
void ClusterCheck::tookTable(const Hello& peer)
{
    if (!m_records.standing().isClusterIdOpen)
        return;
    m_unitedWith.insert(peer.node);
    const auto& members = m_records.table().members();
    const bool hasAll = std::all_of(members.begin(), members.end(), [this](const auto& entry) {
        return entry.first == m_records.id() || isFormer(entry.second) || m_unitedWith.contains(entry.first);
    });
    if (!hasAll && (!hasClusterId(peer) || peer.store->clusterIds.empty()))
        return;
    StoreStanding standing = m_records.standing();
    standing.isClusterIdOpen = false;
    m_records.changeStanding(std::move(standing));
}

} // namespace ringmaster
