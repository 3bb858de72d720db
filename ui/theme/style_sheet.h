// SPDX-License-Identifier: GPL-3.0-or-later
// The look of all standard widgets, made from the palette.
//
// A widget selects its look with a dynamic property, never with a style sheet of its own:
//   QPushButton "kind": primary, good, plain, link, act, danger, ...        QLabel "role": see makeLabel()
//   QWidget "ground": panel, background                               QFrame "rule": across, down
//   QFrame "card": true (on a panel), panel (on the background), production
#pragma once

#include "ui/theme/palette.h"

#include <QString>

class QFrame;
class QLabel;
class QPushButton;
class QWidget;

namespace ringmaster {

QString styleSheet(const Palette& palette, const QString& family, const QString& monoFamily);

// Sets a property that the style sheet uses, and updates the widget's look.
void setLook(QWidget* widget, const char* property, const QString& value);

// Creates a label that shows every text as plain text. role: "body", "strong", "headline", "title",
// "figure", "section", "secondary", "good", "warning", "bad", "production", "mono". name: the object name.
QLabel* makeLabel(const QString& text, const QString& role, QWidget* parent = nullptr, const char* name = "");
// A label that wraps its text.
QLabel* makeParagraph(const QString& text, const QString& role, QWidget* parent, const char* name = "");
QPushButton* makeButton(const QString& text, QWidget* parent, const char* name);
// A button that looks like a link.
QPushButton* makeLink(const QString& text, QWidget* parent, const char* name = "");
// A thin line. direction: "across" or "down".
QFrame* makeRule(const char* direction, QWidget* parent);

// Returns a wrapped tool tip that shows the text unchanged. Otherwise Qt might interpret it as rich text.
QString plainToolTip(const QString& text);

} // namespace ringmaster
