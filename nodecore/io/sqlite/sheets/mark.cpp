// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/mark.h"

#include "nodecore/io/sqlite/segments/seal.h"

namespace ringmaster::sheets {

namespace {

constexpr segments::RowId markId = 1;

QByteArray encodeMark(Mark::Content content)
{
    ByteWriter to;
    to.u64(content.fileId);
    to.u64(content.foldedSeq);
    to.u64(content.lastSeq);
    return segments::sealed(to.result(), markId);
}

} // namespace

Mark::Mark(Connection& connection)
    : m_table(connection, QStringLiteral("sheets"))
{}

Result<std::optional<Mark::Content>> Mark::load()
{
    const Result<segments::RowId> last = m_table.lastId();
    if (!last || *last == 0)
        return last.transform([](segments::RowId) { return std::optional<Content>(); });
    return m_table.read(markId).and_then([this](const QByteArray& bytes) -> Result<std::optional<Content>> {
        const QByteArray numbers = segments::unsealed(bytes, markId).value_or(QByteArray());
        ByteReader from(numbers);
        const Content content{.fileId = from.u64(), .foldedSeq = from.u64(), .lastSeq = from.u64()};
        if (!from.finished())
            return m_table.damaged(markId);
        return content;
    });
}

// SQLite skips an update that changes no byte.
Result<void> Mark::store(Content content)
{
    return m_table.createIfMissing().and_then([this] { return remove(); }).and_then([&] {
        return m_table.insert(markId, encodeMark(content));
    });
}

Result<void> Mark::overwrite(Content content)
{
    return m_table.overwrite(markId, encodeMark(content));
}

Result<void> Mark::remove()
{
    return m_table.remove(markId, markId);
}

} // namespace ringmaster::sheets
