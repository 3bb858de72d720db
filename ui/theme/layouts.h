// SPDX-License-Identifier: GPL-3.0-or-later
// The box layouts that the window uses everywhere. Each becomes the layout of its owner.
#pragma once

#include <QBoxLayout>

namespace ringmaster {

// Without margins, for a part of a larger layout. spacing: in pixels; the default leaves it to the style.
QVBoxLayout* bareColumn(QWidget* owner, int spacing = -1);
QHBoxLayout* bareRow(QWidget* owner, int spacing = -1);

// With the margins that dialogs have.
QVBoxLayout* dialogColumn(QWidget* dialog, int spacing);

} // namespace ringmaster
