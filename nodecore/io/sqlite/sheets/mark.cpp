// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/mark.h"

#include "nodecore/io/sqlite/segments/seal.h"

namespace ringmaster::sheets {

namespace {

constexpr segments::RowId markId = 1;

QByteArray encodeMark(Mark::Range range)
{
    ByteWriter to;
    to.u64(range.foldedSeq);
    to.u64(range.lastSeq);
    return segments::sealed(to.result(), markId);
}

} // namespace

Mark::Mark(Connection& connection)
    : m_table(connection, QStringLiteral("sheets"))
{}

Result<std::optional<Mark::Range>> Mark::load()
{
    const Result<segments::RowId> last = m_table.lastId();
    if (!last || *last == 0)
        return last.map([](segments::RowId) { return std::optional<Range>(); });
    return m_table.read(markId).and_then([this](const QByteArray& bytes) -> Result<std::optional<Range>> {
        const QByteArray content = segments::unsealed(bytes, markId).value_or(QByteArray());
        ByteReader from(content);
        const Range range{.foldedSeq = from.u64(), .lastSeq = from.u64()};
        if (!from.finished())
            return m_table.damaged(markId);
        return range;
    });
}

// SQLite skips an update that changes no byte.
Result<void> Mark::store(Range range)
{
    return m_table.createIfMissing().and_then([this] { return remove(); }).and_then([&] {
        return m_table.insert(markId, encodeMark(range));
    });
}

Result<void> Mark::overwrite(Range range)
{
    return m_table.overwrite(markId, encodeMark(range));
}

Result<void> Mark::remove()
{
    return m_table.remove(markId, markId);
}

} // namespace ringmaster::sheets
