// SPDX-License-Identifier: GPL-3.0-or-later
// Brings this node's rows in line with the wanted prefixes, and knows for which prefixes they are complete.
//
// It works in short steps, each of them one batch together with the new state, so it continues after a crash.
// It first sweeps away the rows of removed prefixes, and then scans the objects for added ones. A full disk
// pauses the scan.
#pragma once

#include "nodecore/engine/index/index_ports.h"
#include "nodecore/engine/storage/preloader.h"

#include <functional>
#include <optional>

namespace ringmaster {

class IndexBuilder {
public:
    // Reads the state and writes nothing. Construct this before any object is written. progressed: called
    // after each step.
    IndexBuilder(const IndexPorts& ports, std::function<void()> progressed);

    void follow(const QByteArrayList& wanted);
    // Rows may be missing, so all are built anew after the next follow().
    void doubt();

    // Every object under these prefixes has its row.
    QByteArrayList complete() const { return m_isDoubted ? QByteArrayList() : m_state.complete; }
    // Of the scan for the other prefixes.
    int percent() const { return m_state.cursor.slot.value * 100 / slotCount; }

    // For the scrubber: writes the object's row if it is lost.
    void inspect(const ObjectRecord& record);
    void rehearseInspection(StoreReader& reader, const ObjectRecord& record) const;
    quint64 mendedRows() const { return m_mendedRows; }

private:
    struct State {
        QByteArrayList kept = {};                  // writes maintain their rows
        QByteArrayList complete = {};              // a part of `kept`
        ObjectCursor cursor = {};                  // the objects before it have their rows
        std::optional<QByteArray> sweepsFrom = {}; // from this key on there may be rows that are not kept

        QByteArray encoded() const;
        static std::optional<State> decode(QByteArrayView entry);
    };

    void proceed();
    void adoptWanted();
    void sweep();
    void scan();
    void commit(WriteBatch batch, const State& next);
    void rest(Duration time);

    const IndexPorts& m_ports;
    std::function<void()> m_progressed;
    Preloader m_preloader{m_ports.store};
    State m_state; // durable
    QByteArrayList m_wanted;
    bool m_isDoubted = false;
    std::optional<MonoTime> m_stepBegan; // nothing: no step runs, and none is due
    quint64 m_mendedRows = 0;
};

} // namespace ringmaster
