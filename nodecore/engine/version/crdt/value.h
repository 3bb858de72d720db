// SPDX-License-Identifier: GPL-3.0-or-later
// A counter, a set or a map as clients see it, and what they may ask of it. Plain values.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QLatin1StringView>

#include <optional>
#include <vector>

namespace ringmaster::crdt {

enum class Type : quint8 { Counter, Set, Map }; // stored

// No write takes a value beyond this many members or fields. A join or a copy may; see limits.h.
inline constexpr size_t maxItems = 100'000;

// "counter", "set" or "map".
QLatin1StringView nameOf(Type type);
// Reads show a value as JSON with this content type, and a write with this content type makes such a value.
QByteArray contentTypeOf(Type type);
std::optional<Type> typeOfContent(QByteArrayView contentType);

// A member of a set has only a name, and a counter's one item only a number. A field has bytes or a number.
struct Item {
    QByteArray name = {};
    QByteArray bytes = {};
    std::optional<qint64> number = {};
    friend bool operator==(const Item&, const Item&) = default;
};

struct Value {
    Type type = Type::Counter;
    std::vector<Item> items = {}; // ascending by name
    friend bool operator==(const Value&, const Value&) = default;
};

struct Change {
    enum class Verb : quint8 {
        Put,       // adds the member, or gives the field or the counter this value
        Remove,    // needs only the name
        Increment, // adds the number; a field of bytes must hold a decimal number
    };
    Verb verb = Verb::Put;
    Item item = {};
    friend bool operator==(const Change&, const Change&) = default;
};

// Changes that take effect together and in their order, or not at all.
struct Update {
    enum class Scope : quint8 {
        Items,       // a value keeps its expiry; the write's TTL is for a new one
        ItemsAndTtl, // the write's TTL, or its lack, replaces the expiry
        Whole,       // also removes first what the write's context has seen, as a plain write does
    };
    Type type = Type::Counter;
    std::vector<Change> changes = {};
    Scope scope = Scope::Items;
    qsizetype maxValueBytes = 0; // set by the node that receives the request
    // For a copy: the cleared state of its original. If that original turns up again, only its later changes
    // count.
    QByteArray original = {};

    static Update assigning(Value value);
    bool removes() const;

    QByteArray encoded() const;
    // Returns Malformed also if a change does not suit the type, and TooLarge above maxCopyItems changes.
    [[nodiscard]] static Result<Update> decode(QByteArrayView bytes);
    friend bool operator==(const Update&, const Update&) = default;
};

// held: nothing for a plain value.
Error wrongType(std::optional<Type> held, Type wanted);
Error tooManyItems();

} // namespace ringmaster::crdt
