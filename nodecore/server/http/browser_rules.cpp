// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/browser_rules.h"

#include "nodecore/server/http/fields.h"

#include <algorithm>

namespace ringmaster {

bool hasAllowedOrigin(const HttpRequest& request, const QByteArrayList& allowed)
{
    return request.origin && std::any_of(allowed.begin(), allowed.end(), [&request](const QByteArray& each) {
               return equalsIgnoringCase(each, *request.origin);
           });
}

bool isCrossSite(const HttpRequest& request, const QByteArrayList& allowed)
{
    const QByteArrayView site = request.field("Sec-Fetch-Site").value_or("none");
    return site != "none" && site != "same-origin" && !hasAllowedOrigin(request, allowed);
}

bool isAllowedPreflight(const HttpRequest& request, const QByteArrayList& allowed)
{
    return hasAllowedOrigin(request, allowed) && request.method == "OPTIONS" &&
           request.field("Access-Control-Request-Method") && request.contentLength == 0 && !request.isChunked;
}

HttpAnswer preflightAnswer()
{
    return {.contentType = {},
            .moreFields =
                "Access-Control-Allow-Methods: GET, HEAD, PUT, DELETE, POST\r\n"
                "Access-Control-Allow-Headers: Authorization, Content-Type, X-Ring-Context, If-Match, "
                "If-None-Match, Idempotency-Key, X-Correlation-Id, Content-Encoding, X-Ring-Expires-Ms\r\n"
                "Access-Control-Max-Age: 600\r\n"};
}

QByteArray browserFieldsFor(const HttpRequest& request, const QByteArrayList& allowed)
{
    if (!request.origin && !request.field("Sec-Fetch-Site"))
        return {};
    QByteArray fields = "X-Content-Type-Options: nosniff\r\n";
    if (hasAllowedOrigin(request, allowed))
        fields +=
            "Access-Control-Allow-Origin: " + request.origin->toByteArray() +
            "\r\nAccess-Control-Expose-Headers: X-Correlation-Id, Retry-After, ETag\r\nVary: Origin\r\n";
    return fields;
}

} // namespace ringmaster
