// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/script_clients.h"

#include <algorithm>

namespace ringmaster::scenario {

namespace {

constexpr int requestTimeoutMs = 15'000;

ClientOptions optionsFor(const Statement& statement, const RunKey& key)
{
    ClientOptions options;
    options.trace = true; // also on a busy node
    options.quorum = statement.request.quorum;
    options.sloppy = !statement.request.isStrict && !key.isStrict();
    options.timeoutMs = requestTimeoutMs;
    options.returnSiblings = false; // so a writer's context covers only what it has read or written
    return options;
}

QByteArray contextFor(const RequestTerms& terms, const ClientValue& last)
{
    if (terms.ifAbsent)
        return {};
    if (!terms.over)
        return last.context;
    const auto sibling = std::ranges::find(last.siblings, terms.over, &ClientSibling::value);
    return sibling == last.siblings.end() ? QByteArray()
           : last.siblings.size() == 1    ? last.context
                                          : sibling->context;
}

crdt::Update updateFor(const Statement& statement, KeyKind kind)
{
    using Change = crdt::Change;
    crdt::Update update{.type = kind == KeyKind::Counter ? crdt::Type::Counter
                                : kind == KeyKind::Set   ? crdt::Type::Set
                                                         : crdt::Type::Map};
    QByteArrayList names = statement.values;
    if (statement.verb == Verb::Add || statement.verb == Verb::AddToField) {
        const auto amount = static_cast<qint64>(statement.number);
        update.changes = {{Change::Verb::Increment, {.name = names.value(0), .number = amount}}};
    } else if (statement.verb == Verb::SetField) {
        update.changes = {{Change::Verb::Put, {.name = names.first(), .bytes = names.last()}}};
    } else {
        std::ranges::sort(names);
        names.erase(std::unique(names.begin(), names.end()), names.end());
        for (const QByteArray& name : std::as_const(names))
            update.changes.push_back(
                {statement.verb == Verb::AddMembers ? Change::Verb::Put : Change::Verb::Remove,
                 {.name = name}});
    }
    return update;
}

} // namespace

void ScriptClients::send(NodeClient& node, const Statement& statement, const RunKey& key,
                         const ClientCallback<ClientValue>& done)
{
    const std::pair id(key.name, statement.request.client);
    // Only the holder of a lock has its context, so nobody frees another's lock.
    const bool keepsContext = key.kind == KeyKind::Lock ? !isRead(statement.verb) : !key.mergesItself();
    const auto take = [this, id, keepsContext, done](const ClientResult<ClientValue>& answer) {
        if (answer && keepsContext)
            m_answers.insert(id, *answer);
        done(answer);
    };
    ClientOptions options = optionsFor(statement, key);
    if (isRead(statement.verb))
        return node.get(key.stored, options, this, take);
    if (!m_written.contains(key.stored))
        m_written.append(key.stored);
    const QByteArray context = contextFor(statement.request, m_answers.value(id));
    options.ifAbsent = statement.request.ifAbsent;
    switch (statement.verb) {
    case Verb::Put:
    case Verb::PutNewest:
        m_values[key.stored.bytes()].append(statement.values.first());
        return node.put(key.stored, {.bytes = statement.values.first()}, context, options, this, take);
    case Verb::Delete:
        options.overwrites = key.mergesItself();
        return node.remove(key.stored, context, options, this, take);
    case Verb::Lock:
        options.ifAbsent = true;
        return node.put(key.stored, {.bytes = statement.request.client.toUtf8()}, {}, options, this, take);
    case Verb::Unlock:
        options.ifAbsent = context.isEmpty();
        return node.remove(key.stored, context, options, this, take);
    default:
        return node.update(key.stored, updateFor(statement, key.kind), {}, options, this, take);
    }
}

std::optional<QByteArray> ScriptClients::contextToDelete(const Key& key, const ClientValue& read) const
{
    const QByteArrayList put = m_values.value(key.bytes());
    const auto isOwn = [&](const ClientSibling& sibling) {
        return put.isEmpty() || put.contains(sibling.value);
    };
    QList<ClientSibling> living = read.siblings;
    living.removeIf([](const ClientSibling& sibling) { return sibling.deleted; });
    const auto own = std::ranges::find_if(living, isOwn);
    if (own == living.end())
        return std::nullopt;
    return std::ranges::all_of(living, isOwn) ? read.context : own->context;
}

} // namespace ringmaster::scenario
