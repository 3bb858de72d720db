// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/store_recovery.h"

#include "app/ringnode/systemd/long_step.h"
#include "nodecore/engine/membership/records/identity.h"
#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/io/sqlite/damage/rebuild.h"
#include "nodecore/io/sqlite/set_aside.h"

#include <QTimer>

#include <algorithm>
#include <limits>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds rebuildCheckInterval{250};
constexpr std::chrono::minutes longestRebuildPause{24 * 60};

Result<bool> isReplicatedStore(Store& store)
{
    return recall(store).transform(
        [](const Remembered& remembered) { return hasOtherReplicas(remembered.members); });
}

// Damage to the first page of a database looks like any of these.
bool mayComeFromDamage(ErrorCode code)
{
    return code == ErrorCode::Damaged || code == ErrorCode::Foreign || code == ErrorCode::Newer ||
           code == ErrorCode::Internal;
}

Result<StoreRecovery::Opened> asOpened(Result<std::unique_ptr<SqliteStore>> store, bool hasUsedRejoin = false)
{
    if (!store)
        return std::unexpected(store.error());
    return StoreRecovery::Opened{.store = std::move(*store), .hasUsedRejoin = hasUsedRejoin};
}

} // namespace

QString StoreRecovery::advice() const
{
    if (m_options.rebuild)
        return u"Too little of the store can be read for --rebuild. Start the node once with --rejoin "
               u"instead: it "
               "sets this store aside. Without other members it then founds an empty cluster, so give it the "
               "options of its first start, and restore a backup."_s;
    return u"Start the node once with --rejoin: it sets this store aside, and the other members refill it. "
           u"If "
           "no other member has the data, start it once with --rebuild, which keeps what can be read, or "
           "restore a backup."_s;
}

Result<StoreRecovery::Opened> StoreRecovery::open()
{
    SqliteStoreOptions options = m_options.store;
    if (m_options.rebuild)
        options.checkUpToBytes = std::numeric_limits<qint64>::max();
    Result<std::unique_ptr<SqliteStore>> store = SqliteStore::open(options);
    if (!store)
        return openDespite(store.error());
    const QString damage = (*store)->health().damage;
    if (damage.isEmpty() && m_options.rebuild)
        m_log.write({Severity::Warning, "store-needs-no-rebuild",
                     u"all of the store can be read, so it is not rebuilt. Leave out --rebuild"_s});
    if (damage.isEmpty())
        return asOpened(std::move(store));
    if (!m_options.rebuild && !(isReplicatedStore(**store).value_or(false) && checkRoomToRebuild(options)))
        return asOpened(std::move(store));
    logDamage(damage);
    store->reset();
    std::ignore = rebuild(m_options.rebuild ? Consent::Operator : Consent::None); // it logs a failure
    return asOpened(SqliteStore::open(m_options.store));
}

Result<StoreRecovery::Opened> StoreRecovery::openDespite(Error refusal)
{
    const QString& directory = m_options.store.directory;
    if (refusal.code == ErrorCode::Damaged) {
        logDamage(refusal.message);
        const bool isTrustedCopy = m_options.host.node.trustsCopy && lacksItsSheetFile(directory);
        if (rebuild(m_options.rebuild || isTrustedCopy ? Consent::Operator : Consent::None))
            return asOpened(SqliteStore::open(m_options.store));
    }
    if (!mayComeFromDamage(refusal.code))
        return std::unexpected(refusal);
    if (!m_options.rejoin) {
        if (refusal.code != ErrorCode::Damaged)
            refusal.message += u" If the file is this node's own and is damaged instead: "_s + advice();
        return std::unexpected(refusal);
    }
    const Result<QString> folder = setStoreAside(directory);
    if (!folder)
        return std::unexpected(folder.error());
    m_log.write({Severity::Warning,
                 "copy-set-aside",
                 u"this node has set its damaged store aside, and gets the cluster's data from the members. "
                 "Leave out --rejoin at the next start"_s,
                 {{"node", m_options.host.node.name}, {"folder", *folder}}});
    return asOpened(SqliteStore::open(m_options.store), true);
}

Result<std::unique_ptr<SqliteStore>> StoreRecovery::rebuildAndOpen()
{
    std::ignore = rebuild(Consent::None); // it logs a failure
    return SqliteStore::open(m_options.store);
}

Result<void> StoreRecovery::rebuild(Consent consent)
{
    const cli::LongStep step(u"Rebuilding the damaged store"_s);
    const Result<RebuiltStore> rebuilt = rebuildStore(
        m_options.store, {.isForced = consent == Consent::Operator, .hasOtherReplicas = isReplicatedStore});
    m_pauseEnds.setRemainingTime(m_pause);
    m_pause = std::min(4 * m_pause, longestRebuildPause);
    if (!rebuilt) {
        m_log.write({Severity::Error,
                     "store-not-rebuilt",
                     u"the store was not rebuilt: {why}"_s,
                     {{"why", rebuilt.error().message}}});
        return std::unexpected(rebuilt.error());
    }
    ++m_rebuilds;
    m_log.write(
        {Severity::Warning,
         "store-rebuilt",
         u"the store was rebuilt with {keys} keys. %1 Check the disk, then delete the damaged store in "
         "{folder}"_s.arg(rebuilt->isComplete
                              ? u"Nothing is lost."_s
                              : u"The rest comes from the other replicas, if there are any."_s),
         {{"keys", rebuilt->objects}, {"folder", rebuilt->setAsideFolder}}});
    return {};
}

void StoreRecovery::logDamage(const QString& reason)
{
    logEvent(StoreDamaged{reason}, m_log);
}

// Returns an empty string if nothing is in the way. A rebuilt store proves no absence and gives no vote until
// it has been compared with the others, so while one of them is down, the damaged store serves more.
QString StoreRecovery::whyRebuildWaits(const Node& node) const
{
    const MembersView view = node.status().members();
    QStringList down;
    for (const MemberView& each : view.members) {
        if (each.member.id != view.self && holdsTokens(each.member) && !isGone(each.member) &&
            !each.reachable)
            down += each.member.name;
    }
    if (node.requests().mostReplicas() == 1 || node.status().rings().nodes().size() < 2)
        return u"No other member has its keys. To go on without those that cannot be read, start the node "
               u"once "
               "with --rebuild."_s;
    if (!down.isEmpty())
        return u"Start or remove %1."_s.arg(down.join(u", "_s));
    if (const Result<void> room = checkRoomToRebuild(m_options.store); !room)
        return room.error().message;
    if (node.status().stats().integrity.scrub.isUrgent)
        return u"A scrub is running."_s;
    return mayRebuildNow() ? QString() : u"The last attempt was too recent. Replace the disk."_s;
}

// A scrub may find damage on several nodes at once. So each waits for another time, long enough to see that
// the one before it has stopped. The first waits too, so that whoever has started the scrub learns its
// result.
std::chrono::milliseconds StoreRecovery::calmBeforeRebuild(const Node& node) const
{
    const std::vector<NodeId> nodes = node.status().rings().nodes();
    const auto rank = std::ranges::count_if(nodes, [&node](NodeId other) { return other < node.id(); });
    return rebuildCheckInterval + rank * (m_options.drainDelay + std::chrono::seconds(1));
}

void StoreRecovery::awaitMomentToRebuild(NodeHost& host, const std::function<void()>& due)
{
    auto* const timer = new QTimer(&host);
    const auto check = [this, &host, timer, due, before = std::optional<QString>(),
                        calm = QDeadlineTimer()]() mutable {
        const QString why = whyRebuildWaits(host.node());
        const bool isNews = std::exchange(before, why) != why;
        if (isNews && why.isEmpty()) {
            calm.setRemainingTime(calmBeforeRebuild(host.node()));
        } else if (isNews) {
            m_log.write({Severity::Warning,
                         "store-rebuild-waits",
                         u"the damaged store is not rebuilt yet. {why}"_s,
                         {{"why", why}}});
        } else if (why.isEmpty() && calm.hasExpired()) {
            timer->stop();
            due();
        }
    };
    QObject::connect(timer, &QTimer::timeout, timer, check);
    timer->start(rebuildCheckInterval);
}

} // namespace ringmaster
