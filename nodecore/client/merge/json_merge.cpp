// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/json_merge.h"

#include "nodecore/base/json_document.h"
#include "nodecore/client/merge/item_identity.h"
#include "nodecore/client/merge/json_escapes.h"
#include "nodecore/client/merge/json_members.h"
#include "nodecore/client/merge/json_spacing.h"

#include <QCoreApplication>
#include <QHash>
#include <QList>

#include <algorithm>
#include <limits>
#include <vector>

namespace ringmaster {

namespace {

// Each level reads its members again, and each member has a content for each version.
constexpr qsizetype mostFieldDepth = 32;
constexpr qsizetype mostFieldContents = 1'000'000;

// An object or an array that one version has removed or replaced stays whole, so that this change is one
// choice. So do rival items.
bool hasMembersToCompare(const MergePart& part, char bracket)
{
    const auto hasBracket = [bracket](const PartContent& content) {
        return viewOfContent(content).starts_with(bracket);
    };
    if (part.combined)
        return false;
    if (part.state == MergePart::State::Same) // a number within may have been changed alike
        return part.before != part.proposal && hasBracket(part.before) && hasBracket(part.proposal);
    const bool onlyChangesCount = part.state == MergePart::State::Clash && !part.hasDisputedRevert();
    return std::ranges::all_of(onlyChangesCount ? part.changes() : part.versions, hasBracket);
}

// Returns the fields of an object in the order of their first appearance; none if there are more than `most`.
// Of equal names in one version the last one counts, as for every reader of JSON. For comparedMember().
QList<MergePart> fieldsOf(const MergePart& object, qsizetype most)
{
    QList<MergePart> fields;
    QHash<QString, qsizetype> places;
    for (qsizetype version = 0; version < object.versions.size(); ++version) {
        for (const JsonMember& member : membersIf('{', object.versions.at(version))) {
            const QString name = unquoted(member.name);
            const qsizetype place = places.value(name, fields.size());
            if (place >= most)
                return {};
            if (place == fields.size()) {
                places.insert(name, place);
                fields.append({.versions = QList<PartContent>(object.versions.size()),
                               .path = {bytesOfText(member.name)}});
            }
            fields[place].versions[version] = bytesOfText(member.value);
        }
    }
    for (const JsonMember& member : membersIf('{', object.before)) {
        if (const qsizetype place = places.value(unquoted(member.name), -1); place >= 0)
            fields[place].before = bytesOfText(member.value);
    }
    for (const MergeFork& fork : object.forks) {
        for (MergePart& field : fields)
            field.forks.append({.readers = fork.readers});
        for (const JsonMember& member : membersIf('{', fork.content)) {
            if (const qsizetype place = places.value(unquoted(member.name), -1); place >= 0)
                fields[place].forks.last().content = bytesOfText(member.value);
        }
    }
    return fields;
}

// Gives a field or an item its state and its whole path.
MergePart comparedMember(const MergePart& container, const MergePart& member)
{
    MergePart part = MergePart::of(member.before, member.versions, member.forks);
    part.path = container.path + member.path;
    part.combined = member.combined;
    return part;
}

MergePart comparedDocuments(const PartContent& ancestor, const QByteArrayList& versions,
                            QList<MergeFork> forks)
{
    QList<PartContent> contents(versions.begin(), versions.end());
    PartContent before = ancestor;
    std::vector<QByteArray*> texts;
    for (PartContent& content : contents)
        texts.push_back(&*content);
    if (before)
        texts.push_back(&*before);
    for (MergeFork& fork : forks) {
        if (documentFrom(fork.content.value_or(QByteArray())).isNull())
            fork.content.reset();
        else
            texts.push_back(&*fork.content);
    }
    for (QByteArray* text : texts)
        *text = compactJson(*text);
    unifyEscapes(texts);
    return MergePart::of(before, contents, forks);
}

PartContent unitedJson(const MergePart& part, QStringList& clashes);

QByteArray unitedContainer(const MergePart& container, const QList<MergePart>& members, QStringList& clashes)
{
    QByteArrayList texts;
    for (const MergePart& member : members) {
        const QByteArray& step = member.path.last();
        if (const PartContent content = unitedJson(comparedMember(container, member), clashes))
            texts.append(isItemStep(step) ? *content : step + ':' + *content);
    }
    return texts.join(',');
}

PartContent unitedJson(const MergePart& part, QStringList& clashes)
{
    if (part.state != MergePart::State::Clash)
        return part.proposal;
    PartContent united;
    if (hasMembersToCompare(part, '{')) {
        united =
            '{' + unitedContainer(part, fieldsOf(part, std::numeric_limits<qsizetype>::max()), clashes) + '}';
    } else if (!part.combined && hasPlainMembers(part)) {
        united = unitedMembers(part);
    } else if (part.path.size() < mostFieldDepth && hasMembersToCompare(part, '[')) {
        if (const std::optional<ArrayItems> items = splitArray(part, std::nullopt))
            united = '[' + unitedContainer(part, items->parts, clashes) + ']';
    }
    if (!united)
        clashes += fieldName(part.path);
    return united;
}

class JsonSplitter {
public:
    // room: the number of members that may be made.
    JsonSplitter(const ChosenFields& chosen, qsizetype room)
        : m_chosen(chosen)
        , m_room(room)
    {}

    void add(MergePart part)
    {
        const QList<MergePart> members =
            part.path.size() < mostFieldDepth ? membersOf(part) : QList<MergePart>();
        m_room -= members.size();
        for (const MergePart& member : members)
            add(comparedMember(part, member));
        if (!members.isEmpty())
            return;
        if (part.state == MergePart::State::Clash && !part.combined && hasPlainMembers(part))
            part.combined = unitedMembers(part);
        markNumberChangedAlike(part);
        m_split.parts.append(std::move(part));
    }

    const JsonParts& result() const { return m_split; }

private:
    QList<MergePart> membersOf(const MergePart& part)
    {
        if (hasMembersToCompare(part, '{'))
            return fieldsOf(part, m_room);
        if (!hasMembersToCompare(part, '['))
            return {};
        const auto chosen = m_chosen.find(part.path);
        const std::optional<ArrayItems> items =
            splitArray(part, chosen == m_chosen.end() ? std::nullopt : std::optional(*chosen));
        if (!items || items->parts.size() > m_room || hidesDifference(part, items->parts))
            return {};
        m_split.arrays.insert(part.path, items->matching);
        return items->parts;
    }

    // True if the arrays differ only in their order.
    static bool hidesDifference(const MergePart& array, const QList<MergePart>& items)
    {
        const auto isSame = [](const MergePart& item) {
            return item.versions.count(item.versions.first()) == item.versions.size();
        };
        return array.state != MergePart::State::Same && std::ranges::all_of(items, isSame);
    }

    const ChosenFields& m_chosen;
    qsizetype m_room;
    JsonParts m_split;
};

} // namespace

JsonParts splitJson(const PartContent& ancestor, const QByteArrayList& versions,
                    const QList<MergeFork>& forks, const ChosenFields& chosen)
{
    JsonSplitter splitter(chosen, mostFieldContents / (versions.size() + forks.size()));
    splitter.add(comparedDocuments(ancestor, versions, forks));
    return splitter.result();
}

QByteArray joinJson(const QList<MergePart>& parts, const QList<PartContent>& contents)
{
    if (parts.first().path.isEmpty())
        return contents.first().value_or(QByteArray());
    QByteArray json;
    QByteArray closers; // of the open containers
    const auto add = [&json](const QByteArray& step, const QByteArray& text) {
        const bool isFirst = json.isEmpty() || json.endsWith('{') || json.endsWith('[');
        json += (isFirst ? "" : ",") + (step.isEmpty() || isItemStep(step) ? text : step + ':' + text);
    };
    QByteArrayList previous;
    for (qsizetype at = 0; at < parts.size(); ++at) {
        const QByteArrayList& path = parts.at(at).path;
        const qsizetype shared = std::ranges::mismatch(previous, path).in2 - path.begin();
        for (; closers.size() > shared + 1; closers.chop(1))
            json += closers.back();
        while (closers.size() < path.size()) {
            const bool isArray = isItemStep(path.at(closers.size()));
            add(path.value(closers.size() - 1), isArray ? "[" : "{");
            closers += isArray ? ']' : '}';
        }
        if (contents.at(at))
            add(path.last(), *contents.at(at));
        previous = path;
    }
    std::ranges::reverse(closers);
    return json + closers;
}

QString fieldName(const QByteArrayList& path)
{
    QString whole;
    for (const QByteArray& step : path) {
        const QString name = textFromUtf8(step);
        if (!whole.isEmpty() && !isItemStep(step))
            whole += u'.';
        const bool isPlain =
            !isItemStep(step) && name.size() > 2 && !name.contains(u'.') && !name.contains(u'[');
        whole += isPlain ? name.mid(1, name.size() - 2) : name;
    }
    return path.isEmpty() ? QCoreApplication::translate("JsonMerge", "the whole value") : whole;
}

QByteArrayList namedPath(const QByteArrayList& path, const QMap<QByteArrayList, ItemMatching>& arrays)
{
    constexpr qsizetype longestItemName = 120;
    QByteArrayList named = path;
    for (qsizetype at = 0; at < path.size(); ++at) {
        if (!path.at(at).startsWith("[#"))
            continue;
        const ItemMatching array = arrays.value(path.first(at));
        const QByteArray item = array.samples.value(path.at(at).sliced(2).chopped(1).toInt() - 1);
        const QByteArray name = nameOfItem(viewOfContent(item), array.candidates);
        if (!name.isEmpty() && name.size() <= longestItemName)
            named[at] = '[' + name + ']';
    }
    return named;
}

void markNumberChangedAlike(MergePart& part)
{
    const auto isNumber = [](const PartContent& content) {
        bool isParsed = false;
        (void)content.value_or(QByteArray()).toDouble(&isParsed);
        return isParsed && isJsonNumber(viewOfContent(content));
    };
    if (part.state != MergePart::State::Same || part.versions.size() < 2 || part.before == part.proposal ||
        !isNumber(part.before) || !isNumber(part.proposal))
        return;
    part.state = MergePart::State::Alike;
    bool wasInteger = false;
    bool isInteger = false;
    const qint64 before = part.before->toLongLong(&wasInteger);
    qint64 sum = part.proposal->toLongLong(&isInteger);
    // After a fork, several versions may have inherited one change.
    if (wasInteger && isInteger && part.forks.isEmpty() && !qSubOverflow(sum, before, &sum) &&
        !qMulOverflow(sum, qint64(part.versions.size()), &sum) && !qAddOverflow(sum, before, &sum))
        part.combined = QByteArray::number(sum);
}

JsonMerge mergeJson(const PartContent& ancestor, const QByteArrayList& versions,
                    const QList<MergeFork>& forks)
{
    QStringList clashes;
    const PartContent united = unitedJson(comparedDocuments(ancestor, versions, forks), clashes);
    return {clashes.isEmpty() ? *united : QByteArray(), clashes};
}

} // namespace ringmaster
