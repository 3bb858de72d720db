// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/modify/cell_items.h"

#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/delta.h"

#include <QtNumeric>

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

int searchesWorthMaking(const SiblingSet& set)
{
    constexpr qsizetype largeBytes = 1024;
    constexpr int searchesPerDecoding = 8;
    const auto isLarge = [](const Sibling& version) { return version.value.size() >= largeBytes; };
    return std::ranges::any_of(set.allSiblings(), isLarge) ? searchesPerDecoding : 0;
}

QByteArray bytesOfItem(const crdt::Item& item)
{
    return item.number ? QByteArray::number(*item.number) : item.bytes;
}

} // namespace

CellItems::CellItems(crdt::Type type, SiblingSet read)
    : m_type(type)
    , m_read(std::make_shared<Read>(std::move(read)))
{
    m_read->searchesLeft = searchesWorthMaking(m_read->set);
}

const crdt::State& CellItems::wholeState() const
{
    if (!m_read->state) {
        m_read->state = crdt::joinedState(m_read->set);
        m_read->size = static_cast<qsizetype>(m_read->state->itemCount(m_type));
    }
    return *m_read->state;
}

std::optional<crdt::Item> CellItems::itemAsRead(const QByteArray& name) const
{
    if (m_read->state || m_read->searchesLeft-- <= 0)
        return wholeState().item(m_type, name);
    return crdt::joinedState(m_read->set, crdt::ItemName(m_type, crdt::viewOf(name))).item(m_type, name);
}

bool CellItems::isNew() const
{
    return m_read->state ? m_read->state->isNew() : crdt::joinedState(m_read->set, crdt::ItemName()).isNew();
}

qsizetype CellItems::size() const
{
    wholeState();
    return m_read->size + m_growth;
}

bool CellItems::isEmpty() const
{
    const std::optional<Sibling> sole = m_read->state ? std::nullopt : soleVersionOf(m_read->set);
    if (sole && m_read->searchesLeft-- > 0 && m_read->set.hasValue() && crdt::labelIn(sole->metadata)) {
        const auto touched = crdt::State::decodeFor(sole->value, {.type = m_type, .changes = changes()});
        if (touched && touched->isPartial())
            return false;
    }
    return size() == 0;
}

std::optional<QByteArray> CellItems::find(const QByteArray& name) const
{
    if (const auto changed = m_changed.find(name); changed != m_changed.end())
        return changed->bytes;
    const std::optional<crdt::Item> item = itemAsRead(name);
    return item ? std::optional(bytesOfItem(*item)) : std::nullopt;
}

std::vector<CellItems::Item> CellItems::all() const
{
    std::vector<Item> items;
    for (const crdt::Item& item : wholeState().value(m_type).items) {
        if (!m_changed.contains(item.name))
            items.push_back({item.name, bytesOfItem(item)});
    }
    const auto unchanged = std::ssize(items);
    for (auto changed = m_changed.begin(); changed != m_changed.end(); ++changed) {
        if (changed->bytes)
            items.push_back({changed.key(), *changed->bytes});
    }
    std::ranges::inplace_merge(items, items.begin() + unchanged, {}, &Item::name);
    return items;
}

std::vector<crdt::Change>& CellItems::show(const QByteArray& name, const std::optional<QByteArray>& bytes)
{
    const auto sizeWith = [&name](const std::optional<QByteArray>& content) {
        return content ? name.size() + content->size() : 0;
    };
    m_growth += (bytes ? 1 : 0) - (find(name) ? 1 : 0);
    Changed& changed = m_changed[name];
    m_changedBytes += sizeWith(bytes) - sizeWith(changed.bytes);
    changed.bytes = bytes;
    return changed.changes;
}

bool CellItems::put(const QByteArray& name, const QByteArray& bytes)
{
    const qsizetype before = m_growth;
    show(name, bytes) = {crdt::Change{crdt::Change::Verb::Put, {name, bytes}}};
    return m_growth > before;
}

bool CellItems::remove(const QByteArray& name)
{
    if (!find(name))
        return false;
    show(name, std::nullopt) = {crdt::Change{crdt::Change::Verb::Remove, {name}}};
    if (!itemAsRead(name))
        m_changed.remove(name);
    return true;
}

void CellItems::increment(const QByteArray& name, qint64 by)
{
    constexpr auto verb = crdt::Change::Verb::Increment;
    std::vector<crdt::Change>& made =
        show(name, QByteArray::number(find(name).value_or("0").toLongLong() + by));
    qint64 both = 0;
    if (!made.empty() && made.back().verb == verb && !qAddOverflow(*made.back().item.number, by, &both))
        made.back().item.number = both;
    else
        made.push_back({verb, {.name = name, .number = by}});
}

std::vector<crdt::Change> CellItems::changes() const
{
    std::vector<crdt::Change> made;
    for (const Changed& changed : m_changed)
        made.insert(made.end(), changed.changes.begin(), changed.changes.end());
    return made;
}

} // namespace ringmaster
