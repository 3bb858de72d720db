// SPDX-License-Identifier: GPL-3.0-or-later
// What screen readers are told where Qt's default is wrong. The Theme applies this to all widgets:
// - An AbstractTab is a tab, and a button of an exclusive group is a radio button. Qt says "check box" for
// both.
// - A class with Q_CLASSINFO("accessibleRole", "Chart") is a chart without parts.
// - A widget without a description is described by the text of its tool tip. Qt passes on the markup.
#pragma once

class QEvent;
class QObject;
class QString;
class QWidget;

namespace ringmaster {

// May be called several times.
void installAccessibleRoles();
// For the event filter of the application.
void keepAccessible(QObject* watched, const QEvent& event);
// Use this for a description that may become empty: the text of the tool tip then returns.
void setDescription(QWidget* widget, const QString& text);

} // namespace ringmaster
