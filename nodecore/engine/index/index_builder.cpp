// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/index_builder.h"

#include "nodecore/engine/storage/checked_bytes.h"
#include "nodecore/engine/version/logged_key.h"
#include "nodecore/engine/wire/fields.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The state lies beside the rows, so a store that is rebuilt without the rows loses the state too.
constexpr QByteArrayView indexStateName = "state";
constexpr int objectsPerIndexStep = 1024;
constexpr qsizetype bytesPerIndexStep = 2 * 1024 * 1024;
constexpr Duration indexRetryDelay = std::chrono::seconds(1);

QByteArrayList prefixesUnder(QByteArrayList prefixes, const QByteArrayList& others)
{
    prefixes.removeIf([&others](const QByteArray& prefix) { return !startsWithAny(prefix, others); });
    return prefixes;
}

} // namespace

QByteArray IndexBuilder::State::encoded() const
{
    ByteWriter to;
    wire::writePrefixes(to, kept);
    wire::writePrefixes(to, complete);
    to.u16(cursor.slot.value);
    wire::writeOptionalKey(to, cursor.after);
    to.u8(sweepsFrom ? 1 : 0);
    return withChecksum(indexStateName, to);
}

std::optional<IndexBuilder::State> IndexBuilder::State::decode(QByteArrayView entry)
{
    ByteReader from = checkedReader(indexStateName, entry);
    State state{.kept = wire::readPrefixes(from),
                .complete = wire::readPrefixes(from),
                .cursor = {Slot{from.u16()}, wire::readOptionalKey(from)}};
    if (wire::readFlag(from))
        state.sweepsFrom.emplace(); // what was swept is gone, so a new start costs little
    return from.finished() ? std::optional(state) : std::nullopt;
}

IndexBuilder::IndexBuilder(const IndexPorts& ports, std::function<void()> progressed)
    : m_ports(ports)
    , m_progressed(std::move(progressed))
{
    const auto entry = m_ports.store.side(SideTable::Index, indexStateName.toByteArray());
    const std::optional<State> stored = !entry ? std::nullopt : *entry ? State::decode(**entry) : State();
    m_isDoubted = !stored;
    m_state = stored.value_or(State());
    m_ports.store.setPrefixes(m_state.kept);
}

void IndexBuilder::follow(const QByteArrayList& wanted)
{
    m_wanted = wanted;
    if (!m_stepBegan)
        proceed();
}

void IndexBuilder::doubt()
{
    m_isDoubted |= !m_state.kept.isEmpty();
}

void IndexBuilder::proceed()
{
    m_stepBegan = m_ports.clock.now();
    if (m_isDoubted)
        commit({}, {.sweepsFrom = QByteArray()});
    else if (m_state.sweepsFrom)
        sweep();
    else if (m_state.kept != m_wanted)
        adoptWanted();
    else if (m_state.complete != m_state.kept)
        scan();
    else
        m_stepBegan.reset();
}

void IndexBuilder::adoptWanted()
{
    State next{.kept = m_wanted, .complete = prefixesUnder(m_wanted, m_state.complete)};
    if (prefixesUnder(m_wanted, m_state.kept) == m_wanted && next.complete != next.kept)
        next.cursor = m_state.cursor;
    if (prefixesUnder(m_state.kept, m_wanted) != m_state.kept)
        next.sweepsFrom.emplace();
    // Either state may be the durable one after a crash. Earlier batches are durable before the scan begins.
    m_ports.store.setPrefixes(m_state.kept + m_wanted);
    commit({}, next);
}

void IndexBuilder::sweep()
{
    const auto rehearse = [this](StoreReader& reader) {
        WriteBatch unused;
        std::ignore = m_ports.store.sweep(reader, unused, *m_state.sweepsFrom);
    };
    m_preloader.load(rehearse, [this] {
        WriteBatch batch;
        const auto further = m_ports.store.sweep(m_ports.store, batch, *m_state.sweepsFrom);
        if (!further)
            return rest(indexRetryDelay);
        State next = m_state;
        next.sweepsFrom = *further;
        commit(std::move(batch), next);
    });
}

void IndexBuilder::scan()
{
    if (m_ports.store.health().state != StoreHealth::State::Ok)
        return rest(indexRetryDelay);
    const PrefixScan step{.from = m_state.cursor,
                          .last = lastSlot,
                          .maxRecords = objectsPerIndexStep,
                          .maxBytes = bytesPerIndexStep};
    m_preloader.scan(step, [this](const Result<ObjectPage>& page) {
        if (!page)
            return rest(indexRetryDelay);
        WriteBatch batch;
        for (const ObjectRecord& record : page->records) {
            if (!startsWithAny(record.key.bytes(), m_state.complete))
                m_ports.store.addRow(batch, record);
        }
        commit(std::move(batch), {.kept = m_state.kept,
                                  .complete = page->next ? m_state.complete : m_state.kept,
                                  .cursor = page->next.value_or(ObjectCursor())});
    });
}

void IndexBuilder::commit(WriteBatch batch, const State& next)
{
    batch.put(SideTable::Index, indexStateName.toByteArray(), next.encoded());
    m_ports.store.write(std::move(batch), [this, next](const Result<void>& stored) {
        if (stored) {
            m_state = next;
            m_isDoubted &= !next.kept.isEmpty();
        }
        m_ports.store.setPrefixes(m_state.kept);
        rest(stored ? m_ports.pacing.restAfter(m_ports.clock.now() - *m_stepBegan) : indexRetryDelay);
        m_progressed();
    });
}

void IndexBuilder::rest(Duration time)
{
    m_ports.timers.startAt(m_ports.clock.now() + time, [this] { proceed(); });
}

void IndexBuilder::inspect(const ObjectRecord& record)
{
    // The repair of a damaged object writes its row.
    if (!startsWithAny(record.key.bytes(), complete()) || m_ports.replica.integrity().find(record.key))
        return;
    bool mayHaveExpired = false; // before the clock was set back
    if (SiblingSet::hasExpiry(record.bytes)) {
        SiblingSet set = SiblingSet::decode(record.key, record.bytes).value_or(SiblingSet());
        mayHaveExpired = std::ranges::all_of(set.effectiveSiblings(), [](const Sibling& version) {
            return version.tombstone || expiryOf(version).has_value();
        });
        set.hideExpired(m_ports.clock.wallNow());
        if (!set.hasValue()) // see ExpiredNames
            return;
    }
    WriteBatch batch;
    m_ports.store.addRow(batch, record);
    if (batch.side.empty() || !IndexedStore::lacksRow(m_ports.store, record.key, *batch.side.front().bytes))
        return;
    const QString text =
        u"the index lacked the key \"{key}\", and has it again. "_s +
        (mayHaveExpired ? u"Unless this node's clock was set back after the key had expired, check its disk"_s
                        : u"Check this node's disk"_s);
    m_ports.store.write(std::move(batch), [this, key = record.key, text](const Result<void>& stored) {
        if (!stored)
            return; // the next pass finds it again
        ++m_mendedRows;
        m_ports.log.write({Severity::Warning, "index-row-mended", text, {{"key", loggedKey(key.bytes())}}});
    });
}

void IndexBuilder::rehearseInspection(StoreReader& reader, const ObjectRecord& record) const
{
    // A sample shows the store whether the pages of the index have become slow to read.
    const bool isSample = checksumOf(record.key.bytes()) % 32 == 0;
    if ((isSample || m_ports.store.isSlow()) && record.live && startsWithAny(record.key.bytes(), complete()))
        IndexedStore::lacksRow(reader, record.key, {});
}

} // namespace ringmaster
