// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/script.h"

#include "nodecore/engine/version/crdt/json.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

template <class Predicate>
bool anyStatement(const Script& script, Predicate matches)
{
    return std::any_of(script.steps.begin(), script.steps.end(), [&](const Step& step) {
        return std::any_of(step.statements.begin(), step.statements.end(), matches);
    });
}

} // namespace

QList<Statement> Script::statements() const
{
    QList<Statement> all;
    for (const Step& step : steps)
        all += step.statements;
    return all;
}

bool Script::usesKeys() const
{
    return anyStatement(*this, [](const Statement& each) { return !each.key.isEmpty(); });
}

bool Script::has(Verb verb) const
{
    return anyStatement(*this, [verb](const Statement& each) { return each.verb == verb; });
}

bool Script::has(Subject subject) const
{
    return anyStatement(*this, [subject](const Statement& each) { return each.subject == subject; });
}

QStringList Script::nodes() const
{
    QStringList all;
    for (const Step& step : steps) {
        for (const QString& role : walkRoles()) {
            if (step.sentence.contains(role))
                all.append(role);
        }
        for (const Statement& statement : step.statements)
            all << statement.nodes << statement.request.via;
    }
    all.removeAll(QString());
    all.removeDuplicates();
    all.sort();
    return all;
}

const QStringList& walkRoles()
{
    static const QStringList roles{u"{A}"_s, u"{B}"_s, u"{C}"_s, u"{D}"_s, u"{E}"_s};
    return roles;
}

QString newRole()
{
    return u"{new}"_s;
}

QString Cast::filled(QString text) const
{
    for (const QString& role : walkRoles() + QStringList{newRole()})
        text.replace(role, m_nodes.value(role, role.mid(1).chopped(1)));
    return text;
}

QByteArrayList itemsOf(KeyKind kind, const QByteArray& value)
{
    if (kind != KeyKind::Set && kind != KeyKind::Map)
        return {value};
    const auto parsed = crdt::valueFromJson(kind == KeyKind::Set ? crdt::Type::Set : crdt::Type::Map, value);
    if (!parsed)
        return {value};
    QByteArrayList items;
    for (const crdt::Item& item : parsed->items) {
        const QByteArray content = item.number ? QByteArray::number(*item.number) : item.bytes;
        items.append(kind == KeyKind::Set ? item.name : QByteArray(item.name + '=' + content));
    }
    return items;
}

QString quotedValues(QByteArrayList values)
{
    std::sort(values.begin(), values.end());
    return u"\"%1\""_s.arg(QString::fromUtf8(values.join("\" \"")));
}

} // namespace ringmaster::scenario
