// SPDX-License-Identifier: GPL-3.0-or-later
// The fields that say that a body is not simply the content: Content-Range and Content-Encoding (RFC 9110,
// sections 14.4 and 8.4). A route that ignored them would take a part for the whole, or packed bytes for
// text.
#pragma once

#include "nodecore/server/http/request.h"

#include <QByteArray>

namespace ringmaster {

// Returns Malformed if the request's Content-Range names anything but the whole body.
[[nodiscard]] Result<void> checkWholeBody(const HttpRequest& request);

// Returns the codings of the body as a field lists them, in lower case: "gzip", or "gzip, br". Empty if the
// body has none. Some clients send a Content-Encoding with a plain body, so a character set, a media type,
// and "gzip" on bytes that are no gzip do not count.
QByteArray contentCodingOf(const HttpRequest& request);

// Returns Malformed if the body has a coding.
[[nodiscard]] Result<void> checkPlainBody(const HttpRequest& request);

} // namespace ringmaster
