// SPDX-License-Identifier: GPL-3.0-or-later
// A tab: a word that is underlined while it is checked, with an optional badge. Checking does not change its
// size.
#pragma once

#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"

#include <QPushButton>

namespace ringmaster {

// A button that screen readers announce as a tab, selected while it is checked. A subclass paints it.
class AbstractTab : public QPushButton {
    Q_OBJECT
protected:
    AbstractTab(const QString& text, QWidget* parent);
};

class TabButton : public AbstractTab {
    Q_OBJECT
public:
    static constexpr int rowHeight = 44;

    // theme: must outlive the button.
    TabButton(const QString& text, const Theme& theme, QWidget* parent);

    // text: empty removes the badge. The badge takes no room from its neighbours; see drawBadge().
    void setBadge(const QString& text, Health health);
    // For a narrow row whose tabs never have a badge.
    void dropRoomForBadge();
    const QString& badge() const { return m_badge; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Theme& m_theme;
    int m_trail;
    QString m_badge;
    Health m_health = Health::Good;
};

// Draws a pill whose top right corner is `corner`. For Warning and Bad it is filled, with the text's number
// or with "!". Otherwise it has a dot for a state such as "running"; a mere count draws nothing.
void drawBadge(QPainter& painter, QPointF corner, const QString& text, Health health, const Theme& theme);

} // namespace ringmaster
