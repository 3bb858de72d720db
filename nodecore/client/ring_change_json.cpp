// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for changes of the ring.
#include "nodecore/client/answer_reader.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/words/field.h"

#include <algorithm>
#include <numeric>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxWordsLength = 2000;
constexpr qsizetype maxNodes = 4096;
constexpr qsizetype maxFlows = 1'000'000;

ClientPlan::Load loadFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    return {reader.smallInteger(field::tokens, 0), reader.smallInteger(field::primarySlots, 0),
            reader.smallInteger(field::replicaSlots, 0)};
}

QList<Slot> tokensFrom(AnswerReader& from)
{
    QList<Slot> tokens;
    const QJsonArray array = from.object().value(field::slots).toArray();
    if (array.size() > slotCount)
        from.fail(field::slots);
    for (qsizetype i = 0; i < array.size() && !from.failed(); ++i) {
        const int slot = array.at(i).toInt(-1);
        if (slot < 0 || slot >= slotCount)
            from.fail(field::slots);
        tokens.append(Slot{static_cast<quint16>(slot)});
    }
    return tokens;
}

ClientPlan::Node nodeFrom(AnswerReader& from)
{
    return {from.requiredText(field::node, maxNameLength), loadFrom(from.child(field::before)),
            loadFrom(from.child(field::after)), tokensFrom(from)};
}

ClientPlan::Flow flowFrom(AnswerReader& from)
{
    return {from.requiredText(field::from, maxNameLength), from.requiredText(field::to, maxNameLength),
            from.smallInteger(field::slots, 0), from.integer(field::objects, 0),
            from.integer(field::bytes, 0)};
}

ClientProgress::Changing changingFrom(AnswerReader& from)
{
    ClientProgress::Changing changing;
    changing.node = from.requiredText(field::node, maxNameLength);
    changing.kind = from.requiredWord<ChangeWish::Kind>(field::kind);
    changing.state = from.word<MemberState>(field::state);
    changing.tokens = from.smallInteger(field::tokens, 0);
    if (from.has(field::targetTokens))
        changing.targetTokens = from.smallInteger(field::targetTokens, 0);
    changing.replaces = from.text(field::replaces, maxNameLength, {});
    return changing;
}

QStringList namesIn(AnswerReader& reader, const QJsonObject& object, QLatin1StringView field)
{
    QStringList names;
    const QJsonArray array = object.value(field).toArray();
    if (array.size() > maxNodes)
        reader.fail(field);
    for (qsizetype i = 0; i < array.size() && !reader.failed(); ++i)
        names.append(array.at(i).toString().left(maxNameLength));
    return names;
}

ClientTransfer::Moved movedFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    return {reader.integer(field::keys, 0), reader.integer(field::bytes, 0)};
}

ClientTransfer transferFrom(AnswerReader& from)
{
    ClientTransfer transfer;
    transfer.peer = from.requiredText(field::peer, maxNameLength);
    transfer.taken = movedFrom(from.child(field::taken));
    transfer.given = movedFrom(from.child(field::given));
    transfer.keysLeft = from.integer(field::keysLeft, 0);
    transfer.keysPerSecond = from.integer(field::keysPerSecond, 0);
    transfer.bytesPerSecond = from.integer(field::bytesPerSecond, 0);
    if (from.has(field::timeLeftMs))
        transfer.timeLeftMs = from.number(field::timeLeftMs, 0);
    return transfer;
}

} // namespace

const ClientPlan::Node* ClientPlan::node(const QString& name) const
{
    const auto found =
        std::find_if(nodes.begin(), nodes.end(), [&](const Node& node) { return node.name == name; });
    return found == nodes.end() ? nullptr : &*found;
}

qint64 ClientPlan::objects() const
{
    return std::accumulate(flows.begin(), flows.end(), qint64{0},
                           [](qint64 sum, const Flow& flow) { return sum + flow.objects; });
}

qint64 ClientPlan::bytes() const
{
    return std::accumulate(flows.begin(), flows.end(), qint64{0},
                           [](qint64 sum, const Flow& flow) { return sum + flow.bytes; });
}

const ClientProgress::Changing* ClientProgress::of(const QString& name) const
{
    const auto found = std::find_if(members.begin(), members.end(),
                                    [&](const Changing& member) { return member.node == name; });
    return found == members.end() ? nullptr : &*found;
}

Parsed<ClientPlan> planFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    ClientPlan plan;
    plan.digestBefore = reader.requiredText(field::digestBefore, 64);
    plan.digestAfter = reader.requiredText(field::digestAfter, 64);
    reader.each(field::nodes, maxNodes, [&](AnswerReader& one) { plan.nodes.append(nodeFrom(one)); });
    reader.each(field::flows, maxFlows, [&](AnswerReader& one) { plan.flows.append(flowFrom(one)); });
    plan.silent = namesIn(reader, object, field::silent);
    plan.estimateMs = reader.number(field::estimateMs, 0);
    AnswerReader risk(reader.child(field::risk), field::risk);
    plan.waitsFor = namesIn(risk, object.value(field::risk).toObject(), field::waitsFor);
    plan.slotsAtRisk = risk.smallInteger(field::slots, 0);
    plan.consequence = risk.text(field::consequence, 65536, {});
    plan.risk = risk.text(field::why, 65536, {});
    plan.caution = risk.text(field::caution, 65536, {});
    if (reader.failed() || risk.failed())
        return tl::make_unexpected(reader.failed() ? reader.problem() : risk.problem());
    return plan;
}

Parsed<ClientProgress> progressFrom(const QJsonObject& object)
{
    AnswerReader reader(object, {});
    ClientProgress progress;
    progress.node = reader.requiredText(field::node, maxNameLength);
    progress.state = reader.requiredWord<MemberState>(field::state);
    progress.replaces = reader.text(field::replaces, maxNameLength, {});
    progress.waitsBecause = reader.text(field::waitsBecause, maxWordsLength, {});
    progress.changing = reader.boolean(field::changing, false);
    progress.digest = reader.text(field::digest, 64, {});
    progress.nextDigest = reader.text(field::nextDigest, 64, {});
    progress.agreed = reader.boolean(field::agreed, false);
    reader.each(field::members, maxNodes,
                [&](AnswerReader& one) { progress.members.append(changingFrom(one)); });
    AnswerReader incoming(reader.child(field::incoming), field::incoming);
    progress.incomingSlots = incoming.smallInteger(field::slots, 0);
    progress.incomingObjects = incoming.integer(field::objects, 0);
    progress.caughtUp = incoming.boolean(field::caughtUp, true);
    reader.each(field::transfers, maxNodes,
                [&](AnswerReader& one) { progress.transfers.append(transferFrom(one)); });
    if (reader.failed() || incoming.failed())
        return tl::make_unexpected(reader.failed() ? reader.problem() : incoming.problem());
    return progress;
}

} // namespace ringmaster
