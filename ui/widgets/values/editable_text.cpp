// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/editable_text.h"

#include "nodecore/base/json_document.h"
#include "nodecore/base/json_tokens.h"
#include "nodecore/base/utf8.h"
#include "nodecore/client/merge/json_spacing.h"
#include "ui/session/words.h"
#include "ui/widgets/values/value_text.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QTextDocument>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct EditWords {
    Q_DECLARE_TR_FUNCTIONS(EditableText)
};

// Qt's parser accepts control characters and unknown escapes in strings, which other parsers refuse.
QJsonParseError errorInString(QByteArrayView string)
{
    for (int at = 0; at < string.size(); ++at) {
        if (static_cast<uchar>(string[at]) < 0x20)
            return {at, QJsonParseError::UnterminatedString};
        if (string[at] != '\\')
            continue;
        ++at;
        if (!QByteArrayView("\"\\/bfnrtu").contains(string[at]))
            return {at, QJsonParseError::IllegalEscapeSequence};
    }
    return {};
}

bool isStrictJson(const QByteArray& json, QJsonParseError& error)
{
    error = jsonErrorIn(json);
    JsonTokens tokens(json);
    while (error.error == QJsonParseError::NoError) {
        const std::optional<JsonToken> token = tokens.next();
        if (!token)
            return true;
        if (token->kind != JsonToken::Kind::String)
            continue;
        error = errorInString(token->text);
        error.offset += static_cast<int>(token->text.data() - json.constData());
    }
    return false;
}

// A text document turns these into line ends, or shows nothing that could be edited.
bool isLostInDocument(QChar c)
{
    const char16_t code = c.unicode();
    return (code < 0x20 && code != u'\n' && code != u'\t') || code == 0x2028 || code == 0x2029 ||
           code == 0xfdd0 || code == 0xfdd1;
}

QString hexLines(const QByteArray& value)
{
    QByteArray text;
    const QByteArray digits = value.toHex();
    for (qsizetype at = 0; at < digits.size(); at += 4) {
        if (at > 0)
            text += at % 32 == 0 ? '\n' : ' ';
        text += QByteArrayView(digits).sliced(at, std::min<qsizetype>(4, digits.size() - at));
    }
    return QString::fromLatin1(text);
}

Result<QByteArray> bytesOfHex(const QString& text)
{
    qsizetype digits = 0;
    qsizetype line = 1;
    for (const QChar c : text) {
        line += c == u'\n' ? 1 : 0;
        if (c.unicode() < 0x80 && std::isxdigit(c.unicode()) != 0)
            ++digits;
        else if (!c.isSpace())
            return failure(ErrorCode::Malformed, EditWords::tr("Line %1 is not hexadecimal.").arg(line));
    }
    if (digits % 2 != 0)
        return failure(ErrorCode::Malformed, EditWords::tr("A byte lacks its second digit."));
    return QByteArray::fromHex(text.toLatin1());
}

} // namespace

std::optional<EditableText> EditableText::of(const QByteArray& value, EditForm form)
{
    if (value.size() > mostBytes)
        return std::nullopt;
    EditableText editable;
    editable.m_form = form;
    if (form == EditForm::Hex) {
        editable.m_text = hexLines(value);
        return editable;
    }
    QJsonParseError error;
    if (!isUtf8(value) || (form == EditForm::Json && !isStrictJson(value, error)))
        return std::nullopt;
    QByteArray shown = value;
    if (form == EditForm::Json && !value.contains('\n')) {
        const QByteArray compact = compactJson(value);
        editable.m_style = compact == value               ? JsonStyle::Compact
                           : spacedJson(compact) == value ? JsonStyle::Spaced
                                                          : JsonStyle::AsTyped;
        // Deeply nested JSON grows with the square of its size.
        std::optional<QByteArray> lines = indentedWithin(value, 4 * mostBytes);
        if (lines && editable.m_style != JsonStyle::AsTyped)
            shown = std::move(*lines);
    }
    editable.m_hasCrLf = shown.contains('\n') && shown.count("\r\n") == shown.count('\n');
    const QString text = textFromUtf8(editable.m_hasCrLf ? shown.replace("\r\n", "\n") : shown);
    editable.m_text = inPieces(text);
    editable.m_isInPieces = editable.m_text.size() != text.size();
    if (std::ranges::any_of(text, isLostInDocument) ||
        (editable.m_isInPieces && text.contains(continuationMark)))
        return std::nullopt;
    return editable;
}

std::optional<EditableText> EditableText::of(const QByteArray& value)
{
    for (const EditForm form : {EditForm::Json, EditForm::Text, EditForm::Hex}) {
        if (std::optional<EditableText> editable = of(value, form))
            return editable;
    }
    return std::nullopt;
}

Result<QByteArray> EditableText::valueOf(const QString& edited) const
{
    if (m_form == EditForm::Hex)
        return bytesOfHex(edited);
    if (m_isInPieces && edited.count(continuationMark) != edited.count(continuationMark + u"\n"_s))
        return failure(ErrorCode::Malformed,
                       EditWords::tr("A line must end after its %1.").arg(continuationMark));
    QByteArray value = valueAsText(edited);
    if (m_form == EditForm::Json) {
        QJsonParseError error;
        if (!isStrictJson(value, error)) {
            return failure(ErrorCode::Malformed,
                           EditWords::tr("No valid JSON near line %1: %2. To save it so, edit it as text.")
                               .arg(value.left(error.offset).count('\n') + 1)
                               .arg(error.errorString()));
        }
        if (m_style != JsonStyle::AsTyped)
            value = m_style == JsonStyle::Compact ? compactJson(value) : spacedJson(value);
    }
    return value;
}

QByteArray EditableText::valueAsText(const QString& edited) const
{
    QString text = edited;
    if (m_isInPieces)
        text.replace(continuationMark + u"\n"_s, QString()).remove(continuationMark);
    return m_hasCrLf ? text.toUtf8().replace("\n", "\r\n") : text.toUtf8();
}

QString inPieces(const QString& text)
{
    QString pieces;
    qsizetype length = 0;
    for (const QChar c : text) {
        if (length >= EditableText::longestLine && c != u'\n' && !c.isLowSurrogate()) {
            pieces.append(EditableText::continuationMark).append(u'\n');
            length = 0;
        }
        pieces += c;
        length = c == u'\n' ? 0 : length + 1;
    }
    return pieces;
}

QString textOfDocument(const QTextDocument& document)
{
    return document.toRawText()
        .replace(QChar::ParagraphSeparator, u'\n')
        .replace(QChar::LineSeparator, u'\n');
}

} // namespace ringmaster
