// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/changes/change_prompt.h"

#include "ui/changes/load_bars.h"
#include "ui/changes/positions_field.h"
#include "ui/confirm/danger_prompt.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>
#include <QVBoxLayout>

#include <algorithm>

namespace ringmaster {

ChangePrompt* ChangePrompt::ask(const RingOrder& order, Session& session, const Theme& theme, QWidget* parent)
{
    auto* prompt = new ChangePrompt(order, session, theme, parent);
    prompt->setModal(false);
    prompt->show();
    if (prompt->m_run->phase() == ChangeRun::Phase::Choosing)
        prompt->showPhase();
    else
        prompt->m_run->plan();
    return prompt;
}

ChangePrompt::ChangePrompt(const RingOrder& order, Session& session, const Theme& theme, QWidget* parent)
    : QDialog(parent->window())
    , m_session(session)
    , m_run(new ChangeRun(order, session, this))
    , m_loads(new LoadBars(theme, this))
    , m_words(makeLabel({}, QStringLiteral("body"), this))
    , m_risk(makeLabel({}, QStringLiteral("good"), this))
    , m_force(new QCheckBox(tr("I accept this"), this))
    , m_progress(new QProgressBar(this))
    , m_act(new QPushButton(buttonOf(order), this))
    , m_close(new QPushButton(tr("Cancel"), this))
{
    build();
    connect(m_run, &ChangeRun::changed, this, &ChangePrompt::showPhase);
    connect(m_act, &QPushButton::clicked, this, &ChangePrompt::act);
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_force, &QCheckBox::toggled, this, &ChangePrompt::showPhase);
}

void ChangePrompt::reject()
{
    if (m_run->phase() != ChangeRun::Phase::Starting)
        QDialog::reject();
}

void ChangePrompt::build()
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("changePrompt"));
    setWindowTitle(titleOf(m_run->order()));
    setMinimumWidth(480);
    m_words->setObjectName(QStringLiteral("changeWords"));
    m_words->setWordWrap(true);
    m_risk->setObjectName(QStringLiteral("changeRisk"));
    m_risk->setWordWrap(true);
    m_force->setObjectName(QStringLiteral("changeForce"));
    m_act->setObjectName(QStringLiteral("changeAct"));
    m_act->setProperty("kind", QStringLiteral("primary"));
    m_progress->setTextVisible(false);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    buttons->addWidget(m_close);
    buttons->addWidget(m_act);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 18, 24, 18);
    layout->setSpacing(12);
    layout->addWidget(makeLabel(titleOf(m_run->order()), QStringLiteral("title"), this));
    if (m_run->order().kind == ChangeWish::Kind::Move)
        addPositions();
    layout->addWidget(m_words);
    layout->addWidget(m_loads);
    layout->addWidget(m_risk);
    layout->addWidget(m_force);
    layout->addWidget(m_progress);
    layout->addLayout(buttons);
}

void ChangePrompt::addPositions()
{
    const ClusterSnapshot& snapshot = m_session.facts().snapshot;
    QList<Slot> tokens;
    for (const TokenSnapshot& token : snapshot.tokens) {
        if (snapshot.members.at(token.member).name == m_run->order().node)
            tokens.append(token.slot);
    }
    m_positions =
        new PositionsField(tokens, partitionerNamed(snapshot.partitioner).value_or(Partitioner::Md5), this);
    layout()->addWidget(m_positions);
    connect(m_positions, &PositionsField::edited, m_run, [this] { m_run->setPositions({}); });
    connect(m_positions, &PositionsField::chosen, m_run, [this](const QList<int>& positions) {
        m_run->setPositions(positions);
        m_run->plan();
    });
    m_positions->setFocus();
}

void ChangePrompt::showPhase()
{
    using Phase = ChangeRun::Phase;
    const Phase phase = m_run->phase();
    const bool isPlanned = phase == Phase::Planned;
    const bool isRunning = phase == Phase::Starting || phase == Phase::Changing;
    m_loads->setVisible(isPlanned || isRunning);
    m_risk->setVisible(isPlanned);
    m_force->setVisible(isPlanned && !m_run->planned().consequence.isEmpty());
    if (m_positions)
        m_positions->setVisible(!isRunning && phase != Phase::Ended);
    m_progress->setVisible(isRunning || phase == Phase::Planning);
    m_act->setVisible(phase != Phase::Ended);
    m_act->setEnabled(phase != Phase::Choosing && phase != Phase::Planning && phase != Phase::Starting);
    m_close->setEnabled(phase != Phase::Starting);
    m_close->setText(isRunning || phase == Phase::Ended ? tr("Close") : tr("Cancel"));
    if (phase == Phase::Choosing) {
        m_words->setText(
            tr("Each token ends a range of the ring, which %1 owns. Type where its tokens should be, "
               "to see what would move.")
                .arg(m_run->order().node));
    } else if (phase == Phase::Planning) {
        m_force->setChecked(false); // the new plan may have other consequences
        m_words->setText(tr("Planning…"));
        m_progress->setRange(0, 0);
    } else if (phase == Phase::Failed) {
        m_words->setText(m_run->problem());
        m_act->setText(tr("Try again"));
    } else if (isPlanned) {
        showPlan();
    } else if (isRunning) {
        showProgress();
    } else {
        showEnd();
    }
    // A window does not grow by itself for text that wraps.
    layout()->activate();
    resize(width(), qMax(height(), heightForWidth(width())));
    const QRect room = screen()->availableGeometry();
    if (const int below = frameGeometry().bottom() - room.bottom(); isPlanned && below > 0)
        move(x(), qMax(room.top(), y() - below));
}

void ChangePrompt::showPlan()
{
    const ClientPlan& plan = m_run->planned();
    m_loads->setPlan(plan, m_session.facts().hues);
    m_words->setText(costWords(plan));
    m_risk->setText(riskWords(plan));
    const bool isSafe = plan.risk.isEmpty() && plan.consequence.isEmpty() && plan.caution.isEmpty();
    setLook(m_risk, "role", isSafe ? QStringLiteral("good") : QStringLiteral("warning"));
    m_act->setText(buttonOf(m_run->order()));
    m_act->setEnabled(plan.consequence.isEmpty() || m_force->isChecked());
    if (m_run->order().kind != ChangeWish::Kind::Move || plan.digestAfter != plan.digestBefore)
        return;
    m_words->setText(tr("This changes nothing: %1 has these positions.").arg(m_run->order().node));
    m_act->setEnabled(false);
}

void ChangePrompt::showProgress()
{
    if (m_run->phase() == ChangeRun::Phase::Starting) {
        m_words->setText(tr("Starting %1…").arg(m_run->order().node));
        m_progress->setRange(0, 0);
        return;
    }
    const qint64 all = m_run->planned().objects();
    QString words =
        tr("%1 of about %2 keys have arrived.").arg(grouped(qMin(m_run->moved(), all)), grouped(all));
    if (m_run->leftMs())
        words += tr(" About %1 left.").arg(latencyWords(*m_run->leftMs()));
    if (!m_run->problem().isEmpty())
        words += QLatin1Char(' ') + m_run->problem();
    m_words->setText(words + tr(" The cluster serves all the while."));
    m_progress->setRange(0, static_cast<int>(std::clamp<qint64>(all, 1, 1'000'000'000)));
    m_progress->setValue(static_cast<int>(qMin<qint64>(m_run->moved(), m_progress->maximum())));
    m_act->setText(tr("Undo"));
}

void ChangePrompt::showEnd()
{
    const QString& node = m_run->order().node;
    switch (m_run->end()) {
    case ChangeEnd::Done:
        return m_words->setText(tr("✓ Done. All data is where it belongs."));
    case ChangeEnd::Cancelled:
        return m_words->setText(tr("The change was undone; %1 is as it was before.").arg(node));
    case ChangeEnd::Interrupted:
    case ChangeEnd::NotReported:
        break;
    }
    m_words->setText(tr("%1 accepted the change, but no node reports it. Look at its log.").arg(node));
}

void ChangePrompt::act()
{
    using Phase = ChangeRun::Phase;
    if (m_run->phase() == Phase::Failed)
        return m_run->plan();
    if (m_run->phase() == Phase::Changing)
        return m_run->cancel();
    const RingOrder& order = m_run->order();
    const bool isDangerous =
        !m_run->planned().consequence.isEmpty() || order.kind == ChangeWish::Kind::Remove;
    const auto begin = [this] { m_run->begin(m_force->isChecked()); };
    if (!isDangerous && !m_session.mark().production)
        return begin();
    DangerPrompt::ask({titleOf(order) + QLatin1Char('?'), riskWords(m_run->planned()), buttonOf(order)},
                      m_session.mark(), this, begin);
}

} // namespace ringmaster
