// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/import_order.h"

namespace ringmaster {

void ImportOrder::add(Record record)
{
    // With larger records, the temporary file costs more than the order saves.
    constexpr qint64 mostAverageBytes = 1024;
    if (++m_added <= firstRecords) {
        for (const QByteArray& value : std::as_const(record.values))
            m_firstBytes += record.key.size() + value.size();
        if (m_firstBytes > firstRecords * mostAverageBytes)
            m_sorting.reset();
    }
    if (!m_sorting || m_added <= firstRecords) {
        m_passing.push_back(std::move(record));
        return;
    }
    if (!m_sorter)
        m_sorter.emplace(*m_sorting);
    m_sorter->add(record);
    m_isTaking = m_sorter->isFull();
    if (m_sorter->hasFrequentKey() || (m_isTaking && m_sorter->size() < firstRecords))
        m_sorting.reset();
}

Result<Record> ImportOrder::take()
{
    ++m_taken;
    if (!m_passing.empty()) {
        Record record = std::move(m_passing.front());
        m_passing.pop_front();
        return record;
    }
    Result<Record> record = m_sorter->take();
    if (m_sorter->isEmpty())
        m_sorter.reset();
    return record;
}

} // namespace ringmaster
