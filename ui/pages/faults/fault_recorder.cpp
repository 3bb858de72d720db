// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/fault_recorder.h"

#include "nodecore/lab/scenario/grammar.h"
#include "nodecore/lab/scenario/parser.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 longestRecordedPauseMs = 60'000;
constexpr qint64 mostClockOffsetMs = 24 * 3'600'000; // of a script
constexpr qsizetype statementsAtTheEnd = 3;
constexpr qsizetype mostWordsInAStep = 4;

QStringList linkStatements(const QString& ends, const LinkTrouble& link)
{
    QStringList statements;
    if (link.isCut)
        statements.append(u"cut %1"_s.arg(ends));
    if (link.delayMs > 0)
        statements.append(u"delay %1 %2ms"_s.arg(ends).arg(link.delayMs));
    if (link.loss > 0)
        statements.append(
            u"lose %1 %2%"_s.arg(ends, QString::number(std::max(0.01, qRound(link.loss * 1e4) / 100.0))));
    return statements;
}

} // namespace

FaultRecorder::State FaultRecorder::stateOf(const QList<Fault>& faults, const QStringList& ended)
{
    State state;
    const auto add = [&state](const Broken& broken) {
        const QStringList others = state.value(broken.cure).statements; // a disk may be full and slow
        state[broken.cure] = broken;
        state[broken.cure].statements += others;
    };
    for (const Fault& fault : faults) {
        const QString node = scenario::nodeWord(fault.node);
        const QString ends = u"%1 -> %2"_s.arg(node, scenario::nodeWord(fault.peer));
        const QString words = faultWords(fault);
        const QString diskWords = tr("%1: disk is healed").arg(fault.node);
        switch (fault.kind) {
        case Fault::Kind::Link:
            add({linkStatements(ends, fault.link), u"heal "_s + ends, words,
                 tr("%1 → %2 is healed").arg(fault.node, fault.peer)});
            break;
        case Fault::Kind::FullDisk:
            add({{u"disk %1 full"_s.arg(node)}, u"disk %1 ok"_s.arg(node), words, diskWords});
            break;
        case Fault::Kind::SlowDisk:
            add({{u"disk %1 slow %2ms"_s.arg(node).arg(fault.ms)},
                 u"disk %1 ok"_s.arg(node),
                 words,
                 diskWords});
            break;
        case Fault::Kind::Clock:
            add({{u"clock %1 %2ms"_s.arg(node).arg(
                     std::clamp(fault.ms, -mostClockOffsetMs, mostClockOffsetMs))},
                 u"clock %1 0s"_s.arg(node),
                 words,
                 tr("%1: clock is right").arg(fault.node)});
            break;
        case Fault::Kind::Paused:
            add({{u"pause "_s + node}, u"resume "_s + node, words, tr("%1 is resumed").arg(fault.node)});
            break;
        case Fault::Kind::Killed: // among those that have ended
        case Fault::Kind::Split:  // recorded link by link, because a script can heal only those by themselves
            break;
        }
    }
    for (const QString& name : ended) {
        const QString node = scenario::nodeWord(name);
        add({{u"kill "_s + node},
             u"restart "_s + node,
             tr("%1 is killed").arg(name),
             tr("%1 is started").arg(name)});
    }
    return state;
}

void FaultRecorder::take(const QList<Fault>& faults, const QStringList& ended, qint64 nowMs)
{
    const State state = stateOf(faults, ended);
    QStringList statements;
    QStringList words;
    for (const Broken& before : std::as_const(m_state)) {
        if (state.value(before.cure).statements != before.statements)
            statements.append(before.cure);
        if (!state.contains(before.cure))
            words.append(before.curedWords);
    }
    for (const Broken& now : state) {
        if (m_state.value(now.cure).statements != now.statements) {
            statements += now.statements;
            words.append(now.words);
        }
    }
    if (statements.isEmpty() || m_isFull)
        return;
    const QString sentence =
        words.mid(0, mostWordsInAStep).join(u"; "_s) + (words.size() > mostWordsInAStep ? u"; …"_s : u"."_s);
    const QString text =
        m_text + pauseUntil(nowMs) + u"\n> %1\n  %2\n"_s.arg(sentence, statements.join(u"\n  "_s));
    m_statements += statements.size() + 1;
    m_isFull = m_statements + statementsAtTheEnd > scenario::maxStatements ||
               text.toUtf8().size() + 2 * scenario::maxLineLength > scenario::maxScriptBytes;
    if (m_isFull)
        return;
    m_text = text;
    m_state = state;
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
        .arg(tr("Recorded on the page Faults."), m_text, m_state.isEmpty() ? QString() : pauseUntil(nowMs),
             tr("Everything is healed."))
        .toUtf8();
}

} // namespace ringmaster
