// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/json_merge.h"

#include "nodecore/base/json_document.h"

#include <QCoreApplication>
#include <QHash>
#include <QJsonArray>
#include <QList>
#include <QSet>

#include <algorithm>
#include <limits>

namespace ringmaster {

namespace {

// For splitJson(). Each level reads its objects again, and each field has a content for each version.
constexpr qsizetype mostFieldDepth = 32;
constexpr qsizetype mostFieldContents = 1'000'000;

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

Members membersIf(char bracket, const PartContent& content)
{
    return content && content->startsWith(bracket) ? membersOf(*content) : Members();
}

// One writer may escape a character of a name that another writes as it is.
QString unquotedName(const QByteArray& name)
{
    return name.contains('\\') ? documentFrom('[' + name + ']').array().at(0).toString()
                               : textFromUtf8(name.mid(1, name.size() - 2));
}

QSet<QByteArray> arrayElements(const PartContent& content)
{
    QSet<QByteArray> elements;
    for (const JsonMember& element : membersIf('[', content))
        elements.insert(element.value);
    return elements;
}

// Returns true if the readers of a fork disagree on an element that the fork has added or removed.
bool hasDisputedElement(const MergePart& part)
{
    return std::ranges::any_of(part.forks, [&](const MergeFork& fork) {
        const QSet<QByteArray> before = arrayElements(part.before);
        const QSet<QByteArray> after = arrayElements(fork.content);
        const QSet<QByteArray> changed = (before - after) + (after - before);
        const auto keptBy = [&](int reader) { return arrayElements(part.versions.at(reader)) & changed; };
        return std::ranges::adjacent_find(fork.readers, std::not_equal_to(), keptBy) != fork.readers.end();
    });
}

// Returns the array with what any version added, and without what any removed; nothing unless all are sets.
PartContent unitedArrays(const MergePart& part)
{
    if (hasDisputedElement(part))
        return std::nullopt;
    const Members before = membersIf('[', part.before);
    QHash<QByteArray, qsizetype> keptBy; // the ancestor's elements
    for (const JsonMember& element : before)
        keptBy.insert(element.value, 0);
    const QList<PartContent> changes = part.changes();
    QSet<QByteArray> listed;
    QByteArrayList elements;
    for (const PartContent& change : changes) {
        if (!change || !change->startsWith('[') || keptBy.size() < before.size())
            return std::nullopt;
        QSet<QByteArray> own;
        for (const auto& [_, element] : membersOf(*change)) {
            if (own.contains(element))
                return std::nullopt;
            own.insert(element);
            if (keptBy.contains(element))
                ++keptBy[element];
            if (!listed.contains(element))
                elements.append(element);
        }
        listed += own;
    }
    elements.removeIf(
        [&](const QByteArray& element) { return keptBy.value(element, changes.size()) < changes.size(); });
    return '[' + elements.join(',') + ']';
}

// An object that one version has removed or replaced stays whole, so that this change is one choice.
bool hasFieldsToCompare(const MergePart& part)
{
    const auto isObject = [](const PartContent& content) { return content && content->startsWith('{'); };
    const bool onlyChangesCount = part.state == MergePart::State::Clash && !part.hasDisputedRevert();
    return part.state != MergePart::State::Same &&
           std::ranges::all_of(onlyChangesCount ? part.changes() : part.versions, isObject);
}

// Returns the fields of an object in the order of their first appearance; none if there are more than `most`.
// Of equal names in one version the last one counts, as for every reader of JSON. For comparedField().
QList<MergePart> fieldsOf(const MergePart& object, qsizetype most)
{
    QList<MergePart> fields;
    QHash<QString, qsizetype> places;
    for (qsizetype version = 0; version < object.versions.size(); ++version) {
        for (const JsonMember& member : membersIf('{', object.versions.at(version))) {
            const QString name = unquotedName(member.name);
            const qsizetype place = places.value(name, fields.size());
            if (place >= most)
                return {};
            if (place == fields.size()) {
                places.insert(name, place);
                fields.append(
                    {.versions = QList<PartContent>(object.versions.size()), .path = {member.name}});
            }
            fields[place].versions[version] = member.value;
        }
    }
    for (const JsonMember& member : membersIf('{', object.before)) {
        if (const qsizetype place = places.value(unquotedName(member.name), -1); place >= 0)
            fields[place].before = member.value;
    }
    for (const MergeFork& fork : object.forks) {
        for (MergePart& field : fields)
            field.forks.append({.readers = fork.readers});
        for (const JsonMember& member : membersIf('{', fork.content)) {
            if (const qsizetype place = places.value(unquotedName(member.name), -1); place >= 0)
                fields[place].forks.last().content = member.value;
        }
    }
    return fields;
}

// Gives the field its state and its whole path.
MergePart comparedField(const MergePart& object, const MergePart& field)
{
    MergePart part = MergePart::of(field.before, field.versions, field.forks);
    part.path = object.path + field.path;
    return part;
}

MergePart comparedDocuments(const PartContent& ancestor, const QByteArrayList& versions,
                            QList<MergeFork> forks)
{
    QList<PartContent> contents;
    for (const QByteArray& version : versions)
        contents.append(compactJson(version));
    for (MergeFork& fork : forks) {
        const QByteArray json = fork.content.value_or(QByteArray());
        fork.content = documentFrom(json).isNull() ? PartContent() : compactJson(json);
    }
    return MergePart::of(ancestor ? compactJson(*ancestor) : PartContent(), contents, forks);
}

PartContent unitedJson(const MergePart& part, QStringList& clashes)
{
    if (part.state != MergePart::State::Clash)
        return part.proposal;
    if (!hasFieldsToCompare(part)) {
        PartContent united = unitedArrays(part);
        if (!united)
            clashes += fieldName(part);
        return united;
    }
    QByteArrayList members;
    for (const MergePart& field : fieldsOf(part, std::numeric_limits<qsizetype>::max())) {
        if (const PartContent content = unitedJson(comparedField(part, field), clashes))
            members.append(field.path.last() + ':' + *content);
    }
    return '{' + members.join(',') + '}';
}

// room: the number of fields that may still be made.
void addJsonParts(MergePart part, qsizetype& room, QList<MergePart>& parts)
{
    const bool maySplit = part.path.size() < mostFieldDepth && hasFieldsToCompare(part);
    const QList<MergePart> fields = maySplit ? fieldsOf(part, room) : QList<MergePart>();
    room -= fields.size();
    for (const MergePart& inner : fields)
        addJsonParts(comparedField(part, inner), room, parts);
    if (!fields.isEmpty())
        return;
    if (part.state == MergePart::State::Clash)
        part.combined = unitedArrays(part);
    parts.append(std::move(part));
}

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

QList<MergePart> splitJson(const PartContent& ancestor, const QByteArrayList& versions,
                           const QList<MergeFork>& forks)
{
    QList<MergePart> parts;
    qsizetype room = mostFieldContents / (versions.size() + forks.size());
    addJsonParts(comparedDocuments(ancestor, versions, forks), room, parts);
    return parts;
}

QByteArray joinJson(const QList<MergePart>& parts, const QList<PartContent>& contents)
{
    if (parts.first().path.isEmpty())
        return contents.first().value_or(QByteArray());
    QByteArray json = "{";
    const auto add = [&json](const QByteArray& name, const QByteArray& text) {
        json += (json.endsWith('{') ? "" : ",") + name + ':' + text;
    };
    QByteArrayList open; // the path of the innermost open object
    for (qsizetype at = 0; at < parts.size(); ++at) {
        const QByteArrayList& path = parts.at(at).path;
        for (; open != path.mid(0, open.size()); open.removeLast())
            json += '}';
        while (open.size() < path.size() - 1)
            add(open.emplace_back(path.at(open.size())), "{");
        if (contents.at(at))
            add(path.last(), *contents.at(at));
    }
    return json + QByteArray(open.size() + 1, '}');
}

QString fieldName(const MergePart& part)
{
    QStringList names;
    for (const QByteArray& quoted : part.path) {
        const QString name = textFromUtf8(quoted);
        names += name.size() == 2 || name.contains(u'.') ? name : name.mid(1, name.size() - 2);
    }
    return names.isEmpty() ? QCoreApplication::translate("JsonMerge", "the whole value") : names.join(u'.');
}

JsonMerge mergeJson(const PartContent& ancestor, const QByteArrayList& versions,
                    const QList<MergeFork>& forks)
{
    QStringList clashes;
    const PartContent united = unitedJson(comparedDocuments(ancestor, versions, forks), clashes);
    return {clashes.isEmpty() ? *united : QByteArray(), clashes};
}

} // namespace ringmaster
