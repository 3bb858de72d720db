// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/json_writer.h"

#include <QtEndian>

#include <array>
#include <charconv>
#include <cmath>
#include <cstring>

namespace ringmaster {

namespace {

constexpr std::string_view hexDigits = "0123456789abcdef";

// How a byte is written in a string: 0: unchanged; 'u': \u00XX; otherwise a backslash and this letter.
constexpr std::array<char, 256> makeEscapes()
{
    std::array<char, 256> escapes{};
    for (size_t control = 0; control < 0x20; ++control)
        escapes[control] = 'u';
    escapes['\b'] = 'b';
    escapes['\f'] = 'f';
    escapes['\n'] = 'n';
    escapes['\r'] = 'r';
    escapes['\t'] = 't';
    escapes['"'] = '"';
    escapes['\\'] = '\\';
    return escapes;
}
constexpr auto escapes = makeEscapes();

// Returns true if none of eight bytes needs escaping; may return false even then. Large values are written in
// one turn of the node's thread, and checking single bytes would take most of that time. (Sean Eron Anderson,
// "Bit Twiddling Hacks": determine if a word has a byte less than n.)
bool arePlain(const char* bytes)
{
    constexpr quint64 ones = 0x0101010101010101;
    constexpr quint64 highs = 0x80 * ones;
    quint64 word = 0;
    std::memcpy(&word, bytes, sizeof(word));
    const auto hasLess = [](quint64 in, quint64 n) { return (in - ones * n) & ~in & highs; };
    return (hasLess(word, 0x20) | hasLess(word ^ ones * '"', 1) | hasLess(word ^ ones * '\\', 1)) == 0;
}

bool isPlainAscii(char16_t unit)
{
    return unit < 0x80 && escapes[unit] == 0;
}

// Such a text needs neither a check of its encoding nor escapes.
bool isPlainAscii(QByteArrayView text)
{
    for (; text.size() >= 8; text = text.sliced(8)) {
        if (!arePlain(text.data()) || (qFromUnaligned<quint64>(text.data()) & 0x8080808080808080) != 0)
            return false;
    }
    return std::ranges::all_of(text, [](char byte) { return isPlainAscii(static_cast<uchar>(byte)); });
}

} // namespace

void JsonWriter::grow(qsizetype atLeast)
{
    m_buffer.resize(std::max(2 * m_buffer.size(), m_size + atLeast));
    m_bytes = m_buffer.data();
}

void JsonWriter::quote(QByteArrayView validUtf8)
{
    separate();
    append('"');
    const char* run = validUtf8.begin();
    const char* const end = validUtf8.end();
    for (const char* at = run; at != end; ++at) {
        while (end - at > 8 && arePlain(at))
            at += 8;
        const auto byte = static_cast<uchar>(*at);
        const char escape = escapes[byte];
        if (escape == 0)
            continue;
        append({run, at - run});
        run = at + 1;
        append('\\');
        append(escape);
        if (escape == 'u') {
            append("00");
            append(hexDigits[byte >> 4]);
            append(hexDigits[byte & 15]);
        }
    }
    append({run, end - run});
    append('"');
}

char* JsonWriter::quoted(qsizetype size)
{
    separate();
    char* const at = extend(size + 2);
    at[0] = at[size + 1] = '"';
    return at + 1;
}

void JsonWriter::utf16Text(const QString& value)
{
    if (std::ranges::all_of(value, [](QChar unit) { return isPlainAscii(unit.unicode()); }))
        std::ranges::transform(value, quoted(value.size()), [](QChar unit) { return unit.toLatin1(); });
    else
        text(QByteArrayView(value.toUtf8()));
}

void JsonWriter::text(QByteArrayView utf8)
{
    if (isPlainAscii(utf8))
        std::copy(utf8.begin(), utf8.end(), quoted(utf8.size()));
    else if (utf8.isValidUtf8())
        quote(utf8);
    else
        quote(QString::fromUtf8(utf8).toUtf8());
}

template <class Number>
void JsonWriter::appendNumber(Number value)
{
    constexpr qsizetype mostDigits = 20;
    char* const at = extend(mostDigits);
    m_size = std::to_chars(at, at + mostDigits, value).ptr - m_bytes;
}

void JsonWriter::integer(qint64 value)
{
    separate();
    appendNumber(value);
}

void JsonWriter::count(quint64 value)
{
    separate();
    appendNumber(value);
}

void JsonWriter::real(double value)
{
    separate();
    if (!std::isfinite(value) || std::abs(value) > 1e15)
        value = 0;
    const auto thousandths = static_cast<qint64>(std::llround(value * 1000));
    if (thousandths < 0)
        append('-');
    const qint64 size = std::abs(thousandths);
    appendNumber(size / 1000);
    if (size % 1000 == 0)
        return;
    char decimals[] = {'.', static_cast<char>('0' + size / 100 % 10), static_cast<char>('0' + size / 10 % 10),
                       static_cast<char>('0' + size % 10)};
    qsizetype length = 4;
    while (decimals[length - 1] == '0')
        --length;
    append({decimals, length});
}

void JsonWriter::milliseconds(Duration value)
{
    real(static_cast<double>(value.count()) / 1e6);
}

void JsonWriter::boolean(bool value)
{
    separate();
    append(value ? QByteArrayView("true") : QByteArrayView("false"));
}

void JsonWriter::null()
{
    separate();
    append("null");
}

void JsonWriter::appendHex(quint64 value)
{
    char* const digits = extend(16);
    for (int i = 15; i >= 0; --i, value >>= 4)
        digits[i] = hexDigits[value & 15];
}

void JsonWriter::hex(quint64 value)
{
    separate();
    append('"');
    appendHex(value);
    append('"');
}

void JsonWriter::hexAndCount(quint64 hexPart, quint64 counter)
{
    separate();
    append('"');
    appendHex(hexPart);
    append(':');
    appendNumber(counter);
    append('"');
}

void JsonWriter::hexName(quint64 value)
{
    hex(value);
    append(':');
}

void JsonWriter::bytesField(QByteArrayView plainName, QByteArrayView value)
{
    if (isPlainAscii(value)) {
        name(plainName);
        std::copy(value.begin(), value.end(), quoted(value.size()));
        return;
    }
    if (value.isValidUtf8()) {
        name(plainName);
        quote(value);
        return;
    }
    separate();
    append('"');
    append(plainName);
    append("_base64\":\"");
    append(QByteArray::fromRawData(value.data(), value.size()).toBase64());
    append('"');
}

} // namespace ringmaster
