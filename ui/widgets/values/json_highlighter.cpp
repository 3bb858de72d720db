// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/json_highlighter.h"

#include "ui/theme/theme.h"

#include <QRegularExpression>

namespace ringmaster {

JsonHighlighter::JsonHighlighter(const Theme& theme, QObject* parent)
    : QSyntaxHighlighter(parent)
    , m_theme(theme)
{
    connect(&theme, &Theme::changed, this, &QSyntaxHighlighter::rehighlight);
}

void JsonHighlighter::highlightBlock(const QString& line)
{
    static const QRegularExpression token(
        QStringLiteral(R"(("(?:[^"\\]++|\\.)*+")(\s*:)?|-?\d[\d.eE+-]*|true|false|null)"));
    const Palette& colours = m_theme.palette();
    for (const QRegularExpressionMatch& match : token.globalMatch(line)) {
        const bool isString = match.capturedLength(1) > 0;
        const bool isName = match.capturedLength(2) > 0;
        setFormat(static_cast<int>(match.capturedStart()),
                  static_cast<int>(match.capturedLength(isString ? 1 : 0)),
                  isName     ? colours.accentText
                  : isString ? colours.goodText
                             : colours.warningText);
    }
}

} // namespace ringmaster
