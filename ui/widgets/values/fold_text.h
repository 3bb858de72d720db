// SPDX-License-Identifier: GPL-3.0-or-later
// Indented text whose blocks can be folded: a line that ends with { or [ hides the lines up to its closing
// bracket. By a click on the triangle at the left, or by Left and Right with the cursor on the line.
#pragma once

#include "ui/theme/theme.h"

#include <QHash>
#include <QPlainTextEdit>
#include <QSet>

namespace ringmaster {

// For each line that opens a block, the line of its closing bracket.
QHash<int, int> foldsIn(const QString& indented);

class FoldText : public QPlainTextEdit {
    Q_OBJECT
public:
    // theme must outlive the widget.
    explicit FoldText(const Theme& theme, QWidget* parent = nullptr);

    void setText(const QString& text, bool foldable);
    void toggleFold(int line);
    bool isFolded(int line) const { return m_folded.contains(line); }

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    class Margin;
    void paintMargin(QPaintEvent* event);
    int lineAt(int y) const;

    const Theme& m_theme;
    Margin* m_margin;
    QHash<int, int> m_folds;
    QSet<int> m_folded; // lines whose block is hidden
};

} // namespace ringmaster
