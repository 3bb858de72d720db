// SPDX-License-Identifier: GPL-3.0-or-later
// Colours the keywords, values, sentences and comments of a .ring script.
//
// It has no list of keywords. A word is a keyword if the parser expects exactly this word at its place, so a
// client that is called "heal" stays plain.
#pragma once

#include <QHash>
#include <QSyntaxHighlighter>

namespace ringmaster {

class Theme;

class ScriptHighlighter : public QSyntaxHighlighter {
public:
    // theme: must outlive the highlighter. The document becomes the parent.
    ScriptHighlighter(const Theme& theme, QTextDocument* document);

private:
    void highlightBlock(const QString& line) override;
    bool isExpected(const QString& word, const QString& before);

    const Theme& m_theme;
    QHash<QString, QString> m_expectations; // the parser's message, by the beginning of a line
};

} // namespace ringmaster
