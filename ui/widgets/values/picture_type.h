// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the content type true to the bytes when a picture replaces a value, or a value replaces a picture.
// Pure.
#pragma once

#include "nodecore/protocol/whole_value.h"

#include <QByteArray>

namespace ringmaster {

// Returns the content type that `old` gets with these bytes. The type stays unless the format changes: a JPEG
// in place of a PNG gets image/jpeg, and a text in place of it gets no type. A value without a type gets
// none.
QByteArray typeAfterEdit(const WholeValue& old, const QByteArray& bytes);

} // namespace ringmaster
