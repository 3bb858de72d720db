// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/item_identity.h"

#include <QStringList>

#include <algorithm>
#include <unordered_map>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr size_t mostFieldsTried = 32;

// Gives equal texts equal numbers, from 0 up.
class IdNumbers {
public:
    int numberOf(std::string_view text)
    {
        return m_numbers.try_emplace(text, static_cast<int>(m_numbers.size())).first->second;
    }

private:
    std::unordered_map<std::string_view, int> m_numbers;
};

// Returns nothing unless the field is a string or a number.
std::string_view idIn(const JsonMembers& fields, std::string_view name)
{
    const auto found = std::ranges::find(fields, name, &JsonMember::name);
    const bool isId = found != fields.end() && (found->value.starts_with('"') || isJsonNumber(found->value));
    return isId ? found->value : std::string_view();
}

bool hasNoKeyTwice(std::vector<int> keys)
{
    std::ranges::sort(keys);
    return std::ranges::adjacent_find(keys) == keys.end();
}

bool identifies(std::string_view name, const std::vector<JsonMembers>& items)
{
    IdNumbers numbers;
    for (int count = 0; const JsonMembers& fields : items) {
        const std::string_view id = idIn(fields, name);
        if (id.empty() || numbers.numberOf(id) != count++)
            return false;
    }
    return true;
}

// The lower the likelier; nothing for a name that says nothing.
std::optional<qsizetype> rankOfName(const QString& name)
{
    static const QStringList certain{u"id"_s, u"_id"_s, u"@id"_s, u"uuid"_s, u"guid"_s, u"sku"_s, u"isbn"_s};
    static const QStringList usual{u"key"_s,  u"code"_s, u"name"_s,    u"slug"_s, u"email"_s, u"username"_s,
                                   u"path"_s, u"url"_s,  u"product"_s, u"item"_s, u"title"_s, u"label"_s};
    const QString lower = name.toLower();
    if (certain.contains(lower))
        return certain.indexOf(lower);
    if (usual.contains(lower))
        return certain.size() + usual.indexOf(lower);
    // Such a field may also refer to something else.
    if (lower.endsWith(u"_id") || lower.endsWith(u"-id") || name.endsWith(u"Id") || name.endsWith(u"ID"))
        return certain.size() + usual.size();
    return std::nullopt;
}

} // namespace

QByteArrayList identifyingFields(std::span<const ItemSequence> sequences)
{
    const auto first =
        std::ranges::find(sequences, false, [](const auto& each) { return each.items.empty(); });
    if (first == sequences.end())
        return {};
    JsonMembers candidates = membersIf('{', first->items.front().value);
    if (candidates.size() > mostFieldsTried) {
        std::ranges::stable_partition(
            candidates, [](const JsonMember& field) { return rankOfName(unquoted(field.name)).has_value(); });
        candidates.resize(mostFieldsTried);
    }
    for (const ItemSequence& sequence : sequences) {
        if (candidates.empty())
            break;
        std::vector<JsonMembers> items;
        items.reserve(sequence.items.size());
        for (const JsonMember& item : sequence.items)
            items.push_back(membersIf('{', item.value));
        std::erase_if(candidates,
                      [&items](const JsonMember& field) { return !identifies(field.name, items); });
    }
    QByteArrayList names;
    for (const JsonMember& field : candidates)
        names.append(bytesOfText(field.name));
    return names;
}

QByteArray likelyIdentifier(const QByteArrayList& fields)
{
    QByteArray best;
    std::optional<qsizetype> bestRank;
    for (const QByteArray& field : fields) {
        const std::optional<qsizetype> rank = rankOfName(unquoted(viewOfContent(field)));
        if (rank && (!bestRank || rank < bestRank)) {
            best = field;
            bestRank = rank;
        }
    }
    return best;
}

QByteArray nameOfItem(std::string_view item, const QByteArrayList& unique)
{
    const auto likelyIdIn = [](const JsonMembers& fields) {
        QByteArrayList names;
        for (const JsonMember& field : fields) {
            if (field.value.starts_with('"') || isJsonNumber(field.value))
                names.append(bytesOfText(field.name));
        }
        return idIn(fields, likelyIdentifier(names).toStdString());
    };
    const JsonMembers fields = membersIf('{', item);
    std::string_view name = item.starts_with('"') ? item : likelyIdIn(fields);
    for (const JsonMember& field : fields) {
        if (name.empty() && field.value.starts_with('"') && unique.contains(bytesOfText(field.name)))
            name = field.value;
    }
    for (const JsonMember& field : fields) {
        if (name.empty())
            name = likelyIdIn(membersIf('{', field.value));
    }
    return bytesOfText(name);
}

bool assignKeys(std::span<ItemSequence> sequences, const QByteArray& field)
{
    const std::string_view name(field.constData(), size_t(field.size()));
    IdNumbers numbers;
    for (ItemSequence& sequence : sequences) {
        for (const JsonMember& item : sequence.items) {
            if (!name.empty())
                sequence.ids.push_back(idIn(membersIf('{', item.value), name));
            sequence.keys.push_back(numbers.numberOf(name.empty() ? item.value : sequence.ids.back()));
        }
    }
    return std::ranges::all_of(sequences, hasNoKeyTwice, &ItemSequence::keys);
}

} // namespace ringmaster
