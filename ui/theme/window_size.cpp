// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/window_size.h"

#include <QScreen>
#include <QWidget>

namespace ringmaster {

void setOpeningSize(QWidget* window)
{
    constexpr QSize frame(0, 40); // its size is unknown until the window is shown
    const QSize room = window->screen()->availableGeometry().size() - frame;
    window->setMinimumSize(920, 500);
    window->resize(QSize(1440, 900).boundedTo(room).expandedTo(window->minimumSize()));
}

} // namespace ringmaster
