// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/avro/key_calls.h"

#include "nodecore/server/api/dialects/single_value.h"

namespace ringmaster {

namespace {

QByteArray answerOf(const Key& key, const RequestResult<GetResponse>& result)
{
    if (!result)
        return errorAnswer(result.error().error.message);
    const std::optional<Sibling> latest = latestValue(result->siblings);
    if (!latest)
        return valueAnswer(std::nullopt);
    return latest->value.isValidUtf8() ? valueAnswer(latest->value) : errorAnswer(notText(key).message);
}

} // namespace

void carryOut(const ClientKeys& keys, const AvroCall& call,
              std::function<void(const QByteArray& answer)> done)
{
    if (call.message == AvroMessage::GetValue) {
        keys.get({call.key, {}},
                 [key = call.key, done = std::move(done)](const RequestResult<GetResponse>& result) {
                     done(answerOf(key, result));
                 });
        return;
    }
    const SiblingSet::Content content =
        call.message == AvroMessage::SetValue ? SiblingSet::Content(call.value) : std::nullopt;
    replaceValue(keys, call.key, content, {},
                 [done = std::move(done)](const RequestResult<PutResponse>& result) {
                     done(result ? emptyAnswer() : errorAnswer(result.error().error.message));
                 });
}

} // namespace ringmaster
