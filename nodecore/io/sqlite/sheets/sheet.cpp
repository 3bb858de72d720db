// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/sheet.h"

#include "nodecore/io/sqlite/segments/seal.h"

namespace ringmaster::sheets {

namespace {

constexpr qsizetype headBytes = 24;

} // namespace

QByteArray encodeSheet(RowId id, const SheetHead& head, QByteArrayView part)
{
    ByteWriter to(headBytes + partBytes);
    to.u64(head.seq);
    to.u64(head.syncedSeq);
    to.u32(static_cast<quint32>(head.rowBytes));
    to.u32(static_cast<quint32>(head.offset));
    QByteArray content = to.take();
    content.append(part);
    content.resize(headBytes + partBytes, '\0');
    return segments::sealed(content, id);
}

std::optional<Sheet> decodeSheet(RowId id, QByteArrayView bytes)
{
    const QByteArray content = segments::unsealed(bytes, id).value_or(QByteArray());
    ByteReader from(content);
    const SheetHead head{
        .seq = from.u64(), .syncedSeq = from.u64(), .rowBytes = from.u32(), .offset = from.u32()};
    if (content.size() != headBytes + partBytes || head.offset > head.rowBytes)
        return std::nullopt;
    return Sheet{head, content.mid(headBytes, head.rowBytes - head.offset)};
}

} // namespace ringmaster::sheets
