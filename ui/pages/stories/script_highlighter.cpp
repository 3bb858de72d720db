// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/script_highlighter.h"

#include "nodecore/lab/scenario/parser.h"
#include "ui/theme/theme.h"

#include <QRegularExpression>

namespace ringmaster {
namespace {

// For the lines that stand above the statements: headings, declarations and sentences.
bool mayBeginScript(const QString& line)
{
    return scenario::parseScript(line.toUtf8() + "\nheal", {}).has_value();
}

} // namespace

ScriptHighlighter::ScriptHighlighter(const Theme& theme, QTextDocument* document)
    : QSyntaxHighlighter(document)
    , m_theme(theme)
{
    connect(&theme, &Theme::changed, this, &QSyntaxHighlighter::rehighlight);
}

// No statement has the token §, so the parser's error lists what may follow `before`.
bool ScriptHighlighter::isExpected(const QString& word, const QString& before)
{
    constexpr qsizetype mostRemembered = 10'000;
    if (m_expectations.size() > mostRemembered)
        m_expectations.clear();
    if (!m_expectations.contains(before)) {
        const Result<scenario::Script> probe =
            scenario::parseScript((before + QStringLiteral(" §")).toUtf8(), {});
        m_expectations.insert(before, probe ? QString() : probe.error().message);
    }
    return m_expectations.value(before).contains(u'\'' + word + u'\'');
}

void ScriptHighlighter::highlightBlock(const QString& line)
{
    static const QRegularExpression tokens(QStringLiteral(R"("[^"]*"?|'[^']*'?|#.*|[^\s"#]+)"));
    const Palette& colours = m_theme.palette();
    QTextCharFormat prose;
    prose.setFontWeight(QFont::Bold);
    for (const QRegularExpressionMatch& token : tokens.globalMatch(line.left(scenario::maxLineLength))) {
        const QString word = token.captured();
        const QString before = line.left(token.capturedStart()).trimmed();
        const int start = static_cast<int>(token.capturedStart());
        const int length = static_cast<int>(word.size());
        if (word.startsWith(u'#')) {
            setFormat(start, length, colours.secondary);
        } else if (word.startsWith(u'"') || word.startsWith(u'\'')) {
            setFormat(start, length, colours.goodText);
        } else if (before.isEmpty() && mayBeginScript(word + QStringLiteral(" § §"))) { // any text may follow
            setFormat(start, static_cast<int>(line.size()), prose);
            return setFormat(start, word.front().isLetter() ? length : 1, colours.accentText);
        } else if ((word.front().isLetter() && isExpected(word, before)) ||
                   (before.isEmpty() && mayBeginScript(word + QStringLiteral(" name")))) {
            setFormat(start, length, colours.accentText);
        } else if (!word.front().isLetter() || word.contains(u'=')) {
            setFormat(start, length, colours.warningText);
        }
    }
}

} // namespace ringmaster
