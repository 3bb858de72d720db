// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the current slide of a deck, and turns the slides.
//
// Space, Right, Down and Page Down go one slide on; Left, Up, Page Up and Backspace go back. With
// Shift they go to the end of a step. Home and End go to the first and the last slide.
#pragma once

#include "ui/widgets/slides/slide_deck.h"
#include "ui/widgets/slides/slide_layout.h"

#include <QVariantAnimation>
#include <QWidget>

namespace ringmaster {

class SlideView : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the view.
    explicit SlideView(const Theme& theme, QWidget* parent = nullptr);

    SlideDeck& deck() { return m_deck; }
    // See SlideLayout::of().
    void setFooter(const QString& footer);
    QString nodeAt(QPointF point) const; // empty: none

    QSize minimumSizeHint() const override { return {320, 180}; }

protected:
    const Theme& theme() const { return m_theme; }

    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void follow();
    void layOutAgain();

    const Theme& m_theme;
    SlideDeck m_deck;
    Slide m_shown;
    QString m_footer;
    std::optional<SlideLayout> m_layout; // made when it is painted
    QVariantAnimation m_travel;
};

} // namespace ringmaster
