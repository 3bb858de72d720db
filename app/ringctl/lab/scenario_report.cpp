// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/lab/scenario_report.h"

#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;
using scenario::Run;

namespace {

// Only the keys after the first one are named.
QString holdingText(const scenario::NodeSight& node, const QList<scenario::RunKey>& keys)
{
    if (!node.hasAnswered)
        return u"(away)"_s;
    QStringList parts;
    for (const scenario::RunKey& key : keys) {
        const QString name = &key == &keys.first() ? QString() : shown(key.name) + u'=';
        for (const ClientVersion& version : scenario::presentVersions(node.copies.value(key.name)))
            parts.append(name +
                         (version.deleted ? u"tombstone"_s : u"\"%1\""_s.arg(preview(version.value, 40))));
    }
    if (parts.isEmpty())
        parts.append(keys.isEmpty() ? counted(node.keys, u"key"_s) : u"-"_s);
    for (auto hints = node.hints.begin(); hints != node.hints.end(); ++hints)
        parts.append(u"(%1 for %2)"_s.arg(counted(*hints, u"hint"_s), hints.key()));
    return parts.join(u' ');
}

void printSentence(const Run& run, qsizetype step)
{
    if (step == 0)
        print(run.script.title);
    print(u"\n%1. %2"_s.arg(step + 1).arg(run.cast.filled(run.script.steps.at(step).sentence)));
}

void printStatement(const Run& run)
{
    const QList<scenario::Verdict>& verdicts = run.steps.last().verdicts;
    const scenario::Verdict& verdict = verdicts.last();
    const auto& statement = run.script.steps.at(run.steps.size() - 1).statements.at(verdicts.size() - 1);
    const bool isCheck = statement.mode != scenario::Statement::Mode::Act;
    const QString mark = !verdict.isOk ? u"FAILED"_s : isCheck ? u"ok"_s : QString();
    const QString remark = verdict.remark.isEmpty() ? QString() : u" -> "_s + shown(verdict.remark.toUtf8());
    print(u"%1 %2%3"_s.arg(mark.rightJustified(6), run.cast.filled(statement.text), remark));
}

void printSight(const scenario::Sight& sight)
{
    QStringList nodes;
    for (const scenario::NodeSight& node : sight.nodes)
        nodes.append(u"%1: %2"_s.arg(node.name, holdingText(node, sight.keys)));
    print(u"       | %1 |"_s.arg(nodes.join(u" | "_s)));
}

QString outcomeWord(Run::Outcome outcome)
{
    switch (outcome) {
    case Run::Outcome::Passed:
        return u"passed"_s;
    case Run::Outcome::Failed:
        return u"failed"_s;
    case Run::Outcome::NotStarted:
        return u"not started"_s;
    case Run::Outcome::Open:
    case Run::Outcome::Stopped:
        break;
    }
    return u"stopped"_s;
}

} // namespace

void printAsItRuns(const scenario::Runner& runner)
{
    using scenario::Runner;
    const Run& run = runner.run();
    QObject::connect(&runner, &Runner::statementEnded, &runner, [&run] { printStatement(run); });
    QObject::connect(&runner, &Runner::stepEnded, &runner, [&run] { printSight(run.sight); });
    QObject::connect(&runner, &Runner::changed, &runner, [&run, announced = qsizetype(0)]() mutable {
        if (run.phase == Run::Phase::Preparing)
            announced = 0;
        if (run.phase == Run::Phase::BeforeStep && announced == run.steps.size())
            printSentence(run, announced++);
        flushOutput();
    });
}

QString outcomeText(const Run& run)
{
    const QString text = run.outcome == Run::Outcome::Passed
                             ? u"passed, %1 held."_s.arg(counted(run.checksHeld(), u"check"_s))
                             : u"%1. %2"_s.arg(outcomeWord(run.outcome), run.problem).trimmed();
    return u"%1: %2 %3"_s.arg(run.script.title, text, run.leftovers).trimmed();
}

QJsonObject runJson(const Run& run)
{
    QJsonArray steps;
    for (qsizetype step = 0; step < run.steps.size(); ++step) {
        const scenario::Step& planned = run.script.steps.at(step);
        QJsonArray statements;
        for (const scenario::Verdict& verdict : run.steps.at(step).verdicts) {
            const scenario::Statement& statement = planned.statements.at(statements.size());
            statements.append(QJsonObject{{u"line"_s, statement.line},
                                          {u"text"_s, run.cast.filled(statement.text)},
                                          {u"check"_s, statement.mode != scenario::Statement::Mode::Act},
                                          {u"ok"_s, verdict.isOk},
                                          {u"remark"_s, verdict.remark}});
        }
        steps.append(
            QJsonObject{{u"sentence"_s, run.cast.filled(planned.sentence)}, {u"statements"_s, statements}});
    }
    return {{u"title"_s, run.script.title},
            {u"outcome"_s, outcomeWord(run.outcome)},
            {u"checks_held"_s, run.checksHeld()},
            {u"problem"_s, run.problem},
            {u"leftovers"_s, run.leftovers},
            {u"key"_s, QString::fromUtf8(run.key)},
            {u"steps"_s, steps}};
}

} // namespace ringmaster::ctl
