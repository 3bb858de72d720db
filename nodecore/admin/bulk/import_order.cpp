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
    }
    if (!m_sorting || m_added <= firstRecords || m_firstBytes > firstRecords * mostAverageBytes) {
        m_passing = std::move(record);
        return;
    }
    if (!m_sorter)
        m_sorter.emplace(*m_sorting);
    m_sorter->add(record);
    m_hasSorted = true;
    m_isTaking = m_sorter->isFull();
    if (m_sorter->hasFrequentKey() || (m_isTaking && m_sorter->size() < firstRecords))
        m_sorting.reset();
}

Result<Record> ImportOrder::take()
{
    if (m_passing)
        return *std::exchange(m_passing, std::nullopt);
    Result<Record> record = m_sorter->take();
    if (m_sorter->isEmpty())
        m_sorter.reset();
    return record;
}

} // namespace ringmaster
