// SPDX-License-Identifier: GPL-3.0-or-later
// The sheets of the menu Help. Each opens itself, blocks nothing, and deletes itself.
#pragma once

#include <QMap>
#include <QString>

class QWidget;

namespace ringmaster {

// keys: by what they do.
void showShortcuts(const QMap<QString, QString>& keys, QWidget* parent);
void showAbout(QWidget* parent);

} // namespace ringmaster
