// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/answer.h"

#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/words/field.h"

#include <charconv>

namespace ringmaster {

namespace {

QByteArrayView reasonOf(int status)
{
    switch (status) {
    case 200:
        return "200 OK";
    case 300:
        return "300 Multiple Choices";
    case 304:
        return "304 Not Modified";
    case 400:
        return "400 Bad Request";
    case 401:
        return "401 Unauthorized";
    case 403:
        return "403 Forbidden";
    case 404:
        return "404 Not Found";
    case 405:
        return "405 Method Not Allowed";
    case 408:
        return "408 Request Timeout";
    case 409:
        return "409 Conflict";
    case 410:
        return "410 Gone";
    case 412:
        return "412 Precondition Failed";
    case 413:
        return "413 Content Too Large";
    case 429:
        return "429 Too Many Requests";
    case 431:
        return "431 Request Header Fields Too Large";
    case 503:
        return "503 Service Unavailable";
    case 504:
        return "504 Gateway Timeout";
    default:
        return "500 Internal Server Error";
    }
}

void add(HttpHeadBuffer& to, QByteArrayView text)
{
    to.append(text.data(), text.size());
}

} // namespace

void writeHead(HttpHeadBuffer& to, const HttpAnswer& answer, const HttpHeadOptions& options)
{
    add(to, "HTTP/1.1 ");
    add(to, reasonOf(answer.status));
    if (!answer.contentType.isEmpty()) {
        add(to, "\r\nContent-Type: ");
        add(to, answer.contentType);
    }
    if (!answer.isOpenEnded && answer.status != 304) {
        add(to, "\r\nContent-Length: ");
        char digits[20];
        const auto written = std::to_chars(digits, digits + sizeof(digits), answer.body.size());
        to.append(digits, written.ptr - digits);
    }
    if (answer.status == 503)
        add(to, "\r\nRetry-After: 1");
    if (answer.status == 429)
        add(to, "\r\nRetry-After: 6");
    // Basic works too. A browser that is offered it would ask for a password, and then send it on its own.
    if (answer.status == 401)
        add(to, "\r\nWWW-Authenticate: Bearer realm=\"ringmaster\"");
    if (!answer.allow.isEmpty()) {
        add(to, "\r\nAllow: ");
        add(to, answer.allow);
    }
    if (!options.correlation.isEmpty()) {
        add(to, "\r\nX-Correlation-Id: ");
        add(to, options.correlation);
    }
    if (!options.keepAlive)
        add(to, "\r\nConnection: close");
    add(to, "\r\n");
    add(to, answer.moreFields);
    // Without this field a cache decides by itself, and Chromium keeps a 300 or a 410 for ever.
    if (!answer.moreFields.contains("Cache-Control:"))
        add(to, "Cache-Control: no-store\r\n");
    add(to, options.browserFields);
    add(to, "\r\n");
}

void beginError(JsonWriter& json, ErrorWord word, const QString& message)
{
    json.beginObject();
    json.textField(field::error, QByteArrayView(wordOf(word)));
    json.textField(field::message, message);
}

HttpAnswer jsonError(const HttpRefusal& error)
{
    JsonWriter json;
    beginError(json, error.word, error.message);
    json.endObject();
    return {.status = error.status(), .body = json.take()};
}

HttpAnswer textError(const HttpRefusal& error)
{
    return {.status = error.status(),
            .contentType = "text/plain; charset=utf-8",
            .body = error.message.toUtf8() + '\n'};
}

} // namespace ringmaster
