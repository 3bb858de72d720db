// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_list.h"

#include "ui/theme/style_sheet.h"

#include <QButtonGroup>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringmaster {
namespace {

constexpr int iconSize = 16;
constexpr int rowGap = 2;
constexpr int lowColumn = 700;  // pixels
constexpr int besideWords = 56; // the margins around a name and its badge, and the gap between them

} // namespace

PageList::PageList(const Theme& theme, QWidget* column)
    : QWidget(column)
    , m_theme(theme)
    , m_group(new QButtonGroup(this))
    , m_layout(new QVBoxLayout(this))
{
    m_layout->setContentsMargins(10, 8, 10, 0);
    m_layout->setSpacing(rowGap);
    column->installEventFilter(this);
    connect(m_group, &QButtonGroup::idClicked, this, [this](int at) { Q_EMIT pageAsked(m_pages.at(at).id); });
    connect(&m_theme, &Theme::changed, this, &PageList::drawIcons);
}

void PageList::addPage(const PageSpec& page)
{
    auto* button = new QPushButton(page.name, this);
    button->setObjectName(page.id + QStringLiteral("PageButton"));
    button->setProperty("kind", QStringLiteral("nav"));
    button->setCheckable(true);
    button->setIconSize({iconSize, iconSize});
    button->setToolTip(page.shortcut.toString(QKeySequence::NativeText));
    auto* badge = makeLabel({}, QStringLiteral("secondary"), button);
    badge->setAttribute(Qt::WA_TransparentForMouseEvents);
    auto* inside = new QHBoxLayout(button);
    inside->setContentsMargins(0, 0, 8, 0);
    inside->addWidget(badge, 0, Qt::AlignRight | Qt::AlignVCenter);
    m_group->addButton(button, static_cast<int>(m_pages.size()));
    m_layout->addWidget(button);
    m_pages.append(page);
    drawIcons();
}

void PageList::setCurrent(const QString& id)
{
    for (int at = 0; at < m_pages.size(); ++at) {
        if (m_pages.at(at).id == id)
            m_group->button(at)->setChecked(true);
    }
}

void PageList::setBadge(const QString& id, const PageBadge& badge)
{
    for (int at = 0; at < m_pages.size(); ++at) {
        if (m_pages.at(at).id != id)
            continue;
        QAbstractButton* button = m_group->button(at);
        auto* label = button->findChild<QLabel*>();
        const bool needsALook = badge.health != Health::Good && !badge.text.isEmpty();
        label->setText(needsALook ? tr("▲ %1").arg(badge.text) : badge.text);
        fitBadge(*button);
        setLook(label, "role", needsALook ? QStringLiteral("warning") : QStringLiteral("secondary"));
        button->setAccessibleName(badge.text.isEmpty() ? m_pages.at(at).name
                                                       : tr("%1, %2").arg(m_pages.at(at).name, badge.text));
    }
}

bool PageList::eventFilter(QObject* /*column*/, QEvent* event)
{
    if (event->type() != QEvent::Resize)
        return false;
    const bool isLow = parentWidget()->height() < lowColumn;
    m_layout->setSpacing(isLow ? 0 : rowGap);
    for (QAbstractButton* button : m_group->buttons())
        setLook(button, "rows", isLow ? QStringLiteral("low") : QString());
    return false;
}

void PageList::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    for (QAbstractButton* button : m_group->buttons())
        fitBadge(*button);
}

// Hides a badge that would cover the page's name.
void PageList::fitBadge(QAbstractButton& button)
{
    auto* label = button.findChild<QLabel*>();
    label->setVisible(label->fontMetrics().horizontalAdvance(label->text() + button.text()) <
                      width() - besideWords);
}

void PageList::drawIcons()
{
    for (int at = 0; at < m_pages.size(); ++at) {
        const DrawSign draw = m_pages.at(at).icon;
        if (draw == nullptr)
            continue;
        m_group->button(at)->setIcon(
            drawnIcon(iconSize, devicePixelRatioF(), [&](QPainter& painter, const QRectF& box) {
                draw(painter, box, m_theme.palette().text);
            }));
    }
}

} // namespace ringmaster
