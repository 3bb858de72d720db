// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/restore_preview.h"

#include "nodecore/admin/backup/index_restore.h"
#include "nodecore/admin/backup/segment_reader.h"
#include "nodecore/admin/backup/strict_prefix_restore.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/client/client_json.h"
#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/limit_words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct ComparedKey {
    std::optional<SiblingSet> saved; // nothing if the backup has no value
    SiblingSet live;
};
using ComparedKeys = std::map<Key, ComparedKey>;

// Returns nothing for a key that has no value on either side.
std::optional<RestoreEffect> effectOn(const ComparedKey& key, RestoreRules rules, RestoredKind kind)
{
    if (!key.saved)
        return key.live.hasValue() ? std::optional(RestoreEffect::LeftNew) : std::nullopt;
    const bool isStrict = kind == RestoredKind::Strict;
    if (kind == RestoredKind::Refused || (isStrict && !fitsStrictKey(*key.saved)))
        return RestoreEffect::Refused;
    if (!key.saved->hasValue())
        return RestoreEffect::LeftExpired;
    const auto step =
        isStrict ? planStrictRestore(*key.saved, key.live, rules) : planRestore(*key.saved, key.live, rules);
    if (const Edit* edit = std::get_if<Edit>(&step)) {
        if (!isStrict && refusalOfRestore(*edit, *key.saved, key.live))
            return RestoreEffect::Refused;
        if (!key.live.hasValue())
            return RestoreEffect::Added;
        return isStrict || edit->precondition == Precondition::Unchanged ? RestoreEffect::Replaced
                                                                         : RestoreEffect::AddedBeside;
    }
    const RestoreOutcome outcome = std::get<RestoreOutcome>(step);
    if (outcome == RestoreOutcome::Unchanged)
        return RestoreEffect::Unchanged;
    return outcome == RestoreOutcome::Deleted ? RestoreEffect::LeftDeleted : RestoreEffect::LeftChanged;
}

// maxValueBytes: 0 if it is unknown.
bool exceeds(const SiblingSet& saved, qsizetype maxValueBytes)
{
    return maxValueBytes > 0 &&
           std::ranges::any_of(saved.siblings(), [maxValueBytes](const Sibling& version) {
               return version.value.size() >
                      crdt::maxBytesOf(crdt::asCopy(contentTypeIn(version.metadata)), maxValueBytes);
           });
}

qsizetype askMaxValueBytes(ClusterPort& port, const SourceSurvey& target)
{
    const Result<QByteArray> caller = askAnySource(port, target, {"GET", route::whoAmI.data(), {}, {}});
    return objectFrom(caller.value_or(QByteArray()))
        .value_or(QJsonObject())
        .value(field::maxValueBytes)
        .toInteger();
}

// Calls take(key, set) for the keys of clients that begin with the prefix.
template <class Take>
Result<void> forEachSet(const SegmentContents& contents, const QByteArray& prefix, Take take)
{
    for (const auto& [slot, held] : contents) {
        for (const SetRecord& record : held.records) {
            if (isReservedKey(record.key.bytes()) || !record.key.bytes().startsWith(prefix))
                continue;
            Result<SiblingSet> set = SiblingSet::decode(record.key, record.set);
            if (!set)
                return std::unexpected(set.error());
            take(record.key, std::move(*set));
        }
    }
    return {};
}

class PreviewRun {
public:
    PreviewRun(ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup,
               const RestoreOptions& options, WallTime now)
        : m_port(port)
        , m_target(target)
        , m_backup(backup)
        , m_options(options)
        , m_now(now)
    {}

    Result<RestorePreview> run()
    {
        m_preview.isForeign = !m_backup.manifest().isOfCluster(m_target.clusterIds);
        m_preview.missing = m_target.missing.keys();
        if (hasOtherPartitioner())
            return failure(ErrorCode::Conflict,
                           u"The backup's cluster had another partitioner, so its keys cannot be compared "
                           "with these. ringctl restore needs no preview."_s);
        Result<StrictGap> gap = findStrictGap(m_target, m_backup, m_options);
        if (!gap)
            return std::unexpected(gap.error());
        m_preview.strict = std::move(*gap);
        m_preview.noteOnRedisDatabases =
            m_backup.manifest().noteOnRedisDatabases(m_target.members.hasRedisDatabases);
        m_maxValueBytes = askMaxValueBytes(m_port, m_target);
        m_preview.indexes = findIndexGap(m_target, m_backup.manifest(), m_options);
        Result<void> compared = compareAll();
        // An obstacle also changes the effects on the keys that were compared before it was found.
        if (compared && m_hasFoundObstacle)
            compared = compareAll();
        return compared.transform([this] { return m_preview; });
    }

private:
    Result<void> compareAll()
    {
        m_preview.byMode.clear();
        m_compared = 0;
        for (int segment = 0; segment < segmentCount; ++segment) {
            if (m_port.isInterrupted())
                return failure(ErrorCode::Unavailable, u"Interrupted."_s);
            if (const Result<void> compared = compare(segment); !compared)
                return compared;
            if (m_options.progress)
                m_options.progress(segment + 1, m_compared);
        }
        return {};
    }

    Result<void> compare(int segment)
    {
        const Result<SegmentContents> saved =
            m_backup.folder().load(m_backup.manifest().segments[size_t(segment)]);
        if (!saved)
            return std::unexpected(saved.error());
        const Result<SegmentCopy> live =
            readSegment(m_port, m_target, segment, *saved, UnreadableSource::LeaveOut);
        if (!live)
            return std::unexpected(live.error());
        m_preview.missing += live->unread.keys();
        m_preview.missing.removeDuplicates();
        findObstacles(live->contents);
        ComparedKeys keys;
        const auto takeSaved = [&](const Key& key, SiblingSet set) {
            if (set.hasValue())
                keys[key].saved.emplace(std::move(set)).hideExpired(m_now);
        };
        const auto takeLive = [&](const Key& key, SiblingSet set) {
            set.hideExpired(m_now);
            keys[key].live = std::move(set);
        };
        return forEachSet(*saved, m_options.prefix, takeSaved)
            .and_then([&] { return forEachSet(live->contents, m_options.prefix, takeLive); })
            .transform([&] { count(keys); });
    }

    // The members refuse a prefix under which they hold ordinary keys.
    void findObstacles(const SegmentContents& live)
    {
        for (StrictGap::Prefix& prefix : m_preview.strict.missing) {
            const auto isInTheWay = [&](const SetRecord& record) {
                const QByteArray& key = record.key.bytes();
                return key.startsWith(prefix.bytes) && !isReservedKey(key) &&
                       !m_preview.strict.present.covers(key) && hasValue(record);
            };
            for (const auto& [slot, held] : live) {
                if (!prefix.obstacle && std::ranges::any_of(held.records, isInTheWay)) {
                    prefix.obstacle = keysExistUnderPrefix();
                    m_hasFoundObstacle = true;
                }
            }
        }
    }

    // Keys would lie in other segments here than in the backup.
    bool hasOtherPartitioner() const
    {
        for (const SavedSegment& segment : m_backup.manifest().segments) {
            for (const auto& [slot, held] : m_backup.folder().load(segment).value_or(SegmentContents())) {
                if (!held.records.empty())
                    return slotOf(m_target.partitioner, held.records.front().key) != slot;
            }
        }
        return false;
    }

    void count(const ComparedKeys& keys)
    {
        for (const auto& [key, sets] : keys) {
            const bool isTooLarge = sets.saved && exceeds(*sets.saved, m_maxValueBytes);
            for (const RestoreMode mode : {RestoreMode::Merge, RestoreMode::Undelete, RestoreMode::Replace}) {
                if (const auto effect = effectOn(sets, {.mode = mode, .isForeign = m_preview.isForeign},
                                                 m_preview.strict.kindOfKey(key.bytes(), mode)))
                    m_preview
                        .byMode[mode][isTooLarge && changesKey(*effect) ? RestoreEffect::Refused : *effect]
                        .add(key.bytes());
            }
        }
        m_compared += std::ssize(keys);
    }

    ClusterPort& m_port;
    const SourceSurvey& m_target;
    const VerifiedBackup& m_backup;
    const RestoreOptions& m_options;
    const WallTime m_now;
    RestorePreview m_preview;
    qsizetype m_maxValueBytes = 0;
    qint64 m_compared = 0;
    bool m_hasFoundObstacle = false;
};

} // namespace

RestoreEffects RestorePreview::effectsOf(const RestoreOptions& options) const
{
    RestoreEffects effects = byMode.contains(options.mode) ? byMode.at(options.mode) : RestoreEffects();
    if (options.prunes && effects.contains(RestoreEffect::LeftNew)) {
        effects[RestoreEffect::Pruned] = effects.at(RestoreEffect::LeftNew);
        effects.erase(RestoreEffect::LeftNew);
    }
    return effects;
}

Result<RestorePreview> previewRestore(ClusterPort& port, const SourceSurvey& target,
                                      const VerifiedBackup& backup, const RestoreOptions& options,
                                      WallTime now)
{
    return PreviewRun(port, target, backup, options, now).run();
}

} // namespace ringmaster
