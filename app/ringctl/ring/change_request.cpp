// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/ring/change_request.h"

#include "nodecore/base/typed_text.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr int lastPosition = 65535;
constexpr int maxTokens = 1024;

Result<QJsonArray> positionsFrom(const QString& text)
{
    QJsonArray positions;
    for (const QString& part : typedList(text)) {
        bool isNumber = false;
        const int position = part.toInt(&isNumber);
        if (!isNumber || position < 0 || position > lastPosition)
            return failure(
                ErrorCode::Malformed,
                u"--at needs positions from 0 to %1, such as 100,40000, not \"%2\"."_s.arg(lastPosition)
                    .arg(part));
        positions.append(position);
    }
    if (positions.isEmpty())
        return failure(ErrorCode::Malformed, u"--at needs at least one position."_s);
    return positions;
}

Result<QJsonObject> replaceWish(const QString& text)
{
    const qsizetype at = text.indexOf(u'=');
    if (at <= 0 || at == text.size() - 1)
        return failure(ErrorCode::Malformed,
                       u"--replace needs OLD=NEW, such as n2=n5, not \"%1\"."_s.arg(text));
    return wishOf({.kind = ChangeWish::Kind::Replace, .node = text.mid(at + 1), .replaces = text.left(at)});
}

} // namespace

Result<ChangeRequest> placedChange(const Invocation& in, ChangeWish::Kind kind, const QString& node)
{
    ChangeRequest change{kind, node};
    if (in.isSet(u"at"_s)) {
        const auto positions = positionsFrom(in.value(u"at"_s));
        if (!positions)
            return std::unexpected(positions.error());
        change.place.insert(field::positions, *positions);
    }
    if (kind == ChangeWish::Kind::Move)
        return change;
    if (in.isSet(u"tokens"_s)) {
        const auto tokens = in.intValue(u"tokens"_s, 1, maxTokens);
        if (!tokens)
            return std::unexpected(tokens.error());
        change.place.insert(field::tokens, *tokens);
    }
    if (in.isSet(u"zone"_s))
        change.place.insert(field::zone, in.value(u"zone"_s));
    if (in.isSet(u"capacity"_s)) {
        const auto capacity = in.realValue(u"capacity"_s, Member::leastCapacity, Member::mostCapacity);
        if (!capacity)
            return std::unexpected(capacity.error());
        change.place.insert(field::capacity, *capacity);
    }
    return change;
}

Result<QJsonArray> wishesFrom(const Invocation& in)
{
    const auto listed = [&in](const QString& option) {
        return typedList(in.options->values(option).join(u','));
    };
    const QStringList joins = listed(u"join"_s);
    const QStringList moves = listed(u"move"_s);
    if (in.isSet(u"at"_s) && joins.size() + moves.size() != 1)
        return failure(ErrorCode::Malformed,
                       u"--at needs exactly one --join or --move: plan the others separately."_s);
    QJsonArray wishes;
    for (const auto& [kind, names] :
         {std::pair{ChangeWish::Kind::Join, joins}, std::pair{ChangeWish::Kind::Move, moves}}) {
        for (const QString& name : names) {
            const auto one = placedChange(in, kind, name);
            if (!one)
                return std::unexpected(one.error());
            wishes.append(wishOf(*one));
        }
    }
    for (const ChangeWish::Kind kind : {ChangeWish::Kind::Leave, ChangeWish::Kind::Remove}) {
        for (const QString& name : listed(textOf(kind)))
            wishes.append(wishOf({kind, name}));
    }
    if (in.isSet(u"at"_s)) // the positions may be those of a member that departs
        wishes.append(wishes.takeAt(0));
    for (const QString& text : listed(u"replace"_s)) {
        const auto one = replaceWish(text);
        if (!one)
            return std::unexpected(one.error());
        wishes.append(*one);
    }
    if (in.isSet(u"rebalance"_s)) // applies after the other changes
        wishes.append(wishOf({ChangeWish::Kind::Rebalance}));
    if (wishes.isEmpty())
        return failure(
            ErrorCode::Malformed,
            u"Give at least one change: --join, --leave, --remove, --move, --replace or --rebalance."_s);
    return wishes;
}

QCommandLineOption atOption()
{
    return {u"at"_s, u"Positions of the node's tokens (see ringnode --token-positions)."_s, u"POS,..."_s};
}

QList<QCommandLineOption> placeOptions()
{
    return {
        atOption(),
        {u"tokens"_s, u"Number of tokens to choose for the node (default 64)."_s, u"T"_s},
        {u"zone"_s, u"Zone of a node that does not run yet."_s, u"ZONE"_s},
        {u"capacity"_s, u"Capacity of a node that does not run yet: 2 takes twice the load of 1."_s, u"C"_s}};
}

} // namespace ringmaster::ctl
