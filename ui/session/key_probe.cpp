// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/key_probe.h"

#include "nodecore/client/inspection/replica_calls.h"
#include "nodecore/client/merging_value.h"
#include "ui/session/cluster_facts.h"
#include "ui/session/cluster_source.h"
#include "ui/session/strict_sides.h"

#include <algorithm>
#include <map>

namespace ringmaster {
namespace {

constexpr qsizetype mostHintKeepers = 8;

QString dotsText(const QList<ClientSibling>& siblings)
{
    QStringList dots;
    for (const ClientSibling& sibling : siblings)
        dots.append(versionIdOf(sibling));
    return dots.join(u' ');
}

// The dots of each replica that has answered.
QMap<QString, QString> dotsByNode(const ClientPlacement& placement)
{
    QMap<QString, QString> dots;
    for (const ClientPlacement::Replica& replica : placement.replicas) {
        if (replica.siblings)
            dots.insert(replica.node, dotsText(*replica.siblings));
    }
    return dots;
}

// A read asks no more replicas than its quorum, so it must ask all if they differ.
std::optional<int> quorumToSeeAll(const ClientPlacement& placement, bool isSplit)
{
    const QMap<QString, QString> dots = dotsByNode(placement);
    const bool differ = std::ranges::any_of(dots, [&](const QString& one) { return one != dots.first(); });
    const qsizetype n = std::ranges::count_if(
        placement.replicas, [](const auto& replica) { return replica.role == ReplicaRole::Primary; });
    if (differ)
        return static_cast<int>(std::clamp<qsizetype>(n, 1, dots.size()));
    return isSplit ? std::optional(1) : std::nullopt;
}

} // namespace

struct KeyProbe::Side {
    bool isAskingCopies() const { return placing || !askingHints.empty(); }

    QStringList members;
    std::optional<NodeClientPort> port; // to one member; nothing unless the network is split
    std::optional<ClientPlacement> primaries;
    QMap<QString, QList<ClientSibling>> hints; // by the fallback that keeps them
    SideAnswers answers;
    std::optional<QMap<QString, QString>> dotsAtRead; // of the copies that have caused the last read
    bool wasDeciding = false;                         // at the last placement
    QString placingProblem;
    QString readingProblem;
    PendingCall placing;
    std::map<QString, PendingCall> askingHints;
    PendingCall reading;
};

KeyProbe::KeyProbe(ClusterSource& source, const ClusterFacts& facts, QObject* parent)
    : QObject(parent)
    , m_source(source)
    , m_facts(facts)
    , m_lineage(source)
{
    connect(&m_lineage, &KeyLineage::changed, this, &KeyProbe::changed);
}

KeyProbe::~KeyProbe() = default;

void KeyProbe::inspect(const Key& key, std::optional<ClientValue> value)
{
    if (m_key != key) {
        clear();
        m_key = key;
        makeSides();
    }
    for (const auto& side : m_sides) {
        side->placingProblem.clear();
        if (value && (!side->port || side->members.contains(value->quorum.coordinator))) {
            side->reading.reset();
            side->readingProblem.clear();
            side->dotsAtRead.reset();
            side->answers.value = value;
            side->answers.isDecided = value->isStrict();
        } else if (!value) {
            side->readingProblem.clear();
            side->dotsAtRead.reset();
            askValue(*side, side->port ? std::optional(1) : std::nullopt);
        }
        askCopies(*side);
    }
    combine();
}

void KeyProbe::refresh()
{
    for (const auto& side : m_sides) {
        // A running request will return the current state.
        if (!side->reading && !side->isAskingCopies())
            askCopies(*side);
    }
}

void KeyProbe::followSides()
{
    if (!m_key)
        return;
    const QList<ClusterSide>& sides = m_facts.sides;
    if (sides.size() <= 1 && m_sides.size() == 1) {
        Side& side = *m_sides.front();
        const QStringList members = sides.value(0).members;
        if (std::exchange(side.members, members) != members) {
            side.dotsAtRead.reset();
            side.askingHints.clear(); // a fallback that has stopped would delay the next round
        }
        return;
    }
    if (std::ranges::equal(sides, m_sides, {}, &ClusterSide::members, &Side::members))
        return;
    makeSides();
    refresh();
    combine();
}

void KeyProbe::clear()
{
    m_sides.clear();
    m_key.reset();
    m_value.reset();
    m_placement.reset();
    m_versions.clear();
    m_oldCopies.clear();
    m_lineage.clear();
    m_problem.clear();
}

QMap<QString, QString> KeyProbe::versionLetters() const
{
    return m_placement ? lettersByNode(*m_placement, m_versions) : QMap<QString, QString>();
}

bool KeyProbe::isSettled() const
{
    if (m_sides.size() != 1)
        return false;
    const Side& side = *m_sides.front();
    const auto& placement = side.answers.placement;
    const auto& value = side.answers.value;
    if (!placement || !value || side.reading)
        return false;
    const auto isMissing = [&](const ClientPlacement::Replica& replica) {
        return !replica.siblings && side.members.contains(replica.node);
    };
    return std::ranges::none_of(placement->replicas, isMissing) && !holdsNews(*placement, *value);
}

void KeyProbe::makeSides()
{
    m_sides.clear();
    for (qsizetype index = 0; index < std::max<qsizetype>(1, m_facts.sides.size()); ++index) {
        Side& side = *m_sides.emplace_back(std::make_unique<Side>());
        side.members = m_facts.sides.value(index).members;
        if (m_facts.sides.size() > 1)
            side.port.emplace(m_source.clientOf(side.members.first()));
    }
}

// Returns the fallbacks that stand in for a primary, and those that still keep hints for one.
QStringList KeyProbe::hintKeepers(const Side& side) const
{
    const QList<MemberSnapshot>& members = m_facts.snapshot.members;
    QStringList primaries;
    qsizetype away = 0;
    for (const int member : primariesOf(m_facts, *m_key)) {
        primaries.append(members.at(member).name);
        away += side.members.contains(primaries.last()) ? 0 : 1;
    }
    QStringList keepers;
    for (const int index : m_facts.ring.walk(slotOf(positionIn(m_facts, *m_key)))) {
        const MemberSnapshot& member = members.at(index);
        if (primaries.contains(member.name) || !side.members.contains(member.name))
            continue;
        const auto isOwed = [&](const QString& primary) { return member.hints.value(primary) > 0; };
        if (away-- > 0 || side.hints.contains(member.name) || std::ranges::any_of(primaries, isOwed))
            keepers.append(member.name);
        if (keepers.size() == mostHintKeepers)
            break;
    }
    return keepers;
}

void KeyProbe::askCopies(Side& side)
{
    KeyValuePort& port = side.port ? *side.port : m_source.port();
    side.placing = port.placement(*m_key, [this, &side](const ClientResult<ClientPlacement>& result) {
        finish(side.placing);
        side.placingProblem = result ? QString() : result.error().message;
        if (result)
            side.primaries = *result;
        takeCopies(side);
    });
    const QStringList keepers = hintKeepers(side);
    side.hints.removeIf([&](const auto& hint) { return !keepers.contains(hint.key()); });
    side.askingHints.clear();
    for (const QString& node : keepers)
        askHint(side, node);
}

void KeyProbe::askHint(Side& side, const QString& node)
{
    const PendingCall& call = side.askingHints[node] = std::make_unique<QObject>();
    askReapState(m_source.clientOf(node), *m_key, call.get(),
                 [this, &side, node](const ClientResult<ClientReapState>& result) {
                     finish(side.askingHints.extract(node).mapped());
                     side.hints.remove(node);
                     if (result && !result->hinted.siblings.isEmpty())
                         side.hints.insert(node, result->hinted.siblings);
                     takeCopies(side);
                 });
}

void KeyProbe::takeCopies(Side& side)
{
    if (side.isAskingCopies())
        return;
    auto& [placement, value, isDecided] = side.answers;
    placement = side.primaries;
    if (placement && side.placingProblem.isEmpty()) {
        for (auto hint = side.hints.cbegin(); hint != side.hints.cend(); ++hint)
            placement->replicas.append({hint.key(), ReplicaRole::Fallback, true, hint.value(), {}});
        const QMap<QString, QString> dots = dotsByNode(*placement);
        const bool decides = isDeciding(side);
        if (std::exchange(side.wasDeciding, decides) != decides)
            side.dotsAtRead.reset();
        const bool isDue = !value || !side.readingProblem.isEmpty() || holdsNews(*placement, *value) ||
                           (decides && !isDecided);
        if (side.port && dots.isEmpty()) {
            value.reset(); // the side has no copy
        } else if (isDue && !side.reading && side.dotsAtRead != dots) {
            side.dotsAtRead = dots;
            askValue(side, quorumToSeeAll(*placement, side.port.has_value()));
        }
    }
    combine();
}

bool KeyProbe::isDeciding(const Side& side) const
{
    return isStrict(m_facts, *m_key) && !lacksMajority(side.members, m_facts, *m_key);
}

void KeyProbe::askValue(Side& side, std::optional<int> quorum)
{
    const bool decides = isDeciding(side);
    const ReadOrder order{.key = *m_key,
                          .quorum = decides ? std::nullopt : quorum,
                          .isStale = lacksMajority(side.members, m_facts, *m_key)};
    if (order.isStale && side.port && primariesAmong(side.members, m_facts, *m_key).isEmpty())
        return; // a strict key has no hints, so the side has no copy
    const auto take = [this, &side, decides](const ClientResult<ClientValue>& result) {
        side.reading.reset();
        if (result)
            side.answers.isDecided = decides;
        takeValue(side, result);
    };
    side.reading = m_source.backgroundReads().read(side.port ? *side.port : m_source.port(), order, take);
}

void KeyProbe::takeValue(Side& side, const ClientResult<ClientValue>& result)
{
    side.readingProblem.clear();
    if (result) {
        side.answers.value = *result;
    } else if (result.error().word != ErrorWord::QuorumNotMet) {
        side.readingProblem = result.error().message;
        side.dotsAtRead.reset(); // this failure may pass while the copies stay as they are
    } else if (side.port && !isDeciding(side) &&
               heldSiblings(side.answers.placement.value_or(ClientPlacement())).isEmpty()) {
        side.answers.value = ClientValue(); // a side without a primary cannot prove that the key is absent
    } else {
        side.readingProblem = result.error().message;
        if (side.port) // the side has a copy, so the next read may succeed
            side.dotsAtRead.reset();
    }
    combine();
}

// Until all sides have answered for the first time, the earlier answers stay.
void KeyProbe::combine()
{
    QList<SideAnswers> all;
    bool hasPlacements = true;
    bool hasValues = true;
    m_problem.clear();
    for (const auto& side : m_sides) {
        all.append(side->answers);
        hasPlacements &= side->answers.placement || !side->isAskingCopies();
        hasValues &= side->answers.value || !(side->reading || (side->isAskingCopies() && !side->primaries));
        if (m_problem.isEmpty())
            m_problem = side->placingProblem.isEmpty() ? side->readingProblem : side->placingProblem;
    }
    if (auto placement = combinedPlacement(all); placement && hasPlacements)
        m_placement = std::move(placement);
    if (auto value = combinedValue(all); value && hasValues)
        m_value = std::move(value);
    const bool hasNoSiblings = m_key && !traitsOfKey(m_facts, *m_key).hasSiblings;
    m_versions = hasNoSiblings ? QList<LetteredVersion>() : differingVersions(all);
    m_oldCopies = hasNoSiblings ? replacedCopies(all) : QList<ClientSibling>();
    if (m_placement && !hasNoSiblings)
        m_lineage.follow(*m_key, *m_placement);
    Q_EMIT changed();
}

} // namespace ringmaster
