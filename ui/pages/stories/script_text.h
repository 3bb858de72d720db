// SPDX-License-Identifier: GPL-3.0-or-later
// The text of a script, with line numbers, colours, and a mark on the line that is wrong.
#pragma once

#include <QPlainTextEdit>

namespace ringmaster {

class Theme;

class ScriptText : public QPlainTextEdit {
    Q_OBJECT
public:
    // theme: must outlive the widget.
    ScriptText(const Theme& theme, QWidget* parent);

    // Both count from 1. Line 0 removes the mark; column 0 underlines nothing.
    void mark(int line, int column);
    int markedLine() const { return m_mark.isNull() ? 0 : m_mark.blockNumber() + 1; }
    // Puts the cursor at the mark, if there is one.
    void goToMark();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void showMark();
    void paintNumbers();

    const Theme& m_theme;
    QWidget* m_numbers;
    QTextCursor m_mark; // follows the text while the user types
    bool m_isUnderlined = false;
};

} // namespace ringmaster
