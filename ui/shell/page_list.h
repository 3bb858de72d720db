// SPDX-License-Identifier: GPL-3.0-or-later
// The list of pages at the top of the left column. Its rows shrink in a low window, to leave room for the
// nodes below it.
#pragma once

#include "ui/pages/page.h"

class QAbstractButton;
class QButtonGroup;
class QVBoxLayout;

namespace ringmaster {

class PageList : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the list.
    PageList(const Theme& theme, QWidget* column);

    void addPage(const PageSpec& page);
    const QList<PageSpec>& pages() const { return m_pages; }
    void setCurrent(const QString& id);
    void setBadge(const QString& id, const PageBadge& badge);

Q_SIGNALS:
    void pageAsked(const QString& id);

protected:
    bool eventFilter(QObject* column, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void fitBadge(QAbstractButton& button);
    void drawIcons();

    const Theme& m_theme;
    QList<PageSpec> m_pages; // indexed by the buttons' ids in the group
    QButtonGroup* m_group;
    QVBoxLayout* m_layout;
};

} // namespace ringmaster
