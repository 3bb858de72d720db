// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/split_dialog.h"

#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/scene/cluster_scene.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

void SplitDialog::ask(const QStringList& nodes, QWidget* parent,
                      const std::function<void(const QStringList&)>& split)
{
    auto* dialog = new SplitDialog(nodes, parent);
    connect(dialog, &QDialog::accepted, parent, [dialog, split] { split(dialog->nodesThatAre(true)); });
    dialog->open();
}

SplitDialog::SplitDialog(const QStringList& nodes, QWidget* parent)
    : QDialog(parent)
    , m_nodes(nodes)
{
    constexpr int columns = 6;
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Split the network"));
    setMinimumWidth(420);
    QLabel* outcome = makeParagraph({}, QStringLiteral("secondary"), this);
    auto* grid = new QGridLayout;
    for (int i = 0; i < nodes.size(); ++i) {
        m_boxes.append(new QCheckBox(nodes.at(i), this));
        m_boxes.last()->setChecked(i < nodes.size() / 2);
        grid->addWidget(m_boxes.last(), i / columns, i % columns);
    }
    auto* buttons = new DialogButtons(this);
    QPushButton* split = buttons->addAccept(tr("Split"), QStringLiteral("agreeToSplit"));
    const auto follow = [this, outcome, split] {
        split->setEnabled(!nodesThatAre(true).isEmpty() && !nodesThatAre(false).isEmpty());
        outcome->setText(split->isEnabled()
                             ? tr("%1 will not reach %2 until you heal the network.")
                                   .arg(groupWords(nodesThatAre(true)), groupWords(nodesThatAre(false)))
                             : tr("Each side needs at least one node."));
    };
    for (const QCheckBox* box : std::as_const(m_boxes))
        connect(box, &QCheckBox::toggled, this, follow);
    follow();

    QVBoxLayout* layout = dialogColumn(this, 12);
    layout->addWidget(
        makeLabel(tr("Which nodes are cut off from the others?"), QStringLiteral("strong"), this));
    layout->addLayout(grid);
    layout->addWidget(outcome);
    layout->addLayout(buttons);
}

QStringList SplitDialog::nodesThatAre(bool chosen) const
{
    QStringList names;
    for (qsizetype i = 0; i < m_nodes.size(); ++i) {
        if (m_boxes.at(i)->isChecked() == chosen)
            names.append(m_nodes.at(i));
    }
    return names;
}

} // namespace ringmaster
