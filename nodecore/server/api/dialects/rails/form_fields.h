// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of a Rails request, the same for JSON and for forms. Rails reads the form field
// vector_clock[NAME][ACTOR]=1 as the JSON {"vector_clock": {"NAME": {"ACTOR": "1"}}}. Both become the path
// {"vector_clock", "NAME", "ACTOR"} with the text "1".
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QByteArrayList>

#include <vector>

namespace ringmaster::rails {

inline constexpr size_t maxFields = 4096;
inline constexpr qsizetype maxFieldDepth = 3;

struct Field {
    QByteArrayList path; // 1 to maxFieldDepth names
    QByteArray text;     // UTF-8
};

// Both fail with Malformed, or with TooLarge for more than maxFields. wanted: the first names of the fields
// to read; others are ignored, whatever they hold. Empty: all.
//
// A query or a body of the type application/x-www-form-urlencoded.
[[nodiscard]] Result<std::vector<Field>> fieldsOfForm(QByteArrayView form, const QByteArrayList& wanted = {});
// A JSON object of texts, whole numbers and further objects. Leaves out what is null.
[[nodiscard]] Result<std::vector<Field>> fieldsOfJson(const QByteArray& json,
                                                      const QByteArrayList& wanted = {});

} // namespace ringmaster::rails
