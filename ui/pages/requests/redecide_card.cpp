// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/requests/redecide_card.h"

#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QButtonGroup>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringmaster {

namespace {

constexpr int mostQuorums = 5;
constexpr int mostNodes = 6;

void clear(QLayout* layout)
{
    while (QLayoutItem* item = layout->takeAt(0)) {
        delete item->widget();
        delete item;
    }
}

QString lookOf(const Redecision& decision)
{
    switch (decision.verdict) {
    case Redecision::Verdict::Answered:
        return QStringLiteral("good");
    case Redecision::Verdict::AnsweredOld:
        return QStringLiteral("warning");
    case Redecision::Verdict::Refused:
        return QStringLiteral("bad");
    case Redecision::Verdict::Unknown:
        break;
    }
    return QStringLiteral("secondary");
}

} // namespace

QString redecisionWords(const Redecision& decision)
{
    const QString after = latencyWords(decision.ms);
    switch (decision.verdict) {
    case Redecision::Verdict::Answered:
        return decision.ms <= 0
                   ? RedecideCard::tr("✓ Would have been answered %1.").arg(decision.why)
                   : RedecideCard::tr("✓ Would have answered after %1, %2.").arg(after, decision.why);
    case Redecision::Verdict::AnsweredOld:
        return RedecideCard::tr("▲ Would have answered after %1 with an older value, by %2")
            .arg(after, decision.why);
    case Redecision::Verdict::Refused:
        return RedecideCard::tr("✕ Would have failed. %1").arg(decision.why);
    case Redecision::Verdict::Unknown:
        break;
    }
    return RedecideCard::tr("Not known. %1").arg(decision.why);
}

RedecideCard::RedecideCard(QWidget* parent)
    : QFrame(parent)
    , m_choices(new QHBoxLayout)
    , m_answer(makeParagraph({}, QStringLiteral("strong"), this, "redecision"))
    , m_others(new QGridLayout)
{
    setProperty("card", QStringLiteral("true"));
    m_choices->setSpacing(4);
    m_others->setHorizontalSpacing(16);
    m_others->setColumnStretch(1, 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 10, 12, 10);
    layout->setSpacing(8);
    auto* head = new QHBoxLayout;
    head->addWidget(makeLabel(tr("Re-decide"), QStringLiteral("strong"), this));
    head->addWidget(makeLabel(tr("the recorded replies, judged by other rules; nothing is sent"),
                              QStringLiteral("secondary"), this),
                    1);
    layout->addLayout(head);
    layout->addLayout(m_choices);
    layout->addWidget(m_answer);
    layout->addLayout(m_others);
}

RedecideCard::~RedecideCard() = default;

void RedecideCard::setTimeline(const std::optional<Timeline>& timeline, RingSize ring)
{
    const bool isSame = timeline && m_timeline && timeline->request.id == m_timeline->request.id;
    m_timeline = timeline;
    m_ring = ring;
    setHidden(timeline && hasRounds(timeline->request)); // a strict key has no other rules
    if (!timeline)
        return;
    // More of the request may become known, such as its quorum.
    if (!isSame || !m_isChosen) {
        m_isChosen = false;
        m_rules = {qMax(1, timeline->request.needed), true, {}};
        offerRules();
    }
    decide();
    showOthers();
}

void RedecideCard::offerRules()
{
    clear(m_choices);
    const auto addButton = [this](const QString& text, bool isOn, const std::function<void(bool)>& set) {
        auto* button = new QPushButton(text, this);
        button->setCheckable(true);
        button->setChecked(isOn);
        button->setProperty("kind", QStringLiteral("choice"));
        connect(button, &QPushButton::toggled, this, [this, set](bool on) {
            m_isChosen = true;
            set(on);
            decide();
        });
        m_choices->addWidget(button);
        return button;
    };
    const QString letter = m_timeline->request.op == RequestTrace::Kind::Get ? tr("R") : tr("W");
    m_quorums = std::make_unique<QButtonGroup>();
    for (int quorum = 1; quorum <= qMin(mostQuorums, qMax(m_ring.replicas, m_rules.quorum)); ++quorum) {
        m_quorums->addButton(addButton(tr("%1 = %2").arg(letter).arg(quorum), quorum == m_rules.quorum,
                                       [this, quorum](bool on) {
                                           if (on)
                                               m_rules.quorum = quorum;
                                       }));
    }
    m_choices->addSpacing(12);
    addButton(tr("primaries only"), false, [this](bool on) { m_rules.sloppy = !on; });
    m_choices->addSpacing(12);
    QStringList nodes;
    for (const ClientTraceStep& step : m_timeline->request.steps) {
        const bool isReplica = step.event == TraceEvent::Asked || step.event == TraceEvent::Missing;
        if (isReplica && !step.node.isEmpty() && !nodes.contains(step.node) && nodes.size() < mostNodes)
            nodes.append(step.node);
    }
    for (const QString& node : std::as_const(nodes)) {
        addButton(tr("without %1").arg(node), false, [this, node](bool on) {
            if (on)
                m_rules.without.append(node);
            else
                m_rules.without.removeAll(node);
        });
    }
    m_choices->addStretch(1);
}

void RedecideCard::decide()
{
    const Redecision decision = redecide(*m_timeline, m_rules, m_ring);
    m_answer->setText(redecisionWords(decision));
    setLook(m_answer, "role", lookOf(decision));
}

// Every quorum at a glance, with and without stand-ins.
void RedecideCard::showOthers()
{
    clear(m_others);
    const QString letter = m_timeline->request.op == RequestTrace::Kind::Get ? tr("R") : tr("W");
    int row = 0;
    for (int quorum = 1; quorum <= qMin(mostQuorums, m_ring.replicas); ++quorum) {
        const Redecision decision = redecide(*m_timeline, {quorum, true, {}}, m_ring);
        m_others->addWidget(
            makeLabel(tr("%1 = %2").arg(letter).arg(quorum), QStringLiteral("secondary"), this), row, 0);
        QLabel* words = makeParagraph(redecisionWords(decision), lookOf(decision), this);
        m_others->addWidget(words, row++, 1);
    }
}

} // namespace ringmaster
