// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/report.h"

namespace ringmaster::check {

using namespace Qt::StringLiterals;
using history::OpKind;
using history::Outcome;

namespace {

QString requestWords(const Step& step)
{
    const QString replaced = step.replaces.join(u", "_s);
    if (step.kind == OpKind::Read)
        return u"reads"_s;
    if (step.kind == OpKind::Delete)
        return replaced.isEmpty() ? u"deletes no value"_s : u"deletes %1"_s.arg(replaced);
    return replaced.isEmpty() ? u"writes %1"_s.arg(step.value)
                              : u"writes %1 over %2"_s.arg(step.value, replaced);
}

QString outcomeWords(const Step& step)
{
    switch (step.outcome) {
    case Outcome::Running:
        return u"no answer yet"_s;
    case Outcome::NotDone:
        return u"failed"_s;
    case Outcome::MayExist:
        return u"may have taken effect"_s;
    case Outcome::Acknowledged:
        break;
    }
    if (step.kind != OpKind::Read)
        return u"acknowledged"_s;
    return step.returned.isEmpty() ? u"absent"_s : u"gets %1"_s.arg(step.returned.join(u", "_s));
}

} // namespace

Promise promiseOfRule(int rule)
{
    switch (rule) {
    case 2:
        return Promise::DeletedStaysDeleted;
    case 4:
        return Promise::StrictReadsAreFresh;
    case 5:
        return Promise::ContextsAdvance;
    default:
        return Promise::NoWriteLost;
    }
}

QString describe(const Step& step)
{
    if (!step.text.isEmpty())
        return step.text;
    return u"client %1 %2 through %3 (%4=%5, %6): %7"_s.arg(
        QString::number(step.client + 1), requestWords(step), step.node,
        step.kind == OpKind::Read ? u"R"_s : u"W"_s, QString::number(step.quorum),
        step.isStrict ? u"strict"_s : u"sloppy"_s, outcomeWords(step));
}

} // namespace ringmaster::check
