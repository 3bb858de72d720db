// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/owners/key_model.h"

#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/crdt/json.h"
#include "tests/support/virtual_cluster.h"

#include <algorithm>
#include <array>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

using ChangeVerb = crdt::Change::Verb;

constexpr Duration clockPrecision = 5ms;

crdt::Change drawChange(crdt::Type type, OwnedWrite::Verb verb, SeededRandom& random)
{
    const bool isUpdate = verb == OwnedWrite::Verb::Update;
    const auto number = qint64(1 + random.below(999));
    if (type == crdt::Type::Counter)
        return {isUpdate ? ChangeVerb::Increment : ChangeVerb::Put, {.number = number}};
    const bool counts = type == crdt::Type::Map && random.chance(0.4);
    const QByteArray name = counts ? "sum"_ba : 'f' + QByteArray::number(random.below(2));
    if (isUpdate && random.chance(0.2))
        return {ChangeVerb::Remove, {name}};
    if (counts)
        return {isUpdate && random.chance(0.7) ? ChangeVerb::Increment : ChangeVerb::Put, {name, {}, number}};
    return {ChangeVerb::Put,
            {name, type == crdt::Type::Map ? 'v' + QByteArray::number(number) : QByteArray()}};
}

Ttl drawTtl(SeededRandom& random)
{
    if (random.chance(0.6))
        return noTtl;
    return std::chrono::floor<Ttl>(random.chance(0.25) ? random.between(100ms, shortOwnedTtl)
                                                       : random.between(1h, 100h));
}

OwnedWrite::Way drawWay(OwnedWrite::Verb verb, bool exists, SeededRandom& random)
{
    using enum OwnedWrite::Way;
    const bool isUpdate = verb == OwnedWrite::Verb::Update;
    if (random.chance(isUpdate ? 0.8 : 0.4))
        return Overwrite;
    if (!isUpdate && random.chance(0.6))
        return Context;
    if (!exists)
        return IfAbsent;
    return random.chance(0.5) ? IfPresent : IfUnchanged;
}

Precondition preconditionOf(OwnedWrite::Way way)
{
    switch (way) {
    case OwnedWrite::Way::IfUnchanged:
        return Precondition::Unchanged;
    case OwnedWrite::Way::IfPresent:
        return Precondition::Present;
    case OwnedWrite::Way::IfAbsent:
        return Precondition::Absent;
    default:
        return Precondition::None;
    }
}

QString listed(const QByteArrayList& values)
{
    return values.isEmpty() ? u"nothing"_s : QString::fromUtf8(values.join(" and "));
}

} // namespace

bool OwnedWrite::onlyAdds() const
{
    const auto adds = [this](const crdt::Change& change) {
        return change.verb == (type == crdt::Type::Set ? ChangeVerb::Put : ChangeVerb::Increment);
    };
    return keepsExpiry && ttl == noTtl && way == Way::Overwrite && std::ranges::all_of(changes, adds);
}

PutRequest OwnedWrite::request(const Key& key, const VersionVector& context) const
{
    using enum crdt::Update::Scope;
    PutRequest write{.key = key,
                     .content = {},
                     .context = context,
                     .options = {},
                     .precondition = preconditionOf(way),
                     .replacesAll = way == Way::Overwrite,
                     .ttl = ttl};
    if (verb == Verb::Update)
        setUpdate(write, {.type = *type, .changes = changes, .scope = keepsExpiry ? Items : ItemsAndTtl});
    else if (type)
        setUpdate(write, {.type = *type, .changes = changes, .scope = Whole});
    else if (verb == Verb::Assign)
        write.content = bytes;
    return write;
}

QString OwnedWrite::text() const
{
    constexpr std::array verbs{"assign", "delete", "update"};
    constexpr std::array ways{"", "with a context", "if unchanged", "if present", "if absent"};
    constexpr std::array changeVerbs{"put", "remove", "increment"};
    QByteArrayList words{verbs.at(size_t(verb)), type ? QByteArray(crdt::nameOf(*type).data()) : bytes};
    for (const auto& [what, item] : changes)
        words << changeVerbs.at(size_t(what)) << item.name
              << (item.number ? QByteArray::number(*item.number) : item.bytes);
    words << ways.at(size_t(way));
    if (ttl != noTtl)
        words << "for " + QByteArray::number(qint64(ttl.count())) + " ms";
    if (keepsExpiry)
        words << "keeping the expiry";
    return QString::fromUtf8(words.join(' ').simplified());
}

OwnedWrite KeyModel::drawWrite(SeededRandom& random) const
{
    using enum OwnedWrite::Verb;
    OwnedWrite write;
    if (exists() && random.chance(0.2))
        write.verb = Delete;
    else if (!m_plain && random.chance(exists() ? 0.8 : 0.4))
        write.verb = Update;
    write.way = drawWay(write.verb, exists(), random);
    if (write.verb == Delete)
        return write;
    write.ttl = drawTtl(random);
    if (write.verb == Assign && random.chance(m_plain ? 0.8 : 0.4)) {
        write.bytes = 'v' + QByteArray::number(random.below(1'000'000));
        return write;
    }
    const bool keepsType = !m_items.empty() && (write.verb == Update || random.chance(0.8));
    write.type = keepsType ? m_type : crdt::Type(random.below(3));
    write.changes = {drawChange(*write.type, write.verb, random)};
    write.keepsExpiry = write.verb == Update && random.chance(0.75);
    return write;
}

void KeyModel::clear()
{
    m_plain.reset();
    m_items.clear();
    m_expiry.reset();
}

void KeyModel::change(const crdt::Change& change)
{
    crdt::Item item = change.item;
    if (change.verb == ChangeVerb::Increment)
        *item.number += m_items[item.name].number.value_or(0);
    if (change.verb == ChangeVerb::Remove)
        m_items.erase(item.name);
    else
        m_items[item.name] = item;
}

void KeyModel::apply(const OwnedWrite& write, TimeSpan when)
{
    if (write.verb != OwnedWrite::Verb::Update)
        clear();
    if (!write.keepsExpiry || !exists()) {
        m_expiry.reset();
        if (write.ttl != noTtl)
            m_expiry = {when.first + (write.ttl - clockPrecision), when.last + write.ttl + clockPrecision};
    }
    if (write.type)
        m_type = *write.type;
    else if (write.verb == OwnedWrite::Verb::Assign)
        m_plain = write.bytes;
    for (const crdt::Change& each : write.changes)
        change(each);
    if (!exists())
        clear();
    if (m_isNew)
        m_hasOnlyGrown = !m_items.empty() && (write.ttl == noTtl || write.ttl > shortOwnedTtl);
    else
        m_hasOnlyGrown &= write.onlyAdds();
    m_isNew = false;
}

bool KeyModel::advanceTo(TimeSpan when)
{
    if (m_expiry && m_expiry->last < when.first)
        clear();
    return !m_expiry || when.last < m_expiry->first;
}

QByteArrayList KeyModel::values() const
{
    if (m_items.empty())
        return m_plain ? QByteArrayList{*m_plain} : QByteArrayList();
    crdt::Value value{m_type};
    for (const auto& [name, item] : m_items)
        value.items.push_back(item);
    return {crdt::toJson(value)};
}

std::optional<QString> KeyModel::differenceFrom(const SiblingSet& read, MonoTime now, WallTime wallNow) const
{
    const QByteArrayList found = read.hasValue() ? valuesOf(read) : QByteArrayList();
    if (found != values())
        return u"holds %1 instead of %2"_s.arg(listed(found), listed(values()));
    if (!exists())
        return std::nullopt;
    const Ttl left = timeLeft(read.siblings().front(), wallNow);
    if (left == noTtl)
        return m_expiry ? std::optional(u"has lost its TTL"_s) : std::nullopt;
    if (!m_expiry || now + left < m_expiry->first || m_expiry->last < now + left)
        return u"has a wrong TTL, with %1 ms left"_s.arg(left.count());
    return std::nullopt;
}

} // namespace ringmaster::sim
