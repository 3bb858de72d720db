// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the keyed table on the owner's thread, with a read-only connection.
//
// Each read sees everything that was committed when it began. No snapshot remains open between two calls,
// except during a scan, so end the scan before any other read.
#pragma once

#include "nodecore/io/sqlite/tables/change.h"
#include "nodecore/io/sqlite/tables/connection.h"

namespace ringmaster {

class KeyedReader {
public:
    [[nodiscard]] static Result<std::unique_ptr<KeyedReader>> on(std::unique_ptr<Connection> connection);

    // Returns a Value with present = false if there is no record, and Damaged if it cannot be read.
    [[nodiscard]] Result<Value> read(Area area, const QByteArray& name);

    struct Name {
        Area area = 0;
        QByteArray name;
    };
    // Returns the names of the next `most` records after that one, in order.
    [[nodiscard]] Result<std::vector<Name>> namesAfter(const Name& after, int most);

    // Starts a scan of the area's rows after that name; of all its rows if the name is empty.
    [[nodiscard]] Result<void> beginScan(Area area, const QByteArray& after);
    [[nodiscard]] Result<std::optional<Row>> nextRow();
    void endScan();

private:
    explicit KeyedReader(std::unique_ptr<Connection> connection)
        : m_connection(std::move(connection))
    {}

    // Declared first, because the queries must be destroyed before it.
    std::unique_ptr<Connection> m_connection;
    QSqlQuery m_read;
    QSqlQuery m_names;
    QSqlQuery m_scan;
};

} // namespace ringmaster
