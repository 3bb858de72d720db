// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/recording/narrator.h"

#include "nodecore/engine/ring/partitioner.h"
#include "tests/sim/trace.h"

#include <QRegularExpression>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

namespace {

// The rules of nodecore/lab/check/history/checkers.h, from 1 on.
constexpr std::array promises{
    "After healing, every acknowledged write is present, or superseded by a write that had seen it.",
    "No deleted or superseded value returns, and no value appears that was never written.",
    "Within a bounded time all replicas are equal, and hints and tombstones are gone.",
    "A read sees an acknowledged write if their primaries must overlap.",
    "The contexts that a client gets never go backwards.",
    "The answer to a write contains that write.",
    "When a write is acknowledged, it has W durable copies.",
    "A listing has each key once: all that existed throughout, and none that was never written.",
    "A store drops a value only if every owner holds it, and a tombstone only if no copy needs it.",
    "Messages, hints and queues stay within their bounds.",
    "If only nodes that the quorums can spare are down, requests succeed within a bounded time.",
    "A conditional write is accepted or refused according to its condition.",
};

QString requestLabel(const Operation& operation)
{
    const QString key = QString::fromUtf8(operation.key);
    switch (operation.kind) {
    case OpKind::Read:
        return u"get "_s + key;
    case OpKind::Write:
        return u"put "_s + key;
    case OpKind::Delete:
        return u"delete "_s + key;
    case OpKind::List:
        break;
    }
    return u"list"_s;
}

QString requestText(const Operation& operation)
{
    QString text = u"op %1: %2"_s.arg(operation.id).arg(requestLabel(operation));
    if (operation.kind == OpKind::Write)
        text += u" = "_s + valueText(operation.value);
    if (operation.condition.kind != ConditionKind::None)
        text += operation.condition.kind == ConditionKind::Absent ? u", if absent"_s : u", if unchanged"_s;
    if (operation.replacesAll)
        text += u", replacing every version"_s;
    if (operation.basedOn)
        text += u", having seen the answer of op %1"_s.arg(*operation.basedOn);
    if (operation.quorum > 0)
        text += (operation.isWriting() ? u"; W=%1"_s : u"; R=%1"_s).arg(operation.quorum);
    if (operation.primaries > 0)
        text += (operation.isWriting() ? u", PW=%1"_s : u", PR=%1"_s).arg(operation.primaries);
    return operation.isFinal ? text + u"; a final check"_s : text;
}

} // namespace

QString nodeNameOf(NodeId id)
{
    constexpr int mostNodes = 64;
    for (int node = 0; node < mostNodes; ++node) {
        if (nodeIdOf(node) == id)
            return nodeName(node);
    }
    return id.toString();
}

QString valueText(const QByteArray& value)
{
    constexpr qsizetype enough = 24;
    QByteArray text = value.left(enough);
    while (text.endsWith('.'))
        text.chop(1);
    return value.isEmpty() ? u"(empty)"_s : QString::fromLatin1(text.mid(text.indexOf('=') + 1));
}

QString Narrator::dotText(int node, Label dot)
{
    QString& name = m_actorNames[dot.first];
    if (name.isEmpty())
        name = nodeName(node) + QString(m_actorCounts[node]++, QChar(0x2032));
    return name + u':' + QString::number(dot.second);
}

// "w2 (n1:2), tombstone (n4:1); seen n1:2 n4:1"
QString Narrator::setText(int node, const SiblingSet& set)
{
    QStringList siblings;
    for (const Sibling& sibling : set.siblings())
        siblings << u"%1 (%2)"_s.arg(sibling.tombstone ? u"tombstone"_s : valueText(sibling.value),
                                     dotText(node, {sibling.dot.actor.value, sibling.dot.counter}));
    QStringList seen;
    for (const VersionVector::Entry& entry : set.context().entries())
        seen << dotText(node, {entry.actor.value, entry.counter});
    seen.sort();
    const QString held = siblings.isEmpty() ? u"nothing"_s : siblings.join(u", "_s);
    return seen.isEmpty() ? held : u"%1; seen %2"_s.arg(held, seen.join(u' '));
}

QString Narrator::holdings(int node, const std::vector<Copy>& copies)
{
    QStringList parts;
    for (const Copy& copy : copies) {
        if (copy.node == node)
            parts << (copy.isHint ? u"a hint for %1: "_s.arg(nodeNameOf(copy.owner)) : QString()) +
                         setText(node, copy.set);
    }
    return parts.join(u" · "_s);
}

QString Narrator::answerText(const Operation& operation)
{
    if (!operation.answered())
        return (operation.outcome == Outcome::MayExist ? u"failed, but may exist: "_s : u"failed: "_s) +
               operation.error;
    if (operation.kind == OpKind::List)
        return u"%1 keys"_s.arg(operation.listed.size());
    QStringList siblings;
    for (const Seen& seen : operation.answer)
        siblings << u"%1 (%2)"_s.arg(seen.tombstone ? u"tombstone"_s : valueText(seen.value),
                                     dotText(operation.node, seen.dot));
    QStringList holders;
    for (const Holder& holder : operation.holders)
        holders << nodeName(holder.node) + (holder.isFallback ? u" (fallback)"_s : QString());
    const QString found = siblings.isEmpty() ? u"absent"_s : siblings.join(u", "_s);
    if (holders.isEmpty())
        return found;
    return (operation.isWriting() ? u"acknowledged by %2: %1"_s : u"%1, from %2"_s)
        .arg(found, holders.join(u", "_s));
}

recording::Event Narrator::operation(const Operation& operation)
{
    recording::Event event{.node = nodeName(operation.node)};
    std::optional<int> slot;
    if (!operation.key.isEmpty()) {
        event.keys = {QString::fromUtf8(operation.key)};
        slot = slotOf(Partitioner::Md5, keyOf(operation.key)).value;
    }
    if (operation.outcome == Outcome::Running) {
        event.detail = recording::Request{operation.id, slot};
        event.label = requestLabel(operation);
        event.text = requestText(operation);
        return event;
    }
    const bool isOk = operation.answered();
    event.detail =
        recording::Answer{operation.id, isOk ? recording::Outcome::Ok : recording::Outcome::Failed};
    event.label = !isOk ? u"failed"_s : operation.isAbsent() ? u"absent"_s : u"ok"_s;
    event.text =
        u"op %1, %2: %3"_s.arg(QString::number(operation.id), requestLabel(operation), answerText(operation));
    return event;
}

// A violation names its key and its operations only in its text, and by the moment at which it is visible.
recording::Event Narrator::objection(const Violation& violation, const History& history) const
{
    static const QRegularExpression keyPattern(uR"(\bk\d+\b)"_s);
    static const QRegularExpression operationPattern(uR"((?<!answer of )\bop (\d+))"_s);
    static const QRegularExpression valuePattern(uR"(\bk\d+=(w\d+)(?:\.{2,}(?: \(\d+ bytes\))?)?)"_s);
    static const QRegularExpression answerPattern(uR"( \{[^}]*\}$)"_s); // its event shows the siblings
    QString text = QString(violation.what).remove(answerPattern).replace(valuePattern, uR"(\1)"_s);
    for (const auto& [actor, name] : m_actorNames)
        text.replace(ActorId{actor}.toString(), name);
    recording::Objection objection{
        .rule = violation.rule,
        .promise = QString::fromLatin1(promises.at(static_cast<size_t>(violation.rule - 1))),
        .requests = {}};
    QString key = keyPattern.match(violation.what).captured();
    for (const QRegularExpressionMatch& match : operationPattern.globalMatch(violation.what))
        objection.requests.append(match.captured(1).toInt());
    for (const Operation& operation : history.operations()) {
        const bool showsIt = operation.ended.step == violation.at.step &&
                             operation.ended.time == violation.at.time &&
                             !objection.requests.contains(operation.id);
        if (!showsIt)
            continue;
        objection.requests.append(operation.id);
        text = u"In the answer of op %1 (%2), %3"_s.arg(QString::number(operation.id),
                                                        requestLabel(operation), text);
        if (!operation.key.isEmpty())
            key = QString::fromUtf8(operation.key);
    }
    return {.detail = objection, .keys = key.isEmpty() ? QStringList() : QStringList{key}, .text = text};
}

} // namespace ringmaster::sim
