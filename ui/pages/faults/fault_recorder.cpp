// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/fault_recorder.h"

#include "nodecore/lab/scenario/parser.h"
#include "ui/flows/scenarios/fault_steps.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 longestRecordedPauseMs = 60'000;
constexpr qsizetype statementsAtTheEnd = 3;

} // namespace

void FaultRecorder::take(QList<Fault> faults, const QStringList& ended, qint64 nowMs)
{
    for (const QString& node : ended)
        faults.append({Fault::Kind::Killed, node});
    const ScriptStep step = faultStep(m_faults, faults);
    if (step.statements.isEmpty() || m_isFull)
        return;
    const QString text = m_text + pauseUntil(nowMs) + step.text();
    m_statements += step.statements.size() + 1;
    m_isFull = m_statements + statementsAtTheEnd > scenario::maxStatements ||
               text.toUtf8().size() + 2 * scenario::maxLineLength > scenario::maxScriptBytes;
    if (m_isFull)
        return;
    m_text = text;
    m_faults = faults;
    m_lastMs = nowMs;
    ++m_steps;
}

// The last statement of the step before.
QString FaultRecorder::pauseUntil(qint64 nowMs) const
{
    const qint64 tenths = std::min(nowMs - m_lastMs, longestRecordedPauseMs) / 100;
    return m_steps == 0 || tenths <= 0 ? QString() : u"  sleep %1s\n"_s.arg(double(tenths) / 10);
}

QByteArray FaultRecorder::script(qint64 nowMs) const
{
    return u"about %1\n%2%3\n> %4\n  heal\n  wait all nodes are up\n"_s
        .arg(tr("Recorded on the page Faults."), m_text, m_faults.isEmpty() ? QString() : pauseUntil(nowMs),
             tr("Everything is healed."))
        .toUtf8();
}

} // namespace ringmaster
