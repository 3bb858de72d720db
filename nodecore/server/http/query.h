// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the query parameters of a request, and refuses unknown ones.
//
// Like a ByteReader: read all parameters, then call finish() once. It returns the first error, with the name
// of the parameter.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/result.h"

#include <QByteArray>
#include <QByteArrayView>

#include <algorithm>
#include <optional>
#include <vector>

namespace ringmaster {

// Decodes %XX; a '+' remains a plus. Returns nothing if a '%' is not followed by two hexadecimal digits.
std::optional<QByteArray> percentDecoded(QByteArrayView encoded);

// Decodes the key at the end of a path.
[[nodiscard]] Result<Key> keyFromPath(QByteArrayView encoded);

class QueryReader {
public:
    static constexpr size_t maxParameters = 16;

    // query: the part after the '?', or the body of a form. A '+' is a space.
    explicit QueryReader(QByteArrayView query);

    // Each function returns nothing if the parameter is missing or invalid.
    std::optional<int> integer(QByteArrayView name, int least, int most);
    std::optional<bool> flag(QByteArrayView name); // "true" or "1", "false" or "0"
    std::optional<QByteArray> bytes(QByteArrayView name);
    // Returns true if the parameter is given. Any other value than onlyValue is an error.
    bool word(QByteArrayView name, QByteArrayView onlyValue);

    bool hasUnread() const { return !std::ranges::all_of(m_parameters, &Parameter::isUsed); }
    // Returns Malformed if a parameter was invalid, repeated, or not read by any of the functions above.
    [[nodiscard]] Result<void> finish();

private:
    struct Parameter {
        QByteArray name;
        QByteArray value;
        bool isUsed = false;
    };

    const QByteArray* take(QByteArrayView name);
    void fail(const QString& message);

    std::vector<Parameter> m_parameters;
    std::optional<Error> m_error;
};

} // namespace ringmaster
