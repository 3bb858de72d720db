// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/ranges/page_call.h"

#include "tests/sim/trace.h"

#include <algorithm>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

KeyInterval coveredBy(const RangeRequest& request, const RangePage& page)
{
    if (!page.next)
        return request.keys;
    if (request.order == KeyOrder::Ascending)
        return {request.keys.start, page.next->bytes() + '\0'};
    return {page.next->bytes(), request.keys.end};
}

std::optional<QString> whyMalformed(const RangeRequest& request, const RangePage& page)
{
    using Detail = RangeRequest::Detail;
    if (page.count > request.limit ||
        std::ssize(page.items) != (request.detail == Detail::Count ? 0 : page.count))
        return u"the number of keys is wrong"_s;
    if (page.next && !request.keys.contains(page.next->bytes()))
        return u"the cursor is out of bounds"_s;
    const KeyInterval covered = coveredBy(request, page);
    const RangeItem* previous = nullptr;
    for (const RangeItem& item : page.items) {
        if (!covered.contains(item.key.bytes()))
            return u"a key is out of bounds"_s;
        if (previous && !comesBefore(request.order, previous->key.bytes(), item.key.bytes()))
            return u"the keys are out of order"_s;
        if (item.siblings.hasValue() != (request.detail == Detail::Values))
            return u"an item has the wrong detail"_s;
        previous = &item;
    }
    return std::nullopt;
}

const RangeItem* itemOf(const RangePage& page, const QByteArray& key)
{
    const auto found =
        std::ranges::find_if(page.items, [&key](const RangeItem& item) { return item.key.bytes() == key; });
    return found == page.items.end() ? nullptr : &*found;
}

bool namesItsKeys(const RangePage& page)
{
    return std::ssize(page.items) == page.count;
}

QString describe(const PageCall& call, const RequestResult<RangePage>& page)
{
    const auto printed = [](const QByteArray& bytes) {
        return QString::fromLatin1(bytes.toPercentEncoding("/"));
    };
    const RangeRequest& request = call.request;
    QString line = u"[%1, %2) %3 through %4, limit %5, R=%6: "_s.arg(
        printed(request.keys.start), printed(request.keys.end.value_or("...")),
        request.order == KeyOrder::Ascending ? u"upwards"_s : u"downwards"_s, nodeName(call.node),
        QString::number(request.limit),
        request.options.quorum ? QString::number(*request.options.quorum) : u"default"_s);
    if (!page)
        return line + page.error().error.message;
    line += u"%1 keys"_s.arg(page->count);
    for (const RangeItem& item : page->items)
        line += u' ' + printed(item.key.bytes());
    if (page->next)
        line += u", goes on after "_s + printed(page->next->bytes());
    return line;
}

} // namespace ringmaster::sim
