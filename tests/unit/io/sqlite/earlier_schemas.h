// SPDX-License-Identifier: GPL-3.0-or-later
// Gives a store the layout of an earlier schema, by the rules of resources/manual/internals/formats.md.
#pragma once

#include "nodecore/io/sqlite/segments/seal.h"
#include "tests/unit/io/sqlite/sqlite_harness.h"

#include <vector>

namespace ringmaster::contract {

// Returns all records that the present schema keeps in segments.
inline std::vector<Row> largeRowsOf(SqliteStore& store)
{
    std::vector<Row> rows;
    for (const ObjectRecord& each : scanAll(store).value_or(std::vector<ObjectRecord>()))
        rows.push_back({areaOf(each.slot), each.key.bytes(), {true, each.live, each.bytes}});
    for (const SideTable table :
         {SideTable::History, SideTable::Changes, SideTable::Expiry, SideTable::Index}) {
        for (const SideEntry& each : store.durableSide(table).value())
            rows.push_back({areaOf(table), each.name, {true, false, each.bytes}});
    }
    return rows;
}

// How far a release had moved the records into segments: the areas before these. 0: it had not begun.
struct Boundaries {
    Area objectsAndIndex = 0; // the first area of a stripe
    Area companions = 0;

    bool covers(Area area) const { return area < (isCompanion(area) ? companions : objectsAndIndex); }
};

inline void storeEarlierManifest(Connection& connection, const segments::Manifest& now, Boundaries reached)
{
    segments::Manifest earlier;
    for (size_t i = 0; i < now.stripes.size(); ++i) {
        segments::Stripe stripe = *now.stripes[i];
        const auto area = static_cast<Area>(i < segments::stripeCount ? i * slotCount / segments::stripeCount
                                                                      : stripe.after.place().area);
        if (!reached.covers(area))
            stripe.runs.clear();
        if (isSlot(area) || (isCompanion(area) ? reached.companions > 0 : reached.covers(area)))
            earlier.stripes.push_back(std::make_shared<const segments::Stripe>(stripe));
    }
    ByteWriter head;
    segments::writePlace(head, {reached.objectsAndIndex});
    if (reached.covers(indexArea))
        head.varint(earlier.stripes.size() - segments::stripeCount);
    if (reached.companions > 0)
        segments::writePlace(head, {reached.companions});
    QVERIFY(segments::createManifest(connection, earlier));
    QVERIFY(segments::BlobTables(connection).manifest.replace(65, segments::sealed(head.take(), 65)));
}

// Leaves the store closed.
inline void turnIntoSchema(SqliteHarness& harness, quint32 schema, Boundaries reached = {})
{
    using namespace Qt::StringLiterals;
    harness.reopen(); // folds the journal
    const std::vector<Row> rows = largeRowsOf(harness.store());
    const auto manifest = harness.store().manifest();
    harness.close();
    const auto connection = Connection::open(harness.databasePath(), Connection::Access::ReadWrite).value();
    QVERIFY(connection->execute(u"BEGIN"_s) && connection->execute(u"DROP TABLE manifest"_s));
    if (reached.objectsAndIndex > 0)
        storeEarlierManifest(*connection, *manifest, reached);
    else
        QVERIFY(connection->execute(u"DROP TABLE blocks"_s) &&
                connection->execute(u"DROP TABLE large_values"_s));
    const auto keyed = KeyedTables::on(*connection).value();
    for (const Row& row : rows)
        QVERIFY(reached.covers(row.area) || keyed->put(row.area, row.name, row.value));
    QVERIFY(connection->execute(u"PRAGMA user_version=%1"_s.arg(schema)) && keyed->commit());
}

} // namespace ringmaster::contract
