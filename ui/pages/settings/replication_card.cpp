// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/replication_card.h"

#include "ui/flows/changes/ring_order.h"
#include "ui/session/access/permissions.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>

namespace ringmaster {

using namespace Qt::StringLiterals;

ReplicationCard::ReplicationCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Copies and quorums"), parent)
    , m_context(context)
    , m_plan(makeButton(tr("Plan the change"), this, "planSettings"))
{
    auto* grid = new QGridLayout;
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(2, 1);
    body()->addLayout(grid);
    const std::array letters{u"N"_s, u"R"_s, u"W"_s};
    const std::array meanings{tr("nodes hold each key"), tr("of them must answer a read"),
                              tr("of them must store a write")};
    for (size_t at = 0; at < m_numbers.size(); ++at) {
        auto* number = m_numbers.at(at) = new QLineEdit(this);
        number->setObjectName(u"setting"_s + letters.at(at));
        number->setAccessibleName(letters.at(at) + u' ' + meanings.at(at));
        number->setFixedWidth(48);
        const int row = static_cast<int>(at);
        grid->addWidget(makeLabel(letters.at(at), u"strong"_s, this), row, 0);
        grid->addWidget(number, row, 1);
        grid->addWidget(makeLabel(meanings.at(at), u"secondary"_s, this), row, 2);
        connect(number, &QLineEdit::textEdited, this, &ReplicationCard::showMeaning);
        connect(number, &QLineEdit::returnPressed, m_plan, &QPushButton::click);
    }
    m_meaning = addText({}, u"secondary"_s);
    m_meaning->setObjectName(u"settingsMeaning"_s);
    m_plan->setProperty("kind", u"primary"_s);
    addControls({m_plan});
    forwardFocus(this, m_numbers.front());
    connect(m_plan, &QPushButton::clicked, this,
            [this] { m_context.openPage(u"plan"_s, u"settings "_s + typed()); });
    connect(&context.session, &Session::factsChanged, this, &ReplicationCard::followCluster);
    followCluster();
}

QStringList ReplicationCard::command() const
{
    const Result<RingOrder> order = settingsOrderOf(typed());
    if (!order)
        return {};
    const auto [replicas, readQuorum, writeQuorum] = order->replication;
    return QStringList{u"cluster"_s, u"set"_s} + optionsOf({replicas, readQuorum, writeQuorum}).split(u' ');
}

QString ReplicationCard::typed() const
{
    QStringList numbers;
    for (const QLineEdit* number : m_numbers)
        numbers.append(number->text().trimmed());
    return numbers.join(u'/');
}

// What the user has typed stays until the cluster's numbers change.
void ReplicationCard::followCluster()
{
    const ClusterSnapshot& snapshot = m_context.session.facts().snapshot;
    const std::array present{snapshot.replicas, snapshot.readQuorum, snapshot.writeQuorum};
    if (snapshot.replicas > 0 && std::exchange(m_present, present) != present) {
        for (size_t at = 0; at < m_numbers.size(); ++at)
            m_numbers.at(at)->setText(QString::number(present.at(at)));
    }
    showMeaning();
}

void ReplicationCard::showMeaning()
{
    const Result<RingOrder> order = settingsOrderOf(typed());
    const Replication present{m_present[0], m_present[1], m_present[2]};
    const bool isChanged = order && order->replication != present;
    QString words = !order                          ? order.error().message
                    : order->replication.isStrong() ? tr("R + W > N: reads are fresh while no node fails.")
                                                    : tr("R + W ≤ N: a read may miss the last write.");
    if (isChanged)
        words += tr(" The cluster has %1 now.").arg(describe(present));
    m_meaning->setText(words);
    if (const QString role = order ? u"secondary"_s : u"bad"_s; m_meaning->property("role") != role)
        setLook(m_meaning, "role", role);
    setAllowed(m_plan, whyNot(m_context.session.source(), UserRole::Admin), isChanged);
}

} // namespace ringmaster
