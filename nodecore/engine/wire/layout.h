// SPDX-License-Identifier: GPL-3.0-or-later
// Writes and reads a structure from one list of its fields:
//
//     void fields(auto& io, Is<Item> auto& m) { io(m.key, bytes(m.set, maxSetBytes)); }
//
// `io` is a Writer and `m` is const, or `io` is a Reader and `m` begins as blank(). A field is a value whose
// type has an overload of fields() in this namespace, or one of the forms below. Whatever has a length needs
// a form that bounds it. A failed read marks the ByteReader, and the caller discards the whole structure.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/key.h"

#include <algorithm>
#include <concepts>
#include <functional>
#include <optional>
#include <type_traits>
#include <utility>

namespace ringmaster::wire::layout {

// T is one of the types, const or not.
template <class T, class... Types>
concept Is = (std::same_as<std::remove_const_t<T>, Types> || ...);

template <class T>
concept Optional = Is<T, std::optional<typename T::value_type>>;

// Returns a value to read into, without allocating. A Key has no default.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"
template <class T>
T blank()
{
    if constexpr (Is<T, Key>)
        return Key::placeholder();
    else if constexpr (requires { &T::key; })
        return T{.key = Key::placeholder()};
    else if constexpr (requires { &T::write; })
        return T{.write = blank<decltype(T::write)>()};
    else
        return T();
}
#pragma GCC diagnostic pop

template <class Stream>
struct Codec {
    static constexpr bool reads = Is<Stream, ByteReader>;
    Stream& stream;

    // Writes or reads the fields in order. All arguments are evaluated first, so a bound that depends on an
    // earlier field needs a call of its own.
    void operator()(auto&&... each) { (fields(*this, each), ...); }

    // A reader refuses the bytes unless they are valid.
    void require(bool isValid)
    {
        if constexpr (reads) {
            if (!isValid)
                stream.fail();
        }
    }

    // A number that a reader can compute too, and compares.
    void expect(quint64 number)
    {
        quint64 sent = number;
        (*this)(sent);
        require(sent == number);
    }

    // A reader sets a member that is not sent as it is.
    void derive(auto& member, const auto& value)
    {
        if constexpr (reads)
            member = value;
    }

    // Returns the value of an optional that is known to be sent. A reader creates it.
    template <Optional T>
    auto& present(T& optional)
    {
        if constexpr (reads)
            optional.emplace(blank<typename T::value_type>());
        return *optional;
    }

    // Returns true if the message goes on: `isSent` for a writer, and for a reader if bytes are left.
    bool hasTail(bool isSent) const
    {
        if constexpr (reads)
            return stream.remaining() > 0;
        else
            return isSent;
    }
};
using Writer = Codec<ByteWriter>;
using Reader = Codec<ByteReader>;

// A value with the function that writes and reads it. Lives only for one call of the codec.
template <class T, class Code>
struct Form {
    T& value;
    Code code;
};

template <class T, class Code>
void fields(auto& io, Form<T, Code>& form)
{
    form.code(io, form.value);
}

inline constexpr auto varint = [](auto& field) {
    const auto code = []<class T>(auto& io, T& number) {
        if constexpr (io.reads)
            number = static_cast<T>(io.stream.varint());
        else
            io.stream.varint(static_cast<quint64>(number));
    };
    return Form{field, code};
};

// One byte, from 0 to `last`.
template <class T>
auto upTo(T& field, std::remove_const_t<T> last)
{
    const auto code = [last](auto& io, T& value) {
        auto byte = static_cast<quint8>(value);
        io(byte);
        io.require(byte <= static_cast<quint8>(last));
        io.derive(value, static_cast<std::remove_const_t<T>>(byte));
    };
    return Form{field, code};
}

auto bytes(Is<QByteArray> auto& field, qsizetype maxBytes)
{
    const auto code = [=](auto& io, auto& value) {
        if constexpr (io.reads)
            value = io.stream.bytes(maxBytes);
        else
            io.stream.bytes(value);
    };
    return Form{field, code};
}

// bytes() for the elements of a list, or for the value of an optional.
inline auto bytesUpTo(qsizetype maxBytes)
{
    return [maxBytes](auto& field) { return bytes(field, maxBytes); };
}

// Texts are for people, so a writer truncates them: to whole characters in maxBytes of UTF-8.
auto text(Is<QString> auto& field, qsizetype maxBytes)
{
    const auto code = [maxBytes](auto& io, auto& value) {
        if constexpr (io.reads) {
            value = io.stream.text(maxBytes);
        } else {
            const QByteArray whole = value.toUtf8();
            qsizetype end = std::min(whole.size(), maxBytes);
            while (end > 0 && end < whole.size() && (static_cast<uchar>(whole[end]) & 0xc0) == 0x80)
                --end;
            io.stream.bytes(QByteArrayView(whole).first(end));
        }
    };
    return Form{field, code};
}

// A count, then the elements. A reader accepts at most `most`, and only if leastBytes are left for each.
template <class List, class FormOf = std::identity>
auto list(List& field, qsizetype leastBytes, quint64 most, FormOf formOf = {})
{
    const auto code = [=](auto& io, auto& elements) {
        if constexpr (io.reads) {
            const quint64 count = io.stream.count(leastBytes, most);
            elements.reserve(count);
            for (quint64 i = 0; i < count && !io.stream.failed(); ++i)
                io(formOf(elements.emplace_back(blank<typename List::value_type>())));
        } else {
            io.stream.varint(static_cast<quint64>(elements.size()));
            for (const auto& element : elements)
                io(formOf(element));
        }
    };
    return Form{field, code};
}

// A flag, then the value if there is one.
auto maybe(Optional auto& field, auto formOf)
{
    const auto code = [formOf](auto& io, auto& optional) {
        bool isPresent = optional.has_value();
        io(isPresent);
        if (isPresent)
            io(formOf(io.present(optional)));
    };
    return Form{field, code};
}

// A field at the end of a message, which is left out if it has its default. A reader refuses a default that
// was sent, so that a message has one encoding. An optional needs no flag here.
template <class T, class FormOf = std::identity>
auto tail(T& field, FormOf formOf = {})
{
    const auto code = [formOf](auto& io, auto& value) {
        if (!io.hasTail(value != T()))
            return;
        if constexpr (Optional<T>)
            io(formOf(io.present(value)));
        else
            io(formOf(value));
        io.require(value != T());
    };
    return Form{field, code};
}

// The types that need no form.

void fields(auto& io, Is<quint8, quint16, quint32, quint64, qint64> auto& number)
{
    if constexpr (!io.reads)
        qToBigEndian(number, io.stream.extend(sizeof(number)));
    else if constexpr (sizeof(number) == 1)
        number = io.stream.u8();
    else if constexpr (sizeof(number) == 2)
        number = io.stream.u16();
    else if constexpr (sizeof(number) == 4)
        number = io.stream.u32();
    else
        number = io.stream.u64();
}

void fields(auto& io, Is<bool> auto& flag)
{
    io(upTo(flag, true));
}

void fields(auto& io, Optional auto& optional)
{
    io(maybe(optional, std::identity()));
}

void fields(auto& io, Is<Key> auto& key)
{
    if constexpr (!io.reads)
        io.stream.bytes(key.bytes());
    else if (Result<Key> received = Key::fromBytes(io.stream.bytes(Key::maxBytes)))
        key = std::move(*received);
    else
        io.stream.fail();
}

} // namespace ringmaster::wire::layout
