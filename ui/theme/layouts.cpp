// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/layouts.h"

namespace ringmaster {

QVBoxLayout* bareColumn(QWidget* owner, int spacing)
{
    auto* layout = new QVBoxLayout(owner);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(spacing);
    return layout;
}

QHBoxLayout* bareRow(QWidget* owner, int spacing)
{
    auto* layout = new QHBoxLayout(owner);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(spacing);
    return layout;
}

QVBoxLayout* dialogColumn(QWidget* dialog, int spacing)
{
    auto* layout = new QVBoxLayout(dialog);
    layout->setContentsMargins(24, 20, 24, 20);
    layout->setSpacing(spacing);
    return layout;
}

} // namespace ringmaster
