// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/native/inspection_json.h"

#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/protocol/words/inspection_words.h"
#include "nodecore/server/api/clock_json.h"
#include "nodecore/server/api/cursor.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

// Writes an array with one object for each item; writeItem writes the object's fields.
template <class Items, class WriteItem>
void writeObjects(JsonWriter& json, QLatin1StringView name, const Items& items, WriteItem writeItem)
{
    json.name(name);
    json.beginArray();
    for (const auto& item : items) {
        json.beginObject();
        writeItem(item);
        json.endObject();
    }
    json.endArray();
}

void writeWholeMs(JsonWriter& json, QLatin1StringView name, Duration time)
{
    json.integerField(name, std::chrono::ceil<std::chrono::milliseconds>(time).count());
}

void writeNodeNames(JsonWriter& json, QLatin1StringView name, const std::vector<NodeId>& nodes,
                    const NodeNames& names)
{
    json.name(name);
    json.beginArray();
    for (const NodeId node : nodes)
        json.text(names.nameOf(node));
    json.endArray();
}

void writeBranch(JsonWriter& json, const TreePath::Branch& branch)
{
    json.name(field::hash);
    json.hex(branch.hash);
    json.countField(field::objects, branch.objects);
}

void writeHeldVersions(JsonWriter& json, const Result<SiblingSet>& set)
{
    if (!set)
        return json.textField(field::error, set.error().message);
    writeObjects(json, field::siblings, set->siblings(), [&](const Sibling& sibling) {
        json.name(field::dot);
        json.hexAndCount(sibling.dot.actor.value, sibling.dot.counter);
        json.booleanField(field::deleted, sibling.tombstone);
        json.integerField(field::bytes, sibling.value.size());
        writeContentType(json, sibling);
        writeClockOfJoin(json, sibling, *set);
        json.integerField(field::writtenMs, sibling.written.msSinceEpoch);
        if (const std::optional<WallTime> expiry = expiryOf(sibling))
            json.integerField(field::expiresMs, expiry->msSinceEpoch);
    });
    json.name(field::clock);
    json.beginObject();
    const VersionVector clock = crdt::withMark(set->context(), crdt::Mark::None);
    for (const VersionVector::Entry& entry : clock.entries()) {
        json.hexName(entry.actor.value);
        json.count(entry.counter);
    }
    json.endObject();
}

void writeHeldCopy(JsonWriter& json, const HeldCopy& copy)
{
    writeKey(json, copy.key);
    json.integerField(field::slot, copy.slot.value);
    json.name(field::hash);
    json.hex(copy.hash);
    writeHeldVersions(json, copy.set);
}

void writeNextPage(JsonWriter& json, const std::optional<ObjectCursor>& next)
{
    writeNextCursor(json, next);
    json.integerField(field::nextSlot, next ? next->slot.value : slotCount);
}

template <class Item, class WriteItem>
void writeFrequent(JsonWriter& json, QLatin1StringView name, const FrequentItems<Item>& items,
                   WriteItem writeItem)
{
    json.name(name);
    json.beginObject();
    json.countField(field::othersAtMost, items.othersAtMost);
    writeObjects(json, field::entries, items.entries, [&](const auto& entry) {
        writeItem(entry.item);
        json.countField(field::atLeast, entry.count - entry.error);
        json.countField(field::atMost, entry.count);
    });
    json.endObject();
}

} // namespace

void writeFields(JsonWriter& json, const TreePath& path)
{
    json.booleanField(field::reachable, path.reachesPeer);
    writeBranch(json, path.root);
    writeObjects(json, field::levels, path.children, [&](const auto& children) {
        writeObjects(json, field::children, children,
                     [&](const TreePath::Branch& child) { writeBranch(json, child); });
    });
}

void writeFields(JsonWriter& json, const PageOfCopies& page)
{
    writeObjects(json, field::copies, page.copies, [&](const HeldCopy& copy) { writeHeldCopy(json, copy); });
    writeNextPage(json, page.next);
}

void writeFields(JsonWriter& json, const PageOfLargest& page)
{
    const auto writeSize = [&](const KeySize& size) {
        writeKey(json, size.key);
        json.countField(field::bytes, size.bytes);
        json.countField(field::siblings, size.siblings);
    };
    writeObjects(json, field::byBytes, page.byBytes, writeSize);
    writeObjects(json, field::bySiblings, page.bySiblings, writeSize);
    writeNextPage(json, page.next);
}

void writeFields(JsonWriter& json, const HotSpots& spots)
{
    writeWholeMs(json, field::ms, spots.covered);
    json.countField(field::requests, spots.keys.total);
    writeFrequent(json, field::keys, spots.keys, [&](const Key& key) { writeKey(json, key); });
    writeFrequent(json, field::slots, spots.slots,
                  [&](Slot slot) { json.integerField(field::slot, slot.value); });
}

void writeFields(JsonWriter& json, const ReapState& state, const NodeNames& names)
{
    json.name(field::copy);
    json.beginObject();
    writeHeldCopy(json, state.copy);
    json.endObject();
    json.name(field::hinted);
    json.beginObject();
    writeHeldVersions(json, state.hinted);
    json.endObject();
    writeNodeNames(json, field::voters, state.voters, names);
    json.textField(field::view, state.view);
    json.booleanField(field::wouldVote, state.wouldVote.value_or(false));
    if (!state.wouldVote)
        json.textField(field::cannotVote, state.wouldVote.error().message);
    if (!state.progress)
        return;
    json.name(field::progress);
    json.beginObject();
    json.textField(field::stage, wordOf(state.progress->stage));
    writeWholeMs(json, field::timeLeftMs, state.progress->timeLeft);
    writeWholeMs(json, field::afterMs, state.rules.after);
    writeWholeMs(json, field::quietMs, state.rules.quiet);
    writeNodeNames(json, field::notVoted, state.progress->notVoted, names);
    json.endObject();
}

} // namespace ringmaster
