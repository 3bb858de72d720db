// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/changes/change_request.h"

#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

namespace {

void addTokens(QJsonObject& to, const QList<Slot>& tokens)
{
    QJsonArray numbers;
    for (const Slot token : tokens)
        numbers.append(token.value);
    if (!numbers.isEmpty())
        to.insert(field::slots, numbers);
}

void addReplication(QJsonObject& to, const ReplicationWish& wish)
{
    for (const auto& [name, value] : {std::pair{field::replicas, wish.replicas},
                                      {field::readQuorum, wish.readQuorum},
                                      {field::writeQuorum, wish.writeQuorum}}) {
        if (value)
            to.insert(name, *value);
    }
}

} // namespace

QJsonObject wishOf(const ChangeRequest& change)
{
    QJsonObject wish = change.place;
    wish.insert(field::kind, textOf(change.kind));
    if (change.kind != ChangeWish::Kind::Settings && change.kind != ChangeWish::Kind::Rebalance)
        wish.insert(field::node, change.node);
    if (change.kind == ChangeWish::Kind::Replace)
        wish.insert(field::replaces, change.replaces);
    addTokens(wish, change.tokens);
    addReplication(wish, change.replication);
    return wish;
}

QJsonObject bodyOf(const ChangeRequest& change, const QList<Slot>& planned)
{
    QJsonObject body;
    if (change.kind == ChangeWish::Kind::Remove)
        body.insert(field::node, change.node);
    if (change.kind == ChangeWish::Kind::Join || change.kind == ChangeWish::Kind::Move)
        addTokens(body, planned);
    addReplication(body, change.replication);
    return body;
}

QLatin1StringView pathOf(const ChangeRequest& change)
{
    switch (change.kind) {
    case ChangeWish::Kind::Leave:
        return route::leave;
    case ChangeWish::Kind::Remove:
        return route::remove;
    case ChangeWish::Kind::Move:
        return route::move;
    case ChangeWish::Kind::Settings:
        return route::settings;
    default:
        return route::join;
    }
}

MemberState endStateOf(const ChangeRequest& change)
{
    switch (change.kind) {
    case ChangeWish::Kind::Leave:
        return MemberState::Left;
    case ChangeWish::Kind::Remove:
        return MemberState::Removed;
    default:
        return MemberState::Ready;
    }
}

} // namespace ringmaster
