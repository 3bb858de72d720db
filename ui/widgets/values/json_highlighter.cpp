// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/json_highlighter.h"

#include "nodecore/base/json_tokens.h"
#include "ui/theme/theme.h"

namespace ringmaster {

JsonHighlighter::JsonHighlighter(const Theme& theme, QObject* parent)
    : QSyntaxHighlighter(parent)
    , m_theme(theme)
{
    connect(&theme, &Theme::changed, this, &QSyntaxHighlighter::rehighlight);
}

void JsonHighlighter::highlightBlock(const QString& line)
{
    const Palette& colours = m_theme.palette();
    const QByteArray text = line.toLatin1(); // one byte for each place in the line
    const auto colour = [&](const JsonToken& token, const QColor& with) {
        setFormat(static_cast<int>(token.text.data() - text.constData()), static_cast<int>(token.text.size()),
                  with);
    };
    JsonToken previous;
    for (JsonTokens tokens(text); const std::optional<JsonToken> token = tokens.next();) {
        if (token->isScalar())
            colour(*token, token->kind == JsonToken::Kind::String ? colours.goodText : colours.warningText);
        else if (token->kind == JsonToken::Kind::Colon && previous.kind == JsonToken::Kind::String)
            colour(previous, colours.accentText);
        if (token->kind != JsonToken::Kind::Blanks)
            previous = *token;
    }
}

} // namespace ringmaster
