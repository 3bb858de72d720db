// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/tab_button.h"

#include <QPainter>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int tabLead = 8;   // before the word
constexpr int tabTrail = 22; // after the word, where the badge stands
constexpr int badgeHeight = 16;

// A badge has room for two digits.
QString badgeWords(const QString& text, bool isUrgent)
{
    if (!isUrgent)
        return QStringLiteral("•");
    const QString first = text.section(QLatin1Char(' '), 0, 0);
    if (first.isEmpty() || !first.front().isDigit())
        return QStringLiteral("!");
    return first.size() <= 2 ? first : QStringLiteral("99+");
}

} // namespace

AbstractTab::AbstractTab(const QString& text, QWidget* parent)
    : QPushButton(parent)
{
    setText(text); // in QPushButton's constructor, this would show screen readers a plain button
    setCheckable(true);
    setAttribute(Qt::WA_Hover);
    setFocusPolicy(Qt::TabFocus);
}

TabButton::TabButton(const QString& text, const Theme& theme, QWidget* parent)
    : AbstractTab(text, parent)
    , m_theme(theme)
    , m_trail(tabTrail)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void TabButton::setBadge(const QString& text, Health health)
{
    m_badge = text;
    m_health = health;
    setAccessibleName(text.isEmpty() ? this->text() : tr("%1, %2").arg(this->text(), text));
    update();
}

void TabButton::dropRoomForBadge()
{
    m_trail = tabLead;
    updateGeometry();
}

QSize TabButton::sizeHint() const
{
    return {tabLead + QFontMetrics(m_theme.font(FontRole::Strong)).horizontalAdvance(text()) + m_trail,
            rowHeight - 8};
}

void TabButton::paintEvent(QPaintEvent* /*event*/)
{
    const Palette& colours = m_theme.palette();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF word = QRectF(rect()).adjusted(tabLead, 0, -m_trail, 0);
    painter.setFont(m_theme.font(isChecked() ? FontRole::Strong : FontRole::Body));
    painter.setPen(isChecked() || underMouse() ? colours.text : colours.secondary);
    painter.drawText(word, Qt::AlignVCenter | Qt::TextDontClip, text());
    if (hasFocus()) {
        painter.setPen(QPen(colours.accent, 2));
        painter.drawRoundedRect(word.adjusted(-6, 5, 6, -6), 6, 6);
    }
    if (isChecked()) {
        painter.setPen(QPen(colours.accent, 2.5, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(QLineF(word.left() + 1, height() - 2, word.right(), height() - 2));
    }
    drawBadge(painter, QPointF(width() - 3, 3), m_badge, m_health, m_theme);
}

void drawBadge(QPainter& painter, QPointF corner, const QString& text, Health health, const Theme& theme)
{
    const bool isFilled = health == Health::Warning || health == Health::Bad;
    if (text.isEmpty() || (!isFilled && std::ranges::any_of(text, [](QChar c) { return c.isDigit(); })))
        return;
    const Palette& colours = theme.palette();
    QFont font = theme.font(FontRole::Strong);
    font.setPixelSize(10);
    const QString words = badgeWords(text, isFilled);
    const double width = std::max<double>(badgeHeight, QFontMetricsF(font).horizontalAdvance(words) + 6);
    const QRectF pill(corner.x() - width, corner.y(), width, badgeHeight);
    const QColor fill = health == Health::Bad ? colours.badText : colours.warningText;
    painter.save();
    painter.setPen(isFilled ? fill : colours.faint);
    painter.setBrush(isFilled ? fill : colours.panel);
    painter.drawRoundedRect(pill.adjusted(0.5, 0.5, -0.5, -0.5), badgeHeight / 2.0, badgeHeight / 2.0);
    painter.setFont(font);
    painter.setPen(isFilled ? colours.panel : colours.secondary);
    painter.drawText(pill, Qt::AlignCenter, words);
    painter.restore();
}

} // namespace ringmaster
