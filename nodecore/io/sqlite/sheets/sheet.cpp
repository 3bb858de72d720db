// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/sheet.h"

#include "nodecore/io/sqlite/segments/seal.h"

#include <algorithm>

namespace ringmaster::sheets {

namespace {

constexpr qsizetype headBytes = segments::sealBytes + 16;
constexpr qsizetype sheetBytes = headBytes + partBytes;

struct Part {
    RowId id = 0;
    quint64 seq = 0;
    qsizetype rowBytes = 0;
    qsizetype offset = 0;
    QByteArray bytes; // empty if it is folded
};

Result<quint64> readMark(segments::BlobTable& table)
{
    return table.read(markId).and_then([&](const QByteArray& mark) -> Result<quint64> {
        const QByteArray content = segments::unsealed(mark, markId).value_or(QByteArray());
        ByteReader from(content);
        const quint64 seq = from.u64();
        return from.finished() ? Result<quint64>(seq) : table.damaged(markId);
    });
}

Result<Part> readPart(segments::BlobTable& table, RowId id, quint64 foldedSeq)
{
    return table.read(id).and_then([&](const QByteArray& sheet) -> Result<Part> {
        const QByteArray head = segments::unsealed(sheet.left(headBytes), id).value_or(QByteArray());
        ByteReader from(head);
        Part part{.id = id, .seq = from.u64(), .rowBytes = from.u32(), .offset = from.u32(), .bytes = {}};
        if (!from.finished() || sheet.size() != sheetBytes || part.offset >= part.rowBytes)
            return table.damaged(id);
        if (part.seq > foldedSeq)
            part.bytes = sheet.mid(headBytes, part.rowBytes - part.offset);
        return part;
    });
}

Result<Stored> join(std::vector<Part> parts, quint64 foldedSeq, const segments::BlobTable& table)
{
    std::ranges::sort(parts, {}, [](const Part& part) { return std::pair(part.seq, part.offset); });
    Stored stored;
    stored.uses.foldedSeq = foldedSeq;
    for (auto part = parts.begin(); part != parts.end(); ++part) {
        stored.uses.bySeq.push_back({part->seq, part->id});
        if (part->seq <= foldedSeq)
            continue;
        QByteArray& row = stored.rows[part->seq];
        const bool isLast = part + 1 == parts.end() || part[1].seq != part->seq;
        if (row.size() != part->offset || isLast != (row.size() + part->bytes.size() == part->rowBytes))
            return table.damaged(part->id);
        row += std::exchange(part->bytes, {});
    }
    return stored;
}

} // namespace

segments::BlobTable tableOn(Connection& connection)
{
    return {connection, QStringLiteral("sheets")};
}

QByteArray encodeSheet(RowId id, quint64 seq, QByteArrayView row, qsizetype offset)
{
    ByteWriter head;
    head.u64(seq);
    head.u32(static_cast<quint32>(row.size()));
    head.u32(static_cast<quint32>(offset));
    QByteArray sheet = segments::sealed(head.result(), id);
    sheet.reserve(sheetBytes);
    sheet.append(row.sliced(offset, std::min(partBytes, row.size() - offset)));
    sheet.resize(sheetBytes, '\0');
    return sheet;
}

QByteArray encodeMark(quint64 foldedSeq)
{
    ByteWriter mark;
    mark.u64(foldedSeq);
    return segments::sealed(mark.result(), markId);
}

Result<Stored> load(Connection& connection)
{
    segments::BlobTable table = tableOn(connection);
    const Result<RowId> count = table.lastId();
    if (!count || *count == 0)
        return count.map([](RowId) { return Stored(); });
    return readMark(table).and_then([&](quint64 foldedSeq) -> Result<Stored> {
        std::vector<Part> parts;
        for (RowId id = 1; id <= *count; ++id) {
            Result<Part> part = readPart(table, id, foldedSeq);
            if (!part)
                return tl::make_unexpected(part.error());
            parts.push_back(std::move(*part));
        }
        return join(std::move(parts), foldedSeq, table);
    });
}

} // namespace ringmaster::sheets
