// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/encoding_guess.h"

#include <QList>
#include <QtEndian>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool readsAsUtf16(QByteArrayView bytes, quint16 (*unitAt)(const void*))
{
    qsizetype ascii = 0;
    bool hasStructure = false;
    for (qsizetype at = 0; at + 1 < bytes.size(); at += 2) {
        const char16_t unit = unitAt(bytes.data() + at);
        if (isBinaryCode(unit))
            return false;
        ascii += unit < 0x80 ? 1 : 0;
        hasStructure = hasStructure || QStringView(u",;\t|{[").contains(unit);
    }
    return hasStructure && ascii >= 2 && ascii * 100 >= bytes.size();
}

bool isLatinLetter(uchar byte)
{
    return QChar::isLetter(byte) && (byte < 0x80 || byte >= 0xc0);
}

// True if the high byte in the middle makes sense there in a West European language.
bool fitsWindows1252(uchar before, uchar byte, uchar after)
{
    const auto isAmong = [byte](QByteArrayView bytes) { return bytes.contains(static_cast<char>(byte)); };
    if (isAmong("\x85\x8c\x92\x96\x97\x9c\xa0\xad\xb4\xb7\xd7")) // such as … ’ – œ, also inside a word
        return true;
    if (isAmong("\x81\x83\x86\x87\x88\x8a\x8d\x8e\x8f\x90\x98\x9a\x9d\x9e\x9f\xa4\xa6\xa8\xac\xaf\xb8\xb9\xd0"
                "\xdd\xde\xf0\xfd\xfe\xff"))
        return false; // unassigned, or much more common in other encodings
    if (!isLatinLetter(byte))
        return !isLatinLetter(before) || !isLatinLetter(after);
    return !(QChar::isUpper(byte) && QChar::isLower(before));
}

bool readsAsWindows1252(QByteArrayView line)
{
    const auto at = [line](qsizetype i) {
        return static_cast<uchar>(i >= 0 && i < line.size() ? line[i] : ' ');
    };
    for (qsizetype i = 0, run = 0; i < line.size(); ++i) {
        run = at(i) >= 0x80 && at(i) != 0xa0 ? run + 1 : 0;
        const bool isWholeWord =
            run > 1 && at(i + 1) < 0x80 && !isLatinLetter(at(i - run)) && !isLatinLetter(at(i + 1));
        if (run > 3 || isWholeWord || (run > 0 && !fitsWindows1252(at(i - 1), at(i), at(i + 1))))
            return false;
    }
    return true;
}

} // namespace

bool isBinaryCode(char16_t code)
{
    return code < ' ' && !QStringView(u"\t\n\r\x1b\x1a").contains(code);
}

bool isAsciiOnly(QByteArrayView bytes)
{
    quint64 bits = 0;
    for (; bytes.size() >= 8; bytes = bytes.sliced(8))
        bits |= qFromUnaligned<quint64>(bytes.data());
    for (const uchar byte : bytes)
        bits |= byte;
    return (bits & 0x8080808080808080) == 0;
}

QString wideEncodingOf(QByteArrayView beginning)
{
    if (beginning.startsWith({"\xff\xfe\0\0", 4}))
        return u"UTF-32LE"_s;
    if (beginning.startsWith({"\0\0\xfe\xff", 4}))
        return u"UTF-32BE"_s;
    if (beginning.startsWith("\xfe\xff"))
        return u"UTF-16BE"_s;
    if (beginning.startsWith("\xff\xfe") || readsAsUtf16(beginning, qFromLittleEndian<quint16>))
        return u"UTF-16LE"_s;
    return readsAsUtf16(beginning, qFromBigEndian<quint16>) ? u"UTF-16BE"_s : QString();
}

NonUtf8 kindOfNonUtf8(QByteArrayView sample, bool followsUtf8)
{
    qsizetype lines = 0;
    qsizetype western = 0;
    qsizetype high = 0;
    qsizetype extreme = 0; // bytes that numbers and marks have more often than words
    bool isMixed = followsUtf8;
    for (const QByteArray& line : sample.toByteArray().replace('\r', '\n').split('\n')) {
        if (line.isValidUtf8()) {
            isMixed = isMixed || !isAsciiOnly(line);
            continue;
        }
        for (const uchar byte : line) {
            if (isBinaryCode(byte))
                return NonUtf8::Bytes;
            high += byte >= 0x80 ? 1 : 0;
            extreme += byte >= 0xfe || byte == 0x80 ? 1 : 0;
        }
        ++lines;
        western += readsAsWindows1252(line) ? 1 : 0;
    }
    if (western * 20 >= lines * 19)
        return isMixed ? NonUtf8::OtherText : NonUtf8::Windows1252;
    return extreme * 3 >= high ? NonUtf8::Bytes : NonUtf8::OtherText;
}

} // namespace ringmaster
