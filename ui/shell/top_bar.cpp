// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/top_bar.h"

#include "ui/shell/cluster_chip.h"
#include "ui/theme/style_sheet.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>

namespace ringmaster {
namespace {

constexpr int barHeight = 40;
constexpr int narrowBar = 1100;

} // namespace

TopBar::TopBar(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_menus(new QMenuBar(this))
    , m_find(new QLineEdit(this))
    , m_chip(new ClusterChip(theme, this))
    , m_right(new QHBoxLayout)
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    setFixedHeight(barHeight);
    m_menus->setNativeMenuBar(false);
    m_menus->setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Fixed);
    buildFindField();
    m_right->addStretch(1);
    m_right->addWidget(m_chip);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(8, 0, 8, 0);
    layout->setSpacing(8);
    layout->addWidget(m_menus, 1, Qt::AlignVCenter);
    layout->addWidget(m_find, 1);
    layout->addLayout(m_right, 1);
    connect(m_chip, &QPushButton::clicked, this, &TopBar::clustersAsked);
}

void TopBar::buildFindField()
{
    m_find->setPlaceholderText(tr("Find a key, a node or a command"));
    m_find->setProperty("find", QStringLiteral("true"));
    m_find->setObjectName(QStringLiteral("findKey"));
    m_find->setAccessibleName(m_find->placeholderText());
    m_find->setMinimumWidth(160);
    auto* keys = makeLabel(tr("Ctrl K"), QStringLiteral("secondary"), m_find);
    keys->setAttribute(Qt::WA_TransparentForMouseEvents);
    auto* inside = new QHBoxLayout(m_find);
    inside->setContentsMargins(0, 0, 10, 0);
    inside->addWidget(keys, 0, Qt::AlignRight | Qt::AlignVCenter);
    connect(m_find, &QLineEdit::textChanged, keys,
            [keys](const QString& text) { keys->setVisible(text.isEmpty()); });
}

void TopBar::setFacts(const ClusterFacts& facts, const ClusterMark& mark, const QString& place)
{
    m_chip->setFacts(facts, mark, place);
}

void TopBar::addBadge(QWidget* badge)
{
    m_right->insertWidget(1, badge);
}

void TopBar::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    m_find->setPlaceholderText(width() < narrowBar ? tr("Find") : m_find->accessibleName());
}

} // namespace ringmaster
