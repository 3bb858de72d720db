// SPDX-License-Identifier: GPL-3.0-or-later
// The middle of a dialog that grows. It is as high as its content, and scrolls only if the dialog's buttons
// would otherwise leave the screen.
#pragma once

#include <QScrollArea>

namespace ringmaster {

class FittedScroll : public QScrollArea {
public:
    // content: has a layout. width: of the content while it does not scroll.
    FittedScroll(QWidget* content, int width, QWidget* parent);

    void showEnd();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void fit();
};

} // namespace ringmaster
