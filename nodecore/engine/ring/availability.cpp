// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/availability.h"

#include "nodecore/engine/ring/reach/key_shares.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using Members = std::vector<MemberReach>;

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
    if (now.servesOrdinaryKeys() && now.strictKeysUnreadable > 0)
        return now.strictKeysUnreadable == slotCount ? u"No strict key is served"_s
                                                     : u"Some strict keys are not served"_s;
    if (now.servesOrdinaryKeys() && now.strictKeysUnwritable > 0)
        return now.strictKeysUnwritable == slotCount ? u"No strict key can be written"_s
                                                     : u"Some strict keys cannot be written"_s;
    if (now.servesOrdinaryKeys())
        return now.awaitingRefill > 0 ? u"Some reads may fail during a refill"_s
                                      : u"Every key can be read and written"_s;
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

QString whyUnwritable(const Headcount& ring, const Quorums& quorums)
{
    const QString forHints = u"W=%1 needs a fallback with room for hints"_s.arg(quorums.write);
    const QString forDisks = u"none of their reachable primaries takes writes"_s;
    if (ring.hintTakers == ring.writers)
        return forDisks;
    return ring.writers == ring.up ? forHints : forDisks + u", or "_s + forHints;
}

QStringList ordinarySentences(const SlotLosses& now, const Headcount& ring, const Quorums& quorums)
{
    const QString every = now.strictKeysUnwritable > 0 ? u"Every ordinary key"_s : u"Every key"_s;
    if (now.servesOrdinaryKeys() && now.awaitingRefill == 0)
        return {every + u" can be read and written."_s};
    const QString readNeeds = needs(u"R"_s, quorums.read, ring.up, false);
    const QString writeNeeds = needs(u"W"_s, quorums.write, ring.writers, ring.writers < ring.up);
    const bool lacksReaders = ring.up < quorums.read;
    const bool lacksWriters = ring.writers < quorums.write;
    if (lacksReaders && lacksWriters)
        return {u"No key can be read or written: %1, %2."_s.arg(readNeeds, writeNeeds)};
    QStringList sentences;
    if (lacksWriters)
        sentences += u"No key can be written: %1."_s.arg(writeNeeds);
    else if (now.unwritable > 0)
        sentences +=
            u"Writes fail for %1: %2."_s.arg(shareOfKeys(now.unwritable), whyUnwritable(ring, quorums));
    if (lacksReaders)
        sentences += u"No key can be read: %1."_s.arg(readNeeds);
    else if (now.unreadable > 0)
        sentences += u"Values of %1 cannot be read: all nodes that hold them are down%2."_s.arg(
            shareOfKeys(now.unreadable),
            ring.withValues == ring.up ? QString() : u" or have lost their disks"_s);
    if (now.awaitingRefill > 0)
        sentences += u"For %1, a read fails until the refill has copied the key."_s.arg(
            shareOfKeys(now.awaitingRefill));
    if (now.unwritable == 0)
        sentences += every + u" can be written."_s;
    if (now.unreadable == 0 && now.awaitingRefill == 0)
        sentences += (now.strictKeysUnreadable > 0 ? every : u"Every key"_s) + u" can be read."_s;
    return sentences;
}

// What is different for keys that can be read, but lack some of their primaries.
QStringList primarySentences(const SlotLosses& now, const Members& members)
{
    QStringList sentences;
    const bool namesStandIns = now.servesOrdinaryKeys() && now.stoodIn > 0;
    if (namesStandIns) {
        const QStringList away =
            namesOf(members, [](const MemberReach& m) { return m.isKnown && (!m.isUp || !m.takesWrites); });
        sentences += u"For %1 other nodes stand in for %2."_s.arg(shareOfKeys(now.stoodIn),
                                                                  fewNames(away, u"and"_s, u"%1 nodes"_s));
    }
    if (now.unreadable == 0 && now.unlistable > 0)
        sentences += u"For %1, listings may be incomplete, and reads fail if they find no value."_s.arg(
            namesStandIns && now.unlistable == now.stoodIn ? u"these"_s : shareOfKeys(now.unlistable));
    return sentences;
}

QStringList strictSentences(const SlotLosses& now, const Members& members)
{
    QStringList sentences;
    if (now.strictKeysUnreadable > 0)
        sentences += u"A majority is missing for %1."_s.arg(shareOfStrictKeys(now.strictKeysUnreadable));
    if (now.strictKeysUnwritable > now.strictKeysUnreadable)
        sentences += u"Writes fail for %1: too few of their primaries take writes."_s.arg(
            shareOfStrictKeys(now.strictKeysUnwritable));
    const QStringList silent =
        namesOf(members, [](const MemberReach& m) { return m.isUp && m.isVoter == false; });
    if (!silent.isEmpty())
        sentences += u"Until a comparison with the other primaries, %1 cannot vote on strict keys."_s.arg(
            fewNames(silent, u"and"_s, u"%1 nodes"_s));
    return sentences;
}

QStringList refillSentences(const Members& members)
{
    const QStringList names =
        namesOf(members, [](const MemberReach& m) { return m.isUp && !m.isComplete(); });
    if (names.isEmpty())
        return {};
    return {(names.size() == 1 ? u"%1 is being refilled."_s : u"%1 are being refilled."_s)
                .arg(fewNames(names, u"and"_s, u"%1 nodes"_s))};
}

// The reachable members whose loss would stop further requests.
struct CriticalMembers {
    QStringList all;
    QStringList forOrdinaryKeys;
    QStringList onlyForStrictKeys;
    StoppedSlots worst;

    CriticalMembers(const Members& members, const std::vector<StoppedSlots>& stopped)
    {
        for (size_t i = 0; i < members.size(); ++i) {
            if (stopped[i].areNone())
                continue;
            const bool isForOrdinaryKeys = stopped[i].reads > 0 || stopped[i].writes > 0;
            all.append(members[i].name);
            (isForOrdinaryKeys ? forOrdinaryKeys : onlyForStrictKeys).append(members[i].name);
            worst.reads = std::max(worst.reads, stopped[i].reads);
            worst.writes = std::max(worst.writes, stopped[i].writes);
            worst.strictKeys = std::max(worst.strictKeys, stopped[i].strictKeys);
        }
    }
};

// Says which requests fail if one of the critical members fails too.
QStringList lossSentences(const CriticalMembers& critical, const SlotLosses& now, bool anyDown)
{
    const auto sentence = [anyDown](const QStringList& names, const QString& what, int slots,
                                    const QString& share) {
        return u"Losing %1%2 would stop %3 for %4."_s.arg(fewNames(names, u"or"_s, u"any of %1 nodes"_s),
                                                          anyDown ? u" as well"_s : QString(), what,
                                                          slots == slotCount ? share : u"up to "_s + share);
    };
    const StoppedSlots& worst = critical.worst;
    QStringList sentences;
    if (now.servesOrdinaryKeys() && !critical.forOrdinaryKeys.isEmpty()) {
        const QString what = worst.reads == 0    ? u"writes"_s
                             : worst.writes == 0 ? u"reads"_s
                                                 : u"reads and writes"_s;
        const int slots = std::max(worst.reads, worst.writes);
        sentences += sentence(critical.forOrdinaryKeys, what, slots, shareOfKeys(slots));
    }
    if (now.servesAllKeys() && !critical.onlyForStrictKeys.isEmpty())
        sentences += sentence(critical.onlyForStrictKeys, u"requests"_s, worst.strictKeys,
                              shareOfStrictKeys(worst.strictKeys));
    return sentences;
}

Availability::Level levelOf(const SlotLosses& now, const QStringList& critical)
{
    if (now.unreadable == slotCount || now.unwritable == slotCount)
        return Availability::Level::None;
    if (!now.servesAllKeys())
        return Availability::Level::Degraded;
    return critical.isEmpty() && now.stoodIn == 0 && now.unlistable == 0 ? Availability::Level::Full
                                                                         : Availability::Level::Fragile;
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

} // namespace

Availability availabilityOf(const HashRing& ring, const Members& members, int readQuorum, int writeQuorum)
{
    return availabilityOf(ReplicaRanges(ring, members), members, {readQuorum, writeQuorum});
}

Availability availabilityOf(const ReplicaRanges& ranges, const Members& members, const Quorums& quorums)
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
    const QStringList unknown = namesOf(members, [](const MemberReach& m) { return !m.isKnown; });
    if (!unknown.isEmpty() &&
        levelOf(ranges.losses(ranges.reachable(members, true), quorums), {}) != levelOf(now, {})) {
        availability.headline = u"The reachable nodes are not known yet"_s;
        availability.sentence = up + u"Whether every key can be read and written is known as soon as there "
                                     u"is word of %1."_s.arg(fewNames(unknown, u"and"_s, u"%1 nodes"_s));
        return availability;
    }
    const CriticalMembers critical(members, ranges.stoppedWithoutEach(reachable, quorums));
    availability.level = levelOf(now, critical.all);
    availability.unreadableSlots = now.unreadable;
    availability.unwritableSlots = now.unwritable;
    availability.unlistableSlots = now.unlistable;
    availability.stoodInSlots = now.stoodIn;
    if (reachable.hasStrictKeys)
        availability.strictSlots = slotCount - now.strictKeysUnreadable;
    availability.strictUnwritableSlots = now.strictKeysUnwritable;
    availability.critical = critical.all;
    availability.headline = headlineOf(now);
    // What fails comes first, because the window's status line may show only the beginning.
    const QStringList sentences =
        ordinarySentences(now, reachable.ring, quorums) + strictSentences(now, members) +
        primarySentences(now, members) +
        lossSentences(critical, now, availability.membersUp < availability.membersTotal) +
        refillSentences(members);
    availability.sentence = up + sentences.join(u' ');
    return availability;
}

QString shareOfStrictKeys(int slots)
{
    if (slots == 0 || slots == slotCount)
        return slots == 0 ? u"no strict key"_s : u"all strict keys"_s;
    return u"%1 % of the strict keys"_s.arg(std::clamp(qRound(100.0 * slots / slotCount), 1, 99));
}

} // namespace ringmaster
