// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for confirmation before an action that destroys data or removes a node. If the cluster is marked as
// production, the user must first type the cluster's name.
#pragma once

#include "ui/session/cluster_mark.h"

#include <QDialog>

#include <functional>

class QPushButton;

namespace ringmaster {

struct Danger {
    QString question;           // for example "Delete 3 keys?"
    QString consequence;        // what will be lost and what will remain; several sentences
    QString act;                // text of the button: "Delete 3 keys"
    QWidget* details = nullptr; // shown below the consequence; the prompt takes ownership
};

class DangerPrompt : public QDialog {
    Q_OBJECT
public:
    // Opens the dialog without blocking; it deletes itself. Calls act if the user agrees before `parent` is
    // destroyed, and otherwise `declined`, if it is set.
    static void ask(const Danger& danger, const ClusterMark& cluster, QWidget* parent,
                    std::function<void()> act, std::function<void()> declined = {});

private:
    DangerPrompt(const Danger& danger, const ClusterMark& cluster, QWidget* parent);

    QPushButton* m_agree = nullptr;
};

} // namespace ringmaster
