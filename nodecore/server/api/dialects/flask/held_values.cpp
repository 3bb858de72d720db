// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/flask/held_values.h"

#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/api/dialects/own_objects.h"
#include "nodecore/server/api/dialects/single_value.h"

namespace ringmaster {

namespace {

QByteArray entryOf(const OwnObject& object)
{
    const std::optional<Sibling> latest = object.siblings ? latestValue(*object.siblings) : std::nullopt;
    JsonWriter json;
    json.beginArray();
    json.text(listedName(object.key));
    if (latest && latest->value.isValidUtf8())
        json.text(latest->value);
    else
        json.null();
    json.endArray();
    return json.take();
}

void clearPage(const ClientKeys& keys, const std::vector<OwnObject>& page, const HttpReply& reply,
               const std::function<void()>& goOn)
{
    // Counted down by each answer, and once here.
    const auto awaited = std::make_shared<size_t>(page.size() + 1);
    const auto oneIsDone = [awaited, goOn] {
        if (--*awaited == 0)
            goOn();
    };
    for (const OwnObject& object : page) {
        replaceValue(keys, object.key, std::nullopt, {},
                     [reply, oneIsDone](const RequestResult<PutResponse>& result) {
                         if (!result)
                             return reply.fail(result.error().error);
                         oneIsDone();
                     });
    }
    oneIsDone();
}

} // namespace

void showHeldValues(const DialectPorts& ports, const HttpReply& reply)
{
    listOwnObjects(ports, reply, entryOf, [reply](const OwnListing& listing) {
        if (listing.isWhole)
            return reply.send({.body = '[' + listing.entries + ']'});
        reply.fail(
            Error{ErrorCode::TooLarge,
                  QStringLiteral("This node holds more than one answer can show. List the keys in pages "
                                 "with GET /api/v1/keys.")});
    });
}

void clearHeldValues(const DialectPorts& ports, const HttpReply& reply)
{
    const auto clear = [keys = ports.keys, reply](const std::vector<OwnObject>& page,
                                                  const std::function<void()>& goOn) {
        clearPage(keys, page, reply, goOn);
    };
    walkOwnObjects(ports.copies, reply, clear,
                   [reply] { reply.send({.contentType = "text/plain", .body = "OK"}); });
}

} // namespace ringmaster
