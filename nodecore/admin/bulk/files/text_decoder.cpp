// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/text_decoder.h"

#include "nodecore/admin/bulk/files/foreign_file.h"
#include "nodecore/base/utf8.h"

#include <QStringConverter>

#include <array>
#include <cerrno>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool isStrictShiftJis(const QString& encoding)
{
    const QString name = encoding.toUpper().remove(u'_').remove(u'-');
    return name.startsWith("SHIFTJIS"_L1) || name == "SJIS"_L1 || name == "MSKANJI"_L1;
}

} // namespace

bool TextDecoder::step(PendingBytes& from, PendingBytes& to)
{
    if (from.view().isEmpty())
        return from.hasEnded() && m_state == State::Converting && flushConverter(to);
    switch (m_state) {
    case State::AtStart:
        return start(from);
    case State::Validating:
        return passUtf8(from, to);
    case State::Converting:
        return convert(from, to);
    case State::Passing:
        break;
    }
    to.append(from.view());
    from.drop(from.view().size());
    return true;
}

bool TextDecoder::start(PendingBytes& from)
{
    const auto sample = from.sample();
    if (!sample)
        return false;
    const bool isMarked = m_options.isPlain || sample->contains(plainMark);
    m_state = State::Passing;
    if (!isMarked)
        refuseForeignFile(from, m_options, m_findings);
    if (m_options.encoding == u"bytes")
        m_findings.encoding = m_options.encoding;
    else if (!m_options.encoding.isEmpty())
        convertFrom(m_options.encoding);
    else if (isMarked)
        return true;
    else if (const auto named = QStringConverter::encodingForData(*sample);
             named && named != QStringConverter::Utf8)
        convertFrom(QLatin1StringView(QStringConverter::nameForEncoding(*named)));
    else
        m_state = State::Validating;
    return true;
}

// Passes whole lines. Of a line that is longer than a sample, it passes whole characters.
bool TextDecoder::passUtf8(PendingBytes& from, PendingBytes& to)
{
    for (bool hasPassed = false;; hasPassed = true) {
        const QByteArrayView all = from.view();
        QByteArrayView line = all.first(std::min(all.size(), PendingBytes::sampleBytes));
        if (const qsizetype end = line.indexOf('\n'); end >= 0) {
            line.truncate(end + 1);
        } else if (all.size() > line.size()) {
            for (int i = 0; i < 3 && (all[line.size()] & 0xc0) == 0x80; ++i)
                line.chop(1);
        } else if (!from.hasEnded() || line.isEmpty()) {
            return hasPassed;
        }
        if (line == plainMark) {
            m_state = State::Passing;
            return true;
        }
        if (!line.isValidUtf8() || line.contains('\0')) // UTF-16 without a mark has zeros
            return hasPassed || refuseUnlessMarked(from);
        m_line += line.endsWith('\n') ? 1 : 0;
        to.append(line);
        from.drop(line.size());
    }
}

bool TextDecoder::refuseUnlessMarked(const PendingBytes& from)
{
    const auto sample = from.sample();
    if (!sample)
        return false;
    if (sample->contains(plainMark))
        m_state = State::Passing;
    else
        m_findings.refuse(
            u"Line %1 is no text in UTF-8."_s.arg(m_line),
            u"--encoding, such as windows-1252, windows-1250 or utf-16le; \"bytes\" converts nothing"_s);
    return true;
}

void TextDecoder::convertFrom(const QString& encoding)
{
    iconv_t converter = iconv_open("UTF-8", encoding.toLatin1());
    if (reinterpret_cast<intptr_t>(converter) == -1) {
        m_findings.refuse(u"There is no encoding \"%1\"; \"iconv --list\" names them."_s.arg(encoding));
        return;
    }
    m_converter.reset(converter);
    m_findings.encoding = encoding;
    m_state = State::Converting;
}

bool TextDecoder::convert(PendingBytes& from, PendingBytes& to)
{
    QByteArray text(PendingBytes::sampleBytes, Qt::Uninitialized);
    char* in = const_cast<char*>(from.view().data());
    char* out = text.data();
    auto inLeft = static_cast<size_t>(from.view().size());
    auto outLeft = static_cast<size_t>(text.size());
    const bool isInvalid =
        iconv(m_converter.get(), &in, &inLeft, &out, &outLeft) == SIZE_MAX && errno == EILSEQ;
    const qsizetype taken = in - from.view().data();
    from.drop(taken);
    text.truncate(out - text.data());
    m_line += text.count('\n');
    to.append(text);
    if (isStrictShiftJis(m_findings.encoding) && (text.contains("¥") || text.contains("‾")))
        m_findings.note(
            u"Shift_JIS reads a backslash as ¥, and a tilde as ‾. The encoding windows-31j keeps both."_s);
    if (taken == 0 && (isInvalid || from.hasEnded()))
        m_findings.refuse(u"Line %1 is not valid in the encoding %2."_s.arg(m_line).arg(m_findings.encoding),
                          u"--encoding"_s);
    return taken > 0;
}

// For Hebrew and Vietnamese, iconv holds each letter back until it knows that no accent follows.
bool TextDecoder::flushConverter(PendingBytes& to)
{
    std::array<char, 64> text{};
    char* out = text.data();
    size_t outLeft = text.size();
    iconv(m_converter.get(), nullptr, nullptr, &out, &outLeft);
    to.append(QByteArrayView(text.data(), out));
    return out != text.data();
}

} // namespace ringmaster
