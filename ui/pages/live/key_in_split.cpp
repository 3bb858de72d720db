// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/key_in_split.h"

namespace ringmaster {

bool allKnowOfSplit(const ClusterFacts& facts)
{
    return std::ranges::all_of(facts.sides, [&](const ClusterSide& side) {
        return std::ranges::all_of(side.members, [&](const QString& name) {
            return facts.member(name)->cannotReach.size() + side.members.size() >=
                   facts.availability.membersUp;
        });
    });
}

QList<int> sidesWithNews(const Session& session)
{
    const KeyProbe& key = session.keyAnswers();
    const QMap<QString, QString> letters = key.versionLetters();
    const QList<ClusterSide>& sides = session.facts().sides;
    const QList<ClientSibling> surviving = key.value().value_or(ClientValue()).siblings;
    QList<int> writers;
    for (const LetteredVersion& version : key.sideVersions()) {
        QList<int> holders;
        for (int side = 0; side < sides.size(); ++side) {
            const auto holds = [&](const QString& node) {
                return letters.value(node).split(u'+').contains(version.letter);
            };
            if (std::ranges::any_of(sides.at(side).members, holds))
                holders.append(side);
        }
        const bool survives = std::ranges::count(surviving, version.sibling.dot, &ClientSibling::dot) > 0;
        if (survives && holders.size() == 1 && !writers.contains(holders.first()))
            writers.append(holders.first());
    }
    return writers;
}

} // namespace ringmaster
