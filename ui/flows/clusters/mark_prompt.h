// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for a cluster's name, colour and production mark.
#pragma once

#include "ui/session/cluster_mark.h"
#include "ui/theme/theme.h"

#include <QDialog>

#include <functional>

class QButtonGroup;
class QCheckBox;
class QLineEdit;

namespace ringmaster {

class MarkPrompt : public QDialog {
    Q_OBJECT
public:
    // Opens the dialog without blocking; it deletes itself. Calls save if the user agrees before `parent` is
    // destroyed.
    static void ask(const ClusterMark& mark, const Theme& theme, QWidget* parent,
                    std::function<void(const ClusterMark&)> save);

private:
    MarkPrompt(const ClusterMark& mark, const Theme& theme, QWidget* parent);
    ClusterMark chosen() const;

    QLineEdit* m_name;
    QButtonGroup* m_hues;
    QCheckBox* m_production;
};

} // namespace ringmaster
