// SPDX-License-Identifier: GPL-3.0-or-later
// The column at the left: a button with icon, name and badge for each section that has pages.
#pragma once

#include "ui/pages/page.h"

#include <QMap>

class QVBoxLayout;

namespace ringmaster {

class SectionButton;

class SectionRail : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the rail.
    SectionRail(const Theme& theme, QWidget* parent);

    // Does nothing if the rail has the section.
    void addSection(PageSection section);
    void setCurrent(PageSection section);
    void setBadge(PageSection section, const PageBadge& badge);

Q_SIGNALS:
    void sectionAsked(ringmaster::PageSection section);

private:
    const Theme& m_theme;
    QVBoxLayout* m_layout;
    QMap<PageSection, SectionButton*> m_buttons;
};

} // namespace ringmaster
