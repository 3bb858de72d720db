// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/history/conditions.h"

#include <algorithm>

namespace ringmaster::history {

namespace {

// True if the siblings that came with the refusal do not meet the condition.
bool isTruthful(const Operation& refused)
{
    if (refused.condition.kind == ConditionKind::Unchanged && refused.answer.empty())
        return !refused.sent.empty(); // what the client had read is gone
    return std::any_of(refused.answer.begin(), refused.answer.end(), [&refused](const Seen& seen) {
        return refused.condition.kind == ConditionKind::Absent ? !seen.tombstone && !seen.isHidden
                                                               : !covers(refused.sent, seen.dot);
    });
}

bool isMintedBefore(const Operation& earlier, const Operation& write)
{
    return earlier.dot && write.dot && earlier.dot->first == write.dot->first &&
           earlier.dot->second < write.dot->second;
}

// True if `write` requires a key as it was read, with siblings, and `other` began after that read. The
// coordinator must then refuse, even if `other` has been deleted and reaped since.
bool hasChangedWhatWasRead(const Operation& other, const Operation& write, const Operations& ofKey)
{
    if (write.condition.kind != ConditionKind::Unchanged || write.sent.empty())
        return false;
    const auto read = std::find_if(ofKey.begin(), ofKey.end(),
                                   [&write](const Operation* each) { return each->id == write.basedOn; });
    return read != ofKey.end() && (*read)->ended.step < other.began.step;
}

} // namespace

Operation decidingRead(const Operation& write)
{
    Operation read = write;
    read.kind = OpKind::Read;
    read.outcome = Outcome::Acknowledged;
    read.quorum = write.condition.quorum;
    read.primaries = write.condition.primaries;
    return read;
}

std::optional<QString> checkCondition(const Operation& write, const Operations& ofKey,
                                      const Visibility& visibility, const Causality& causality)
{
    const ConditionKind kind = write.condition.kind;
    if (kind == ConditionKind::None)
        return std::nullopt;
    if (write.isRefused)
        return isTruthful(write)
                   ? std::nullopt
                   : std::optional(QStringLiteral("refused, but the condition was met: ") + describe(write));
    if (!write.answered())
        return std::nullopt;
    // What the coordinator read is unknown. Where the key had to be absent it found no value, which takes R
    // primaries; otherwise it may have found one, on fallbacks too.
    Operation read = decidingRead(write);
    read.answer.clear();
    read.holders.clear();
    if (kind == ConditionKind::Unchanged)
        read.answer.push_back({});
    const OpSet deleted = visibility.supersededByDeletes(write, ofKey);
    const OpSet& seen = causality.behind(write.id).maybe;
    for (const Operation* other : ofKey) {
        if (!visibility.mustBeVisible(*other, read) && !isMintedBefore(*other, write))
            continue;
        const bool isAccounted = kind == ConditionKind::Unchanged && seen.contains(other->id);
        const bool isUnseenValue =
            other->kind == OpKind::Write && !isAccounted && !deleted.contains(other->id);
        if (isUnseenValue || hasChangedWhatWasRead(*other, write, ofKey))
            return QStringLiteral("accepted, although the coordinator knew of %1: %2")
                .arg(describe(*other), describe(write));
    }
    return std::nullopt;
}

} // namespace ringmaster::history
