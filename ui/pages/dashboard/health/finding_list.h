// SPDX-License-Identifier: GPL-3.0-or-later
// Rows of findings, as high as they need up to a limit, and scrolled beyond it. While the pointer is over the
// list, no row moves, so a click never hits the button of another finding.
#pragma once

#include "ui/pages/dashboard/health/finding_lines.h"
#include "ui/theme/theme.h"

#include <QScrollArea>

class QVBoxLayout;

namespace ringmaster {

class FindingRow;

class FindingList : public QScrollArea {
    Q_OBJECT
public:
    // theme must outlive the list.
    FindingList(const Theme& theme, QWidget* parent);

    void setLines(const QList<FindingLine>& lines);
    // Removes all rows, also under the pointer.
    void clear();
    QList<FindingLine> shownLines() const;
    void setMostHeight(int height);

Q_SIGNALS:
    void pressed(const QString& id);
    void dismissed(const QString& id);
    void rowsChanged();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void enterEvent(QEnterEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void setHeld(bool isHeld);
    void showLines();
    FindingRow* takeRow(const QString& id);
    void fitHeight();

    const Theme& m_theme;
    QVBoxLayout* m_layout = nullptr;
    QList<FindingLine> m_wanted;
    QList<FindingRow*> m_rows;
    int m_mostHeight = QWIDGETSIZE_MAX;
    bool m_isHeld = false;
    bool m_isShowing = false; // showLines() runs
};

} // namespace ringmaster
