// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/column_order.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringmaster {
namespace {

// Puts its length before each run of digits. QCollator has no numeric mode in the C locale.
QString collationKey(const QString& text)
{
    QString key;
    for (auto at = text.begin(); at != text.end();) {
        const auto end = std::find_if(at, text.end(), [](QChar each) { return !each.isDigit(); });
        if (end == at) {
            key += (at++)->toCaseFolded();
            continue;
        }
        at = std::find_if(at, end, [](QChar each) { return each != u'0'; });
        key.append(u'0').append(QChar(static_cast<char16_t>(end - at))).append(at, end - at);
        at = end;
    }
    return key;
}

bool isSortable(const SortValue& value)
{
    if (const auto* text = std::get_if<QString>(&value))
        return !text->isEmpty();
    return std::holds_alternative<double>(value) && !std::isnan(std::get<double>(value));
}

} // namespace

QList<int> ColumnOrder::arrange(QList<SortValue> values) const
{
    for (SortValue& value : values) {
        if (auto* text = std::get_if<QString>(&value))
            *text = collationKey(*text);
    }
    QList<int> indices(values.size());
    std::iota(indices.begin(), indices.end(), 0);
    const auto blanks = std::stable_partition(indices.begin(), indices.end(),
                                              [&](int index) { return isSortable(values.at(index)); });
    std::stable_sort(indices.begin(), blanks, [&](int a, int b) {
        return direction == Qt::AscendingOrder ? values.at(a) < values.at(b) : values.at(b) < values.at(a);
    });
    return indices;
}

} // namespace ringmaster
