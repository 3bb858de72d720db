// SPDX-License-Identifier: GPL-3.0-or-later
// The functions of client_json.h for changes of the ring.
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/json_reader.h"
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
    JsonReader reader(object, JsonSource::Answer);
    return {reader.smallIntegerOr(field::tokens, 0), reader.smallIntegerOr(field::primarySlots, 0),
            reader.smallIntegerOr(field::replicaSlots, 0)};
}

QList<Slot> tokensFrom(JsonReader& from)
{
    QList<Slot> tokens;
    const QJsonArray array = from.object().value(field::slots).toArray();
    if (array.size() > slotCount)
        from.reject(field::slots);
    for (qsizetype i = 0; i < array.size() && !from.failed(); ++i) {
        const int slot = array.at(i).toInt(-1);
        if (slot < 0 || slot >= slotCount)
            from.reject(field::slots);
        tokens.append(Slot{static_cast<quint16>(slot)});
    }
    return tokens;
}

ClientPlan::Node nodeFrom(JsonReader& from)
{
    return {from.requiredText(field::node, maxNameLength), loadFrom(from.child(field::before)),
            loadFrom(from.child(field::after)), tokensFrom(from)};
}

ClientPlan::Flow flowFrom(JsonReader& from)
{
    return {from.requiredText(field::from, maxNameLength), from.requiredText(field::to, maxNameLength),
            from.smallIntegerOr(field::slots, 0), from.integerOr(field::objects, 0),
            from.integerOr(field::bytes, 0)};
}

ClientProgress::Changing changingFrom(JsonReader& from)
{
    ClientProgress::Changing changing;
    changing.node = from.requiredText(field::node, maxNameLength);
    changing.kind = from.requiredWord<ChangeWish::Kind>(field::kind);
    changing.state = from.word<MemberState>(field::state);
    changing.tokens = from.smallIntegerOr(field::tokens, 0);
    if (from.has(field::targetTokens))
        changing.targetTokens = from.smallIntegerOr(field::targetTokens, 0);
    changing.replaces = from.textOr(field::replaces, maxNameLength, {});
    return changing;
}

QStringList namesIn(JsonReader& reader, const QJsonObject& object, QLatin1StringView field)
{
    QStringList names;
    const QJsonArray array = object.value(field).toArray();
    if (array.size() > maxNodes)
        reader.reject(field);
    for (qsizetype i = 0; i < array.size() && !reader.failed(); ++i)
        names.append(array.at(i).toString().left(maxNameLength));
    return names;
}

ClientTransfer::Moved movedFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    return {reader.integerOr(field::keys, 0), reader.integerOr(field::bytes, 0)};
}

ClientTransfer transferFrom(JsonReader& from)
{
    ClientTransfer transfer;
    transfer.peer = from.requiredText(field::peer, maxNameLength);
    transfer.taken = movedFrom(from.child(field::taken));
    transfer.given = movedFrom(from.child(field::given));
    transfer.keysLeft = from.integerOr(field::keysLeft, 0);
    transfer.keysPerSecond = from.integerOr(field::keysPerSecond, 0);
    transfer.bytesPerSecond = from.integerOr(field::bytesPerSecond, 0);
    if (from.has(field::timeLeftMs))
        transfer.timeLeftMs = from.numberOr(field::timeLeftMs, 0);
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
    JsonReader reader(object, JsonSource::Answer);
    ClientPlan plan;
    plan.digestBefore = reader.requiredText(field::digestBefore, 64);
    plan.digestAfter = reader.requiredText(field::digestAfter, 64);
    reader.each(field::nodes, maxNodes, [&](JsonReader& one) { plan.nodes.append(nodeFrom(one)); });
    reader.each(field::flows, maxFlows, [&](JsonReader& one) { plan.flows.append(flowFrom(one)); });
    plan.silent = namesIn(reader, object, field::silent);
    plan.estimateMs = reader.numberOr(field::estimateMs, 0);
    JsonReader risk(reader.child(field::risk), JsonSource::Answer, field::risk);
    plan.waitsFor = namesIn(risk, object.value(field::risk).toObject(), field::waitsFor);
    plan.slotsAtRisk = risk.smallIntegerOr(field::slots, 0);
    plan.consequence = risk.textOr(field::consequence, 65536, {});
    plan.risk = risk.textOr(field::why, 65536, {});
    plan.caution = risk.textOr(field::caution, 65536, {});
    if (reader.failed() || risk.failed())
        return std::unexpected(reader.failed() ? *reader.problem() : *risk.problem());
    return plan;
}

Parsed<ClientProgress> transfersFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientProgress progress;
    progress.node = reader.requiredText(field::node, maxNameLength);
    reader.each(field::transfers, maxNodes,
                [&](JsonReader& one) { progress.transfers.append(transferFrom(one)); });
    if (const auto& problem = reader.problem())
        return std::unexpected(*problem);
    return progress;
}

Parsed<ClientProgress> progressFrom(const QJsonObject& object)
{
    JsonReader reader(object, JsonSource::Answer);
    ClientProgress progress;
    progress.node = reader.requiredText(field::node, maxNameLength);
    progress.state = reader.requiredWord<MemberState>(field::state);
    progress.replaces = reader.textOr(field::replaces, maxNameLength, {});
    progress.waitsBecause = reader.textOr(field::waitsBecause, maxWordsLength, {});
    progress.changing = reader.flagOr(field::changing, false);
    progress.digest = reader.textOr(field::digest, 64, {});
    progress.nextDigest = reader.textOr(field::nextDigest, 64, {});
    progress.agreed = reader.flagOr(field::agreed, false);
    reader.each(field::members, maxNodes,
                [&](JsonReader& one) { progress.members.append(changingFrom(one)); });
    JsonReader incoming(reader.child(field::incoming), JsonSource::Answer, field::incoming);
    progress.incomingSlots = incoming.smallIntegerOr(field::slots, 0);
    progress.incomingObjects = incoming.integerOr(field::objects, 0);
    progress.caughtUp = incoming.flagOr(field::caughtUp, true);
    reader.each(field::transfers, maxNodes,
                [&](JsonReader& one) { progress.transfers.append(transferFrom(one)); });
    if (reader.failed() || incoming.failed())
        return std::unexpected(reader.failed() ? *reader.problem() : *incoming.problem());
    return progress;
}

} // namespace ringmaster
