// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/common_parts.h"

#include <QHash>

#include <algorithm>
#include <dtl/dtl.hpp>
#include <span>
#include <vector>

namespace ringmaster {

namespace {

// dtl searches in rounds of bounded size. Longer lists get only one round, which bounds the time.
constexpr size_t mostSearchedWhole = 100'000;

// An element that the other list lacks is in no common subsequence, and would only prolong the search.
struct SharedElements {
    std::vector<int> elements;
    std::vector<int> places; // in the whole list

    SharedElements(std::span<const int> list, std::span<const int> other, int firstPlace)
    {
        std::vector<bool> isInOther(other.empty() ? 0 : size_t(std::ranges::max(other)) + 1);
        for (const int element : other)
            isInOther[size_t(element)] = true;
        for (int place = firstPlace; const int element : list) {
            if (size_t(element) < isInOther.size() && isInOther[size_t(element)]) {
                elements.push_back(element);
                places.push_back(place);
            }
            ++place;
        }
    }
};

void addMiddle(const SharedElements& a, const SharedElements& b, QList<CommonPart>& to)
{
    if (a.elements.empty())
        return;
    dtl::Diff<int> diff(a.elements, b.elements);
    if (a.elements.size() + b.elements.size() > mostSearchedWhole)
        diff.enableTrivial();
    diff.compose();
    size_t inA = 0;
    size_t inB = 0;
    for (const auto& [element, step] : diff.getSes().getSequence()) {
        if (step.type == dtl::SES_COMMON)
            to.append({a.places[inA], b.places[inB]});
        inA += step.type != dtl::SES_ADD ? 1 : 0;
        inB += step.type != dtl::SES_DELETE ? 1 : 0;
    }
}

} // namespace

QList<CommonPart> commonParts(const std::vector<int>& a, const std::vector<int>& b)
{
    const int aSize = static_cast<int>(a.size());
    const int bSize = static_cast<int>(b.size());
    const int begin = static_cast<int>(std::ranges::mismatch(a, b).in1 - a.begin());
    const int same = static_cast<int>( // at the end
        std::mismatch(a.rbegin(), a.rend() - begin, b.rbegin(), b.rend() - begin).first - a.rbegin());
    QList<CommonPart> parts;
    for (int i = 0; i < begin; ++i)
        parts.append({i, i});
    const std::span<const int> aMiddle(a.begin() + begin, a.end() - same);
    const std::span<const int> bMiddle(b.begin() + begin, b.end() - same);
    addMiddle({aMiddle, bMiddle, begin}, {bMiddle, aMiddle, begin}, parts);
    for (int i = same; i > 0; --i)
        parts.append({aSize - i, bSize - i});
    return parts;
}

QList<CommonPart> commonParts(const QStringList& a, const QStringList& b)
{
    QHash<QStringView, int> numbers;
    const auto numbered = [&numbers](const QStringList& texts) {
        std::vector<int> list;
        list.reserve(size_t(texts.size()));
        for (const QString& text : texts) {
            int& number = numbers[text];
            if (number == 0)
                number = static_cast<int>(numbers.size());
            list.push_back(number - 1);
        }
        return list;
    };
    const std::vector<int> first = numbered(a);
    return commonParts(first, numbered(b));
}

} // namespace ringmaster
