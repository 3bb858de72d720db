// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/cards/titled_card.h"

#include "ui/theme/elided_label.h"
#include "ui/theme/flow_layout.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QPushButton>
#include <QScrollArea>

namespace ringmaster {

TitledCard::TitledCard(const QString& title, QWidget* parent)
    : QFrame(parent)
    , m_title(new ElidedLabel(QStringLiteral("headline"), this))
    , m_head(new QHBoxLayout)
    , m_body(new QVBoxLayout(this))
{
    setProperty("card", QStringLiteral("panel"));
    setTitle(title);
    m_head->addWidget(m_title, 1);
    m_body->setContentsMargins(16, 12, 16, 12);
    m_body->setSpacing(8);
    m_body->addLayout(m_head);
}

void TitledCard::setTitle(const QString& title)
{
    setAccessibleName(title);
    m_title->setWhole(title, Qt::ElideRight);
}

void TitledCard::addToHead(QWidget* control)
{
    m_head->addWidget(control);
}

QLabel* TitledCard::addText(const QString& text, const QString& role)
{
    QLabel* label = makeParagraph(text, role, this);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_body->addWidget(label);
    return label;
}

void TitledCard::addControls(const QList<QWidget*>& controls)
{
    auto* row = new FlowLayout(8);
    m_body->addLayout(row);
    for (QWidget* control : controls)
        row->addWidget(control);
}

void fillWithScrolling(QWidget* page, QWidget* content)
{
    auto* scroll = new QScrollArea(page);
    scroll->setWidget(content);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QVBoxLayout* layout = bareColumn(page);
    layout->addWidget(scroll);
}

} // namespace ringmaster
