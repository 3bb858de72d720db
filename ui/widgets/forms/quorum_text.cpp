// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/quorum_text.h"

#include "ui/session/words.h"

#include <QCoreApplication>

namespace ringmaster {
namespace {

QString quorumWords(const char* text)
{
    return QCoreApplication::translate("QuorumText", text);
}

} // namespace

QuorumText quorumText(QChar letter, const ClientQuorum& quorum, double tookMs)
{
    const bool hasMore = quorum.answered.size() > quorum.needed;
    return {(hasMore ? quorumWords("%1 %3, %2 answers in %4") : quorumWords("%1 %2 of %3 in %4"))
                .arg(letter)
                .arg(quorum.answered.size())
                .arg(quorum.needed)
                .arg(latencyWords(tookMs)),
            quorumDetails(quorum)};
}

QStringList quorumDetails(const ClientQuorum& quorum)
{
    QStringList answered;
    for (const ClientQuorum::Answer& answer : quorum.answered) {
        const bool fallback = answer.role == ReplicaRole::Fallback;
        answered.append((fallback ? quorumWords("%1 %2 (stands in)") : quorumWords("%1 %2"))
                            .arg(answer.node, latencyWords(answer.ms)));
    }
    QStringList lines;
    if (!answered.isEmpty())
        lines.append(answered.join(QStringLiteral(" · ")));
    for (const ClientQuorum::Missing& missing : quorum.missing)
        lines.append(missing.node + QLatin1Char(' ') + missing.reason);
    return lines;
}

} // namespace ringmaster
