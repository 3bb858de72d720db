// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/json_writer.h"

#include <QtEndian>

#include <array>
#include <bit>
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

constexpr quint64 eachByte = 0x0101010101010101;
constexpr quint64 highBits = 0x80 * eachByte;
// Long texts are escaped in chunks, with a bit for each byte.
constexpr int chunkBytes = 64;

// Returns the high bit of each byte that needs an escape. Large values are written in one turn of the node's
// thread, and checking single bytes would take most of that time. (Warren, "Hacker's Delight", section 6-1.)
quint64 escapedIn(quint64 word)
{
    const quint64 low = word & ~highBits;
    const quint64 isNoControl = low + (0x80 - ' ') * eachByte;
    const quint64 isNoQuote = (low ^ '"' * eachByte) + ~highBits;
    const quint64 isNoBackslash = (low ^ '\\' * eachByte) + ~highBits;
    return ~((isNoControl & isNoQuote & isNoBackslash) | word) & highBits;
}

quint64 escapedInChunk(const char* chunk)
{
    constexpr quint64 gathersHighBits = 0x0002040810204081;
    quint64 bits = 0;
    for (int at = 0; at < chunkBytes; at += 8)
        bits |= escapedIn(qFromLittleEndian<quint64>(chunk + at)) * gathersHighBits >> 56 << at;
    return bits;
}

bool isPlainAscii(char16_t unit)
{
    return unit < 0x80 && escapes[unit] == 0;
}

// Such a text needs neither a check of its encoding nor escapes.
bool isPlainAscii(QByteArrayView text)
{
    for (; text.size() >= 8; text = text.sliced(8)) {
        const auto word = qFromUnaligned<quint64>(text.data());
        if ((escapedIn(word) | (word & highBits)) != 0)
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
    if (const qsizetype likely = validUtf8.size() / 4 * 5; m_buffer.size() - m_size < likely)
        grow(likely + 2048); // what follows a large value must not double the buffer
    QByteArrayView rest = validUtf8;
    for (; rest.size() >= 2 * chunkBytes; rest = rest.sliced(chunkBytes))
        appendEscaped(rest.data(), chunkBytes);
    std::array<char, 3 * chunkBytes> padded{};
    std::ranges::copy(rest, padded.begin());
    for (int at = 0; at < rest.size(); at += chunkBytes)
        appendEscaped(&padded.at(at), std::min(chunkBytes, static_cast<int>(rest.size()) - at));
    append('"');
}

// Copies of a fixed size need no branch, so each run is copied with the bytes that follow it. Twice
// chunkBytes must be readable.
void JsonWriter::appendEscaped(const char* chunk, int size)
{
    constexpr int longestEscape = 6;
    char* to = extend((longestEscape + 1) * chunkBytes);
    int from = 0;
    for (quint64 left = escapedInChunk(chunk) & ~quint64{0} >> (chunkBytes - size); left != 0;
         left &= left - 1) {
        const int at = std::countr_zero(left);
        std::memcpy(to, chunk + from, chunkBytes);
        to += at - from;
        from = at + 1;
        const auto byte = static_cast<uchar>(chunk[at]);
        *to++ = '\\';
        *to++ = escapes[byte];
        if (escapes[byte] == 'u')
            to = std::ranges::copy(std::array{'0', '0', hexDigits[byte >> 4], hexDigits[byte & 15]}, to).out;
    }
    std::memcpy(to, chunk + from, chunkBytes);
    m_size = to + (size - from) - m_bytes;
}

void JsonWriter::written(QByteArrayView json)
{
    separate();
    append(json);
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
