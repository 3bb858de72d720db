// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/scenarios/fault_steps.h"

#include "nodecore/lab/scenario/grammar.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QMap>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 mostClockOffsetMs = qint64{24} * 3'600'000; // of a script
constexpr qsizetype mostWordsInAStep = 4;

struct FaultStepText {
    Q_DECLARE_TR_FUNCTIONS(FaultSteps)
};

// A link, disk, clock, process or network that is broken.
struct BrokenThing {
    QStringList statements;
    QString cure; // a statement on each line
    QString words;
    QString curedWords;
};
using BrokenThings = QMap<QString, BrokenThing>; // by cure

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

BrokenThing splitNetwork(const QList<QStringList>& sides)
{
    BrokenThing split{
        .statements = {}, .cure = {}, .words = {}, .curedWords = FaultStepText::tr("The split is healed")};
    QStringList earlier = sides.first();
    QStringList cures;
    for (const QStringList& side : sides.sliced(1)) {
        QStringList words{u"split"_s};
        for (const QString& node : side) {
            words.append(nodeInStatement(node));
            for (const QString& other : std::as_const(earlier))
                cures.append(u"heal %1 %2"_s.arg(words.last(), nodeInStatement(other)));
        }
        split.statements.append(words.join(u' '));
        earlier += side;
    }
    split.cure = cures.join(u'\n');
    split.words = FaultStepText::tr("A split cuts off %1")
                      .arg(listed(earlier.sliced(sides.first().size()), FaultStepText::tr("and")));
    return split;
}

BrokenThings brokenThings(const QList<Fault>& faults)
{
    BrokenThings state;
    const auto add = [&state](const BrokenThing& broken) {
        const QStringList others = state.value(broken.cure).statements; // a disk may be full and slow
        state[broken.cure] = broken;
        state[broken.cure].statements += others;
    };
    for (const Fault& fault : faults) {
        const QString node = nodeInStatement(fault.node);
        const QString ends = u"%1 -> %2"_s.arg(node, nodeInStatement(fault.peer));
        const QString words = faultWords(fault);
        const QString diskWords = FaultStepText::tr("%1: disk is healed").arg(fault.node);
        switch (fault.kind) {
        case Fault::Kind::Link:
            add({linkStatements(ends, fault.link), u"heal "_s + ends, words,
                 FaultStepText::tr("%1 → %2 is healed").arg(fault.node, fault.peer)});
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
                 FaultStepText::tr("%1: clock is right").arg(fault.node)});
            break;
        case Fault::Kind::Paused:
            add({{u"pause "_s + node},
                 u"resume "_s + node,
                 words,
                 FaultStepText::tr("%1 is resumed").arg(fault.node)});
            break;
        case Fault::Kind::Killed:
            add({{u"kill "_s + node},
                 u"restart "_s + node,
                 words,
                 FaultStepText::tr("%1 is started").arg(fault.node)});
            break;
        case Fault::Kind::Split:
            add(splitNetwork(fault.sides));
            break;
        }
    }
    return state;
}

} // namespace

QString ScriptStep::text() const
{
    QString lines = u"\n> %1"_s.arg(sentence);
    for (const QString& statement : statements)
        lines += u"\n  "_s + statement;
    return lines + u'\n';
}

QString nodeInStatement(const QString& name)
{
    return name.startsWith(u'{') ? name.sliced(1).chopped(1) : scenario::nodeWord(name);
}

ScriptStep faultStep(const QList<Fault>& before, const QList<Fault>& after)
{
    const BrokenThings earlier = brokenThings(before);
    const BrokenThings later = brokenThings(after);
    QStringList statements;
    QStringList words;
    for (const BrokenThing& thing : earlier) {
        if (later.value(thing.cure).statements != thing.statements)
            statements += thing.cure.split(u'\n');
        if (!later.contains(thing.cure))
            words.append(thing.curedWords);
    }
    if (later.isEmpty() && statements.filter(u"heal "_s).size() > 1)
        statements = {u"heal"_s};
    for (const BrokenThing& thing : later) {
        if (earlier.value(thing.cure).statements != thing.statements) {
            statements += thing.statements;
            words.append(thing.words);
        }
    }
    return {words.mid(0, mostWordsInAStep).join(u"; "_s) +
                (words.size() > mostWordsInAStep ? u"; …"_s : u"."_s),
            statements};
}

} // namespace ringmaster
