// SPDX-License-Identifier: GPL-3.0-or-later
// Takes JSON apart as text. QJsonDocument would round large numbers and sort members, and needs the whole
// file, so it only validates. On invalid or cut text these functions return something harmless.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArrayList>

#include <optional>

namespace ringmaster::jsontext {

// Follows strings and brackets, across calls.
class Nesting {
public:
    enum class Until { Delimiter, Closed };
    // Returns the position of the first comma or closing bracket outside all others, or with Closed the
    // position after the outermost bracket; -1 if the text ends before. Each call gets the text so far.
    qsizetype find(QByteArrayView text, Until until);

private:
    qsizetype m_at = 0;
    qsizetype m_depth = 0;
    bool m_isInString = false;
};

struct Members {
    QByteArrayList names;
    QList<QByteArrayView> values; // point into the object
};

[[nodiscard]] Result<void> validate(QByteArrayView objectOrArray);
QList<QByteArrayView> itemsOf(QByteArrayView array);
Members membersOf(QByteArrayView object);
// Returns the content of a string, and any other value without its white space. Nothing for null, and for a
// string that has no UTF-8.
std::optional<QByteArray> bytesOf(QByteArrayView value);
QByteArray quoted(QByteArrayView utf8);

} // namespace ringmaster::jsontext
