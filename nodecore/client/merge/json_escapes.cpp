// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/json_escapes.h"

#include "nodecore/base/json_tokens.h"
#include "nodecore/client/merge/json_members.h"

#include <QHash>

#include <optional>

namespace ringmaster {

namespace {

bool hasEscape(QByteArrayView string)
{
    return string.contains('\\');
}

// Returns nothing for a string with half a surrogate pair, which has no bytes.
std::optional<QByteArray> bytesOfString(QByteArrayView string)
{
    if (!hasEscape(string))
        return QByteArray::fromRawData(string.data() + 1, string.size() - 2);
    const QString text = unquoted({string.data(), size_t(string.size())});
    return text.isValidUtf16() ? std::optional(text.toUtf8()) : std::nullopt;
}

} // namespace

void unifyEscapes(std::span<QByteArray* const> texts)
{
    QHash<QByteArray, QByteArray> spellings; // by the string's bytes
    for (const QByteArray* text : texts) {
        for (JsonTokens tokens(hasEscape(*text) ? QByteArrayView(*text) : QByteArrayView());
             const auto token = tokens.next();) {
            const std::optional<QByteArray> bytes =
                hasEscape(token->text) ? bytesOfString(token->text) : std::nullopt;
            if (bytes && !spellings.contains(*bytes))
                spellings.insert(*bytes, token->text.toByteArray());
        }
    }
    if (spellings.isEmpty())
        return;
    for (QByteArray* text : texts) {
        QByteArray unified;
        for (JsonTokens tokens(*text); const auto token = tokens.next();) {
            const std::optional<QByteArray> bytes =
                token->kind == JsonToken::Kind::String ? bytesOfString(token->text) : std::nullopt;
            const auto spelling = bytes ? spellings.constFind(*bytes) : spellings.constEnd();
            unified += spelling == spellings.constEnd() ? token->text : QByteArrayView(*spelling);
        }
        *text = unified;
    }
}

} // namespace ringmaster
