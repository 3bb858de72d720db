// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/replicas_page.h"

#include "ui/pages/replicas/radar_view.h"
#include "ui/pages/replicas/trees_view.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QBoxLayout>
#include <QButtonGroup>
#include <QLabel>
#include <QPushButton>
#include <QShowEvent>
#include <QStackedWidget>

namespace ringmaster {

PageSpec replicasPage()
{
    return {
        .id = QStringLiteral("replicas"),
        .name = ReplicasPage::tr("Replicas"),
        .shortcut = QKeySequence(ReplicasPage::tr("Ctrl+0")),
        .width = PageWidth::Whole,
        .make = makePage<ReplicasPage>,
    };
}

ReplicasPage::ReplicasPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_views(new QStackedWidget(this))
    , m_choices(new QButtonGroup(this))
    , m_trees(new TreesView(context, m_views))
    , m_radar(new RadarView(context, m_views))
{
    auto* head = new QHBoxLayout;
    head->setSpacing(6);
    head->addWidget(addView(m_trees, tr("Hash trees"), tr("T")));
    head->addWidget(addView(m_radar, tr("Deleted keys"), tr("D")));
    head->addStretch(1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 14, 24, 8);
    layout->setSpacing(10);
    layout->addLayout(head);
    layout->addWidget(m_views, 1);
    showView(m_trees);
}

// Returns the button that chooses the view.
QWidget* ReplicasPage::addView(QWidget* view, const QString& name, const QString& keys)
{
    auto* button = new QPushButton(name, this);
    button->setCheckable(true);
    button->setProperty("kind", QStringLiteral("choice"));
    button->setToolTip(plainToolTip(tr("%1 (%2)").arg(name, keys)));
    m_choices->addButton(button, m_views->addWidget(view));
    auto* action = new QAction(name, this);
    action->setShortcut(QKeySequence(keys));
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addAction(action);
    connect(action, &QAction::triggered, this, [this, view] { showView(view); });
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

void ReplicasPage::showView(QWidget* view)
{
    m_views->setCurrentWidget(view);
    m_choices->button(m_views->currentIndex())->setChecked(true);
    forwardFocus(this, view);
    if (isVisible())
        view->setFocus();
}

void ReplicasPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    if (!event->spontaneous())
        m_views->currentWidget()->setFocus();
}

void ReplicasPage::showSubject(const QString& subject)
{
    const QString rest = subject.section(QLatin1Char(':'), 1);
    if (subject.startsWith(QLatin1String("trees:"))) {
        m_trees->compare({rest.section(QLatin1Char(','), 0, 0), rest.section(QLatin1Char(','), 1, 1)});
        return showView(m_trees);
    }
    if (subject.startsWith(QLatin1String("range:"))) {
        m_trees->compareRange(Slot{rest.toUShort()});
        return showView(m_trees);
    }
    const bool isEncoded = subject.startsWith(QLatin1String("deleted:"));
    if (const Result<Key> key =
            Key::fromBytes(isEncoded ? QByteArray::fromPercentEncoding(rest.toUtf8()) : subject.toUtf8()))
        m_radar->showKey(*key);
    showView(m_radar);
}

} // namespace ringmaster
