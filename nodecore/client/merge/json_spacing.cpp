// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/json_spacing.h"

#include "nodecore/base/json_tokens.h"

#include <algorithm>

namespace ringmaster {

namespace {

QByteArray onOneLine(QByteArrayView json, QByteArrayView afterSeparator)
{
    using enum JsonToken::Kind;
    QByteArray line;
    line.reserve(json.size());
    for (JsonTokens tokens(json); const std::optional<JsonToken> token = tokens.next();) {
        if (token->kind != Blanks)
            line += token->text;
        if (token->kind == Comma || token->kind == Colon)
            line += afterSeparator;
    }
    return line;
}

} // namespace

QByteArray compactJson(QByteArrayView json)
{
    return onOneLine(json, {});
}

QByteArray spacedJson(QByteArrayView json)
{
    return onOneLine(json, " ");
}

QByteArray indentJson(QByteArrayView json, qsizetype mostBytes)
{
    using enum JsonToken::Kind;
    constexpr qsizetype step = 2;
    QByteArray lines;
    qsizetype depth = 0;
    JsonToken::Kind previous = Blanks;
    for (JsonTokens tokens(json); const std::optional<JsonToken> token = tokens.next();) {
        if (lines.size() > mostBytes)
            break;
        if (token->kind == Blanks)
            continue;
        if (token->kind == Close)
            depth = std::max<qsizetype>(0, depth - 1);
        const bool isEmptyPair = previous == Open && token->kind == Close;
        if (!isEmptyPair && (previous == Open || previous == Comma || token->kind == Close))
            lines.append('\n').append(depth * step, ' ');
        lines += token->text;
        if (token->kind == Colon)
            lines += ' ';
        if (token->kind == Open)
            ++depth;
        previous = token->kind;
    }
    return lines;
}

} // namespace ringmaster
