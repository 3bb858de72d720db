// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/entry.h"

#include "nodecore/base/decimal.h"

namespace ringmaster::crdt {

namespace {

QByteArray copyOf(QByteArrayView bytes)
{
    return bytes.toByteArray();
}

const Entry* greatestValue(std::span<const Entry> entries)
{
    const Entry* greatest = nullptr;
    for (const Entry& entry : entries) {
        if (entry.kind != Entry::Kind::Subtotal && (!greatest || entry.payload > greatest->payload))
            greatest = &entry;
    }
    return greatest;
}

} // namespace

bool Entry::isValid() const
{
    if (type == Type::Set)
        return kind == Kind::Bytes && payload.empty();
    if (type != Type::Map && (type != Type::Counter || !name.empty() || kind == Kind::Bytes))
        return false;
    return kind == Kind::Bytes || (kind == Kind::Number && exactDecimal(copyOf(payload))) ||
           (kind == Kind::Subtotal && Subtotal::decode(payload));
}

std::optional<Sum> sumOf(std::span<const Entry> entries)
{
    const Entry* const value = greatestValue(entries);
    const std::optional<qint64> base = value ? exactDecimal(copyOf(value->payload)) : 0;
    if (!base)
        return std::nullopt;
    auto sum = static_cast<Sum>(*base);
    for (const Entry& entry : entries)
        sum += entry.kind == Entry::Kind::Subtotal ? entry.subtotal().rest() : 0;
    return sum;
}

std::optional<Item> itemOf(std::span<const Entry> entries)
{
    const bool counts = std::ranges::any_of(
        entries, [](const Entry& entry) { return entry.kind != Entry::Kind::Bytes && entry.isLive(); });
    if (const std::optional<Sum> sum = counts ? sumOf(entries) : std::nullopt)
        return Item{.name = copyOf(entries.front().name), .number = clamped(*sum)};
    if (const Entry* const value = greatestValue(entries))
        return Item{.name = copyOf(value->name), .bytes = copyOf(value->payload)};
    return std::nullopt;
}

} // namespace ringmaster::crdt
