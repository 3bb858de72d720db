// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/shortage.h"

#include "nodecore/engine/request/operation.h"

#include <QStringList>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView lackOfReplicas = u"replicas had to answer";
constexpr QStringView lackOfPrimaries = u"the request asks for more primaries";
constexpr QStringView lackOfProof =
    u"No value was found, but too few primaries answered to prove that the key does not exist";
constexpr QStringView lackOfOthers = u"the request also has to hear the other primaries";

struct CountedAnswers {
    QStringList counted;
    QString remarks; // about the other answers
};

CountedAnswers countAnswers(Shortage shortage, const QuorumReport& report, const PeerDirectory& peers)
{
    const bool needsPrimaries = shortage == Shortage::Primaries || shortage == Shortage::Proof;
    CountedAnswers answers;
    QStringList fallbacks;
    for (const QuorumReport::Answer& answer : report.answered) {
        const QString name = peers.nameOf(answer.node);
        if (needsPrimaries && answer.role == ReplicaRole::Fallback)
            fallbacks.append(name);
        else if (shortage == Shortage::Proof && peers.isUnfilled(answer.node))
            answers.remarks += u" %1 is being refilled, so its answer does not count."_s.arg(name);
        else
            answers.counted.append(name);
    }
    if (!fallbacks.isEmpty())
        answers.remarks += (fallbacks.size() == 1 ? u" The fallback %1 answered, but does not count."_s
                                                  : u" The fallbacks %1 answered, but do not count."_s)
                               .arg(fallbacks.join(u", "));
    return answers;
}

// "2 (n1, n3)" with the verb after the number.
QString countWith(const QStringList& names, const QString& verb)
{
    const QString count = u"%1 %2"_s.arg(names.size()).arg(verb);
    return names.isEmpty() ? count : u"%1 (%2)"_s.arg(count, names.join(u", "));
}

QString neededAndCounted(const QuorumReport& report, QStringView hadTo, const QStringList& counted,
                         bool isRingChanging)
{
    const QString needed = report.needed > report.n ? QString::number(report.needed)
                                                    : u"%1 of %2"_s.arg(report.needed).arg(report.n);
    const QString rule =
        u"%1 %2%3"_s.arg(needed, hadTo, isRingChanging ? u" in both the current and the next ring" : u"");
    if (counted.size() < report.needed)
        return u"%1; %2."_s.arg(rule, countWith(counted, u"did"_s));
    return (isRingChanging ? u"%1, and %2 are too few in one of the rings."_s
                           : u"%1, and %2 hold too few different copies of the key."_s)
        .arg(rule, counted.join(u", "));
}

} // namespace

QString describeShortage(Shortage shortage, const QuorumReport& report, const PeerDirectory& peers)
{
    const CountedAnswers answers = countAnswers(shortage, report, peers);
    const bool isChanging = peers.rings().isChanging();
    QString text;
    switch (shortage) {
    case Shortage::Primaries:
        text = u"%1%2. Of %3, %4."_s.arg(
            lackOfPrimaries, isChanging ? u" in both the current and the next ring" : u"",
            QString::number(report.n), countWith(answers.counted, u"answered"_s));
        break;
    case Shortage::Proof:
        text = u"%1. %2"_s.arg(
            lackOfProof, neededAndCounted(report, u"primaries had to answer", answers.counted, isChanging));
        break;
    case Shortage::Others:
        text = u"%1; %2."_s.arg(lackOfOthers, countWith(answers.counted, u"answered"_s));
        break;
    case Shortage::Replicas:
    case Shortage::None:
        text = neededAndCounted(report, lackOfReplicas, answers.counted, isChanging);
        break;
    }
    if (report.needed > report.n)
        text += u" The ring has only %1: add nodes, or ask for a smaller quorum."_s.arg(
            report.n == 1 ? u"1 node"_s : u"%1 nodes"_s.arg(report.n));
    text += answers.remarks;
    for (const QuorumReport::Missing& missing : report.missing)
        text += u" %1 %2."_s.arg(peers.nameOf(missing.node), describeMissing(missing.reason, missing.detail));
    return text;
}

Shortage shortageIn(const QString& message)
{
    if (message.contains(lackOfProof))
        return Shortage::Proof;
    if (message.contains(lackOfPrimaries))
        return Shortage::Primaries;
    if (message.contains(lackOfOthers))
        return Shortage::Others;
    return message.contains(lackOfReplicas) ? Shortage::Replicas : Shortage::None;
}

} // namespace ringmaster
