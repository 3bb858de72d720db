// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/stores/set_aside_merge.h"

#include "nodecore/engine/membership/records/identity.h"
#include "nodecore/engine/strict/promises.h"
#include "nodecore/engine/strict/register.h"
#include "nodecore/engine/strict/version_skip.h"
#include "nodecore/engine/version/crdt/overlap.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/io/sqlite/damage/rebuild.h"
#include "nodecore/io/sqlite/upgrade/store_upgrade.h"
#include "nodecore/server/api/side_by_side.h"
#include "nodecore/server/host/upgrade/cluster_protocol.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype sourceCacheBytes = qsizetype{1024} * 1024;
constexpr size_t strictKeysAtOnce = 32;
constexpr size_t countersAtOnce = 8;

SqliteStoreOptions sourceOptions(const QString& folder)
{
    SqliteStoreOptions options;
    options.directory = folder;
    options.cacheBytes = sourceCacheBytes;
    options.checkUpToBytes = 0; // the check would block the node; each set is verified anyway
    options.reserveBytes = 0;
    return options;
}

// Only a rebuild upgrades a damaged store. Returns false if that has left records out.
Result<bool> upgradeWhatIsLeft(const SqliteStoreOptions& options)
{
    const Result<bool> upgraded = SqliteStore::open(options).transform([](const auto&) { return true; });
    if (upgraded || upgraded.error().code != ErrorCode::Damaged)
        return upgraded;
    return rebuildStore(options, {.isForced = true, .hasOtherReplicas = [](Store&) { return false; }})
        .transform([](const RebuiltStore& rebuilt) { return rebuilt.isComplete; });
}

std::optional<KeyMerge> outcomeOfOverlap(crdt::Overlap overlap)
{
    const QString remedy =
        u" The key keeps its value. To take the folder's value, delete the key, wait until it is reaped, and merge again."_s;
    switch (overlap) {
    case crdt::Overlap::Known:
        break;
    case crdt::Overlap::Copied:
        return KeyMerge{};
    case crdt::Overlap::MaybeCopied:
        return KeyMerge{
            u"A number was written whole, as by a restore, an undo or an import, so a merge could count increments twice."_s +
            remedy};
    case crdt::Overlap::Diverged:
        return KeyMerge{
            u"The key was restored or written anew, and the folder has other fields, members or another expiry. A merge could undo the later change."_s +
            remedy};
    case crdt::Overlap::Folded:
        return KeyMerge{
            u"Old increments were added up since the two copies parted, so a merge could miscount."_s +
            remedy};
    }
    return std::nullopt;
}

bool isUnfilled(const Node& node, NodeId id)
{
    return std::ranges::any_of(node.status().members().members, [id](const MemberView& each) {
        return each.member.id == id && each.member.isUnfilled;
    });
}

// Compares a saved counter or map with the key's replicas, so that the merge neither counts an increment
// twice nor drops one. Calls done once: with nothing if the set is to be merged, otherwise with the outcome
// for the key. The node must outlive the call.
void checkCounters(Node& node, const Key& key, SiblingSet saved,
                   std::function<void(std::optional<KeyMerge>)> done)
{
    node.requests().placement(key, [&node, saved = std::move(saved),
                                    done = std::move(done)](const PlacementView& placement) mutable {
        SiblingSet live;
        int unheard = 0;
        for (const PlacementReplica& replica : placement.preferenceList) {
            live.merge(replica.set);
            if (replica.siblings)
                continue;
            // A replica that is damaged or emptied answers with an error, and may be waiting for this merge.
            const bool hasNothing =
                replica.isDamaged || (replica.reachable && isUnfilled(node, replica.node));
            unheard += hasNothing ? 0 : 1;
        }
        if (unheard >= node.status().settings().now.writeQuorum)
            return done(KeyMerge{
                u"Too few replicas of this counter, set or map have answered. Start or remove the nodes that are down, and merge again."_s});
        live.hideExpired(placement.at);
        saved.hideExpired(placement.at);
        done(outcomeOfOverlap(crdt::overlapOf(saved, live)));
    });
}

} // namespace

Result<void> SetAsideMerge::start(const SetAsideStore& folder)
{
    const QString& name = m_node.config().name;
    if (m_progress.isRunning)
        return failure(ErrorCode::Conflict,
                       QStringLiteral("%1 is still merging %2.").arg(name, m_progress.folder));
    if (!m_node.status().isServing())
        return failure(ErrorCode::Conflict,
                       QStringLiteral("%1 does not serve, so it takes no data.").arg(name));
    Result<KeyList> disputed = KeyList::of(folder.path + QStringLiteral("/disputed"));
    Result<KeyList> taken = KeyList::of(folder.path + QStringLiteral("/taken"));
    if (!disputed || !taken)
        return std::unexpected(disputed ? taken.error() : disputed.error());
    m_disputed = std::move(*disputed);
    m_taken = std::move(*taken);
    m_path = folder.path;
    const bool isOld = needsUpgrade(StorePaths(m_path).database);
    if (const Result<void> opened = isOld ? Result<void>() : openSource(); !opened)
        return opened;
    m_progress = {};
    m_progress.folder = folder.name;
    m_progress.isRunning = true;
    if (isOld)
        upgradeSource();
    return {};
}

void SetAsideMerge::upgradeSource()
{
    m_upgrade = std::jthread([this, options = sourceOptions(m_path)](const std::stop_token& stop) mutable {
        options.hasThread = false;
        options.upgrading = [stop](int) { return !stop.stop_requested(); };
        QMetaObject::invokeMethod(&m_timers, [this, isWhole = upgradeWhatIsLeft(options)] {
            m_progress.skipped += isWhole == false ? 1 : 0;
            if (const Result<void> opened = isWhole.and_then([this](bool) { return openSource(); }); !opened)
                finish(opened);
        });
    });
}

Result<void> SetAsideMerge::openSource()
{
    return SqliteStore::open(sourceOptions(m_path)).transform([this](std::unique_ptr<SqliteStore> opened) {
        m_source = std::move(opened);
        m_reader.emplace(*m_source);
        identifySource();
        continueLater();
    });
}

// The keys of a store can be merged even if its own records are damaged.
void SetAsideMerge::identifySource()
{
    m_origin = StoreOrigin::OtherCluster;
    m_sourcePrefixes.reset();
    strict::Promises promises(*m_source);
    m_sourceCeiling = promises.load() ? promises.highest() : 0;
    const Result<Remembered> remembered = recall(*m_source);
    if (!remembered)
        return;
    const std::vector<quint64>& ownIds = m_node.requests().secrets().clusterIds();
    if (std::ranges::find_first_of(ownIds, remembered->secrets.clusterIds()) != ownIds.end())
        m_origin = StoreOrigin::ThisCluster;
    if (const ClusterSettings& settings = remembered->members.settings(); settings.isKnown())
        m_sourcePrefixes = settings.strict;
}

void SetAsideMerge::continueLater()
{
    QTimer::singleShot(0, &m_timers, [this] { mergeNext(); });
}

// The sets are divided in the turn that merges them, because the strict prefixes may change.
void SetAsideMerge::mergeNext()
{
    const auto decided =
        std::ranges::partition(m_sets, [this](const ReceivedSet& one) { return !needsDecision(one); });
    std::ranges::move(decided, std::back_inserter(m_strictSets));
    m_sets.erase(decided.begin(), decided.end());
    if (m_protocol.inUse() < firstVersionWithKindsOfWrite)
        skipTooNew();
    if (!m_sets.empty())
        return mergeOrdinary();
    if (!m_strictSets.empty())
        return mergeStrict();
    if (!m_reader || m_reader->atEnd())
        return finish({});
    Result<SetAsideReader::Page> page = m_reader->next();
    if (!page)
        return finish(std::unexpected(page.error()));
    m_strictSets = std::move(page->votes);
    m_progress.skipped += page->unreadable;
    checkPage(std::move(page->sets));
}

// Moves the sets that are to be merged to m_sets.
void SetAsideMerge::checkPage(std::vector<ReceivedSet> sets)
{
    const QPointer<QObject> alive(&m_timers);
    const size_t size = sets.size();
    const auto checkOne = [this, alive, sets = std::move(sets)](size_t index,
                                                                std::function<void()> finished) {
        const ReceivedSet& saved = sets[index];
        const auto checked = [this, alive, saved,
                              finished = std::move(finished)](const std::optional<KeyMerge>& outcome) {
            if (alive && outcome)
                count(saved.key, *outcome);
            else if (alive)
                m_sets.push_back(saved);
            finished();
        };
        SiblingSet set = SiblingSet::decode(saved.key, saved.set).value_or(SiblingSet());
        if (alive && set.hasStates() && !needsDecision(saved))
            checkCounters(m_node, saved.key, std::move(set), checked);
        else
            checked(std::nullopt);
    };
    runSideBySide(size, countersAtOnce, checkOne, [this, alive] {
        if (alive)
            continueLater();
    });
}

// A key that is strict only in a store of this cluster has been made ordinary on purpose.
bool SetAsideMerge::needsDecision(const ReceivedSet& saved) const
{
    if (!m_node.status().settings().isOrdinary(saved.key.bytes()))
        return true;
    if (m_origin == StoreOrigin::ThisCluster)
        return false;
    return m_sourcePrefixes ? m_sourcePrefixes->covers(saved.key.bytes()) : strict::versionIn(saved.set) != 0;
}

void SetAsideMerge::mergeOrdinary()
{
    m_node.mergeSets(m_sets, [this](const Result<MergedSets>& merged) {
        if (!merged)
            return finish(std::unexpected(merged.error()));
        m_progress.merged += merged->complete - merged->skipped.size();
        for (const size_t index : merged->skipped)
            skip(m_sets[index].key, QStringLiteral("The key is damaged, or its siblings are too large."));
        m_sets.erase(m_sets.begin(), m_sets.begin() + static_cast<ptrdiff_t>(merged->complete));
        continueLater();
    });
}

void SetAsideMerge::skipTooNew()
{
    std::erase_if(m_sets, [this](const ReceivedSet& saved) {
        const SiblingSet set = SiblingSet::decode(saved.key, saved.set).value_or(SiblingSet());
        const bool isTooNew = crdt::needsProtocol13(set);
        if (isTooNew)
            count(saved.key,
                  KeyMerge{QStringLiteral("The value needs a finalized cluster. "
                                          "Upgrade all nodes, then run \"ringctl cluster finalize\".")});
        return isTooNew;
    });
}

// After a failure of the cluster the rest of the page is skipped, so that each page waits for one timeout at
// most. The node outlives this object, and may answer after it is destroyed.
void SetAsideMerge::mergeStrict()
{
    const QPointer<QObject> alive(&m_timers);
    const auto trouble = std::make_shared<std::optional<Error>>();
    const auto mergeOne = [this, alive, trouble](size_t index, std::function<void()> finished) {
        if (!alive)
            return finished();
        const ReceivedSet& saved = m_strictSets[index];
        const QByteArray version = saved.key.bytes() + ' ' + QByteArray::number(strict::versionIn(saved.set));
        const auto ended = [this, alive, trouble, key = saved.key, version,
                            finished = std::move(finished)](const Result<KeyMerge>& merge) {
            if (!merge)
                *trouble = merge.error();
            if (alive && merge && !merge->whySkipped)
                m_taken.add(version);
            if (alive)
                count(key, merge);
            finished();
        };
        const StoreOrigin origin =
            m_disputed.contains(saved.key.bytes()) ? StoreOrigin::OtherCluster : m_origin;
        if (m_taken.contains(version))
            ended(KeyMerge{});
        else if (mustSkipVersionsFor(saved))
            ended(KeyMerge{QStringLiteral("The cluster must first skip the version numbers of the folder. "
                                          "\"ringctl cluster merge\" does that.")});
        else if (*trouble)
            ended(std::unexpected(**trouble));
        else
            mergeStrictKey(m_node, saved, origin, ended);
    };
    runSideBySide(m_strictSets.size(), strictKeysAtOnce, mergeOne, [this, alive] {
        if (!alive)
            return;
        m_strictSets.clear();
        continueLater();
    });
}

// Otherwise a later version of the key could get a number that a holder of the lock has had before.
bool SetAsideMerge::mustSkipVersionsFor(const ReceivedSet& saved)
{
    const quint64 version = strict::versionIn(saved.set);
    if (version == 0 || !m_node.requests().isStrict(saved.key) ||
        SiblingSet::verify(saved.key, saved.set) != Soundness::Sound)
        return false;
    const bool isForeign = m_origin == StoreOrigin::OtherCluster;
    const quint64 highest = isForeign ? std::max(version, m_sourceCeiling) : version;
    if (m_node.strictKeys().highestStrictVersion() >= highest + (isForeign ? strict::versionMargin : 0))
        return false;
    m_progress.strictVersion = std::max(m_progress.strictVersion, highest);
    return true;
}

void SetAsideMerge::count(const Key& key, const Result<KeyMerge>& merge)
{
    if (merge && merge->isDisputed)
        m_disputed.add(key.bytes());
    if (!merge)
        skip(key,
             QStringLiteral("%1 Merge again when strict keys can be written.").arg(merge.error().message));
    else if (merge->whySkipped)
        skip(key, *merge->whySkipped);
    else
        ++m_progress.merged;
}

void SetAsideMerge::skip(const Key& key, const QString& why)
{
    ++m_progress.skipped;
    if (m_progress.firstSkipped.size() < Progress::mostListed)
        m_progress.firstSkipped.push_back({key, why});
}

void SetAsideMerge::finish(const Result<void>& outcome)
{
    m_reader.reset();
    m_source.reset();
    m_sets.clear();
    m_strictSets.clear();
    const auto keepLists = [&] {
        return m_disputed.store().and_then([this] { return m_taken.store(); }).and_then([&] {
            return outcome;
        });
    };
    const Result<void> marked = outcome && m_progress.skipped == 0 ? markAsMerged(m_path) : keepLists();
    m_progress.isRunning = false;
    m_node.repair().repairNow(std::nullopt);
    if (marked)
        return m_log.write(
            {Severity::Warning,
             "set-aside-merged",
             QStringLiteral("merged {keys} keys from {folder}, and skipped {skipped}"),
             {{"keys", m_progress.merged}, {"folder", m_path}, {"skipped", m_progress.skipped}}});
    m_progress.problem = marked.error().message;
    m_log.write({Severity::Error,
                 "set-aside-not-merged",
                 QStringLiteral("the merge of {folder} has stopped, and can be repeated: {why}"),
                 {{"folder", m_path}, {"why", m_progress.problem}}});
}

} // namespace ringmaster
