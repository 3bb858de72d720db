// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/key_table.h"

#include "nodecore/lab/scenario/cluster_port.h"
#include "nodecore/lab/scenario/grammar.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

QList<ScriptKey> undeclaredKeys()
{
    return {{"cart", KeyKind::Plain}, {"likes", KeyKind::Counter}, {"lock", KeyKind::Lock}};
}

// Empty if the verb is about no key.
QList<KeyKind> kindsFor(Verb verb)
{
    using enum KeyKind;
    switch (verb) {
    case Verb::Put:
        return {Plain, Strict};
    case Verb::PutNewest:
    case Verb::ShowVersions:
        return {Plain};
    case Verb::Lock:
    case Verb::Unlock:
        return {Lock};
    case Verb::Add:
    case Verb::GetCounter:
    case Verb::Counts:
        return {Counter};
    case Verb::AddMembers:
        return {Set};
    case Verb::RemoveItems:
        return {Set, Map};
    case Verb::SetField:
    case Verb::AddToField:
        return {Map};
    case Verb::Delete:
        return {Plain, Strict, Counter, Set, Map};
    case Verb::Get:
    case Verb::Holds:
    case Verb::HoldsNoValue:
    case Verb::HoldsTombstone:
    case Verb::ShowHash:
    case Verb::ShowTokens:
    case Verb::ShowNodes:
    case Verb::ShowTrees:
        return {Plain, Strict, Lock, Counter, Set, Map};
    default:
        return {};
    }
}

QString nameInError(const ScriptKey& key)
{
    return u"'%1'"_s.arg(QString::fromUtf8(key.name));
}

// The name of a strict key is a strict prefix of the temporary cluster.
bool makesStrict(const ScriptKey& key, const ScriptKey& other)
{
    return key.isStrict() && !other.isStrict() && other.name.startsWith(key.name);
}

} // namespace

QString KeyTable::declare(const ScriptKey& key)
{
    if (m_declared.size() == mostKeys)
        return u"a script may have at most %1 keys"_s.arg(mostKeys);
    if (key.name.startsWith(storyKeyPrefix) || (key.isStrict() && storyKeyPrefix.startsWith(key.name)))
        return u"%1 clashes with the keys of the load; choose another name"_s.arg(nameInError(key));
    if (key.isStrict() && (key.name.contains(',') || key.name.trimmed() != key.name))
        return u"the name of a strict key may have no comma, and no space at its ends"_s;
    if (!m_declared.isEmpty() && m_declared.first().isAnywhere && !key.isAnywhere)
        return u"the first key is 'anywhere', so this one must be too"_s;
    for (const ScriptKey& other : std::as_const(m_declared)) {
        if (other.name == key.name)
            return u"%1 is declared twice"_s.arg(nameInError(key));
        if (makesStrict(key, other) || makesStrict(other, key))
            return u"the name of a strict key must not be the beginning of an ordinary one: %1 and %2"_s.arg(
                nameInError(other), nameInError(key));
    }
    m_declared.append(key);
    return {};
}

QString KeyTable::resolve(Statement& statement)
{
    const QList<KeyKind> kinds = kindsFor(statement.verb);
    if (kinds.isEmpty())
        return {};
    const QList<ScriptKey> all = m_declared.isEmpty() ? undeclaredKeys() : m_declared;
    const auto key = std::ranges::find_if(all, [&](const ScriptKey& each) {
        return statement.key.isEmpty() ? kinds.contains(each.kind) : each.name == statement.key;
    });
    const QString kind = kindWord(kinds.first());
    if (key == all.end() && statement.key.isEmpty())
        return u"this needs a line 'key NAME %1' before the first step"_s.arg(kind);
    if (key == all.end())
        return u"%1 is not declared by a line 'key' before the first step"_s.arg(
            nameInError({statement.key}));
    if (!kinds.contains(key->kind))
        return u"this needs a %1 key, and %2 is a %3 key"_s.arg(kind, nameInError(*key), kindWord(key->kind));
    statement.key = key->name;
    if (!m_used.contains(key->name))
        m_used.append(key->name);
    return {};
}

QList<ScriptKey> KeyTable::keys() const
{
    if (!m_declared.isEmpty())
        return m_declared;
    QList<ScriptKey> used = undeclaredKeys();
    used.removeIf([this](const ScriptKey& key) { return !m_used.contains(key.name); });
    return used.isEmpty() ? undeclaredKeys().first(1) : used;
}

} // namespace ringmaster::scenario
