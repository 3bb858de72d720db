// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/through_button.h"

#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QActionGroup>
#include <QMenu>

namespace ringmaster {

ThroughButton::ThroughButton(const Theme& theme, QWidget* parent)
    : QPushButton(parent)
    , m_theme(theme)
{
    setObjectName(QStringLiteral("throughNode"));
    setProperty("kind", QStringLiteral("link"));
    setFocusPolicy(Qt::TabFocus); // a click leaves the focus in the form
    setToolTip(tr("The node that takes your reads and writes. In a split, it decides which side you reach."));
    connect(this, &QPushButton::clicked, this, &ThroughButton::showChoices);
    setChoice({}, {});
}

void ThroughButton::setChoice(const QString& node, const ClusterFacts& facts)
{
    m_node = node;
    m_rows = facts.nodes;
    m_sides = facts.sides;
    showText();
}

void ThroughButton::setBrief(bool isBrief)
{
    m_isBrief = isBrief;
    showText();
}

void ThroughButton::showText()
{
    constexpr int widestName = 80;
    const QString name =
        QFontMetrics(m_theme.font(FontRole::Secondary)).elidedText(m_node, Qt::ElideMiddle, widestName);
    const QString ofAny = m_isBrief ? tr("through ▾") : tr("through any node ▾");
    setText(m_node.isEmpty() ? ofAny : tr("through %1 ▾").arg(name));
}

void ThroughButton::showChoices()
{
    auto* menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("throughMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    new QActionGroup(menu);
    addChoice(*menu, {}, tr("Any node"));
    QList<NodeRow> rest = m_rows;
    for (qsizetype at = 0; m_sides.size() > 1 && at < m_sides.size(); ++at) {
        const QStringList& side = m_sides.at(at).members;
        menu->addSeparator();
        menu->addAction(tr("Side of %1").arg(counted(side.size(), tr("node"), tr("nodes"))))
            ->setEnabled(false);
        for (const QString& member : side)
            addChoice(*menu, member, member);
        rest.removeIf([&](const NodeRow& row) { return side.contains(row.name); });
    }
    menu->addSeparator();
    for (const NodeRow& row : std::as_const(rest)) {
        if (row.inRing && !row.isFormer)
            addChoice(*menu, row.name,
                      row.state == NodeState::Up ? row.name : tr("%1 · %2").arg(row.name, stateWords(row)));
    }
    menu->popup(mapToGlobal(QPoint(width() - menu->sizeHint().width(), height())));
}

void ThroughButton::addChoice(QMenu& menu, const QString& node, const QString& text)
{
    QAction* choice = menu.addAction(text, this, [this, node] { Q_EMIT nodeAsked(node); });
    choice->setActionGroup(menu.findChild<QActionGroup*>());
    choice->setCheckable(true);
    choice->setChecked(node == m_node);
}

} // namespace ringmaster
