// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/damage/examination.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/io/sqlite/tables/own_entries.h"

#include <algorithm>
#include <map>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using SideEntries = std::map<QByteArray, Value>;

enum class Reading { Names, NamesAndValues };

// Returns the entries of the keyed table with the journal applied. Removed entries are not present.
Result<SideEntries> entriesOfArea(Connection& connection, const LoadedStore& loaded, Area area, Reading what)
{
    SideEntries entries;
    const QString sql = u"SELECT name, %1 FROM records WHERE area = %2"_s.arg(
        what == Reading::Names ? u"NULL"_s : u"bytes"_s, QString::number(area));
    const Result<void> read = connection.forEachRow(sql, [&entries](const QSqlQuery& row) {
        entries[row.value(0).toByteArray()] = {.present = true, .bytes = row.value(1).toByteArray()};
        return Result<void>();
    });
    if (!read)
        return std::unexpected(read.error());
    for (const LoadedStore::JournalRow& row : loaded.journal) {
        for (const Change& change : row.changes) {
            if (change.area == area)
                entries[change.name] = change.next;
        }
    }
    return entries;
}

void addToDigest(SideDigest& digest, Area area, const SideEntries& entries)
{
    for (const auto& [name, value] : entries)
        digest.replace(area, name, {}, value);
}

// Fills in what the side entries show without a witness.
Result<Examination> readSideEntries(Connection& connection, const LoadedStore& loaded)
{
    Result<SideEntries> own = entriesOfArea(connection, loaded, ownArea, Reading::NamesAndValues);
    const Result<SideEntries> nodeState =
        entriesOfArea(connection, loaded, areaOf(SideTable::Meta), Reading::NamesAndValues);
    if (!own || !nodeState)
        return std::unexpected(own ? nodeState.error() : own.error());
    Examination found;
    addToDigest(found.digest, ownArea, *own);
    addToDigest(found.digest, areaOf(SideTable::Meta), *nodeState);
    for (const Area area : {areaOf(SideTable::Hints), areaOf(SideTable::Votes)}) {
        const Result<SideEntries> names = entriesOfArea(connection, loaded, area, Reading::Names);
        found.hasAllHintsAndVotes &= names.has_value();
        if (names)
            addToDigest(found.digest, area, *names);
    }
    found.storedDigest = (*own)[own_entry::digest].bytes;
    found.hasLostWrites = (*own)[own_entry::loss].present;
    return found;
}

// Returns the totals that the mark implies for the end of the journal. A kill may leave the mark one row
// behind, and a failure of the machine further than the journal reaches back.
std::optional<SlotSummary> totalsImpliedBy(const CommitMark::Content& mark, const LoadedStore& loaded)
{
    SlotSummary totals = mark.totals;
    quint64 seq = mark.seq;
    for (const LoadedStore::JournalRow& row : loaded.journal) {
        if (row.seq != seq + 1)
            continue;
        seq = row.seq;
        for (const Change& change : row.changes)
            add(totals, change.delta);
    }
    return seq + 1 == loaded.nextSeq ? std::optional(totals) : std::nullopt;
}

// A fold deletes its last row last, so no summary is newer than a journal that has rows.
bool isJournalOlderThanSummaries(const LoadedStore& loaded)
{
    return !loaded.journal.empty() && loaded.journal.back().seq < std::ranges::max(loaded.groupSeqs);
}

} // namespace

Result<Examination> examine(Connection& connection, const LoadedStore& loaded,
                            const std::optional<CommitMark::Content>& mark, OpenMark::State lastEnd)
{
    Result<Examination> read = readSideEntries(connection, loaded);
    if (!read)
        return read;
    Examination found = std::move(*read);
    found.state = {.stamp = found.digest.stamp,
                   .stampAtOpening = found.digest.stamp,
                   .digest = checksumOf(found.storedDigest),
                   .seq = loaded.nextSeq - 1,
                   .totals = totalsOf(loaded.summaries())};
    std::optional<SideDigest> stored = SideDigest::decode(found.storedDigest);
    if (stored && stored->stamp != found.digest.stamp)
        stored.reset();
    const bool isWitnessed = mark && mark->stamp == found.state.stamp;
    const bool isBehindMark =
        mark && found.state.seq < mark->seq && (isWitnessed || mark->stampAtOpening == found.state.stamp);
    // A relaxed store may lose commits with its machine, which is no damage.
    const bool hasKeptMemory = lastEnd == OpenMark::State::Absent || lastEnd == OpenMark::State::OfThisBoot;
    found.hasLostWrites |= isBehindMark && (mark->isSynced || hasKeptMemory);
    found.hasAllHintsAndVotes &= !stored || stored->hintsAndVotes == found.digest.hintsAndVotes;
    found.isNodeStateSound = !stored || stored->nodeState == found.digest.nodeState;

    if (isJournalOlderThanSummaries(loaded)) {
        found.contradiction = u"its journal is older than its records"_s;
    } else if (!found.isNodeStateSound) {
        found.contradiction = u"the node's state does not match its checksum"_s;
    } else if (isWitnessed && mark->seq == found.state.seq && mark->digest != found.state.digest) {
        found.contradiction = u"the node's state is not that of the last commit"_s;
    } else {
        found.provenTotals = isWitnessed ? totalsImpliedBy(*mark, loaded) : std::nullopt;
        if (found.provenTotals && *found.provenTotals != found.state.totals)
            found.contradiction = u"the summaries of its slots are not those of the last commit"_s;
        else if (!found.hasAllHintsAndVotes)
            found.contradiction = u"some of its hints or votes are missing"_s;
    }
    return found;
}

} // namespace ringmaster
