// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a body of the type multipart/form-data (RFC 7578) that holds one file.
#pragma once

#include "nodecore/server/http/request.h"

#include <QByteArray>

namespace ringmaster {

struct FormFile {
    QByteArray contentType; // empty if the part names none
    QByteArray bytes;
};

// Returns Malformed unless the body is a complete form with exactly one part, which has no coding.
[[nodiscard]] Result<FormFile> formFileIn(const HttpRequest& request);

} // namespace ringmaster
