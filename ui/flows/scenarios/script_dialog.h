// SPDX-License-Identifier: GPL-3.0-or-later
// Lets the user choose a .ring file to open or to save.
#pragma once

#include <QFileDialog>

#include <functional>

namespace ringmaster {

// Opens the dialog without blocking; it deletes itself. Calls chosen unless the user cancels.
// offered: the name or path that the dialog begins with.
void chooseScriptFile(QWidget* parent, QFileDialog::AcceptMode mode,
                      const std::function<void(const QString& path)>& chosen, const QString& offered = {});

} // namespace ringmaster
