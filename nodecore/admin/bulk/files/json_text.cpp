// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/json_text.h"

#include "nodecore/base/json_document.h"
#include "nodecore/base/json_tokens.h"
#include "nodecore/client/merge/json_spacing.h"
#include "nodecore/protocol/json_writer.h"

#include <QJsonArray>

namespace ringmaster::jsontext {

using namespace Qt::StringLiterals;

qsizetype Nesting::find(QByteArrayView text, Until until)
{
    for (; m_at < text.size(); ++m_at) {
        const char c = text[m_at];
        const bool closes = c == '}' || c == ']';
        if (c == '"')
            m_isInString = !m_isInString;
        else if (m_isInString)
            m_at += c == '\\' ? 1 : 0;
        else if (c == '{' || c == '[')
            ++m_depth;
        else if (m_depth == 0 && (closes || c == ','))
            return m_at;
        else if (closes && --m_depth == 0 && until == Until::Closed)
            return m_at + 1;
    }
    return -1;
}

Result<void> validate(QByteArrayView objectOrArray)
{
    const QJsonParseError error = jsonErrorIn(objectOrArray.toByteArray());
    if (error.error != QJsonParseError::NoError)
        return failure(ErrorCode::Malformed, u"invalid JSON (%1)"_s.arg(error.errorString()));
    return {};
}

QList<QByteArrayView> itemsOf(QByteArrayView array)
{
    QList<QByteArrayView> items;
    for (bool hasMore = !array.isEmpty(); hasMore; hasMore = array.startsWith(',')) {
        array = array.sliced(1);
        const qsizetype end = Nesting().find(array, Nesting::Until::Delimiter);
        const QByteArrayView item = end < 0 ? array : array.first(end);
        if (!item.trimmed().isEmpty())
            items.append(item.trimmed());
        array = array.sliced(item.size());
    }
    return items;
}

Members membersOf(QByteArrayView object)
{
    Members members;
    for (const QByteArrayView item : itemsOf(object.startsWith('{') ? object : QByteArrayView())) {
        const JsonToken name = JsonTokens(item).next().value_or(JsonToken());
        const QByteArrayView rest = item.sliced(name.text.size()).trimmed();
        if (name.kind == JsonToken::Kind::String && rest.startsWith(':')) {
            members.names.append(bytesOf(name.text).value_or(QByteArray()));
            members.values.append(rest.sliced(1).trimmed());
        }
    }
    return members;
}

std::optional<QByteArray> bytesOf(QByteArrayView value)
{
    if (value.isEmpty() || value == "null")
        return std::nullopt;
    if (value.size() > 1 && value.startsWith('"')) {
        if (!value.contains('\\'))
            return value.sliced(1).chopped(1).toByteArray();
        const QString text = documentFrom('[' + value.toByteArray() + ']').array().at(0).toString();
        return text.isValidUtf16() ? std::optional(text.toUtf8()) : std::nullopt;
    }
    return compactJson(value);
}

QByteArray quoted(QByteArrayView utf8)
{
    JsonWriter json(utf8.size() + 2);
    json.text(utf8);
    return json.take();
}

} // namespace ringmaster::jsontext
