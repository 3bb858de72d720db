// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/json_members.h"

#include "nodecore/base/json_document.h"
#include "nodecore/base/json_tokens.h"

#include <QJsonArray>

#include <utility>

namespace ringmaster {

JsonMembers membersIf(char bracket, std::string_view compact)
{
    using enum JsonToken::Kind;
    JsonMembers members;
    if (!compact.starts_with(bracket))
        return members;
    std::string_view name;
    const char* begin = compact.data() + 1;
    int depth = 0;
    JsonTokens tokens(QByteArrayView(begin, qsizetype(compact.size()) - 1));
    while (const std::optional<JsonToken> token = tokens.next()) {
        if (depth == 0 && (token->kind == Colon || token->kind == Comma || token->kind == Close)) {
            const std::string_view text(std::exchange(begin, token->text.end()), token->text.begin());
            if (token->kind == Colon)
                name = text;
            else if (!text.empty())
                members.push_back({name, text});
        } else if (token->kind == Open) {
            ++depth;
        } else if (token->kind == Close) {
            --depth;
        }
    }
    return members;
}

JsonMembers membersIf(char bracket, const PartContent& compact)
{
    return membersIf(bracket, viewOfContent(compact));
}

QString unquoted(std::string_view string)
{
    if (string.find('\\') == std::string_view::npos)
        return textFromUtf8(bytesOfText(string.substr(1, string.size() - 2)));
    return documentFrom('[' + bytesOfText(string) + ']').array().at(0).toString();
}

} // namespace ringmaster
