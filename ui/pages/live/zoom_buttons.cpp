// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/zoom_buttons.h"

#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/ring/ring_widget.h"

#include <QAction>
#include <QPushButton>

namespace ringmaster {

ZoomButtons::ZoomButtons(RingWidget& ring, QWidget* parent)
    : QWidget(parent)
{
    bareRow(this, 4);
    QAction* in = addButton(QStringLiteral("zoomIn"), QStringLiteral("+"), tr("Zoom into the ring"),
                            QStringLiteral("+"));
    QAction* out = addButton(QStringLiteral("zoomOut"), QStringLiteral("−"), tr("Zoom out of the ring"),
                             QStringLiteral("-"));
    QAction* whole = addButton(QStringLiteral("zoomWhole"), QStringLiteral("○"), tr("Show the whole ring"),
                               QStringLiteral("0"));
    connect(in, &QAction::triggered, &ring, &RingWidget::zoomIn);
    connect(out, &QAction::triggered, &ring, &RingWidget::zoomOut);
    connect(whole, &QAction::triggered, &ring, [&ring] { ring.setView({}); });
    const auto follow = [&ring, in, out, whole] {
        in->setEnabled(ring.view().zoom() < RingViewport::mostZoom);
        out->setEnabled(!ring.view().isWhole());
        whole->setEnabled(!ring.view().isWhole());
    };
    follow();
    connect(&ring, &RingWidget::viewChanged, this, follow);
}

QAction* ZoomButtons::addButton(const QString& name, const QString& sign, const QString& text,
                                const QString& key)
{
    auto* action = new QAction(text, this);
    // For the sheet of shortcuts and the command palette. The ring handles the key itself, while it has the
    // focus.
    action->setShortcut(QKeySequence(key));
    action->setShortcutContext(Qt::WidgetShortcut);
    addAction(action);
    auto* button = new QPushButton(sign, this);
    button->setObjectName(name);
    button->setProperty("kind", QStringLiteral("small"));
    button->setFocusPolicy(Qt::NoFocus); // the ring itself takes the keys
    button->setAccessibleName(text);
    button->setToolTip(plainToolTip(tr("%1 (%2)").arg(text, key)));
    layout()->addWidget(button);
    connect(action, &QAction::enabledChanged, button, &QWidget::setEnabled);
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return action;
}

} // namespace ringmaster
