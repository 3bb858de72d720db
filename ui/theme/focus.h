// SPDX-License-Identifier: GPL-3.0-or-later
// Where the keyboard focus goes.
#pragma once

class QWidget;

namespace ringmaster {

// from->setFocus() gives the focus to its descendant `to`. Use it instead of a focus proxy: Qt makes a widget
// with a proxy a tab stop, so Tab jumps from there to the proxy and never reaches the controls in between.
void forwardFocus(QWidget* from, QWidget* to);

// Lets Tab visit the controls of `root` in the order of its layouts, not in the order of their creation.
void orderTabsAsLaidOut(QWidget* root);

} // namespace ringmaster
