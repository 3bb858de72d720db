// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/clocks/write_lanes.h"

#include <QBitArray>

#include <algorithm>
#include <map>
#include <tuple>

namespace ringmaster {
namespace {

using Counters = QMap<QString, quint64>; // by actor

struct ParsedDot {
    QString actor;
    quint64 counter = 0;

    static ParsedDot from(const QString& dot)
    {
        return {dot.section(u':', 0, 0), dot.section(u':', 1).toULongLong()};
    }
    bool operator<(const ParsedDot& other) const
    {
        return std::tie(actor, counter) < std::tie(other.actor, other.counter);
    }
    bool operator==(const ParsedDot&) const = default;
};

struct PastOfVersion {
    ParsedDot dot;
    Counters past = {};
    bool isExact = false; // otherwise `past` is an upper bound
    bool isHeld = false;

    bool includes(const ParsedDot& write) const
    {
        return write == dot || past.value(write.actor) >= write.counter;
    }
};

// A write, or all unknown writes of its actor since the one before.
struct WriteRun {
    QString node;
    quint64 writes = 0;
    qint64 writtenMs = 0; // 0 if it is unknown
    QBitArray includers;  // by version
};

// The clock of a sibling has its own dot, and all writes that the copy has replaced.
Counters replacedIn(const QList<ClientSibling>& copy)
{
    Counters past;
    for (const auto& [actor, counter] : copy.value(0).clock)
        past.insert(actor, counter);
    for (const ClientSibling& sibling : copy) {
        const ParsedDot dot = ParsedDot::from(sibling.dot);
        past[dot.actor] = std::min(past.value(dot.actor), std::max<quint64>(dot.counter, 1) - 1);
    }
    return past;
}

// A copy that holds a version, or has replaced it, has also replaced all of its past.
void narrowPast(PastOfVersion& version, const QList<ClientSibling>& copy, const Counters& replaced)
{
    const auto isIt = [&](const ClientSibling& sibling) {
        return ParsedDot::from(sibling.dot) == version.dot;
    };
    if (replaced.value(version.dot.actor) < version.dot.counter && std::ranges::none_of(copy, isIt))
        return;
    for (auto entry = version.past.begin(); entry != version.past.end(); ++entry)
        *entry = std::min(*entry, replaced.value(entry.key()));
}

QMap<QString, PastOfVersion> pastsByDot(const KeyClocks::Sources& sources)
{
    QMap<QString, PastOfVersion> versions;
    for (const ClientVersion& version : sources.history) {
        if (version.seen)
            versions.insert(version.dot, {.dot = ParsedDot::from(version.dot),
                                          .past = *version.seen,
                                          .isExact = true,
                                          .isHeld = sources.copies.isEmpty() && !version.supersededMs});
    }
    for (const QList<ClientSibling>& copy : sources.copies) {
        const Counters replaced = replacedIn(copy);
        for (const ClientSibling& sibling : copy) {
            if (!versions.contains(sibling.dot))
                versions.insert(sibling.dot, {.dot = ParsedDot::from(sibling.dot), .past = replaced});
            versions[sibling.dot].isHeld = true;
        }
    }
    for (const QList<ClientSibling>& copy : sources.copies) {
        const Counters replaced = replacedIn(copy);
        for (PastOfVersion& version : versions) {
            if (!version.isExact)
                narrowPast(version, copy, replaced);
        }
    }
    return versions;
}

// A context may be trimmed, but who has read a version includes what its writer had read.
void addIndirectPast(PastOfVersion& version, QList<PastOfVersion> others)
{
    const auto isRead = [&](const PastOfVersion& other) {
        return other.isExact && version.includes(other.dot);
    };
    for (auto read = std::ranges::find_if(others, isRead); read != others.end();
         read = std::ranges::find_if(others, isRead)) {
        for (auto entry = read->past.cbegin(); entry != read->past.cend(); ++entry)
            version.past[entry.key()] = std::max(version.past.value(entry.key()), *entry);
        std::iter_swap(read, others.end() - 1);
        others.removeLast();
    }
}

// Returns every dot that a version has or names in its past, with the time of its write if that is known.
std::map<ParsedDot, std::optional<qint64>> namedWrites(const KeyClocks::Sources& sources,
                                                       const QList<PastOfVersion>& versions)
{
    std::map<ParsedDot, std::optional<qint64>> writes;
    for (const PastOfVersion& version : versions) {
        for (auto entry = version.past.cbegin(); entry != version.past.cend(); ++entry) {
            if (*entry > 0)
                writes.try_emplace({entry.key(), *entry});
        }
    }
    for (const QList<ClientSibling>& copy : sources.copies) {
        for (const ClientSibling& sibling : copy)
            writes[ParsedDot::from(sibling.dot)] = sibling.writtenMs;
    }
    for (const ClientVersion& version : sources.history)
        writes[ParsedDot::from(version.dot)] = version.writtenMs;
    return writes;
}

// A spare actor has one counter for all keys, so its counter says nothing about this key.
QList<WriteRun> writeRuns(const KeyClocks::Sources& sources, const QList<PastOfVersion>& versions,
                          const ActorNames& actors)
{
    const auto writes = namedWrites(sources, versions);
    QList<WriteRun> runs;
    ParsedDot previous;
    for (auto write = writes.begin(); write != writes.end(); ++write) {
        const ParsedDot& dot = write->first;
        const ActorName name = actors.nameOf(dot.actor);
        const bool isLast = std::next(write) == writes.end() || std::next(write)->first.actor != dot.actor;
        WriteRun run{name.node, 1, write->second.value_or(0), QBitArray(versions.size())};
        if (!write->second && name.text.contains(u'*'))
            run.writes = isLast ? 1 : 0;
        else if (!write->second)
            run.writes = dot.counter - (previous.actor == dot.actor ? previous.counter : 0);
        for (qsizetype at = 0; at < versions.size(); ++at)
            run.includers.setBit(at, versions.at(at).includes(dot));
        if (run.writes > 0 && run.includers.count(true) > 0)
            runs.append(run);
        previous = dot;
    }
    std::ranges::stable_sort(runs, {}, &WriteRun::writtenMs);
    return runs;
}

bool areInOneOrder(const WriteRun& a, const WriteRun& b)
{
    const QBitArray both = a.includers & b.includers;
    return both == a.includers || both == b.includers;
}

} // namespace

WriteLanes writeLanes(const KeyClocks::Sources& sources, const ActorNames& actors)
{
    const QMap<QString, PastOfVersion> byDot = pastsByDot(sources);
    const QList<PastOfVersion> given = byDot.values();
    QList<PastOfVersion> versions = given;
    WriteLanes result{.dots = byDot.keys(), .areHeld = {}, .lanes = {}};
    for (PastOfVersion& version : versions) {
        addIndirectPast(version, given);
        result.areHeld.append(version.isHeld);
    }
    QList<QList<WriteRun>> runsByLane;
    for (const WriteRun& run : writeRuns(sources, versions, actors)) {
        const auto hasRoom = [&](const QList<WriteRun>& lane) {
            return lane.first().node == run.node && std::ranges::all_of(lane, [&](const WriteRun& other) {
                       return areInOneOrder(run, other);
                   });
        };
        const qsizetype lane = std::ranges::find_if(runsByLane, hasRoom) - runsByLane.begin();
        if (lane == runsByLane.size()) {
            runsByLane.emplaceBack();
            result.lanes.append({run.node, QList<quint64>(versions.size())});
        }
        runsByLane[lane].append(run);
        for (qsizetype at = 0; at < versions.size(); ++at)
            result.lanes[lane].counts[at] += run.includers.testBit(at) ? run.writes : 0;
    }
    return result;
}

} // namespace ringmaster
