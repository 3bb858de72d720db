// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/actor_names.h"

#include "nodecore/client/clock_notation.h"
#include "nodecore/engine/version/spare_actors.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int unknownActorDigits = 6;
constexpr quint64 sparesOfProcess = SpareActors::mostActorsInSet;
constexpr quint64 farthestSpare = sparesOfProcess << 40U;

QString primesFor(qsizetype number)
{
    return number <= 2 ? QString(number, u'\'') : u"'%1"_s.arg(number);
}

// The letters tell the starts of the node apart, and the number the spare actors of one start.
QString spareMark(quint64 distance)
{
    QString mark = u"*"_s;
    quint64 block = (distance - 1) / sparesOfProcess;
    for (int letter = 0; letter < 3; ++letter, block /= 26)
        mark += QLatin1Char(static_cast<char>('a' + block % 26));
    const quint64 place = (distance - 1) % sparesOfProcess;
    return place == 0 ? mark : mark + QString::number(place + 1);
}

} // namespace

void ActorNames::learn(const QList<MemberSnapshot>& members)
{
    const auto isReported = [](const MemberSnapshot& member) {
        return member.hasAnswered || !member.formerActors.isEmpty();
    };
    QSet<QString> reported;
    for (const MemberSnapshot& member : members) {
        if (isReported(member))
            reported.insert(member.name);
    }
    m_known.removeIf([&](const QMap<quint64, Known>::iterator& each) {
        return !each->isFinal && reported.contains(each->node) && m_taken[each->node].remove(each->number);
    });
    for (const MemberSnapshot& member : members) {
        const QList<ActorId>& former = member.formerActors;
        for (qsizetype number = 0; number < former.size(); ++number)
            add(former.at(number), {member.name, number, true});
        add(member.actor, {member.name, former.size(), isReported(member)});
    }
}

// A node that has lost its disk counts from the beginning again, so a number may be taken.
void ActorNames::add(ActorId actor, Known known)
{
    if (actor == ActorId{} || m_known.contains(actor.value))
        return;
    QSet<qsizetype>& taken = m_taken[known.node];
    while (taken.contains(known.number))
        ++known.number;
    taken.insert(known.number);
    m_known.insert(actor.value, known);
}

ActorName ActorNames::nameOf(const QString& actor) const
{
    bool isNumber = false;
    const quint64 id = actor.toULongLong(&isNumber, 16);
    if (id == strictActor.value)
        return {{}, u"strict"_s};
    if (isMajorityActor(ActorId{id}))
        return {{}, u"majority"_s};
    auto above = m_known.lowerBound(id);
    if (above == m_known.end())
        above = m_known.begin(); // the ids of spare actors wrap around
    if (!isNumber || above == m_known.end() || above.key() - id > farthestSpare)
        return {{}, actor.left(unknownActorDigits)};
    const QString name = above->node + primesFor(above->number);
    return {above->node, above.key() == id ? name : name + spareMark(above.key() - id)};
}

QString ActorNames::dotText(const QString& dot) const
{
    return nameOf(dot.section(u':', 0, 0)).text + u':' + QString::number(dot.section(u':', 1).toULongLong());
}

QString ActorNames::clockText(const QList<QPair<QString, quint64>>& clock) const
{
    NamesByActor names;
    for (const auto& entry : clock)
        names.insert(entry.first, nameOf(entry.first).text);
    return clockNotation(names, clock);
}

} // namespace ringmaster
