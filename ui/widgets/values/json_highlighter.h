// SPDX-License-Identifier: GPL-3.0-or-later
// Colours the names, strings and other values of JSON. Each line stands alone, because no JSON string spans
// lines.
#pragma once

#include <QSyntaxHighlighter>

namespace ringmaster {

class Theme;

class JsonHighlighter : public QSyntaxHighlighter {
public:
    // theme: must outlive the highlighter. Call setDocument() to begin.
    JsonHighlighter(const Theme& theme, QObject* parent);

private:
    void highlightBlock(const QString& line) override;

    const Theme& m_theme;
};

} // namespace ringmaster
