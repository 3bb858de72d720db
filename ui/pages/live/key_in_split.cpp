// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/key_in_split.h"

#include "nodecore/client/merging_value.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"
#include "ui/widgets/slides/slide.h"
#include "ui/widgets/updates/update_words.h"

namespace ringmaster {
namespace {

// Returns an empty text unless the selected key has exactly one version.
QString onlyDotOf(const KeyProbe& key)
{
    return key.value() && key.value()->siblings.size() == 1 ? key.value()->siblings.first().dot : QString();
}

bool isMadeByWindow(const Key& key)
{
    return key.bytes().startsWith("sample:") || key.bytes().startsWith("ringmaster-");
}

} // namespace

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

std::optional<crdt::Type> mergingKindOf(const KeyProbe& key)
{
    return key.value() ? commonCrdtType(key.value()->siblings) : std::nullopt;
}

QString valueWords(const ClientSibling& version)
{
    constexpr qsizetype mostCountedBytes = 64 * 1024; // this runs after each answer
    if (version.deleted)
        return QCoreApplication::translate("KeyInSplit", "tombstone");
    return version.crdtType() && version.value.size() <= mostCountedBytes ? UpdateWords::amount(version)
                                                                          : slideValue(version.value);
}

// A placement has only the dots of the copies; the values come from the reads.
QString copyWords(const ClientSibling& copy, const KeyProbe& key)
{
    if (copy.deleted)
        return valueWords(copy);
    QList<ClientSibling> known = key.value().value_or(ClientValue()).siblings + key.oldCopies();
    for (const LetteredVersion& version : key.sideVersions())
        known.append(version.sibling);
    const auto found = std::ranges::find(known, versionIdOf(copy), versionIdOf);
    if (found == known.end())
        return QCoreApplication::translate("KeyInSplit", "another version");
    return valueWords(*found);
}

void SplitGuide::follow(const Session& session)
{
    const std::optional<Key> key = session.facts().sides.size() > 1 ? session.selectedKey() : std::nullopt;
    if (std::exchange(m_key, key) != key || m_firstDot.isEmpty())
        m_firstDot = onlyDotOf(session.keyAnswers());
}

std::optional<int> SplitGuide::nextSide(const Session& session) const
{
    const ClusterFacts& facts = session.facts();
    if (!m_key || facts.sides.size() < 2 || !isUtf8(m_key->bytes()) ||
        !traitsOfKey(facts, *m_key).hasSiblings)
        return std::nullopt;
    const auto otherThan = [](int side) { return side == 0 ? 1 : 0; };
    if (const QList<int> writers = sidesWithNews(session); !writers.isEmpty())
        return writers.size() == 1 ? std::optional(otherThan(writers.first())) : std::nullopt;
    const QString dot = onlyDotOf(session.keyAnswers());
    if (dot.isEmpty() || isMadeByWindow(*m_key) || !allKnowOfSplit(facts))
        return std::nullopt;
    // The first side must be able to read the ancestor. If the other side has no copy to compare with, only
    // the new dot shows that the first side has written.
    for (int side = 0; side < facts.sides.size(); ++side) {
        if (!primariesAmong(facts.sides.at(side).members, facts, *m_key).isEmpty())
            return dot == m_firstDot ? side : otherThan(side);
    }
    return std::nullopt;
}

} // namespace ringmaster
