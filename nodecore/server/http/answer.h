// SPDX-License-Identifier: GPL-3.0-or-later
// An HTTP answer, its head, and the conversion of errors to answers.
#pragma once

#include "nodecore/server/http/request.h"

#include <QVarLengthArray>

namespace ringmaster {

class JsonWriter;

// The views must be valid until the answer is passed to HttpReply; usually they are string literals.
struct HttpAnswer {
    int status = 200;
    QByteArrayView contentType = "application/json"; // empty if there is no body
    QByteArray body = {};
    QByteArray allow = {}; // value of the Allow field; empty: none
    // Additional lines of the head, each with its "\r\n".
    QByteArrayView moreFields = {};
    // The body is only the first part, and the answer ends with the connection; see HttpReply::beginStream.
    bool isOpenEnded = false;
};

using HttpHeadBuffer = QVarLengthArray<char, 256>;

struct HttpHeadOptions {
    bool keepAlive = true;
    QByteArrayView correlation = {};   // correlation id to repeat in the answer; empty: none
    QByteArrayView browserFields = {}; // further lines, each with its "\r\n"
};

// Writes the head of an answer, from the status line to the empty line.
void writeHead(HttpHeadBuffer& to, const HttpAnswer& answer, const HttpHeadOptions& options);

// Converts an error to an answer; each family of routes has its own format.
using ErrorShape = HttpAnswer (*)(const HttpRefusal& error);

// {"error": "<word>", "message": "<message>"}: the format of the native API and of requests without a valid
// path.
HttpAnswer jsonError(const HttpRefusal& error);
// Only the message, as plain text.
HttpAnswer textError(const HttpRefusal& error);

// Opens an object and writes the two fields of every native error. The caller may add more fields, and closes
// the object.
void beginError(JsonWriter& json, ErrorWord word, const QString& message);

} // namespace ringmaster
