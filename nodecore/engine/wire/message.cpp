// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/wire/message.h"

#include "nodecore/engine/wire/message_layouts.h"

namespace ringmaster::wire {

namespace {

// The type byte is the variant's index plus one; 0 is never valid.
template <size_t Index = 0>
std::optional<Message> decodeAlternative(size_t index, ByteReader& from)
{
    if constexpr (Index < std::variant_size_v<Message>) {
        if (index != Index)
            return decodeAlternative<Index + 1>(index, from);
        auto message = layout::blank<std::variant_alternative_t<Index, Message>>();
        layout::Reader{from}(message);
        if (!from.finished())
            return std::nullopt;
        return std::optional<Message>(std::in_place, std::move(message));
    } else {
        return std::nullopt;
    }
}

qsizetype sizeHint(const Message& message)
{
    if (const auto* write = std::get_if<WriteRequest>(&message))
        return 64 + write->key.bytes().size() + write->set.size();
    if (const auto* read = std::get_if<ReadReply>(&message))
        return 64 + read->set.size();
    if (const auto* batch = std::get_if<WriteBatchRequest>(&message); batch && !batch->items.empty())
        return 64 + std::ssize(batch->items) * (64 + batch->items.front().set.size());
    return std::holds_alternative<ForwardRequest>(message) || std::holds_alternative<ForwardReply>(message)
               ? 400
               : 64;
}

} // namespace

QByteArray encode(const Message& message)
{
    ByteWriter to(sizeHint(message));
    to.u8(static_cast<quint8>(message.index() + 1));
    std::visit(layout::Writer{to}, message);
    return to.take();
}

std::optional<Message> decode(QByteArrayView bytes)
{
    ByteReader from(bytes);
    const size_t type = from.u8();
    if (type == 0)
        return std::nullopt;
    return decodeAlternative(type - 1, from);
}

} // namespace ringmaster::wire
