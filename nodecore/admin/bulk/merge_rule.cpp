// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/merge_rule.h"

#include "nodecore/base/json_document.h"
#include "nodecore/client/merge/common_ancestor.h"
#include "nodecore/client/merge/json_merge.h"
#include "nodecore/client/rewrite.h"

#include <QJsonDocument>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostUnitedBytes = 256 * 1024; // of all siblings; bounds the time that one key takes
constexpr qsizetype mostClashesNamed = 3;

std::unexpected<Error> undecided(const QString& why)
{
    return failure(ErrorCode::Conflict, why);
}

QString actorOf(const ClientSibling& sibling)
{
    return sibling.dot.section(u':', 0, 0);
}

bool isJsonContainer(const QByteArray& value)
{
    return !value.startsWith('\xef') && !documentFrom(value).isNull(); // no byte order mark
}

// Of two dots of one actor, the counters show which is later, whatever the clock said.
bool isNewer(const ClientSibling& a, const ClientSibling& b)
{
    if (actorOf(a) != actorOf(b))
        return a.writtenMs > b.writtenMs;
    return a.dot.section(u':', 1).toULongLong() > b.dot.section(u':', 1).toULongLong();
}

Result<Resolution> newestOf(const QList<ClientSibling>& siblings)
{
    for (const ClientSibling& candidate : siblings) {
        const auto givesWay = [&](const ClientSibling& other) {
            const bool isSame = other.deleted == candidate.deleted && other.value == candidate.value;
            return isNewer(candidate, other) || (isSame && !isNewer(other, candidate));
        };
        if (std::ranges::all_of(siblings, givesWay))
            return resolutionTaking(candidate);
    }
    return undecided(u"the clocks do not show which sibling is the newest"_s);
}

// A replica that lacks a sibling would name an ancestor that the sibling's writer may not have read.
PartContent ancestorIn(const QList<ClientVersion>& history, const QList<ClientSibling>& siblings)
{
    const auto isKnown = [&](const ClientSibling& sibling) {
        const auto known = std::ranges::find(history, sibling.dot, &ClientVersion::dot);
        return known != history.end() && !known->supersededMs;
    };
    const ClientVersion* ancestor = commonAncestor(history);
    if (!std::ranges::all_of(siblings, isKnown) || !ancestor || ancestor->deleted)
        return std::nullopt;
    return ancestor->value;
}

Result<Resolution> jsonUnionOf(QList<ClientSibling> siblings, const QList<ClientVersion>& history)
{
    PartContent ancestor = ancestorIn(history, siblings);
    qsizetype bytes = ancestor.value_or(QByteArray()).size();
    for (const ClientSibling& sibling : std::as_const(siblings))
        bytes += sibling.value.size();
    if (std::ranges::any_of(siblings, &ClientSibling::deleted))
        return undecided(u"one sibling is a delete"_s);
    if (bytes > mostUnitedBytes)
        return undecided(u"the siblings are larger than %1 KiB together"_s.arg(mostUnitedBytes / 1024));
    if (!std::ranges::all_of(siblings, isJsonContainer, &ClientSibling::value))
        return undecided(u"not every sibling is a JSON object or array"_s);
    if (ancestor && !isJsonContainer(*ancestor))
        ancestor.reset();
    std::ranges::stable_sort(siblings, {}, &ClientSibling::writtenMs);
    QByteArrayList values;
    for (const ClientSibling& sibling : std::as_const(siblings))
        values.append(sibling.value);
    const QList<MergeFork> forks = ancestor ? forksOf(siblings, history) : QList<MergeFork>();
    const bool areEqual = values.count(values.first()) == values.size(); // then they keep their formatting
    const auto [united, clashes] =
        areEqual ? JsonMerge{values.first(), {}} : mergeJson(ancestor, values, forks);
    if (!clashes.isEmpty())
        return undecided(
            u"the siblings disagree on %1"_s.arg(clashes.mid(0, mostClashesNamed).join(u", "_s)));
    return Resolution{.value = ValueChange{.bytes = united}.appliedTo(keptValueOf(siblings)),
                      .lacksAncestor = !ancestor};
}

} // namespace

QString mergeRuleName(const MergeRule& rule)
{
    return rule.kind == MergeRule::Kind::Union    ? u"union"_s
           : rule.kind == MergeRule::Kind::Newest ? u"newest"_s
                                                  : u"node:"_s + rule.node;
}

std::optional<MergeRule> mergeRuleNamed(const QString& name)
{
    if (name == "union"_L1)
        return MergeRule{MergeRule::Kind::Union};
    if (name == "newest"_L1)
        return MergeRule{MergeRule::Kind::Newest};
    const QString node = name.section(u':', 1);
    if (name.startsWith("node:"_L1) && !node.isEmpty())
        return MergeRule{MergeRule::Kind::Node, node};
    return std::nullopt;
}

Resolution resolutionTaking(const ClientSibling& sibling)
{
    return sibling.deleted ? Resolution{} : Resolution{.value = sibling.whole()};
}

Result<Resolution> applyMergeRule(const MergeRule& rule, const QList<ClientSibling>& siblings,
                                  const QList<ClientVersion>& history, const ActorNames& actors)
{
    if (rule.kind != MergeRule::Kind::Node && std::ranges::any_of(siblings, &ClientSibling::overwritten)) {
        if (const auto last = std::ranges::find(siblings, false, &ClientSibling::overwritten);
            last != siblings.end())
            return resolutionTaking(*last);
    }
    if (rule.kind == MergeRule::Kind::Union)
        return jsonUnionOf(siblings, history);
    QList<ClientSibling> candidates = siblings;
    if (rule.kind == MergeRule::Kind::Node)
        candidates.removeIf(
            [&](const ClientSibling& each) { return actors.nameOf(actorOf(each)).node != rule.node; });
    if (candidates.isEmpty())
        return undecided(u"no sibling was written by %1"_s.arg(rule.node));
    return newestOf(candidates);
}

} // namespace ringmaster
