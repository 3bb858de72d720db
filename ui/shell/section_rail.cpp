// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/section_rail.h"

#include "ui/shell/section_signs.h"
#include "ui/theme/tab_button.h"

#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringmaster {

class SectionButton final : public AbstractTab {
public:
    SectionButton(PageSection section, const Theme& theme, QWidget* parent)
        : AbstractTab(sectionName(section), parent)
        , m_section(section)
        , m_theme(theme)
    {
        setObjectName(sectionId(section) + QStringLiteral("SectionButton"));
    }

    void setBadge(const PageBadge& badge)
    {
        m_badge = badge;
        setAccessibleName(badge.text.isEmpty() ? text() : SectionRail::tr("%1, %2").arg(text(), badge.text));
        update();
    }
    QSize sizeHint() const override
    {
        return {std::max(64, QFontMetrics(nameFont(FontRole::Strong)).horizontalAdvance(text()) + 8), 56};
    }
    QSize minimumSizeHint() const override { return sizeHint(); }

private:
    QFont nameFont(FontRole role) const
    {
        QFont font = m_theme.font(role);
        font.setPixelSize(11);
        return font;
    }
    void paintEvent(QPaintEvent* /*event*/) override
    {
        const Palette& colours = m_theme.palette();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(hasFocus() ? QPen(colours.accent, 2) : QPen(Qt::NoPen));
        painter.setBrush(isChecked() ? colours.selection : underMouse() ? colours.background : colours.panel);
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
        const QColor ink = isChecked() ? colours.accentText : underMouse() ? colours.text : colours.secondary;
        drawSectionSign(painter, QRectF(width() / 2.0 - 12, 8, 24, 24), m_section, ink);
        painter.setFont(nameFont(isChecked() ? FontRole::Strong : FontRole::Body));
        painter.setPen(ink);
        painter.drawText(QRectF(0, 34, width(), 16), Qt::AlignCenter, text());
        drawBadge(painter, QPointF(width() - 4, 3), m_badge.text, m_badge.health, m_theme);
    }

    PageSection m_section;
    const Theme& m_theme;
    PageBadge m_badge;
};

SectionRail::SectionRail(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_layout(new QVBoxLayout(this))
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    m_layout->setContentsMargins(6, 10, 6, 0);
    m_layout->setSpacing(6);
    m_layout->addStretch(1);
}

void SectionRail::addSection(PageSection section)
{
    if (m_buttons.contains(section))
        return;
    auto* button = new SectionButton(section, m_theme, this);
    m_layout->insertWidget(static_cast<int>(m_buttons.size()), button);
    m_buttons.insert(section, button);
    connect(button, &QPushButton::clicked, this, [this, section] { Q_EMIT sectionAsked(section); });
}

void SectionRail::setCurrent(PageSection section)
{
    for (auto each = m_buttons.cbegin(); each != m_buttons.cend(); ++each)
        each.value()->setChecked(each.key() == section);
}

void SectionRail::setBadge(PageSection section, const PageBadge& badge)
{
    m_buttons.value(section)->setBadge(badge);
}

} // namespace ringmaster
