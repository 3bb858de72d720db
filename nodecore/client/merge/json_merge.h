// SPDX-License-Identifier: GPL-3.0-or-later
// Merges two JSON texts member by member against what both had read. Works on the text itself: numbers keep
// their digits, and members their order.
#pragma once

#include <QByteArray>
#include <QStringList>

#include <optional>

namespace ringmaster {

struct JsonMerge {
    QByteArray json;     // compact
    QStringList clashes; // members that both changed, as paths: "items.tea". The second text's value is taken
};

// Objects are merged member by member, arrays as sets of elements; anything else clashes, also arrays with
// equal elements. ancestor: what both
// had read; std::nullopt: not known. Then no member of either is lost. REQUIRES: valid JSON.
JsonMerge mergeJson(const std::optional<QByteArray>& ancestor, const QByteArray& a, const QByteArray& b);

// Without blanks and line ends between its tokens. REQUIRES: valid JSON.
QByteArray compactJson(const QByteArray& json);

} // namespace ringmaster
