// SPDX-License-Identifier: GPL-3.0-or-later
// Routes that look into this node's replica: hash trees, copies, tombstones, hot and large keys.
#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/protocol/answers/replica.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/inspection_words.h"
#include "nodecore/server/api/cursor.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

struct InspectionPorts {
    Inspector inspector;
    const ClusterSight& cluster;
};

qint64 wholeMsUp(Duration time)
{
    return std::chrono::ceil<std::chrono::milliseconds>(time).count();
}

QStringList namesOfNodes(const std::vector<NodeId>& nodes, const NodeNames& names)
{
    QStringList list;
    for (const NodeId node : nodes)
        list.append(names.nameOf(node));
    return list;
}

ClientCopy heldVersions(const Result<SiblingSet>& set)
{
    ClientCopy copy;
    if (!set) {
        copy.error = set.error().message;
        return copy;
    }
    for (const Sibling& sibling : set->siblings()) {
        ClientSibling& shown = copy.siblings.emplaceBack();
        shown.dot = sibling.dot.actor.toString() + u':' + QString::number(sibling.dot.counter);
        shown.deleted = sibling.tombstone;
        shown.bytes = sibling.value.size();
        shown.contentType = sibling.tombstone ? QByteArray() : contentTypeIn(sibling.metadata);
        shown.writtenMs = sibling.written.msSinceEpoch;
        shown.expiresMs = expiryOf(sibling).value_or(WallTime{0}).msSinceEpoch;
        // A dot names a plain version, but several joins can have one dot.
        if (crdt::typeOfContent(contentTypeIn(sibling.metadata))) {
            const VersionVector clock = crdt::wholeClockOf(sibling, *set);
            for (const VersionVector::Entry& entry : clock.entries())
                shown.clock.append({entry.actor.toString(), entry.counter});
        }
    }
    const VersionVector clock = crdt::withMark(set->context(), crdt::Mark::None);
    for (const VersionVector::Entry& entry : clock.entries())
        copy.clock.insert(entry.actor.toString(), entry.counter);
    return copy;
}

ClientCopy copyAnswer(const HeldCopy& held)
{
    ClientCopy copy = heldVersions(held.set);
    copy.key = held.key.bytes();
    copy.slot = held.slot;
    copy.hash = QString::number(held.hash, 16).rightJustified(16, u'0');
    return copy;
}

ClientNextPage nextPageAnswer(const std::optional<ObjectCursor>& next)
{
    if (!next)
        return {.cursor = {}, .slot = slotCount};
    return {.cursor = QString::fromLatin1(encodeCursor(*next)), .slot = next->slot.value};
}

ClientCopiesPage pageAnswer(const PageOfCopies& page)
{
    ClientCopiesPage answer{.copies = {}, .next = nextPageAnswer(page.next)};
    for (const HeldCopy& copy : page.copies)
        answer.copies.append(copyAnswer(copy));
    return answer;
}

ClientLargestPage pageAnswer(const PageOfLargest& page)
{
    const auto listed = [](const std::vector<KeySize>& sizes) {
        QList<ClientKeySize> list;
        for (const KeySize& size : sizes)
            list.append(
                {size.key.bytes(), static_cast<qint64>(size.bytes), static_cast<qint64>(size.siblings)});
        return list;
    };
    return {listed(page.byBytes), listed(page.bySiblings), nextPageAnswer(page.next)};
}

ClientReapState reapAnswer(const ReapState& state, const NodeNames& names)
{
    const auto progressAnswer = [&](const ReapProgress& progress) {
        return ClientReapState::Progress{.stage = progress.stage,
                                         .timeLeftMs = wholeMsUp(progress.timeLeft),
                                         .afterMs = wholeMsUp(state.rules.after),
                                         .quietMs = wholeMsUp(state.rules.quiet),
                                         .notVoted = namesOfNodes(progress.notVoted, names)};
    };
    return {.copy = copyAnswer(state.copy),
            .hinted = heldVersions(state.hinted),
            .voters = namesOfNodes(state.voters, names),
            .view = QString::fromUtf8(state.view),
            .wouldVote = state.wouldVote.value_or(false),
            .cannotVote = state.wouldVote ? QString() : state.wouldVote.error().message,
            .progress = state.progress.transform(progressAnswer)};
}

template <class Answer>
void writeFields(JsonWriter& json, const Answer& answer)
{
    FieldWriter fields(json);
    Answer::fields(fields, answer);
}

void writeBranch(JsonWriter& json, const TreePath::Branch& branch)
{
    json.name(field::hash);
    json.hex(branch.hash);
    json.countField(field::objects, branch.objects);
}

void writeFields(JsonWriter& json, const TreePath& path)
{
    json.booleanField(field::reachable, path.reachesPeer);
    writeBranch(json, path.root);
    json.objectsField(field::levels, path.children, [&](const auto& children) {
        json.objectsField(field::children, children,
                          [&](const TreePath::Branch& child) { writeBranch(json, child); });
    });
}

template <class Item, class WriteItem>
void writeFrequent(JsonWriter& json, QLatin1StringView name, const FrequentItems<Item>& items,
                   WriteItem writeItem)
{
    json.objectField(name, [&] {
        json.countField(field::othersAtMost, items.othersAtMost);
        json.objectsField(field::entries, items.entries, [&](const auto& entry) {
            writeItem(entry.item);
            json.countField(field::atLeast, entry.count - entry.error);
            json.countField(field::atMost, entry.count);
        });
    });
}

void writeFields(JsonWriter& json, const HotSpots& spots)
{
    json.integerField(field::ms, wholeMsUp(spots.covered));
    json.countField(field::requests, spots.keys.total);
    writeFrequent(json, field::keys, spots.keys, [&](const Key& key) { writeKey(json, key); });
    writeFrequent(json, field::slots, spots.slots,
                  [&](Slot slot) { json.integerField(field::slot, slot.value); });
}

void sendInspected(const InspectionPorts& ports, const HttpReply& reply, const auto& answer)
{
    replyWithObject(reply, [&](JsonWriter& json) {
        json.textField(field::node, ports.cluster.config().name);
        writeFields(json, answer);
    });
}

// list: passes the page that begins at the request's cursor to its second argument.
template <class List>
void sendInspectedPage(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply, List list)
{
    const Result<ObjectCursor> cursor = decodeCursor(request.parameters.bytes(parameter::cursor));
    if (!cursor)
        return reply.fail(cursor.error());
    list(*cursor, [ports, reply](const auto& page) {
        if (!page)
            return reply.fail(page.error());
        sendInspected(ports, reply, pageAnswer(*page));
    });
}

Slot slotIn(const ApiRequest& request, QLatin1StringView name, Slot otherwise)
{
    return Slot{static_cast<quint16>(request.parameters.number(name).value_or(otherwise.value))};
}

Result<SharedRange> sharedRangeIn(const ApiRequest& request, const ClusterSight& cluster)
{
    const QString name = QString::fromUtf8(request.parameters.bytes(parameter::peer));
    if (name.isEmpty())
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The parameter \"peer\" is missing. Give the name "
                                      "of the member to compare this node with."));
    for (const MemberReach& member : cluster.reach()) {
        if (member.name == name)
            return SharedRange{
                member.node,
                {slotIn(request, parameter::first, Slot{0}), slotIn(request, parameter::last, lastSlot)}};
    }
    return failure(ErrorCode::Absent, QStringLiteral("The cluster has no member \"%1\".").arg(name.left(64)));
}

void showTree(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<SharedRange> shared = sharedRangeIn(request, ports.cluster);
    if (!shared)
        return reply.fail(shared.error());
    const Slot towards = slotIn(request, parameter::slot, shared->range.first);
    sendInspected(ports, reply, ports.inspector.treePath(*shared, towards));
}

void listCopies(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const Result<SharedRange> shared = sharedRangeIn(request, ports.cluster);
    if (!shared)
        return reply.fail(shared.error());
    sendInspectedPage(
        ports, request, reply, [&](const ObjectCursor& cursor, const Inspector::Done<PageOfCopies>& done) {
            const ObjectCursor from =
                cursor.slot < shared->range.first ? ObjectCursor{shared->range.first, std::nullopt} : cursor;
            if (from.slot > shared->range.last)
                return done(failure(
                    ErrorCode::Malformed,
                    QStringLiteral("The parameter \"last\" must not lie before \"first\" or before the "
                                   "cursor. List a range that wraps around in two parts.")));
            ports.inspector.copies(*shared, from, done);
        });
}

void listTombstones(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    sendInspectedPage(ports, request, reply, [&](const ObjectCursor& from, const auto& done) {
        ports.inspector.tombstones(from, done);
    });
}

void listLargest(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    sendInspectedPage(ports, request, reply, [&](const ObjectCursor& from, const auto& done) {
        ports.inspector.largest(from, done);
    });
}

void showReapState(const InspectionPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    sendInspected(ports, reply, reapAnswer(ports.inspector.reapState(request.key), ports.cluster));
}

void showHotSpots(const InspectionPorts& ports, ApiRequest&, const HttpReply& reply)
{
    sendInspected(ports, reply, ports.inspector.hotSpots());
}

} // namespace

Routes inspectionRoutes(const Inspector& inspector, const ClusterSight& cluster)
{
    const InspectionPorts ports{inspector, cluster};
    const ParameterRule peer = bytesParameter(parameter::peer);
    const ParameterRule first = numberParameter(parameter::first, 0, lastSlot.value);
    const ParameterRule last = numberParameter(parameter::last, 0, lastSlot.value);
    const ParameterRule slot = numberParameter(parameter::slot, 0, lastSlot.value);
    const ParameterRule cursor = bytesParameter(parameter::cursor);
    return {
        {HttpMethod::Get,
         route::tree.data(),
         Permission::Read,
         handledBy(showTree, ports),
         {peer, first, last, slot}},
        {HttpMethod::Get,
         route::copies.data(),
         Permission::Read,
         handledBy(listCopies, ports),
         {peer, first, last, cursor}},
        {HttpMethod::Get,
         route::tombstones.data(),
         Permission::Read,
         handledBy(listTombstones, ports),
         {cursor}},
        {HttpMethod::Get, route::reaping.data(), Permission::Read, handledBy(showReapState, ports)},
        {HttpMethod::Get, route::largest.data(), Permission::Read, handledBy(listLargest, ports), {cursor}},
        {HttpMethod::Get, route::hot.data(), Permission::Read, handledBy(showHotSpots, ports)},
    };
}

} // namespace ringmaster
