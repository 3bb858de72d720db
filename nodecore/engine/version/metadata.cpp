// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/metadata.h"

#include "nodecore/base/bytes.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Visits the fields in order. Returns false if the bytes are no valid block.
template <class OnField>
bool walkFields(QByteArrayView block, OnField onField)
{
    ByteReader from(block);
    std::optional<quint64> last;
    while (from.remaining() > 0 && !from.failed()) {
        const quint64 tag = from.varint();
        const QByteArrayView bytes = from.view(block.size());
        if (last && tag <= *last)
            from.fail();
        if (!from.failed())
            onField(tag, bytes);
        last = tag;
    }
    return from.finished();
}

} // namespace

std::optional<QByteArrayView> metadataField(QByteArrayView block, quint64 tag)
{
    if (ByteReader(block).varint() > tag) // the tags ascend
        return std::nullopt;
    std::optional<QByteArrayView> found;
    walkFields(block, [&](quint64 each, QByteArrayView bytes) {
        if (each == tag)
            found = bytes;
    });
    return found;
}

QByteArray withMetadataField(QByteArrayView block, quint64 tag, QByteArrayView bytes)
{
    ByteWriter to(block.size() + bytes.size() + 16);
    const auto write = [&to](quint64 each, QByteArrayView content) {
        to.varint(each);
        to.bytes(content);
    };
    bool isWritten = false;
    walkFields(block, [&](quint64 each, QByteArrayView content) {
        if (each >= tag && !isWritten) {
            write(tag, bytes);
            isWritten = true;
        }
        if (each != tag)
            write(each, content);
    });
    if (!isWritten)
        write(tag, bytes);
    return to.take();
}

QByteArray withoutMetadataField(QByteArrayView block, quint64 tag)
{
    ByteWriter to(block.size());
    walkFields(block, [&](quint64 each, QByteArrayView content) {
        if (each == tag)
            return;
        to.varint(each);
        to.bytes(content);
    });
    return to.take();
}

bool isMetadata(QByteArrayView bytes)
{
    return walkFields(bytes, [](quint64, QByteArrayView) {});
}

bool isContentType(QByteArrayView text)
{
    return text.size() <= maxContentTypeBytes &&
           std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
}

QByteArray withContentType(const QByteArray& block, QByteArrayView type)
{
    return type.isEmpty() ? block : withMetadataField(block, metadata_tag::contentType, type);
}

QByteArray contentTypeIn(QByteArrayView block)
{
    const std::optional<QByteArrayView> type = metadataField(block, metadata_tag::contentType);
    return type && isContentType(*type) ? type->toByteArray() : QByteArray();
}

} // namespace ringmaster
