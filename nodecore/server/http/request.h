// SPDX-License-Identifier: GPL-3.0-or-later
// A request that the guard has checked, and the error with which a request is refused.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/base/types.h"
#include "nodecore/protocol/words/error_word.h"

#include <QByteArray>
#include <QByteArrayView>

#include <memory>
#include <optional>
#include <vector>

namespace ringmaster {

struct Principal;

struct HttpField {
    QByteArrayView name;
    QByteArrayView value; // without surrounding spaces
};

// The views point into the connection's buffer, and are valid until the handler of the request returns.
struct HttpRequest {
    QByteArrayView method;
    QByteArrayView path;  // still percent-encoded; begins with '/', or is "*"
    QByteArrayView query; // still percent-encoded, without the '?'
    QByteArrayView host;  // empty if an HTTP/1.0 client sent none
    std::optional<QByteArrayView> origin;
    std::vector<HttpField> fields;
    QByteArray body; // complete and decoded
    // Set by the connection once the head is complete. Null counts as a stranger.
    std::shared_ptr<const Principal> principal;

    std::optional<MonoTime> receivedAt; // when its first bytes have reached this machine
    qint64 contentLength = 0;           // as announced; 0 if the body is chunked
    bool isChunked = false;
    bool expectsContinue = false;
    bool keepAlive = true;
    bool wantsWebSocket = false;

    bool isHead() const { return method == "HEAD"; }
    // Returns true if the request may change something.
    bool isWrite() const { return method != "GET" && method != "HEAD" && method != "OPTIONS"; }
    // Returns the first field of this name, in any case; nothing if there is none.
    std::optional<QByteArrayView> field(QByteArrayView name) const;
    // The same for a field that must not be repeated. Returns Malformed if it is.
    Result<std::optional<QByteArrayView>> onlyField(QByteArrayView name) const;
};

// An error with which a request is answered. An ErrorShape (answer.h) defines its format.
struct HttpRefusal {
    ErrorWord word = ErrorWord::Malformed;
    QString message;

    int status() const { return httpStatusOf(word); }
};

} // namespace ringmaster
