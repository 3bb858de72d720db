// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/request_words.h"

#include "nodecore/engine/request/shortage.h"
#include "ui/session/words.h"
#include "ui/widgets/scene/cluster_scene.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr qsizetype mostKeyInSentence = 40;

struct RequestText {
    Q_DECLARE_TR_FUNCTIONS(RequestWords)
};

// The nodes of a trace by what they have done.
struct Parts {
    QStringList counted;   // have answered before the client was answered
    QStringList fallbacks; // of those
    QStringList missing;
    QStringList repaired;
    QStringList keepers; // of hints
    QStringList owners;
};

Parts partsIn(const Timeline& timeline)
{
    Parts parts;
    bool isAnswered = false;
    for (const ClientTraceStep& step : timeline.request.steps) {
        const QString node = step.node.isEmpty() ? timeline.coordinator : step.node;
        if (step.event == TraceEvent::Asked && isOfRound(step))
            parts.counted.removeAll(node); // only the last round counts
        isAnswered = isAnswered || step.event == TraceEvent::QuorumMet || step.event == TraceEvent::Failed;
        if ((step.event == TraceEvent::Minted || step.event == TraceEvent::Answered) && !isAnswered) {
            parts.counted.append(node);
            if (step.role == ReplicaRole::Fallback)
                parts.fallbacks.append(node);
        } else if (step.event == TraceEvent::Missing) {
            parts.missing.append(node);
        } else if (step.event == TraceEvent::Repaired) {
            parts.repaired.append(node);
        } else if (step.event == TraceEvent::HintKept) {
            parts.keepers.append(node);
            parts.owners.append(step.owner);
        }
    }
    for (QStringList* names :
         {&parts.counted, &parts.fallbacks, &parts.missing, &parts.repaired, &parts.keepers, &parts.owners})
        names->removeDuplicates();
    for (QStringList* names : {&parts.missing, &parts.repaired, &parts.keepers, &parts.owners})
        names->sort();
    return parts;
}

QString byNumber(const QStringList& names, const QString& one, const QString& many)
{
    return (names.size() == 1 ? one : many).arg(groupWords(names));
}

// Returns an empty text if the trace does not show what was missing; the node's message then has to tell.
QString shortageWords(const ClientTrace& request, const Parts& parts)
{
    if (hasRounds(request) || parts.missing.isEmpty())
        return {};
    const QString missing = groupWords(parts.missing);
    const qsizetype primaries = parts.counted.size() - parts.fallbacks.size();
    const Shortage shortage = shortageIn(request.error);
    if (shortage == Shortage::Replicas && parts.counted.size() < request.needed)
        return RequestText::tr("it needs %1, and %2 did not answer.")
            .arg(counted(request.needed, RequestText::tr("node"), RequestText::tr("nodes")), missing);
    if (shortage == Shortage::Primaries)
        return RequestText::tr("it asks for more primaries, and %1 did not answer.").arg(missing);
    if (shortage == Shortage::Proof && primaries < request.needed)
        return RequestText::tr(
                   "no value was found. It takes %1 to prove that there is none, and %2 did not answer.")
            .arg(counted(request.needed, RequestText::tr("primary"), RequestText::tr("primaries")), missing);
    return {};
}

QString failureReason(const ClientTrace& request, const Parts& parts)
{
    QString reason = shortageWords(request, parts);
    if (reason.isEmpty())
        return visibleText(request.error);
    if (shortageIn(request.error) != Shortage::Replicas && !parts.fallbacks.isEmpty())
        reason += byNumber(parts.fallbacks, RequestText::tr(" %1 is only a fallback."),
                           RequestText::tr(" %1 are only fallbacks."));
    const auto isMinted = [](const ClientTraceStep& step) { return step.event == TraceEvent::Minted; };
    if (std::ranges::any_of(request.steps, isMinted) && !parts.counted.isEmpty())
        reason += RequestText::tr(" The copy on %1 stays, and may spread.").arg(groupWords(parts.counted));
    return reason;
}

QString outcomeWords(const ClientTrace& request, const Parts& parts)
{
    QString key = visibleBytes(request.key);
    if (key.size() > mostKeyInSentence)
        key = key.left(mostKeyInSentence) + QChar(0x2026);
    if (request.outcome != RequestTrace::Outcome::Ok)
        return RequestText::tr("The %1 of %2 failed: %3")
            .arg(requestNoun(request), key, failureReason(request, parts));
    const QString time = latencyWords(request.ms);
    if (parts.counted.isEmpty())
        return RequestText::tr("The %1 of %2 was answered after %3.").arg(requestNoun(request), key, time);
    if (hasRounds(request))
        return RequestText::tr("A majority, %1, agreed on the %2 of the strict key %3 in %4.")
            .arg(groupWords(parts.counted), requestNoun(request), key, time);
    if (request.op == RequestTrace::Kind::Get)
        return RequestText::tr("%1 answered the read of %2 in %3.").arg(groupWords(parts.counted), key, time);
    return byNumber(parts.counted, RequestText::tr("%1 has stored"), RequestText::tr("%1 have stored")) +
           RequestText::tr(" the %1 of %2, so it is acknowledged after %3.")
               .arg(requestNoun(request), key, time);
}

} // namespace

QString requestSentence(const Timeline& timeline)
{
    const Parts parts = partsIn(timeline);
    QStringList sentences{outcomeWords(timeline.request, parts)};
    if (timeline.request.outcome != RequestTrace::Outcome::Ok)
        return sentences.first();
    if (!parts.keepers.isEmpty())
        sentences.append(
            byNumber(parts.keepers, RequestText::tr("%1 keeps a hint"), RequestText::tr("%1 keep hints")) +
            byNumber(parts.owners, RequestText::tr(" until %1 is back."),
                     RequestText::tr(" until %1 are back.")));
    else if (!parts.missing.isEmpty())
        sentences.append(RequestText::tr("%1 did not take part.").arg(groupWords(parts.missing)));
    if (!parts.repaired.isEmpty())
        sentences.append(byNumber(parts.repaired, RequestText::tr("%1 was behind, and is repaired."),
                                  RequestText::tr("%1 were behind, and are repaired.")));
    return sentences.join(u' ');
}

QString requestNoun(const ClientTrace& request)
{
    if (request.op == RequestTrace::Kind::Get)
        return RequestText::tr("read");
    return request.op == RequestTrace::Kind::Delete ? RequestText::tr("delete") : RequestText::tr("write");
}

} // namespace ringmaster
