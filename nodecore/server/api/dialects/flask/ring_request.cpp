// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/flask/ring_request.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/server/http/fields.h"
#include "nodecore/server/http/query.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

namespace ringmaster {

namespace {

constexpr qsizetype mostNodesInRing = 4096;

std::unexpected<Error> ringNotUnderstood(const QString& problem)
{
    return failure(ErrorCode::Malformed, problem + QStringLiteral(" The ring stays as it is."));
}

Result<Member> memberAt(const QString& httpAddress, const MembersView& view)
{
    for (const MemberView& each : view.members) {
        if (each.member.httpAddress == httpAddress && each.member.state != MemberState::Removed)
            return each.member;
    }
    return failure(ErrorCode::Absent,
                   QStringLiteral("No member has the HTTP address \"%1\". Start the node with --standby and "
                                  "--join first. GET /api/v1/members lists the members.")
                       .arg(httpAddress.left(Member::maxAddressBytes)));
}

Result<Slot> slotAtPosition(std::optional<qint64> position, Partitioner partitioner)
{
    const std::optional<Slot> slot = position && *position >= 0
                                         ? slotOfHandPlacedToken(partitioner, static_cast<quint64>(*position))
                                         : std::nullopt;
    if (slot)
        return *slot;
    return ringNotUnderstood(QStringLiteral("A position is a whole number from 0 to %1.")
                                 .arg(partitioner == Partitioner::Md5Mod10000 ? 9999 : lastSlot.value));
}

// What "nodes" says: each node with its tokens.
using NamedTokens = std::map<QString, std::vector<Slot>>;

Result<NamedTokens> namedTokensIn(const QByteArray& json, Partitioner partitioner)
{
    const auto object = bodyObject(json);
    if (!object)
        return ringNotUnderstood(QStringLiteral("\"data\" is no JSON object: %1.").arg(object.error()));
    JsonReader reader(*object, JsonSource::Request);
    const QJsonArray nodes = reader.array(QLatin1StringView("nodes")).value_or(QJsonArray());
    if (nodes.isEmpty() || nodes.size() > mostNodesInRing)
        reader.fail(QStringLiteral("\"nodes\" has to list 1 to %1 nodes").arg(mostNodesInRing));
    if (const auto problem = reader.problem())
        return ringNotUnderstood(*problem + QLatin1Char('.'));
    NamedTokens named;
    std::set<Slot> taken;
    for (const QJsonValue& value : nodes) {
        JsonReader node(value.toObject(), JsonSource::Request, QStringLiteral("in \"nodes\""));
        const auto address = node.text(QLatin1StringView("ip"));
        const auto position = node.number(QLatin1StringView("key"), 0, lastSlot.value);
        if (!address || !position || std::trunc(*position) != *position)
            node.fail(QStringLiteral("Each of \"nodes\" needs an \"ip\" and a whole number as its \"key\""));
        if (const auto problem = node.problem())
            return ringNotUnderstood(*problem + QLatin1Char('.'));
        const Result<Slot> slot = slotAtPosition(static_cast<qint64>(*position), partitioner);
        if (!slot)
            return std::unexpected(slot.error());
        if (!taken.insert(*slot).second)
            return ringNotUnderstood(QStringLiteral("Position %1 is listed twice.").arg(*position));
        named[*address].push_back(*slot);
    }
    return named;
}

using TokenOwners = std::map<Slot, NodeId>;

// A member can take only free positions, and can leave only if another member stays.
bool isFeasible(const RingStep& step, const TokenOwners& owners)
{
    if (step.kind == RingStep::Kind::Leave)
        return std::any_of(owners.begin(), owners.end(),
                           [&step](const auto& token) { return token.second != step.member; });
    return std::all_of(step.tokens.begin(), step.tokens.end(), [&](Slot slot) {
        const auto token = owners.find(slot);
        return token == owners.end() || token->second == step.member;
    });
}

// Keeps the order of the steps, except that a step waits until it is feasible.
Result<std::vector<RingStep>> inFeasibleOrder(std::vector<RingStep> steps, const MembersView& view)
{
    TokenOwners owners;
    for (const MemberView& each : view.members) {
        for (const Slot slot : each.member.tokens)
            owners[slot] = each.member.id;
    }
    for (auto next = steps.begin(); next != steps.end(); ++next) {
        const auto feasible = std::find_if(
            next, steps.end(), [&owners](const RingStep& step) { return isFeasible(step, owners); });
        if (feasible == steps.end())
            return ringNotUnderstood(
                QStringLiteral("%1 needs a position that its owner cannot give up first. Move the owner to a "
                               "free position, then set the ring again.")
                    .arg(next->httpAddress));
        std::rotate(next, feasible, feasible + 1);
        std::erase_if(owners, [&next](const auto& token) { return token.second == next->member; });
        for (const Slot slot : next->tokens)
            owners[slot] = next->member;
    }
    return steps;
}

} // namespace

Result<RingStep> parseAddNode(QByteArrayView place, const RingScene& scene)
{
    const qsizetype slash = place.indexOf('/');
    const std::optional<QByteArray> address =
        slash < 0 ? std::nullopt : percentDecoded(place.sliced(slash + 1));
    if (!address)
        return ringNotUnderstood(QStringLiteral("The path has to be /add_node/POSITION/ip:port."));
    const Result<Slot> slot = slotAtPosition(saturatedNumber(place.first(slash)), scene.partitioner);
    if (!slot)
        return std::unexpected(slot.error());
    const Result<Member> member = memberAt(QString::fromUtf8(*address), scene.members);
    if (!member)
        return std::unexpected(member.error());
    return RingStep{RingStep::Kind::Join, member->id, member->httpAddress, {*slot}};
}

Result<RingStep> parseRemoveNode(QByteArrayView encoded, const RingScene& scene)
{
    const std::optional<QByteArray> address = percentDecoded(encoded);
    const Result<Member> member = memberAt(QString::fromUtf8(address.value_or(QByteArray())), scene.members);
    if (!member)
        return std::unexpected(member.error());
    return RingStep{RingStep::Kind::Leave, member->id, member->httpAddress, {}};
}

Result<std::vector<RingStep>> parseWholeRing(const QByteArray& json, const RingScene& scene)
{
    Result<NamedTokens> named = namedTokensIn(json, scene.partitioner);
    if (!named)
        return std::unexpected(named.error());
    std::vector<RingStep> steps;
    for (auto& [address, tokens] : *named) {
        const Result<Member> member = memberAt(address, scene.members);
        if (!member)
            return std::unexpected(member.error());
        std::sort(tokens.begin(), tokens.end());
        const auto kind = member->tokens.empty() ? RingStep::Kind::Join : RingStep::Kind::Move;
        if (member->tokens != tokens)
            steps.push_back({kind, member->id, address, std::move(tokens)});
    }
    for (const MemberView& each : scene.members.members) {
        const Member& member = each.member;
        if (!member.tokens.empty() && !named->contains(member.httpAddress))
            steps.push_back({RingStep::Kind::Leave, member.id, member.httpAddress, {}});
    }
    return inFeasibleOrder(std::move(steps), scene.members);
}

} // namespace ringmaster
