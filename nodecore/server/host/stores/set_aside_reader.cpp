// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/stores/set_aside_reader.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/strict/register.h"
#include "nodecore/engine/strict/vote_store.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr int recordsPerPage = 256;
constexpr qsizetype bytesPerPage = qsizetype{1024} * 1024;
constexpr int sideEntriesPerPage = 16;

} // namespace

Result<SetAsideReader::Page> SetAsideReader::next()
{
    Page page;
    Result<void> read;
    if (m_stage == Stage::LoadingVotes)
        read = loadVotes(page);
    else if (m_stage == Stage::Objects)
        read = readObjects(page);
    else if (m_stage == Stage::Hints)
        read = readHints(page);
    else
        takeVotes(page);
    std::erase_if(page.sets, [](const ReceivedSet& one) { return isReservedKey(one.key.bytes()); });
    return read.transform([&page] { return std::move(page); });
}

Result<void> SetAsideReader::loadVotes(Page& page)
{
    const auto entries = m_store.sideScan(SideTable::Votes, m_lastVote, sideEntriesPerPage);
    if (!entries)
        return std::unexpected(entries.error());
    if (entries->empty())
        m_stage = Stage::Objects;
    for (const SideEntry& entry : *entries) {
        const Result<Key> key = Key::fromBytes(entry.name);
        const auto vote = strict::VoteStore::decode(entry.name, entry.bytes);
        if (!key || !vote)
            ++page.unreadable;
        else if (vote->isOpen() &&
                 !vote->isOrdinary) // its write was not acknowledged before it was an object
            m_votes.emplace(*key, vote->proposal.set);
        m_lastVote = entry.name;
    }
    return {};
}

Result<void> SetAsideReader::readObjects(Page& page)
{
    Result<ObjectPage> objects = m_store.scan(m_nextObject, lastSlot, recordsPerPage, bytesPerPage);
    if (!objects)
        return std::unexpected(objects.error());
    for (ObjectRecord& record : objects->records) {
        const auto vote = m_votes.find(record.key);
        if (vote != m_votes.end() && strict::versionIn(vote->second) > strict::versionIn(record.bytes))
            continue;
        m_votes.erase(record.key);
        page.sets.push_back({std::move(record.key), std::move(record.bytes)});
    }
    if (objects->next)
        m_nextObject = *objects->next;
    else
        m_stage = Stage::Hints;
    return {};
}

// A page ends before the second hint of a key.
Result<void> SetAsideReader::readHints(Page& page)
{
    const auto entries = m_store.sideScan(SideTable::Hints, m_lastHint, sideEntriesPerPage);
    if (!entries)
        return std::unexpected(entries.error());
    if (entries->empty())
        m_stage = Stage::Votes;
    for (const SideEntry& entry : *entries) {
        const Result<HintStore::Hint> hint = HintStore::decode(entry);
        if (!hint)
            ++page.unreadable;
        else if (std::ranges::find(page.sets, hint->key, &ReceivedSet::key) == page.sets.end())
            page.sets.push_back({hint->key, hint->set});
        else
            break;
        m_lastHint = entry.name;
    }
    return {};
}

void SetAsideReader::takeVotes(Page& page)
{
    while (!m_votes.empty() && std::ssize(page.votes) < recordsPerPage) {
        auto vote = m_votes.extract(m_votes.begin());
        page.votes.push_back({std::move(vote.key()), std::move(vote.mapped())});
    }
    if (m_votes.empty())
        m_stage = Stage::End;
}

Result<quint64> recordsOfClientsIn(Store& store)
{
    quint64 records = store.totals().objects;
    for (const SideTable table : {SideTable::Hints, SideTable::Votes}) {
        const auto mayHoldValue = [table](const SideEntry& entry) {
            if (table == SideTable::Hints)
                return true;
            const auto vote = strict::VoteStore::decode(entry.name, entry.bytes);
            return !vote || vote->isOpen();
        };
        for (QByteArray after;;) {
            const auto entries = store.sideScan(table, after, sideEntriesPerPage);
            if (!entries)
                return std::unexpected(entries.error());
            if (entries->empty())
                break;
            records += static_cast<quint64>(std::ranges::count_if(*entries, mayHoldValue));
            after = entries->back().name;
        }
    }
    return records;
}

} // namespace ringmaster
