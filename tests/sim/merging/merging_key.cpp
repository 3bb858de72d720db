// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/merging/merging_key.h"

#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/metadata.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <chrono>

namespace ringmaster::sim {

using namespace std::chrono_literals;

namespace {

std::optional<ItemChange> nextIncrement(const MergingKey& key, const QByteArray& name)
{
    ItemChange next{.verb = ItemChange::Verb::Increment, .name = name, .by = 1};
    int count = 0;
    for (const MergingCall& call : key.calls) {
        for (const ItemChange& change : call.changes) {
            if (change.verb == next.verb && change.name == name) {
                next.by *= incrementBase;
                ++count;
            }
        }
    }
    return count < mostIncrements ? std::optional(next) : std::nullopt;
}

// The names in use move on, so that calls collide, and yet the outcome stays to be seen.
QByteArray drawItemName(char letter, const MergingKey& key, SeededRandom& random)
{
    return letter +
           QByteArray::number(key.calls.size() / 12 + random.below(key.type == crdt::Type::Set ? 4 : 2));
}

// The bytes have any order, and the form that rotValue() damages.
ItemChange drawPut(const MergingKey& key, SeededRandom& random)
{
    ItemChange put{.name = drawItemName('b', key, random)};
    if (key.type == crdt::Type::Map)
        put.bytes = QByteArray::number(random.below(10)) + "=w" + QByteArray::number(key.calls.size());
    return put;
}

std::optional<ItemChange> drawItemChange(const MergingKey& key, SeededRandom& random)
{
    if (key.type == crdt::Type::Counter)
        return nextIncrement(key, {});
    const bool isNumber = key.type == crdt::Type::Map && random.chance(0.5);
    if (random.chance(0.3))
        return ItemChange{ItemChange::Verb::Remove, drawItemName(isNumber ? 'n' : 'b', key, random)};
    return isNumber ? nextIncrement(key, drawItemName('n', key, random)) : drawPut(key, random);
}

void addChange(MergingCall& call, const ItemChange& change, const MergingKey& key, SeededRandom& random)
{
    if (std::ranges::count(call.changes, change.name, &ItemChange::name) == 0)
        call.changes.push_back(change);
    call.operation.kind = OpKind::Write;
    if (key.expires)
        call.operation.ttl = std::chrono::ceil<Ttl>(random.between(20ms, random.chance(0.5) ? 300ms : 2s));
}

} // namespace

MergingCall MergingKey::drawUpdate(SeededRandom& random) const
{
    MergingCall call;
    do {
        if (const std::optional<ItemChange> change = drawItemChange(*this, random))
            addChange(call, *change, *this, random);
    } while (random.chance(0.3));
    return call;
}

MergingCall MergingKey::drawClearing(std::optional<OpId> answer, SeededRandom& random) const
{
    MergingCall call{.clears = answer ? MergingCall::Clears::WhatWasRead : MergingCall::Clears::Everything};
    call.operation.kind = OpKind::Delete;
    call.operation.basedOn = answer;
    if (answer)
        call.operation.sent = calls[size_t(*answer)].operation.got;
    if (type != crdt::Type::Counter && random.chance(0.25))
        addChange(call, drawPut(*this, random), *this, random);
    return call;
}

PutRequest MergingKey::requestFor(const MergingCall& write) const
{
    using Verb = crdt::Change::Verb;
    PutRequest request{.key = keyOf(name),
                       .content = {},
                       .context = {},
                       .options = {},
                       .replacesAll = write.clears == MergingCall::Clears::Everything,
                       .ttl = std::chrono::ceil<Ttl>(write.operation.ttl)};
    for (const auto& [actor, counter] : write.operation.sent)
        request.context.raise(ActorId{actor}, counter);
    crdt::Update update{.type = type};
    if (write.clears != MergingCall::Clears::Nothing)
        update.scope = crdt::Update::Scope::Whole;
    else if (write.operation.id % 3 == 0)
        update.scope = crdt::Update::Scope::ItemsAndTtl;
    for (const auto& [verb, item, bytes, by] : write.changes) {
        if (verb == ItemChange::Verb::Increment)
            update.changes.push_back({Verb::Increment, {.name = item, .number = by}});
        else
            update.changes.push_back(
                {verb == ItemChange::Verb::Put ? Verb::Put : Verb::Remove, {item, bytes}});
    }
    if (!update.changes.empty())
        setUpdate(request, update);
    return request;
}

std::optional<Items> MergingKey::itemsIn(const SiblingSet& set) const
{
    Items items;
    if (!set.hasValue())
        return items;
    const std::vector<Sibling> siblings = set.siblings();
    if (siblings.size() != 1 || set.siblingCount() != 1 ||
        contentTypeIn(siblings.front().metadata) != crdt::contentTypeOf(type))
        return std::nullopt;
    const QByteArray& json = siblings.front().value;
    if (type == crdt::Type::Counter) // no increments add up to 0
        return json == "0" ? items : Items{{QByteArray(), json}};
    const QJsonDocument document = QJsonDocument::fromJson(json);
    for (const QJsonValueRef member : document.array())
        items[member.toString().toUtf8()] = {};
    const QJsonObject fields = document.object();
    for (auto field = fields.begin(); field != fields.end(); ++field)
        items[field.key().toUtf8()] =
            field->isString() ? field->toString().toUtf8() : QByteArray::number(field->toInteger());
    return document.isNull() ? std::nullopt : std::optional(items);
}

} // namespace ringmaster::sim
