// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/sides.h"

#include "nodecore/client/availability.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/engine/ring/reach/key_shares.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using Level = Availability::Level;

constexpr qsizetype mostNamed = 4; // as in fewNames()

bool isOnASide(const MemberSnapshot& member)
{
    return member.reachable && !hasLeftRing(member);
}

bool isCutBetween(const MemberSnapshot& a, const MemberSnapshot& b)
{
    return a.cannotReach.contains(b.name) || b.cannotReach.contains(a.name);
}

bool hasToldItsLinks(const MemberSnapshot& member)
{
    return member.hasAnswered || !member.cannotReach.isEmpty();
}

// Nothing is known about the link between two members that have not answered.
bool areLinked(const MemberSnapshot& a, const MemberSnapshot& b)
{
    return (hasToldItsLinks(a) || hasToldItsLinks(b)) && !isCutBetween(a, b);
}

QString sideNames(const QStringList& names)
{
    return names.size() > mostNamed ? u"%1 and %2 others"_s.arg(names.first()).arg(names.size() - 1)
                                    : fewNames(names, u"and"_s, {});
}

// For example "every key can be written, but the values of 12 % of the keys cannot be read".
QString ordinaryWords(const Availability& availability)
{
    if (availability.level == Level::Degraded &&
        availability.unwritableSlots + availability.unreadableSlots == 0)
        return u"every key can be read and written"_s;
    if (availability.level != Level::Degraded)
        return availability.headline.left(1).toLower() + availability.headline.mid(1);
    const QString writes = availability.unwritableSlots == 0
                               ? u"every key can be written"_s
                               : u"writes fail for %1"_s.arg(shareOfKeys(availability.unwritableSlots));
    const QString reads =
        availability.unreadableSlots == 0
            ? u"every key can be read"_s
            : u"the values of %1 cannot be read"_s.arg(shareOfKeys(availability.unreadableSlots));
    const bool bothFail = availability.unwritableSlots > 0 && availability.unreadableSlots > 0;
    return writes + (bothFail ? u", and "_s : u", but "_s) + reads;
}

QString abilityWords(const Availability& availability)
{
    QString words = ordinaryWords(availability);
    if (const std::optional<int> served = availability.strictSlots)
        words.replace(u"every key"_s, u"every ordinary key"_s) +=
            u"; %1 %2 served"_s.arg(shareOfStrictKeys(*served), *served == 0 ? u"is"_s : u"are"_s);
    if (availability.strictUnwritableSlots > slotCount - availability.strictSlots.value_or(slotCount))
        words += u", but writes fail for %1"_s.arg(shareOfStrictKeys(availability.strictUnwritableSlots));
    return words;
}

// Members of one side differ if a link between them is cut. The worst of their views counts.
Availability availabilityThrough(const QStringList& side, const ClusterSnapshot& snapshot,
                                 const ClusterRing& ring)
{
    const auto badness = [](const Availability& one) {
        return std::pair(one.level, one.unreadableSlots + one.unwritableSlots + one.strictUnwritableSlots -
                                        one.strictSlots.value_or(0));
    };
    std::optional<Availability> worst;
    QList<QList<bool>> tried;
    for (const QString& name : side) {
        const MemberSnapshot* member = findMember(snapshot.members, name);
        if (member == nullptr || !hasToldItsLinks(*member))
            continue;
        ClusterSnapshot view = seenFrom(name, snapshot);
        QList<bool> reached;
        for (MemberSnapshot& other : view.members) {
            other.isAwaited = false;
            reached.append(other.reachable);
        }
        if (tried.contains(reached))
            continue;
        tried.append(reached);
        if (const Availability one = availabilityOf(view, ring); !worst || badness(one) > badness(*worst))
            worst = one;
    }
    Availability availability = worst.value_or(Availability());
    availability.sentence = u"Through %1, %2."_s.arg(sideNames(side), abilityWords(availability));
    return availability;
}

QString runningWords(const Availability& availability)
{
    if (availability.membersUp < availability.membersTotal)
        return u"%1 of %2 nodes run"_s.arg(availability.membersUp).arg(availability.membersTotal);
    return availability.membersTotal == 2 ? u"Both nodes run"_s
                                          : u"All %1 nodes run"_s.arg(availability.membersTotal);
}

// The smaller side comes first, because it is the one that is cut off.
QString splitWords(const QList<ClusterSide>& sides)
{
    if (sides.size() == 2) {
        const bool areEqual = sides.at(0).members.size() == sides.at(1).members.size();
        return u"the network is split: %1 cannot reach %2."_s.arg(
            sideNames(sides.at(areEqual ? 0 : 1).members), sideNames(sides.at(areEqual ? 1 : 0).members));
    }
    return u"the network is split into %1 sides that cannot reach each other."_s.arg(sides.size());
}

QString cutWords(const QList<CutLink>& cuts)
{
    if (cuts.size() == 1)
        return u"the link between %1 and %2 is cut."_s.arg(cuts.first().first, cuts.first().second);
    QStringList names;
    for (const auto& [a, b] : cuts)
        names.append(a + u'–' + b);
    return names.size() > mostNamed ? u"%1 links are cut."_s.arg(names.size())
                                    : u"the links %1 are cut."_s.arg(fewNames(names, u"and"_s, {}));
}

Level levelOfSides(const QList<ClusterSide>& sides)
{
    const auto isWhole = [](const ClusterSide& side) { return side.availability.isWhole(); };
    const auto isDead = [](const ClusterSide& side) { return side.availability.level == Level::None; };
    if (std::ranges::all_of(sides, isWhole))
        return Level::Fragile;
    return std::ranges::all_of(sides, isDead) ? Level::None : Level::Degraded;
}

} // namespace

QList<CutLink> cutLinksOf(const ClusterSnapshot& snapshot)
{
    QList<CutLink> cuts;
    for (const MemberSnapshot& member : snapshot.members) {
        for (const QString& name : member.cannotReach) {
            const MemberSnapshot* other = findMember(snapshot.members, name);
            if (other != nullptr && isOnASide(member) && isOnASide(*other))
                cuts.append({std::min(member.name, name), std::max(member.name, name)});
        }
    }
    std::sort(cuts.begin(), cuts.end());
    cuts.erase(std::unique(cuts.begin(), cuts.end()), cuts.end());
    return cuts;
}

QList<QStringList> groupsOf(const ClusterSnapshot& snapshot)
{
    QList<const MemberSnapshot*> rest;
    for (const MemberSnapshot& member : snapshot.members) {
        if (isOnASide(member))
            rest.append(&member);
    }
    const bool isWhole = cutLinksOf(snapshot).isEmpty();
    QList<QStringList> groups;
    while (!rest.isEmpty()) {
        QList<const MemberSnapshot*> group{rest.takeFirst()};
        QStringList names;
        for (qsizetype i = 0; i < group.size(); ++i) {
            names.append(group.at(i)->name);
            const auto linked = std::stable_partition(rest.begin(), rest.end(), [&](const auto* other) {
                return !isWhole && !areLinked(*group.at(i), *other);
            });
            std::copy(linked, rest.end(), std::back_inserter(group));
            rest.erase(linked, rest.end());
        }
        names.sort();
        groups.append(names);
    }
    std::stable_sort(groups.begin(), groups.end(),
                     [](const QStringList& a, const QStringList& b) { return a.size() > b.size(); });
    return groups;
}

ClusterSnapshot seenFrom(const QString& member, const ClusterSnapshot& snapshot)
{
    const MemberSnapshot* observer = findMember(snapshot.members, member);
    ClusterSnapshot view = snapshot;
    for (MemberSnapshot& other : view.members) {
        other.reachable = other.reachable && (observer == nullptr || !isCutBetween(*observer, other));
        other.cannotReach.clear();
    }
    return view;
}

QList<ClusterSide> sidesOf(const ClusterSnapshot& snapshot, const ClusterRing& ring)
{
    const bool isWhole = cutLinksOf(snapshot).isEmpty();
    QList<ClusterSide> sides;
    for (const QStringList& group : groupsOf(snapshot))
        sides.append(
            {group, isWhole ? availabilityOf(snapshot, ring) : availabilityThrough(group, snapshot, ring)});
    return sides;
}

Availability availabilityWithCuts(const ClusterSnapshot& snapshot, const ClusterRing& ring)
{
    constexpr qsizetype mostSidesTold = 3;
    const QList<ClusterSide> sides = sidesOf(snapshot, ring);
    const QList<CutLink> cuts = cutLinksOf(snapshot);
    Availability all = sides.first().availability;
    all.membersUp = static_cast<int>(std::ranges::count_if(snapshot.members, isOnASide));
    all.sentence = runningWords(all) + u", but "_s + (sides.size() > 1 ? splitWords(sides) : cutWords(cuts));
    if (sides.size() > 1) {
        all.headline = u"The network is split"_s;
        for (const ClusterSide& side : sides.mid(0, mostSidesTold))
            all.sentence += u' ' + side.availability.sentence;
    } else {
        all.sentence += all.isWhole() ? u" %1."_s.arg(all.headline)
                                      : u" Through some nodes, %1."_s.arg(abilityWords(all));
        all.headline = cuts.size() == 1 ? u"A link is cut"_s : u"Some links are cut"_s;
    }
    all.level = levelOfSides(sides);
    return all;
}

} // namespace ringmaster
