// SPDX-License-Identifier: GPL-3.0-or-later
// A JSON document as a tree that tests edit at random. Its values have numbers, so a test knows which value
// an edit has met without asking the merge.
#pragma once

#include "nodecore/client/merge/json_members.h"

#include <QByteArrayList>
#include <QRandomGenerator>
#include <QSet>

#include <algorithm>
#include <functional>
#include <vector>

namespace ringmaster {

struct JsonTree {
    QByteArray name = {}; // with its quotes; empty in an array
    QByteArray text = {}; // a plain value, "{" or "["
    std::vector<JsonTree> members = {};
    int number = 0; // 0: inserted by an edit

    static JsonTree of(std::string_view compact, int& numbers)
    {
        JsonTree tree{.text = bytesOfText(isJsonContainer(compact) ? compact.substr(0, 1) : compact),
                      .number = ++numbers};
        if (!isJsonContainer(compact))
            return tree;
        for (const JsonMember& member : membersIf(compact.front(), compact)) {
            tree.members.push_back(of(member.value, numbers));
            tree.members.back().name = bytesOfText(member.name);
        }
        return tree;
    }

    bool isArray() const { return text == "["; }
    bool isContainer() const { return isArray() || text == "{"; }

    QByteArray json() const
    {
        QByteArrayList texts;
        for (const JsonTree& member : members)
            texts += (isArray() ? QByteArray() : member.name + ':') + member.json();
        return isContainer() ? text + texts.join(',') + (isArray() ? ']' : '}') : text;
    }

    // Calls `visit` for each value with the values that lead to it, the outermost first and itself last.
    using Way = std::vector<const JsonTree*>;
    void walk(const std::function<void(const Way&)>& visit, Way way = {}) const
    {
        way.push_back(this);
        visit(way);
        for (const JsonTree& member : members)
            member.walk(visit, way);
    }

    JsonTree* find(int wanted)
    {
        JsonTree* found = number == wanted ? this : nullptr;
        for (auto member = members.begin(); found == nullptr && member != members.end(); ++member)
            found = member->find(wanted);
        return found;
    }

    bool hasEqualMembers() const
    {
        QSet<QByteArray> distinct;
        for (const JsonTree& member : members)
            distinct.insert(isArray() ? member.json() : member.name);
        return distinct.size() < std::ssize(members);
    }
};

// Orders, settings and tables, with the kinds of arrays that real documents have.
inline QByteArray randomDocument(QRandomGenerator& random, int depth = 0)
{
    const auto number = [&random](int most) { return QByteArray::number(random.bounded(most)); };
    const auto listOf = [&random](const std::function<QByteArray(const QByteArray&)>& item) -> QByteArray {
        QByteArrayList items;
        for (int left = random.bounded(7); left > 0; --left)
            items += item(QByteArray::number(left));
        return items.join(',');
    };
    const auto inner = [&] { return randomDocument(random, depth + 1); };
    const int kind = depth == 0 ? random.bounded(3) : random.bounded(depth < 3 ? 0 : 4, 11);
    switch (kind) {
    case 0:
        return "{\"first\":" + inner() + ",\"rest\":{" +
               listOf([&](const QByteArray& n) -> QByteArray { return "\"f" + n + "\":" + inner(); }) + "}}";
    case 1:
        return '[' + listOf([&](const QByteArray& n) -> QByteArray {
                   return "{\"qty\":" + number(3) + ",\"sku\":\"A-" + n + "\",\"more\":" + inner() + '}';
               }) +
               ']';
    case 2:
        return '[' + listOf([&](const QByteArray& n) -> QByteArray {
                   return "{\"at\":170" + n + ",\"who\":\"u" + n + "\",\"what\":" + inner() + '}';
               }) +
               ']';
    case 3:
        return '[' + listOf([&](const QByteArray&) { return inner(); }) + ']';
    case 4:
        return '[' + listOf([](const QByteArray& n) -> QByteArray { return "\"tag" + n + '"'; }) + ']';
    case 5:
        return '[' + listOf([&](const QByteArray&) { return number(3); }) + ']';
    case 6:
        return '[' + number(90) + ".5," + number(90) + ".25]";
    case 7:
        return '"' + QByteArray("Leave it at the door, é. ").repeated(random.bounded(1, 30)) + '"';
    default:
        return number(1000);
    }
}

} // namespace ringmaster
