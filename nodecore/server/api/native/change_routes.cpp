// SPDX-License-Identifier: GPL-3.0-or-later
// Routes for planning and making changes of the ring.
#include "nodecore/engine/ring/reach/what_if.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/reach_words.h"
#include "nodecore/protocol/words/strict_words.h"
#include "nodecore/server/api/change_body.h"
#include "nodecore/server/api/change_json.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/node_json.h"

namespace ringmaster {

namespace {

struct ChangePorts {
    RingChangeService& changes;
    const ClusterSight& cluster;
};

// The answer says that the change was accepted; its progress shows what happens then.
void answerAct(const HttpReply& reply, const Result<void>& done, const NodeNames& names, QByteArrayView act)
{
    if (!done)
        return reply.fail(done.error());
    replyWithObject(reply, [&](JsonWriter& json) {
        json.textField(field::node, names.config().name);
        json.textField("begun", act);
    });
}

// Returns the member with this name or id. Prefers present members to those that are gone for good.
std::optional<NodeId> memberCalled(const QString& name, const ClusterSight& cluster)
{
    std::optional<NodeId> found;
    const MembersView view = cluster.members();
    for (const MemberView& each : view.members) {
        const Member& member = each.member;
        if ((member.name == name || member.id.toString() == name) &&
            (!found || member.state != MemberState::Removed))
            found = member.id;
    }
    return found;
}

Error unknownMember(const QString& name)
{
    return {ErrorCode::Absent,
            QStringLiteral("There is no member %1. GET /api/v1/members lists them.").arg(name)};
}

void planChange(const ChangePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const auto wishes = parsePlanBody(request.http.body, ports.cluster.config().partitioner);
    if (!wishes)
        return reply.fail(wishes.error());
    ports.changes.plan(*wishes, [reply](const Result<CountedPlan>& plan) {
        if (!plan)
            return reply.fail(plan.error());
        if (!reply.isAwaited())
            return;
        replyWithAnswer(reply, planAnswer(*plan));
    });
}

// Returns Absent if there is no member with one of the names, which are separated by commas.
Result<std::vector<NodeId>> membersCalled(const QByteArray& names, const ClusterSight& cluster)
{
    std::vector<NodeId> found;
    for (const QString& name : QString::fromUtf8(names).split(QLatin1Char(','), Qt::SkipEmptyParts)) {
        const auto member = memberCalled(name, cluster);
        if (!member)
            return std::unexpected(unknownMember(name));
        found.push_back(*member);
    }
    return found;
}

void writeOutcome(JsonWriter& json, const LossOutcome& outcome, const Availability& availability)
{
    writeReplication(json, outcome.replication);
    json.integerField(field::unreadableSlots, outcome.losses.unreadable);
    json.integerField(field::unwritableSlots, outcome.losses.unwritable);
    json.integerField(field::strictlyUnreadableSlots, outcome.losses.strictlyUnreadable);
    json.integerField(field::strictlyUnwritableSlots, outcome.losses.strictlyUnwritable);
    json.integerField(reach_word::unlistableSlots, outcome.losses.unlistable);
    if (availability.strictSlots) {
        json.integerField(reach_word::strictKeysUnreadableSlots, outcome.losses.strictKeysUnreadable);
        json.integerField(reach_word::strictKeysUnwritableSlots, outcome.losses.strictKeysUnwritable);
    }
    json.arrayField(field::slotsByCopies, outcome.slotsByCopies, [&](int slots) { json.integer(slots); });
}

QLatin1StringView wordOfEffect(NextLoss::Effect effect)
{
    switch (effect) {
    case NextLoss::Effect::StopsReads:
        return QLatin1StringView("reads");
    case NextLoss::Effect::StopsWrites:
        return QLatin1StringView("writes");
    case NextLoss::Effect::StopsStrictKeys:
        break;
    }
    return QLatin1StringView("strict_keys");
}

void writeNextLoss(JsonWriter& json, const NextLoss& next)
{
    json.integerField("size", next.members);
    json.booleanField("any", next.isAny);
    json.objectsField("groups", next.groups, [&](const NextLoss::Group& group) {
        json.arrayField(field::nodes, group.members, [&](const QString& name) { json.text(name); });
        json.integerField(field::slots, group.slots);
        json.textField(reach_word::stops, wordOfEffect(group.effect));
    });
    json.integerField("group_count", next.groupCount);
    json.textField(field::why, next.sentence);
}

void writeForecast(JsonWriter& json, const LossForecast& forecast)
{
    json.textField(field::availability, forecast.availability.sentence);
    if (const std::optional<int> served = forecast.availability.strictSlots)
        json.integerField(strict_word::slotsServed, *served);
    json.objectsField(field::outcomes, forecast.outcomes, [&](const LossOutcome& outcome) {
        writeOutcome(json, outcome, forecast.availability);
    });
    json.objectField(field::nextLoss, [&] { writeNextLoss(json, forecast.next); });
}

void showWhatIf(const ChangePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const auto lost = membersCalled(request.parameters.bytes(parameter::lose), ports.cluster);
    if (!lost)
        return reply.fail(lost.error());
    const WhatIf whatIf(ports.cluster.ring(), ports.cluster.reach(), ports.cluster.rings().replication());
    const LossForecast forecast = whatIf.without(*lost);
    if (forecast.availability.level == Availability::Level::Unknown)
        return reply.fail(HttpRefusal{ErrorWord::Unavailable, forecast.availability.sentence});
    replyWithObject(reply, [&](JsonWriter& json) {
        json.arrayField(field::lost, *lost, [&](NodeId member) { json.text(ports.cluster.nameOf(member)); });
        writeForecast(json, forecast);
    });
}

void showProgress(const ChangePorts& ports, ApiRequest&, const HttpReply& reply)
{
    replyWithAnswer(reply, progressAnswer(ports.cluster));
}

void joinRing(const ChangePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    auto body = parseJoinBody(request.http.body, ports.cluster.config().partitioner);
    if (!body)
        return reply.fail(body.error());
    answerAct(reply, ports.changes.join(std::move(body->tokens), body->force), ports.cluster, "join");
}

void leaveRing(const ChangePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const auto force = parseForceBody(request.http.body);
    if (!force)
        return reply.fail(force.error());
    answerAct(reply, ports.changes.leave(*force), ports.cluster, "leave");
}

void moveOnRing(const ChangePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    auto tokens = parseTokensBody(request.http.body, ports.cluster.config().partitioner);
    if (!tokens)
        return reply.fail(tokens.error());
    answerAct(reply, ports.changes.move(std::move(*tokens)), ports.cluster, "move");
}

void changeSettings(const ChangePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const auto body = parseSettingsBody(request.http.body);
    if (!body)
        return reply.fail(body.error());
    answerAct(reply, ports.changes.changeSettings(body->replication, body->force), ports.cluster, "settings");
}

void cancelChange(const ChangePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const auto name = parseOptionalMemberBody(request.http.body);
    if (!name)
        return reply.fail(name.error());
    const auto member = *name ? memberCalled(**name, ports.cluster) : ports.cluster.id();
    if (!member)
        return reply.fail(unknownMember(**name));
    answerAct(reply,
              *member == ports.cluster.id() ? ports.changes.cancel() : ports.changes.cancelRemoval(*member),
              ports.cluster, "cancel");
}

void removeMember(const ChangePorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const auto body = parseRemoveBody(request.http.body);
    if (!body)
        return reply.fail(body.error());
    const auto member = memberCalled(body->member, ports.cluster);
    if (!member)
        return reply.fail(unknownMember(body->member));
    answerAct(reply,
              body->isLost ? ports.changes.writeOff(*member) : ports.changes.remove(*member, body->force),
              ports.cluster, "remove");
}

} // namespace

Routes changeRoutes(RingChangeService& changes, const ClusterSight& cluster)
{
    const ChangePorts ports{changes, cluster};
    const auto act = [&ports](const char* path,
                              void (*handle)(const ChangePorts&, ApiRequest&, const HttpReply&)) {
        return audited(RouteAudit::WithBody,
                       {HttpMethod::Post, path, Permission::Administer, handledBy(handle, ports)});
    };
    return {
        {HttpMethod::Get, route::progress.data(), Permission::Read, handledBy(showProgress, ports)},
        {HttpMethod::Get,
         route::whatIf.data(),
         Permission::Read,
         handledBy(showWhatIf, ports),
         {bytesParameter(parameter::lose)}},
        {HttpMethod::Post, route::plan.data(), Permission::Read, handledBy(planChange, ports)},
        act(route::join.data(), joinRing),
        act(route::leave.data(), leaveRing),
        act(route::move.data(), moveOnRing),
        act(route::cancel.data(), cancelChange),
        act(route::settings.data(), changeSettings),
        act(route::remove.data(), removeMember),
    };
}

} // namespace ringmaster
