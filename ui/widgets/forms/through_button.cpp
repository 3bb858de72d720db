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

void ThroughButton::setClients(const QStringList& names, const QString& acting)
{
    m_clients = names;
    m_acting = acting;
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
    if (m_clients.size() > 1)
        setText(m_node.isEmpty() || m_isBrief ? tr("as %1 ▾").arg(m_acting)
                                              : tr("%1, through %2 ▾").arg(m_acting, name));
    else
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
    addClients(*menu);
    menu->popup(mapToGlobal(QPoint(width() - menu->sizeHint().width(), height())));
}

void ThroughButton::addClients(QMenu& menu)
{
    if (!m_clients.isEmpty())
        menu.addSeparator();
    if (m_clients.size() == 1)
        menu.addAction(tr("Add a second client"), this, [this] { Q_EMIT clientAsked(1); });
    if (m_clients.size() < 2)
        return;
    const qsizetype other = 1 - m_clients.indexOf(m_acting);
    menu.addAction(tr("Act as %1").arg(m_clients.at(other)), this,
                   [this, other] { Q_EMIT clientAsked(other); });
    menu.addAction(tr("Remove %1").arg(m_clients.last()), this, &ThroughButton::secondClientDismissed);
}

void ThroughButton::addChoice(QMenu& menu, const QString& node, const QString& text)
{
    QAction* choice = menu.addAction(text, this, [this, node] { Q_EMIT nodeAsked(node); });
    choice->setActionGroup(menu.findChild<QActionGroup*>());
    choice->setCheckable(true);
    choice->setChecked(node == m_node);
}

} // namespace ringmaster
