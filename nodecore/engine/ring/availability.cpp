// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/availability.h"

#include "nodecore/engine/ring/reach/key_shares.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using Members = std::vector<MemberReach>;

// Returns for each member the number of slots for which it is the only readable primary.
std::vector<int> soleSlotsOf(const ReplicaRanges& ranges, const ReachableMembers& reachable)
{
    std::vector<int> sole(reachable.toRead.size(), 0);
    ranges.each([&](auto first, auto last, int slots) {
        const auto isUp = [&](size_t member) { return reachable.toRead[member] != 0; };
        const auto found = std::find_if(first, last, isUp);
        if (found != last && std::none_of(std::next(found), last, isUp))
            sole[*found] += slots;
    });
    return sole;
}

// Returns for each member the number of slots that can be written now, but not without this member.
std::vector<int> writesThatNeed(const ReplicaRanges& ranges, const ReachableMembers& reachable, int quorum)
{
    std::vector<int> needing(reachable.toWrite.size(), 0);
    int withoutSpare = 0;
    ranges.each([&](auto first, auto last, int slots) {
        if (reachable.writersFor(first, last) != quorum)
            return;
        withoutSpare += slots;
        std::for_each(first, last,
                      [&](size_t member) { needing[member] += reachable.toWrite[member] * slots; });
    });
    for (size_t i = 0; i < needing.size(); ++i) {
        if (reachable.toHint[i] != 0)
            needing[i] = withoutSpare;
    }
    return needing;
}

template <class Condition>
QStringList namesOf(const Members& members, Condition condition)
{
    QStringList names;
    for (const MemberReach& member : members) {
        if (member.belongs && condition(member))
            names.append(member.name);
    }
    return names;
}

// Returns, for example, "R=2 needs one more node": the reason why no key can be read or written.
QString needs(const QString& quorum, int wanted, int have, bool isOfWriters)
{
    const int missing = wanted - have;
    const QString needed = u"%1=%2 needs "_s.arg(quorum).arg(wanted);
    if (missing == 1)
        return needed + (isOfWriters ? u"one more node that takes writes"_s : u"one more node"_s);
    return needed + (isOfWriters ? u"%1 more nodes that take writes"_s : u"%1 more nodes"_s).arg(missing);
}

QString headlineOf(const SlotLosses& now)
{
    const bool noRead = now.unreadable == slotCount;
    const bool noWrite = now.unwritable == slotCount;
    if (now.areNone())
        return u"Every key can be read and written"_s;
    if (noRead && noWrite)
        return u"No key can be read or written"_s;
    if (noWrite)
        return now.unreadable > 0 ? u"No key can be written, and some cannot be read"_s
                                  : u"No key can be written"_s;
    if (noRead)
        return u"No key can be read"_s;
    if (now.unwritable == 0)
        return u"Some keys cannot be read"_s;
    return now.unreadable == 0 ? u"Some keys cannot be written"_s : u"Some keys cannot be read or written"_s;
}

QString standInSentence(const Members& members, const SlotLosses& now)
{
    const QStringList away =
        namesOf(members, [](const MemberReach& m) { return m.isKnown && (!m.isUp || !m.takesWrites); });
    QString words = u" For %1 other nodes stand in for %2"_s.arg(shareOfKeys(now.stoodIn),
                                                                 fewNames(away, u"and"_s, u"%1 nodes"_s));
    if (now.unprovable > 0)
        words += u"; until those are back, reads of such a key fail if they find no value"_s;
    return words + u'.';
}

QString nowSentence(const SlotLosses& now, const ReachableMembers& reachable, const Quorums& quorums)
{
    if (now.areNone())
        return u"Every key can be read and written."_s;
    const QString readNeeds = needs(u"R"_s, quorums.read, reachable.readers, false);
    const QString writeNeeds =
        needs(u"W"_s, quorums.write, reachable.writers, reachable.writers < reachable.readers);
    const bool lacksReaders = reachable.readers < quorums.read;
    const bool lacksWriters = reachable.writers < quorums.write;
    if (lacksReaders && lacksWriters)
        return u"No key can be read or written: %1, %2."_s.arg(readNeeds, writeNeeds);
    QStringList sentences;
    if (lacksWriters)
        sentences += u"No key can be written: %1."_s.arg(writeNeeds);
    else if (now.unwritable > 0)
        sentences += u"Writes fail for %1: W=%2 needs a fallback with room for hints."_s
                         .arg(shareOfKeys(now.unwritable))
                         .arg(quorums.write);
    if (lacksReaders)
        sentences += u"No key can be read: %1."_s.arg(readNeeds);
    else if (now.unreadable > 0)
        sentences += u"Values of %1 cannot be read: all nodes that hold them are down%2."_s.arg(
            shareOfKeys(now.unreadable),
            reachable.withValues == reachable.toRead ? QString() : u" or have lost their disks"_s);
    if (now.unwritable == 0)
        sentences += u"Every key can be written."_s;
    if (now.unreadable == 0)
        sentences += u"Every key can be read."_s;
    return sentences.join(u' ');
}

// Says which requests fail if one of the critical members fails too. Empty if none do.
QString lossSentence(const QStringList& critical, const SlotLosses& now, const SlotLosses& worst,
                     bool anyDown)
{
    if (critical.isEmpty())
        return {};
    const bool reads = worst.unreadable > now.unreadable;
    const bool writes = worst.unwritable > now.unwritable;
    const QString what = reads && writes ? u"reads and writes"_s : reads ? u"reads"_s : u"writes"_s;
    const int slots = qMax(reads ? worst.unreadable : 0, writes ? worst.unwritable : 0);
    return u" Losing %1%2 would stop %3 for %4."_s.arg(
        fewNames(critical, u"or"_s, u"any of %1 nodes"_s), anyDown ? u" as well"_s : QString(), what,
        slots == slotCount ? shareOfKeys(slots) : u"up to "_s + shareOfKeys(slots));
}

Availability::Level levelOf(const SlotLosses& now, const QStringList& critical)
{
    if (now.unreadable == slotCount || now.unwritable == slotCount)
        return Availability::Level::None;
    if (!now.areNone())
        return Availability::Level::Degraded;
    return critical.isEmpty() && now.stoodIn == 0 ? Availability::Level::Full : Availability::Level::Fragile;
}

QString counts(const Availability& availability, const Members& members)
{
    QString words = u"%1 of %2 %3 up. "_s.arg(availability.membersUp)
                        .arg(availability.membersTotal)
                        .arg(availability.membersTotal == 1 ? u"node"_s : u"nodes"_s);
    const QStringList full = namesOf(members, [](const MemberReach& m) { return m.isUp && !m.takesWrites; });
    if (!full.isEmpty())
        words +=
            (full.size() == 1 ? u"%1 takes no writes: its disk is full, or its store has failed. "_s
                              : u"%1 take no writes: their disks are full, or their stores have failed. "_s)
                .arg(fewNames(full, u"and"_s, u"%1 nodes"_s));
    const QStringList atLimit =
        namesOf(members, [](const MemberReach& m) { return m.isUp && !m.takesHints; });
    if (!atLimit.isEmpty())
        words += u"%1 %2 reached the limit for hints. "_s.arg(fewNames(atLimit, u"and"_s, u"%1 nodes"_s),
                                                              atLimit.size() == 1 ? u"has"_s : u"have"_s);
    return words;
}

Availability ofOrdinaryKeys(const ReplicaRanges& ranges, const Members& members, const Quorums& quorums)
{
    Availability availability;
    availability.membersTotal =
        static_cast<int>(namesOf(members, [](const MemberReach&) { return true; }).size());
    availability.membersUp =
        static_cast<int>(namesOf(members, [](const MemberReach& m) { return m.isUp; }).size());
    const QString up = counts(availability, members);
    if (ranges.isEmpty()) {
        availability.headline = u"There is no ring yet"_s;
        availability.sentence =
            up + u"No node holds a part of the ring yet, so no key can be read or written."_s;
        return availability;
    }

    const ReachableMembers reachable = ranges.reachable(members);
    const SlotLosses now = ranges.losses(reachable, quorums);
    const SlotLosses atBest = ranges.losses(ranges.reachable(members, true), quorums);
    if (levelOf(atBest, {}) != levelOf(now, {})) {
        const QStringList unknown = namesOf(members, [](const MemberReach& m) { return !m.isKnown; });
        availability.headline = u"The reachable nodes are not known yet"_s;
        availability.sentence = up + u"Whether every key can be read and written is known as soon as there "
                                     u"is word of %1."_s.arg(fewNames(unknown, u"and"_s, u"%1 nodes"_s));
        return availability;
    }
    const std::vector<int> soleSlots = soleSlotsOf(ranges, reachable);
    const std::vector<int> neededSlots = writesThatNeed(ranges, reachable, quorums.write);
    SlotLosses worst = now;
    for (size_t i = 0; i < members.size(); ++i) {
        if (reachable.toRead[i] == 0)
            continue;
        SlotLosses then = now;
        then.unreadable = reachable.readers <= quorums.read ? slotCount : now.unreadable + soleSlots[i];
        then.unwritable += neededSlots[i];
        if (then.unreadable > now.unreadable || then.unwritable > now.unwritable)
            availability.critical.append(members[i].name);
        worst.unreadable = qMax(worst.unreadable, then.unreadable);
        worst.unwritable = qMax(worst.unwritable, then.unwritable);
    }
    availability.unreadableSlots = now.unreadable;
    availability.unwritableSlots = now.unwritable;
    availability.stoodInSlots = now.stoodIn;
    availability.level = levelOf(now, availability.critical);
    availability.headline = headlineOf(now);
    availability.sentence = up + nowSentence(now, reachable, quorums);
    if (now.areNone() && now.stoodIn > 0)
        availability.sentence += standInSentence(members, now);
    if (availability.level == Availability::Level::Fragile)
        availability.sentence += lossSentence(availability.critical, now, worst,
                                              availability.membersUp < availability.membersTotal);
    return availability;
}

int slotsWithMajority(const ReplicaRanges& ranges, const Members& members)
{
    const auto votes = [&members](size_t i) {
        return i < members.size() && (members[i].isUp || !members[i].isKnown) && members[i].isVoter == true;
    };
    int served = 0;
    ranges.each([&](auto first, auto last, int slots) {
        served +=
            std::count_if(first, last, votes) >= majorityOf(static_cast<size_t>(last - first)) ? slots : 0;
    });
    return served;
}

} // namespace

Availability availabilityOf(const HashRing& ring, const Members& members, int readQuorum, int writeQuorum)
{
    return availabilityOf(ReplicaRanges(ring, members), members, {readQuorum, writeQuorum});
}

Availability availabilityOf(const ReplicaRanges& ranges, const Members& members, const Quorums& quorums)
{
    Availability availability = ofOrdinaryKeys(ranges, members, quorums);
    if (availability.level == Availability::Level::Unknown || members.empty() || !members.front().isVoter)
        return availability;
    const int served = slotsWithMajority(ranges, members);
    availability.strictSlots = served;
    if (served < slotCount) {
        availability.sentence.replace(u"Every key"_s, u"Every ordinary key"_s);
        availability.sentence +=
            u" A majority is missing for %1."_s.arg(shareOfStrictKeys(slotCount - served));
        if (availability.isWhole()) {
            availability.level = Availability::Level::Degraded;
            availability.headline =
                served == 0 ? u"No strict key is served"_s : u"Some strict keys are not served"_s;
        }
    }
    const QStringList silent =
        namesOf(members, [](const MemberReach& m) { return m.isUp && m.isVoter == false; });
    if (!silent.isEmpty())
        availability.sentence +=
            u" Until a comparison with the other primaries, %1 cannot vote on strict keys."_s.arg(
                fewNames(silent, u"and"_s, u"%1 nodes"_s));
    return availability;
}

QString shareOfStrictKeys(int slots)
{
    if (slots == 0 || slots == slotCount)
        return slots == 0 ? u"no strict key"_s : u"all strict keys"_s;
    return u"%1 % of the strict keys"_s.arg(std::clamp(qRound(100.0 * slots / slotCount), 1, 99));
}

} // namespace ringmaster
