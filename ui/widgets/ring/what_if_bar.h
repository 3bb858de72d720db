// SPDX-License-Identifier: GPL-3.0-or-later
// Asks which nodes to suppose lost, and shows what that would mean.
#pragma once

#include "ui/widgets/ring/loss_chooser.h"

#include <QWidget>

class QLabel;

namespace ringmaster {

class WhatIfBar : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the bar.
    explicit WhatIfBar(const Theme& theme, QWidget* parent = nullptr);

    LossChooser& chooser() const { return *m_chooser; }
    void setDetails(const QStringList& lines);

Q_SIGNALS:
    void closeAsked();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    LossChooser* m_chooser;
    QLabel* m_details;
};

} // namespace ringmaster
