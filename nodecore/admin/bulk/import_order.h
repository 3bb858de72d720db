// SPDX-License-Identifier: GPL-3.0-or-later
// Decides in which order an import writes its records. The first ones keep the file's order, and show whether
// the cluster takes writes. If they are small, the others are sorted (slot_sorter.h), in as few rounds as the
// temporary file allows.
//
//   while there are records: take() what is ready, add() when nothing is; then end(), and take() the rest
#pragma once

#include "nodecore/admin/bulk/slot_sorter.h"

#include <deque>

namespace ringmaster {

class ImportOrder {
public:
    static constexpr qint64 firstRecords = 2000;

    // Without this call, before the first record, all records pass as they come.
    void allowSorting(SlotSorter::Options options) { m_sorting = std::move(options); }
    // The first records then wait for the first round of sorting, if there is one. They still come first.
    void holdFirstRecords() { m_holdsFirst = true; }
    void releaseFirstRecords() { m_holdsFirst = false; }

    void add(Record record);
    void end() { m_isTaking = true; }

    bool hasReady() const { return m_isTaking ? waiting() > 0 : !m_passing.empty() && !isHolding(); }
    [[nodiscard]] Result<Record> take();
    // Records that were added and not taken yet.
    qint64 waiting() const { return m_added - m_taken; }
    qint64 added() const { return m_added; }
    // The first records are taken, and sorted ones follow.
    bool isBeforeSorted() const { return m_taken == firstRecords && (m_sorting || m_sorter); }
    bool isNextSorted() const { return m_passing.empty(); }

private:
    bool isHolding() const { return m_holdsFirst && m_sorting; }

    std::optional<SlotSorter::Options> m_sorting;
    std::deque<Record> m_passing;
    std::optional<SlotSorter> m_sorter; // never empty
    qint64 m_added = 0;
    qint64 m_taken = 0;
    qint64 m_firstBytes = 0;
    bool m_isTaking = false;
    bool m_holdsFirst = false;
};

} // namespace ringmaster
