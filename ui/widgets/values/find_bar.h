// SPDX-License-Identifier: GPL-3.0-or-later
// Finds text in an editor while the user types, in any case, and also across the pieces of a long line
// (editable_text.h). Return finds the next place, Shift+Return the previous one, and Escape closes the bar.
#pragma once

#include <QWidget>

class QLabel;
class QLineEdit;
class QPlainTextEdit;

namespace ringmaster {

class FindBar : public QWidget {
    Q_OBJECT
public:
    // text: must outlive the bar, which is hidden until open().
    FindBar(QPlainTextEdit& text, QWidget* parent);

    void open();

protected:
    bool event(QEvent* event) override;

private:
    enum class Step { Stay, Next, Previous };
    void search(Step step);
    void leave();

    QPlainTextEdit& m_text;
    QLineEdit* m_field;
    QLabel* m_result;
};

} // namespace ringmaster
