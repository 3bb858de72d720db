// SPDX-License-Identifier: GPL-3.0-or-later
// Asks which nodes to cut off from the others.
#pragma once

#include <QDialog>

#include <functional>

class QCheckBox;

namespace ringmaster {

class SplitDialog : public QDialog {
    Q_OBJECT
public:
    // Opens the dialog without blocking; it deletes itself. nodes: the running ones, of which the first half
    // is chosen at first.
    static void ask(const QStringList& nodes, QWidget* parent,
                    const std::function<void(const QStringList& side)>& split);

private:
    SplitDialog(const QStringList& nodes, QWidget* parent);
    QStringList nodesThatAre(bool chosen) const;

    QStringList m_nodes;
    QList<QCheckBox*> m_boxes; // parallel to m_nodes
};

} // namespace ringmaster
