// SPDX-License-Identifier: GPL-3.0-or-later
// PlanPage: its widgets and their places.
#include "ui/flows/changes/positions_field.h"
#include "ui/pages/plan/plan_page.h"
#include "ui/pages/plan/plan_panel.h"
#include "ui/pages/plan/plan_ring.h"
#include "ui/pages/plan/what_if_panel.h"
#include "ui/theme/details_link.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/inspector/scroll_body.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr int widePanelWidth = 396;
constexpr int narrowPanelWidth = 330;
constexpr int leastWidthForWidePanel = 1150; // of the page
constexpr int leastWidthForSideBySide = 1050;

QFrame* planRule(const char* direction, QWidget* parent)
{
    auto* rule = new QFrame(parent);
    rule->setProperty("rule", QString::fromLatin1(direction));
    return rule;
}

} // namespace

void PlanPage::build()
{
    auto* columns = new QHBoxLayout(this);
    columns->setContentsMargins(0, 0, 0, 0);
    columns->setSpacing(0);
    m_middle = new ScrollBody(buildMiddle(), this);
    m_middle->setFocusPolicy(Qt::NoFocus); // it scrolls to the part that has the focus
    columns->addWidget(m_middle, 1);
    columns->addWidget(planRule("down", this));
    m_panel = new PlanPanel(m_context.theme, this);
    columns->addWidget(m_panel);
    forwardFocus(this, m_ring);
}

QWidget* PlanPage::buildMiddle()
{
    auto* middle = new QWidget(this);
    m_lead = makeLabel({}, QStringLiteral("headline"), middle);
    m_lead->setWordWrap(true);
    m_tools = buildTools(middle);
    m_head = new QHBoxLayout;
    m_head->addWidget(m_lead, 1);
    m_head->addWidget(m_tools, 0, Qt::AlignTop);
    m_positions = new PositionsField(middle);
    m_ring = new PlanRing(m_context.theme, middle);
    m_ring->setObjectName(QStringLiteral("planRing"));
    auto* legend = makeLabel(
        tr("The inner ring is before the plan, and the outer ring after it. The keys between them move."),
        QStringLiteral("secondary"), middle);
    legend->setWordWrap(true);
    m_details = new DetailsLink(tr("The tables of the plan"), middle);
    m_details->setObjectName(QStringLiteral("planDetails"));
    m_details->setProperty("kind", QStringLiteral("link"));
    auto* below = new QHBoxLayout;
    below->addWidget(legend, 1);
    below->addWidget(m_details);
    m_loads = new LoadBars(m_context.theme, middle);
    m_ringAndLoads = new QHBoxLayout;
    m_ringAndLoads->setSpacing(20);
    m_ringAndLoads->addWidget(m_ring, 3);
    m_ringAndLoads->addWidget(m_loads, 2);
    m_whatIf = new WhatIfPanel(m_context.theme, middle);
    auto* parts = new QVBoxLayout(middle);
    parts->setContentsMargins(24, 14, 24, 10);
    parts->setSpacing(8);
    parts->addLayout(m_head);
    parts->addWidget(m_positions);
    parts->addLayout(m_ringAndLoads, 1);
    parts->addLayout(below);
    parts->addWidget(planRule("across", middle));
    parts->addWidget(m_whatIf);
    return middle;
}

QWidget* PlanPage::buildTools(QWidget* parent)
{
    auto* tools = new QWidget(parent);
    auto* row = new QHBoxLayout(tools);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(6);
    const auto addTool = [&](const char* name, const QString& text, const QString& tip) {
        auto* button = new QPushButton(text, tools);
        button->setObjectName(QString::fromLatin1(name));
        button->setProperty("kind", QStringLiteral("choice"));
        button->setToolTip(tip);
        row->addWidget(button);
        return button;
    };
    m_add = addTool("planAdd", tr("Add a node"), tr("Adds a node to the plan (Insert)"));
    m_toggle = addTool("planToggle", {}, tr("Takes the chosen node off the ring, or puts it back (Delete)"));
    m_place = addTool("planPlace", tr("Tokens"),
                      tr("Shows the positions of the chosen node's tokens, to type others"));
    m_place->setCheckable(true);
    m_undo = addTool("planUndo", tr("Undo"), tr("Takes back the last edit of the plan (Ctrl+Z)"));
    row->addStretch(1);
    return tools;
}

void PlanPage::resizeEvent(QResizeEvent* event)
{
    Page::resizeEvent(event);
    m_panel->setFixedWidth(width() < leastWidthForWidePanel ? narrowPanelWidth : widePanelWidth);
    const auto direction =
        width() < leastWidthForSideBySide ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight;
    m_head->setDirection(direction);
    m_head->setStretch(0, direction == QBoxLayout::LeftToRight ? 1 : 0);
    m_ringAndLoads->setDirection(direction);
}

} // namespace ringmaster
