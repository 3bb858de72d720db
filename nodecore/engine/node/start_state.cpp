// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/start_state.h"

#include "nodecore/engine/node/data_folder.h"

namespace ringmaster {

namespace {

// The entry has two bytes, R and W; 0 stands for an option that was not given.
constexpr QByteArrayView ownQuorumsEntryName = "own quorums";

Result<void> checkConfig(const NodeConfig& config)
{
    const auto bad = [](const QString& message) { return failure(ErrorCode::Malformed, message); };
    if (!isValidNodeName(config.name))
        return bad(QStringLiteral("\"%1\" is not a valid node name. Use 1 to 64 of the characters a-z, A-Z, "
                                  "0-9, '.', '_' and '-'.")
                       .arg(config.name));
    if (!isValidNodeName(config.cluster)) {
        return bad(QStringLiteral("\"%1\" is not a valid cluster name. Use 1 to 64 of the characters a-z, "
                                  "A-Z, 0-9, '.', '_' and '-'.")
                       .arg(config.cluster));
    }
    for (const QString& address : {config.peerAddress, config.httpAddress}) {
        if (address.toUtf8().size() > Member::maxAddressBytes)
            return bad(QStringLiteral("The address %1... has more than %2 bytes. Use a shorter host name.")
                           .arg(address.left(64))
                           .arg(Member::maxAddressBytes));
    }
    const bool tooMany = config.tokenSlots.size() > Member::maxTokens;
    if (tooMany ||
        (config.tokenSlots.empty() && (config.tokens < 1 || config.tokens > int(Member::maxTokens))))
        return bad(QStringLiteral("A node has 1 to %1 tokens.").arg(Member::maxTokens));
    if (config.autoRemoveAfter != Duration{0} && config.autoRemoveAfter < AbsenceWatch::leastRemoveAfter)
        return bad(QStringLiteral("Members can be removed automatically after %1 s at the earliest.")
                       .arg(AbsenceWatch::leastRemoveAfter / std::chrono::seconds(1)));
    return {};
}

// If the folder has no settings, the first node founds the cluster with these. A joining node learns N from
// the cluster.
Result<void> checkReplication(const ClusterSettings& known, const NodeConfig& config, Store& store, Log& log)
{
    if (const auto why = whyNotFitting(known, wishOf(config), config.name); why && !config.keepsSettings) {
        const auto entry = store.side(SideTable::Meta, ownQuorumsEntryName.toByteArray());
        if (!entry)
            return std::unexpected(entry.error());
        if (!*entry)
            return failure(ErrorCode::Conflict, *why);
        if (const auto otherN = whyNotFitting(known, {config.replicas, {}, {}}, config.name))
            return failure(ErrorCode::Conflict, *otherN);
        log.write({Severity::Warning,
                   "own-quorums",
                   QStringLiteral("this node uses the cluster's quorums instead of its own. {why}"),
                   {{"why", *why}}});
    }
    const auto founded = changed({}, wishOf(config));
    const bool isWhole = config.join.isEmpty() || config.replicas;
    if (!known.isKnown() && isWhole && !founded)
        return std::unexpected(founded.error());
    return {};
}

} // namespace

ReplicationWish wishOf(const NodeConfig& config)
{
    return {config.replicas, config.readQuorum, config.writeQuorum};
}

bool delaysFounding(const NodeConfig& config)
{
    const bool joins = std::any_of(config.join.begin(), config.join.end(), [&config](const QString& address) {
        return address != config.peerAddress;
    });
    return config.foundsAfter > Duration{0} && !joins && !config.awaitsFounding && !config.isFirstStart;
}

Result<StartState> validateStart(NodeConfig& config, Store& store, Log& log)
{
    const Result<void> sound = checkConfig(config);
    if (!sound)
        return std::unexpected(sound.error());
    Result<Remembered> remembered = recall(store);
    if (!remembered)
        return std::unexpected(remembered.error());
    const quint32 generation = remembered->identity.value_or(Identity()).generation;
    const Result<void> ours =
        checkIdentity(remembered->identity, {config.cluster, config.name, config.partitioner, generation});
    if (!ours)
        return std::unexpected(ours.error());
    const MemberTable& members = remembered->members;
    if (const auto fits = checkReplication(members.settings(), config, store, log); !fits)
        return std::unexpected(fits.error());
    if (const auto usable = applyClaim(*remembered, config); !usable)
        return std::unexpected(usable.error());
    const bool predatesSettings =
        remembered->identity && !members.settings().isKnown() && !members.ringMembers().empty();
    return StartState{std::move(*remembered), generation, predatesSettings};
}

void noteOwnQuorums(const NodeConfig& config, Store& store)
{
    ByteWriter to;
    to.u8(static_cast<quint8>(config.readQuorum.value_or(0)));
    to.u8(static_cast<quint8>(config.writeQuorum.value_or(0)));
    WriteBatch batch;
    batch.put(SideTable::Meta, ownQuorumsEntryName.toByteArray(), to.take());
    // Without the entry, a later start fails with a message that names the options.
    store.write(std::move(batch), [](const Result<void>&) {});
}

} // namespace ringmaster
