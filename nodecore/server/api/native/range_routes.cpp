// SPDX-License-Identifier: GPL-3.0-or-later
// The route for keys in order.
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/range_words.h"
#include "nodecore/protocol/words/verb_words.h"
#include "nodecore/server/api/native/key_calls.h"
#include "nodecore/server/api/native/routes.h"
#include "nodecore/server/api/secret_refusal.h"

#include <limits>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int defaultRangeItems = 100;

// A cursor is a letter for its order, and the last key that was passed. It can only narrow a range, so it
// needs no seal.
constexpr auto rangeCursorEncoding = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;

char letterOfOrder(KeyOrder order)
{
    return order == KeyOrder::Ascending ? 'a' : 'd';
}

Result<RangeRequest> continuedAt(const QByteArray& cursor, RangeRequest range)
{
    if (cursor.isEmpty())
        return range;
    const auto bytes =
        QByteArray::fromBase64Encoding(cursor, rangeCursorEncoding | QByteArray::AbortOnBase64DecodingErrors);
    const Result<Key> last = Key::fromBytes(bytes.decoded.mid(1));
    if (!bytes || !last || bytes.decoded.front() != letterOfOrder(range.order) ||
        !range.keys.contains(last->bytes()))
        return failure(
            ErrorCode::Malformed,
            u"The parameter \"cursor\" is not a next_cursor of this range. Repeat the other parameters with it, or leave it out to start from the beginning."_s);
    range.keys = range.keys.after(last->bytes(), range.order);
    return range;
}

Result<RangeRequest> rangeRequestIn(const ApiRequest& request)
{
    using Detail = RangeRequest::Detail;
    const Parameters& given = request.parameters;
    const auto isSet = [&given](QLatin1StringView flag) { return given.flag(flag).value_or(false); };
    const QByteArray end = given.bytes(range_word::end);
    const KeyInterval bounds{given.bytes(range_word::start),
                             end.isEmpty() ? std::nullopt : std::optional(end)};
    if (bounds.end && end < bounds.start)
        return failure(
            ErrorCode::Malformed,
            u"The parameter \"end\" lies before \"start\". \"start\" is the lower bound, also with \"reverse\"."_s);
    const bool counts = isSet(range_word::countOnly);
    return continuedAt(given.bytes(parameter::cursor),
                       {.keys = bounds.intersected(KeyInterval::withPrefix(given.bytes(parameter::prefix))),
                        .order = isSet(range_word::reverse) ? KeyOrder::Descending : KeyOrder::Ascending,
                        .limit = given.number(parameter::limit)
                                     .value_or(counts ? std::numeric_limits<int>::max() : defaultRangeItems),
                        .detail = counts                        ? Detail::Count
                                  : isSet(range_word::keysOnly) ? Detail::Names
                                                                : Detail::Values,
                        .options = optionsOf(request, ofReads)});
}

void beginRangePage(JsonWriter& json, RangePage page, const RangeRequest& range, AnswerParts with,
                    const KeyPorts& ports)
{
    json.beginObject();
    json.name(range_word::items);
    json.beginArray();
    for (RangeItem& item : page.items) {
        if (range.detail == RangeRequest::Detail::Values) {
            beginRead(json, {.siblings = std::move(item.siblings), .quorum = {}}, item.key, with, ports);
        } else {
            json.beginObject();
            json.bytesField(field::key, item.key.bytes());
        }
        json.endObject();
    }
    json.endArray();
    json.integerField(range_word::count, page.count);
    json.name(field::nextCursor);
    if (page.next)
        json.text(QByteArray(letterOfOrder(range.order) + page.next->bytes()).toBase64(rangeCursorEncoding));
    else
        json.null();
}

void getRange(const KeyPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    if (const auto refused = refusedWithoutSecret(ports.keys.secrets()))
        return reply.fail(*refused);
    const Result<RangeRequest> range = rangeRequestIn(request);
    if (!range)
        return reply.fail(range.error());
    const AnswerParts with{.quorum = false, .onlyNewest = wantsNewest(request)};
    ports.keys.range(*range, [reply, ports, with, range = *range](RequestResult<RangePage> page) {
        if (!reply.isAwaited())
            return;
        JsonWriter json(16 * 1024);
        int status = 200;
        if (page)
            beginRangePage(json, *std::move(page), range, with, ports);
        else
            status = beginFailure(json, page.error(), nullptr, {}, ports);
        json.endObject();
        reply.send({.status = status, .body = json.take()});
    });
}

} // namespace

Routes rangeRoutes(KeyService& keys, const TraceService& traces, const NodeNames& names)
{
    return {{HttpMethod::Get,
             route::range.data(),
             Permission::ReadKeys,
             handledBy(getRange, KeyPorts{keys, traces, names}),
             {bytesParameter(parameter::prefix), bytesParameter(range_word::start),
              bytesParameter(range_word::end), plusParameter(), flagParameter(range_word::reverse),
              numberParameter(parameter::limit, 1, maxRangeItems), bytesParameter(parameter::cursor),
              flagParameter(range_word::keysOnly), flagParameter(range_word::countOnly),
              flagParameter(verb_word::newest),
              numberParameter(parameter::r, 1, [&keys] { return keys.mostReplicas(); }),
              deadlineParameter(parameter::timeoutMs, maxRequestTimeout)}}};
}

} // namespace ringmaster
