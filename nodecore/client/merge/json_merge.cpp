// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/json_merge.h"

#include <QCoreApplication>
#include <QHash>
#include <QList>
#include <QSet>

namespace ringmaster {

namespace {

struct JsonMember {
    QByteArray name; // as it stands, with its quotes; empty in an array
    QByteArray value;
};
using Members = QList<JsonMember>;

// The parts of a compact object or array between its commas.
Members membersOf(const QByteArray& compact)
{
    Members members;
    JsonMember member;
    int depth = 0;
    bool inString = false;
    const auto end = [&] {
        if (!member.value.isEmpty())
            members.append(std::exchange(member, {}));
    };
    for (qsizetype at = 1; at < compact.size() - 1; ++at) {
        const char c = compact.at(at);
        if (!inString && depth == 0 && c == ',') {
            end();
            continue;
        }
        if (!inString && depth == 0 && c == ':') {
            member.name = std::exchange(member.value, {});
            continue;
        }
        member.value += c;
        if (inString && c == '\\')
            member.value += compact.at(++at);
        else if (c == '"')
            inString = !inString;
        else if (!inString)
            depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
    }
    end();
    return members;
}

using Values = QHash<QByteArray, QByteArray>;

// Of equal names the last one counts, as for every reader of JSON.
Values valuesOf(const Members& members)
{
    Values values;
    for (const JsonMember& member : members)
        values.insert(member.name, member.value);
    return values;
}

std::optional<QByteArray> valueIn(const Values& values, const QByteArray& name)
{
    const auto found = values.constFind(name);
    return found == values.cend() ? std::nullopt : std::optional(*found);
}

QSet<QByteArray> elementsOf(const Members& members)
{
    QSet<QByteArray> elements;
    for (const JsonMember& member : members)
        elements.insert(member.value);
    return elements;
}

class Merger {
public:
    QStringList clashes;

    QByteArray merge(const std::optional<QByteArray>& ancestor, const QByteArray& a, const QByteArray& b,
                     const QString& path)
    {
        if (a == b || b == ancestor)
            return a;
        if (a == ancestor)
            return b;
        if (a.startsWith('{') && b.startsWith('{'))
            return mergeObjects(ancestor, a, b, path);
        if (a.startsWith('[') && b.startsWith('['))
            return mergeArrays(ancestor, a, b, path);
        return clash(b, path);
    }

private:
    QByteArray clash(const QByteArray& taken, const QString& path)
    {
        clashes.append(path.isEmpty() ? QCoreApplication::translate("JsonMerge", "the whole value") : path);
        return taken;
    }

    static Members ancestors(const std::optional<QByteArray>& ancestor, char kind)
    {
        return ancestor && ancestor->startsWith(kind) ? membersOf(*ancestor) : Members();
    }

    QByteArray mergeObjects(const std::optional<QByteArray>& ancestor, const QByteArray& a,
                            const QByteArray& b, const QString& path)
    {
        const Members all = membersOf(a) + membersOf(b);
        const Values old = valuesOf(ancestors(ancestor, '{'));
        const Values inA = valuesOf(membersOf(a));
        const Values inB = valuesOf(membersOf(b));
        QSet<QByteArray> seen;
        QByteArrayList parts;
        for (const auto& [name, _] : all) {
            if (seen.contains(name))
                continue;
            seen.insert(name);
            const QString word = QString::fromUtf8(name.mid(1, name.size() - 2));
            const std::optional<QByteArray> value =
                mergeMember(valueIn(old, name), valueIn(inA, name), valueIn(inB, name),
                            path.isEmpty() ? word : path + QLatin1Char('.') + word);
            if (value)
                parts.append(name + ':' + *value);
        }
        return '{' + parts.join(',') + '}';
    }

    // std::nullopt: the member is not there.
    std::optional<QByteArray> mergeMember(const std::optional<QByteArray>& old,
                                          const std::optional<QByteArray>& a,
                                          const std::optional<QByteArray>& b, const QString& path)
    {
        if (a && b)
            return merge(old, *a, *b, path);
        const std::optional<QByteArray>& left = a ? a : b;
        if (!old || !left)
            return left;
        if (*left == *old) // one took it out, the other left it as it was
            return std::nullopt;
        clashes.append(path);
        return left;
    }

    QByteArray mergeArrays(const std::optional<QByteArray>& ancestor, const QByteArray& a,
                           const QByteArray& b, const QString& path)
    {
        const Members before = ancestors(ancestor, '[');
        const Members listA = membersOf(a);
        const Members listB = membersOf(b);
        const QSet<QByteArray> old = elementsOf(before);
        const QSet<QByteArray> inA = elementsOf(listA);
        const QSet<QByteArray> inB = elementsOf(listB);
        if (old.size() < before.size() || inA.size() < listA.size() || inB.size() < listB.size())
            return clash(b, path); // no sets
        QByteArrayList elements;
        for (const JsonMember& element : listA) {
            const bool wasTakenOut = old.contains(element.value) && !inB.contains(element.value);
            if (!wasTakenOut)
                elements.append(element.value);
        }
        for (const JsonMember& element : listB) {
            if (!inA.contains(element.value) && !old.contains(element.value))
                elements.append(element.value);
        }
        return '[' + elements.join(',') + ']';
    }
};

} // namespace

QByteArray compactJson(const QByteArray& json)
{
    QByteArray compact;
    compact.reserve(json.size());
    bool inString = false;
    for (qsizetype at = 0; at < json.size(); ++at) {
        const char c = json.at(at);
        if (!inString && (c == ' ' || c == '\t' || c == '\n' || c == '\r'))
            continue;
        compact += c;
        if (inString && c == '\\' && at + 1 < json.size())
            compact += json.at(++at);
        else if (c == '"')
            inString = !inString;
    }
    return compact;
}

JsonMerge mergeJson(const std::optional<QByteArray>& ancestor, const QByteArray& a, const QByteArray& b)
{
    Merger merger;
    const std::optional<QByteArray> old = ancestor ? std::optional(compactJson(*ancestor)) : std::nullopt;
    const QByteArray merged = merger.merge(old, compactJson(a), compactJson(b), {});
    return {merged, merger.clashes};
}

} // namespace ringmaster
