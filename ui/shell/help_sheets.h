// SPDX-License-Identifier: GPL-3.0-or-later
// The sheets of the menu Help. Each opens itself, blocks nothing, and deletes itself.
#pragma once

#include <QList>
#include <QString>

class QWidget;

namespace ringmaster {

struct ShortcutGroup {
    QString subject;
    QList<std::pair<QString, QString>> keys = {}; // what they do, and the keys
};

void showShortcuts(const QList<ShortcutGroup>& groups, QWidget* parent);
void showAbout(QWidget* parent);

} // namespace ringmaster
