// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons that zoom the ring. They make the zoom known, and serve those who have no wheel.
#pragma once

#include <QWidget>

class QAction;

namespace ringmaster {

class RingWidget;

class ZoomButtons : public QWidget {
    Q_OBJECT
public:
    // ring: must outlive the buttons. actions() has an action for each button.
    ZoomButtons(RingWidget& ring, QWidget* parent);

private:
    QAction* addButton(const QString& name, const QString& sign, const QString& text, const QString& key);
};

} // namespace ringmaster
