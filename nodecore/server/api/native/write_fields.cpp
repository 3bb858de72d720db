// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/native/write_fields.h"

#include "nodecore/base/decimal.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/verb_words.h"

#include <utility>

namespace ringmaster {

Result<WriteTerms> termsIn(const ApiRequest& request)
{
    WriteTerms terms;
    terms.overwrites = request.parameters.flag(verb_word::overwrite).value_or(false);
    const std::initializer_list<std::pair<std::optional<QByteArrayView>*, const char*>> fields = {
        {&terms.context, "X-Ring-Context"},
        {&terms.match, "If-Match"},
        {&terms.noneMatch, "If-None-Match"},
        {&terms.idempotencyId, "Idempotency-Key"}};
    for (const auto& [to, name] : fields) {
        const auto given = request.http.onlyField(name);
        if (!given)
            return std::unexpected(given.error());
        *to = *given;
    }
    return terms;
}

Result<qint64> incrementIn(const ApiRequest& request)
{
    const std::optional<qint64> by =
        request.parameters.has(parameter::by) ? exactDecimal(request.parameters.bytes(parameter::by)) : 1;
    if (!by || !request.http.body.isEmpty())
        return failure(ErrorCode::Malformed,
                       QStringLiteral("An increment has no body, and its parameter \"by\" is a "
                                      "whole number of 64 bits. Nothing was written."));
    return *by;
}

} // namespace ringmaster
