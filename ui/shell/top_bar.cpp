// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/top_bar.h"

#include "ui/shell/cluster_chip.h"
#include "ui/shell/theme_button.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>

namespace ringmaster {
namespace {

constexpr int barHeight = 52;

} // namespace

TopBar::TopBar(Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_chip(new ClusterChip(theme, this))
    , m_find(new QLineEdit(this))
    , m_add(new QPushButton(tr("Add node"), this))
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    setFixedHeight(barHeight);
    m_find->setPlaceholderText(tr("Find a key, a node or a command      Ctrl K"));
    m_find->setProperty("find", QStringLiteral("true"));
    m_find->setObjectName(QStringLiteral("findKey"));
    m_find->setAccessibleName(tr("Find a key, a node or a command"));
    m_find->setClearButtonEnabled(true);
    m_find->setMinimumWidth(180);
    m_find->setMaximumWidth(500);
    m_add->setProperty("kind", QStringLiteral("bar"));
    m_add->setObjectName(QStringLiteral("addNode"));
    m_add->setToolTip(tr("Plans another node for the cluster (Ctrl+N)"));
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(16, 0, 12, 0);
    layout->setSpacing(8);
    layout->addWidget(m_chip);
    layout->addStretch(1);
    layout->addWidget(m_find, 3);
    layout->addStretch(1);
    layout->addWidget(m_add);
    layout->addWidget(new ThemeButton(theme, this));
    connect(m_find, &QLineEdit::returnPressed, this, [this] {
        // The palette takes the chosen entry, and its text stands in the field.
        const QCompleter* palette = m_find->completer();
        const bool isChosen =
            palette && palette->popup()->isVisible() && palette->popup()->currentIndex().isValid();
        if (!isChosen)
            Q_EMIT keyAsked(m_find->text());
    });
    connect(m_add, &QPushButton::clicked, this, &TopBar::addAsked);
    connect(m_chip, &QPushButton::clicked, this, &TopBar::clustersAsked);
}

void TopBar::setFacts(const ClusterFacts& facts, const ClusterMark& mark, const QString& place)
{
    m_chip->setFacts(facts, mark, place);
    m_add->setVisible(facts.managesProcesses);
}

void TopBar::addBadge(QWidget* badge)
{
    auto* row = static_cast<QHBoxLayout*>(layout());
    row->insertWidget(row->count() - 1, badge);
}

void TopBar::focusFind()
{
    m_find->setFocus(Qt::ShortcutFocusReason);
    m_find->selectAll();
}

void TopBar::setUsable(bool usable)
{
    m_find->setEnabled(usable);
    m_add->setEnabled(usable);
}

} // namespace ringmaster
