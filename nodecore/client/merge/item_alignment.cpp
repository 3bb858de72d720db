// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/item_alignment.h"

#include "nodecore/base/json_tokens.h"
#include "nodecore/client/merge/common_parts.h"

#include <QHash>

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <numeric>
#include <tuple>
#include <unordered_map>

namespace ringmaster {

namespace {

constexpr size_t mostPairsCompared = 10'000;

// Sorted hashes of the plain values at any depth, each with the name of its field.
std::vector<size_t> valuesIn(std::string_view container)
{
    std::vector<size_t> values;
    size_t name = 0;
    JsonTokens tokens(QByteArrayView(container.data(), qsizetype(container.size())));
    while (const std::optional<JsonToken> token = tokens.next()) {
        if (token->kind == JsonToken::Kind::Colon) {
            name = values.back();
            values.pop_back();
            continue;
        }
        if (token->isScalar())
            values.push_back(qHash(token->text, name));
        name = 0;
    }
    std::ranges::sort(values);
    return values;
}

std::vector<std::vector<size_t>> valuesOfEach(const std::vector<std::string_view>& items)
{
    std::vector<std::vector<size_t>> values;
    values.reserve(items.size());
    for (const std::string_view item : items)
        values.push_back(isJsonContainer(item) ? valuesIn(item) : std::vector<size_t>());
    return values;
}

double shareOfEqualValues(const std::vector<size_t>& a, const std::vector<size_t>& b)
{
    std::vector<size_t> both;
    std::ranges::set_intersection(a, b, std::back_inserter(both));
    return both.empty() ? 0 : double(both.size()) / double(std::max(a.size(), b.size()));
}

std::vector<std::string_view> textsAt(const ItemSequence& sequence, const std::vector<int>& indexes)
{
    std::vector<std::string_view> texts;
    texts.reserve(indexes.size());
    for (const int index : indexes)
        texts.push_back(sequence.items[size_t(index)].value);
    return texts;
}

} // namespace

bool areMostlyEqual(std::string_view a, std::string_view b)
{
    return shareOfEqualValues(valuesIn(a), valuesIn(b)) > 0.5;
}

std::optional<std::vector<std::pair<size_t, size_t>>>
similarPairs(const std::vector<std::string_view>& a, const std::vector<std::string_view>& b, Likeness least)
{
    std::vector<std::pair<size_t, size_t>> pairs;
    if (std::ranges::none_of(a, isJsonContainer) || std::ranges::none_of(b, isJsonContainer))
        return pairs;
    if (a.size() * b.size() > mostPairsCompared)
        return std::nullopt;
    const std::vector<std::vector<size_t>> ofA = valuesOfEach(a);
    const std::vector<std::vector<size_t>> ofB = valuesOfEach(b);
    std::vector<std::tuple<double, int, size_t, size_t>> candidates; // the best sorts first
    for (size_t i = 0; i < a.size(); ++i) {
        for (size_t j = 0; j < b.size(); ++j) {
            const double share = shareOfEqualValues(ofA[i], ofB[j]);
            if ((least == Likeness::Half ? share >= 0.5 : share > 0) && a[i].front() == b[j].front())
                candidates.emplace_back(-share, std::abs(int(i) - int(j)), i, j);
        }
    }
    std::ranges::sort(candidates);
    std::vector<bool> isTakenInA(a.size());
    std::vector<bool> isTakenInB(b.size());
    for (const auto& [share, distance, i, j] : candidates) {
        if (isTakenInA[i] || isTakenInB[j])
            continue;
        isTakenInA[i] = true;
        isTakenInB[j] = true;
        pairs.emplace_back(i, j);
    }
    return pairs;
}

ItemAlignment::ItemAlignment(const ItemSequence& earlier, const ItemSequence& later, Keys keys)
    : m_earlierSize(static_cast<int>(earlier.items.size()))
    , m_origins(later.items.size(), none)
{
    if (keys == Keys::Places)
        std::iota(m_origins.begin(), m_origins.end(), 0);
    else if (keys == Keys::RepeatedTexts)
        matchInOrder(earlier, later);
    else
        matchUniqueKeys(earlier, later);
    if (keys == Keys::UniqueTexts || keys == Keys::RepeatedTexts)
        matchEdits(earlier, later, keys);
}

void ItemAlignment::matchUniqueKeys(const ItemSequence& earlier, const ItemSequence& later)
{
    std::unordered_map<int, int> indexOfKey;
    for (int index = 0; const int key : earlier.keys)
        indexOfKey.emplace(key, index++);
    for (size_t index = 0; index < later.keys.size(); ++index) {
        if (const auto found = indexOfKey.find(later.keys[index]); found != indexOfKey.end())
            m_origins[index] = found->second;
    }
}

// Among equal items a diff may see a shift where an item was only changed in its place.
void ItemAlignment::matchInOrder(const ItemSequence& earlier, const ItemSequence& later)
{
    QList<CommonPart> common = commonParts(earlier.keys, later.keys);
    if (earlier.keys.size() == later.keys.size()) {
        QList<CommonPart> inPlace;
        for (int index = 0; index < m_earlierSize; ++index) {
            if (earlier.keys[size_t(index)] == later.keys[size_t(index)])
                inPlace.append({index, index});
        }
        if (inPlace.size() >= common.size())
            common = inPlace;
    }
    for (const CommonPart& part : std::as_const(common))
        m_origins[size_t(part.b)] = part.a;
}

// Tries a similar item in the same gap, a similar one elsewhere, a less similar one in the gap, and at last
// the item in the same place.
void ItemAlignment::matchEdits(const ItemSequence& earlier, const ItemSequence& later, Keys keys)
{
    const auto matchSimilar = [&](const Gap& gap, Likeness least) {
        const auto pairs = similarPairs(textsAt(earlier, gap.removed), textsAt(later, gap.added), least);
        if (!pairs)
            return false;
        for (const auto& [removed, added] : *pairs)
            m_origins[size_t(gap.added[added])] = gap.removed[removed];
        return true;
    };
    for (const auto& [anchor, gap] : gaps())
        matchSimilar(gap, Likeness::Half);
    matchSimilar(allGaps(), Likeness::Half);
    for (const auto& [anchor, gap] : gaps()) {
        if (!matchSimilar(gap, Likeness::Any) && gap.removed.size() != gap.added.size())
            m_hasGivenUp = true;
    }
    for (const auto& [anchor, gap] : gaps()) {
        for (size_t at = 0; gap.removed.size() == gap.added.size() && at < gap.added.size(); ++at) {
            const std::string_view old = earlier.items[size_t(gap.removed[at])].value;
            const std::string_view now = later.items[size_t(gap.added[at])].value;
            if (keys == Keys::RepeatedTexts || (isJsonContainer(old) && old.front() == now.front()))
                m_origins[size_t(gap.added[at])] = gap.removed[at];
        }
    }
}

std::map<int, ItemAlignment::Gap> ItemAlignment::gaps() const
{
    std::map<int, Gap> gaps;
    std::vector<bool> hasStayed(static_cast<size_t>(m_earlierSize));
    int anchor = none;
    for (int index = 0; const int origin : m_origins) {
        if (origin == none) {
            gaps[anchor].added.push_back(index);
        } else {
            anchor = origin;
            hasStayed[size_t(origin)] = true;
        }
        ++index;
    }
    anchor = none;
    for (int index = 0; index < m_earlierSize; ++index) {
        if (hasStayed[size_t(index)])
            anchor = index;
        else
            gaps[anchor].removed.push_back(index);
    }
    return gaps;
}

ItemAlignment::Gap ItemAlignment::allGaps() const
{
    Gap all;
    for (const auto& [anchor, gap] : gaps()) {
        std::ranges::copy(gap.removed, std::back_inserter(all.removed));
        std::ranges::copy(gap.added, std::back_inserter(all.added));
    }
    return all;
}

bool ItemAlignment::isReordered() const
{
    std::vector<int> stayed;
    std::ranges::remove_copy(m_origins, std::back_inserter(stayed), none);
    return !std::ranges::is_sorted(stayed);
}

} // namespace ringmaster
