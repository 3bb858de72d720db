// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/stored_names.h"

#include "nodecore/io/sqlite/segments/manifest.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int namesAtOnce = 1000;
// Each further part of the filter adds to its errors and to the time of a look-up.
constexpr size_t spareNames = size_t{128} * 1024;

bool isNameBefore(const KeyedReader::Name& a, const KeyedReader::Name& b)
{
    return a.area != b.area ? a.area < b.area : ByBytes()(a.name, b.name);
}

} // namespace

void StoredNames::restart()
{
    m_filter = NameFilter(spareNames);
    ++m_steps;
    m_state = State::ReadingMemtable;
    m_readUpTo = {firstSideArea, {}};
}

bool StoredNames::isOutdated() const
{
    // Only a filling counts the entries.
    return m_state == State::Complete && m_filter.names() / 2 > m_namesWhenComplete + spareNames / 4;
}

void StoredNames::add(Area area, QByteArrayView name)
{
    if (m_state != State::Damaged && !segments::isInSegments(area))
        m_filter.add(area, name);
}

bool StoredNames::fillSome(const Memtable& memtable, KeyedReader& table)
{
    if (m_state == State::ReadingMemtable)
        readMemtable(memtable);
    std::optional<TableStep> step = nextTableStep();
    if (!step)
        return m_state == State::ReadingMemtable;
    step->read(table);
    return finish(*step);
}

std::optional<StoredNames::TableStep> StoredNames::nextTableStep() const
{
    return m_state == State::ReadingTable ? std::optional(TableStep{m_steps, m_readUpTo}) : std::nullopt;
}

void StoredNames::TableStep::read(KeyedReader& table)
{
    names = table.namesAfter(after, namesAtOnce);
}

void StoredNames::readMemtable(const Memtable& memtable)
{
    Area area = m_readUpTo.area;
    QByteArrayView name = m_readUpTo.name;
    for (int i = 0; i < namesAtOnce; ++i) {
        const Memtable::Entry* const entry = memtable.next(area, name, areaCount - 1);
        if (!entry) {
            m_state = State::ReadingTable;
            m_readUpTo = {};
            return;
        }
        area = entry->area();
        name = entry->name();
        if (entry->isPending() || entry->durable().present)
            add(area, name);
    }
    m_readUpTo = {area, name.toByteArray()};
}

// Names have no checksum, and going on from a damaged name would skip the sound names before it. So the next
// step goes on only from a name that was seen to be in order with both of its neighbours.
bool StoredNames::finish(const TableStep& step)
{
    if (step.number != m_steps)
        return false;
    ++m_steps;
    const auto& names = step.names;
    if (!names || !std::ranges::is_sorted(*names, isNameBefore) ||
        (!names->empty() && !isNameBefore(m_readUpTo, names->front()))) {
        m_state = State::Damaged;
        return false;
    }
    for (const KeyedReader::Name& each : *names)
        add(each.area, each.name);
    if (std::ssize(*names) == namesAtOnce) {
        m_readUpTo = (*names)[namesAtOnce - 2];
    } else {
        m_state = State::Complete;
        m_namesWhenComplete = m_filter.names();
    }
    return m_state == State::ReadingTable;
}

} // namespace ringmaster
