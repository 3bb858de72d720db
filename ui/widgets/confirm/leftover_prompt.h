// SPDX-License-Identifier: GPL-3.0-or-later
// Tells the user what a page could not clean up before the window closes.
#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace ringmaster {

// Opens a DangerPrompt, and calls proceed if the user wants to close anyway. leftovers: what remains in the
// cluster, and how to remove it.
void askAboutLeftovers(const QString& leftovers, QWidget* parent, const std::function<void()>& proceed);

// Returns a sentence that says how to remove the keys that begin with prefix.
QString keyRemovalWords(const QString& prefix);

} // namespace ringmaster
