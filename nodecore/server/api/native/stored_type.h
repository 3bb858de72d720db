// SPDX-License-Identifier: GPL-3.0-or-later
// Converts between the Content-Type and Content-Encoding of HTTP and the one content type of a stored value.
//
// A coding is the last parameter of the stored type: "text/html; content-encoding=gzip". So whatever keeps a
// value's type keeps its coding too, and the stored bytes are those that the client has sent.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>

namespace ringmaster {

struct ContentLabel {
    QByteArray type;
    QByteArray coding = {}; // empty: none
};

// Returns the empty type for the default one, and Malformed for a type that a value cannot have.
[[nodiscard]] Result<QByteArray> storedTypeOf(const ContentLabel& label);
// The label's type is never empty.
ContentLabel labelOf(const QByteArray& storedType);

} // namespace ringmaster
