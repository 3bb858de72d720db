// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/node_pane.h"

#include "ui/session/remedy.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/flow_layout.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/inspector/scroll_body.h"

#include <QAction>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {
namespace {

QString roleOf(NodeState state)
{
    switch (healthOf(state)) {
    case Health::Good:
        return QStringLiteral("good");
    case Health::Bad:
        return QStringLiteral("bad");
    case Health::Warning:
        return QStringLiteral("warning");
    case Health::Unknown:
        break;
    }
    return QStringLiteral("secondary");
}

QString shareWords(int slots)
{
    return QStringLiteral("%1 (%2 %)").arg(grouped(slots)).arg(100.0 * slots / slotCount, 0, 'f', 1);
}

} // namespace

NodePane::NodePane(QWidget* parent)
    : QWidget(parent)
    , m_title(makeLabel({}, QStringLiteral("title"), this, "inspectedNode"))
    , m_state(new ElidedLabel(QStringLiteral("good"), this))
    , m_problem(makeLabel({}, QStringLiteral("bad"), this, "nodeProblem"))
    , m_advice(makeLabel({}, QStringLiteral("body"), this, "nodeAdvice"))
    , m_remedy(new QVBoxLayout)
    , m_ending(makeLabel({}, QStringLiteral("mono"), this))
    , m_facts(new QGridLayout)
    , m_log(makeLink(tr("Show its log"), this))
    , m_buttons(new FlowLayout(4))
{
    m_advice->setContentsMargins(0, 8, 0, 4);
    for (QLabel* label : {m_problem, m_advice, m_ending}) {
        label->setMinimumWidth(1); // a long path must not widen the pane
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_facts->setHorizontalSpacing(16);
    m_facts->setVerticalSpacing(3);
    m_facts->setColumnStretch(1, 1);
    auto* body = new QWidget(this);
    auto* layout = new QVBoxLayout(body);
    layout->setContentsMargins(20, 12, 20, 8);
    layout->setSpacing(4);
    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    head->addWidget(m_title);
    head->addWidget(m_state, 1);
    head->addWidget(m_log);
    layout->addLayout(head);
    layout->addLayout(m_buttons);
    layout->addWidget(m_problem);
    layout->addWidget(m_advice);
    layout->addLayout(m_remedy);
    layout->addWidget(m_ending);
    layout->addSpacing(4);
    layout->addLayout(m_facts);
    layout->addStretch(1);
    QVBoxLayout* whole = bareColumn(this);
    whole->addWidget(new ScrollBody(body, this));
    connect(m_log, &QPushButton::clicked, this, [this] { Q_EMIT logAsked(m_name); });
}

void NodePane::offerActions(const QList<QAction*>& actions)
{
    for (QAction* action : actions)
        m_buttons->addWidget(makeButton(action, QStringLiteral("act")));
}

void NodePane::offerRemedy(QAction* action)
{
    m_remedy->addWidget(makeButton(action, QStringLiteral("primary")), 0, Qt::AlignLeft);
}

QPushButton* NodePane::makeButton(QAction* action, const QString& kind)
{
    auto* button = new QPushButton(this);
    button->setObjectName(action->objectName() + QStringLiteral("Button"));
    button->setProperty("kind", kind);
    const auto follow = [button, action] {
        button->setText(action->text());
        button->setToolTip(action->toolTip());
        button->setEnabled(action->isEnabled());
        button->setVisible(action->isVisible());
    };
    follow();
    connect(action, &QAction::changed, button, follow);
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

void NodePane::show(const QString& name, const ClusterFacts& facts)
{
    m_name = name;
    m_title->setText(name);
    const NodeRow* row = facts.node(name);
    if (!row) {
        m_state->setWhole(tr("no longer a member"));
        return;
    }
    m_state->setWhole(viewWords(*row));
    setLook(m_state, "role", roleOf(row->state));
    const auto showIn = [](QLabel* label, const QString& text) {
        label->setText(text);
        label->setVisible(!text.isEmpty());
    };
    showIn(m_problem, row->problem.section(QLatin1Char('\n'), 0, 0));
    showIn(m_advice, adviceWords(*row));
    showIn(m_ending, row->problem.section(QLatin1Char('\n'), 1));
    const MemberSnapshot* member = facts.member(name);
    int at = 0;
    setFact(at++, tr("HTTP"), row->address);
    const bool known = member != nullptr;
    setFact(at++, tr("Peers"), known ? member->peerAddress : QString());
    setFact(at++, tr("Zone"), known ? visibleText(member->zone) : QString());
    setFact(at++, tr("Membership"), known ? member->state.text() : tr("not a member"));
    setFact(at++, tr("Keys held"), known ? grouped(member->keys) : QString());
    setFact(at++, tr("Requests"),
            known ? rateWords(row->requestsPerSecond) + QStringLiteral("/s") : QString());
    setFact(at++, tr("Hints for it"), row->hints > 0 ? grouped(row->hints) : tr("none"));
    setFact(at++, tr("Tokens"), known ? grouped(member->tokens) : QString());
    setFact(at++, tr("Slots owned"), known ? shareWords(member->primarySlots) : QString());
    setFact(at++, tr("Slots replicated"), known ? shareWords(member->replicaSlots) : QString());
    setFact(at++, tr("Version"), known ? member->version : QString());
    setFact(at++, tr("Store"), known ? member->actor.toString() : QString());
}

void NodePane::setFact(int row, const QString& name, const QString& value)
{
    QLayoutItem* item = m_facts->itemAtPosition(row, 1);
    if (!item) {
        m_facts->addWidget(makeLabel(name, QStringLiteral("secondary"), this), row, 0);
        auto* label = makeLabel({}, QStringLiteral("body"), this);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        m_facts->addWidget(label, row, 1);
        item = m_facts->itemAtPosition(row, 1);
    }
    static_cast<QLabel*>(item->widget())->setText(value.isEmpty() ? QStringLiteral("–") : value);
}

} // namespace ringmaster
