// SPDX-License-Identifier: GPL-3.0-or-later
// What web pages of other origins may do: nothing, unless their origin is allowed (Fetch standard, CORS).
// hosts.h has the checks of Host and Origin.
#pragma once

#include "nodecore/server/http/answer.h"

#include <QByteArrayList>

namespace ringmaster {

bool hasAllowedOrigin(const HttpRequest& request, const QByteArrayList& allowed);

// Returns true if a browser sends the request for a foreign page. A browser adds the user's certificate to
// such a request, even to a GET without an Origin, so its credentials must not count.
bool isCrossSite(const HttpRequest& request, const QByteArrayList& allowed);

// A preflight has no credentials. Its answer is the same for every path, so it reveals none.
bool isAllowedPreflight(const HttpRequest& request, const QByteArrayList& allowed);
HttpAnswer preflightAnswer();

// Returns the lines that the head of the answer needs for a browser; empty for other clients.
QByteArray browserFieldsFor(const HttpRequest& request, const QByteArrayList& allowed);

} // namespace ringmaster
