// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a NameFilter in step with the keyed table, so that the store can answer "there is no such record"
// without the disk.
//
// The filter is filled in steps while the store works, first from the memtable and then from the keyed table.
// A record leaves the memtable only after the table has it, so this order misses none. Until the filter is
// complete, any name may be stored. The same holds for good if the table turns out to be damaged.
//
// A filter cannot forget the names of removed records, so it is filled anew when they outnumber the others.
// Used by the owner's thread.
#pragma once

#include "nodecore/io/sqlite/memtable.h"
#include "nodecore/io/sqlite/name_filter.h"
#include "nodecore/io/sqlite/tables/keyed_reader.h"

namespace ringmaster {

class StoredNames {
public:
    // Begins with an empty filter. Call fillSome() next.
    void restart();
    // Reads a thousand names. Returns true if it has to be called again.
    [[nodiscard]] bool fillSome(const Memtable& memtable, KeyedReader& table);
    // A step of fillSome() that reads the table, in three parts, so that another thread can run the second.
    struct TableStep {
        quint64 number = 0;
        KeyedReader::Name after;
        Result<std::vector<KeyedReader::Name>> names = {};

        void read(KeyedReader& table);
    };
    std::optional<TableStep> nextTableStep() const;
    // Returns as fillSome(); false if another step or a restart has come between.
    [[nodiscard]] bool finish(const TableStep& step);
    // True if restart() is due.
    bool isOutdated() const;

    // Call this for each record that is written, at the latest before it leaves the memtable.
    void add(Area area, QByteArrayView name);
    // False if there certainly is no such record.
    bool mayContain(Area area, QByteArrayView name) const
    {
        return m_state != State::Complete || m_filter.mayContain(area, name);
    }

    size_t bytes() const { return m_filter.bytes(); }

private:
    enum class State { ReadingMemtable, ReadingTable, Complete, Damaged };

    void readMemtable(const Memtable& memtable);

    NameFilter m_filter;
    State m_state = State::ReadingMemtable;
    KeyedReader::Name m_readUpTo; // in the memtable or in the table
    quint64 m_steps = 0;          // in the table, and restarts
    size_t m_namesWhenComplete = 0;
};

} // namespace ringmaster
