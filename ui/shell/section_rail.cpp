// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/section_rail.h"

#include "ui/pages/page.h"
#include "ui/theme/tab_button.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPainterPath>
#include <QPushButton>
#include <QVBoxLayout>

#include <array>

namespace ringmaster {

namespace {

constexpr double signGrid = 24; // the paths below are drawn on a square of this size

QPainterPath clusterSign()
{
    QPainterPath path;
    path.addEllipse(QPointF(12, 12), 9.5, 9.5);
    for (const QPointF node : {QPointF(12, 7.6), QPointF(8.1, 14.4), QPointF(15.9, 14.4)})
        path.addEllipse(node, 1.7, 1.7);
    return path;
}

QPainterPath dataSign()
{
    QPainterPath path;
    path.addEllipse(QRectF(4, 3, 16, 6));
    for (const double top : {9.0, 15.0}) {
        path.moveTo(4, top - 3);
        path.arcTo(QRectF(4, top, 16, 6), 180, 180);
        path.lineTo(20, top - 3);
    }
    return path;
}

QPainterPath activitySign()
{
    QPainterPath path;
    for (const QLineF bar : {QLineF(3, 6, 14, 6), QLineF(8, 12, 21, 12), QLineF(5, 18, 16, 18)})
        path.addPolygon(QPolygonF{bar.p1(), bar.p2()});
    return path;
}

QPainterPath healthSign()
{
    QPainterPath path;
    path.addPolygon(QPolygonF{{2, 13}, {7, 13}, {10, 4.5}, {14, 20}, {17, 13}, {22, 13}});
    return path;
}

QPainterPath adminSign()
{
    QPainterPath path({12, 2.5});
    path.lineTo(20, 5.5);
    path.cubicTo(20.5, 14, 18, 18.5, 12, 21.5);
    path.cubicTo(6, 18.5, 3.5, 14, 4, 5.5);
    path.closeSubpath();
    return path;
}

QPainterPath learnSign()
{
    QPainterPath path;
    for (const double side : {-1.0, 1.0}) {
        path.moveTo(12, 7);
        path.quadTo(12 + 4 * side, 4, 12 + 9.5 * side, 5);
        path.lineTo(12 + 9.5 * side, 18);
        path.quadTo(12 + 4 * side, 17, 12, 20);
    }
    path.lineTo(12, 7);
    return path;
}

struct SectionLook {
    const char* id;
    const char* name;
    QPainterPath (*sign)();
};

const SectionLook& lookOfSection(PageSection section)
{
    static constexpr std::array<SectionLook, 6> looks{{
        {"cluster", QT_TRANSLATE_NOOP("Section", "Cluster"), clusterSign},
        {"data", QT_TRANSLATE_NOOP("Section", "Data"), dataSign},
        {"activity", QT_TRANSLATE_NOOP("Section", "Activity"), activitySign},
        {"health", QT_TRANSLATE_NOOP("Section", "Health"), healthSign},
        {"admin", QT_TRANSLATE_NOOP("Section", "Admin"), adminSign},
        {"learn", QT_TRANSLATE_NOOP("Section", "Learn"), learnSign},
    }};
    return looks.at(static_cast<size_t>(section));
}

// for object names: "cluster"
QString sectionId(PageSection section)
{
    return QString::fromLatin1(lookOfSection(section).id);
}

QString sectionName(PageSection section)
{
    return QCoreApplication::translate("Section", lookOfSection(section).name);
}

// Draws the icon in lines of one colour. box: square.
void drawSectionSign(QPainter& painter, const QRectF& box, PageSection section, const QColor& colour)
{
    painter.save();
    painter.translate(box.topLeft());
    painter.scale(box.width() / signGrid, box.height() / signGrid);
    painter.strokePath(lookOfSection(section).sign(),
                       QPen(colour, 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.restore();
}

} // namespace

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
