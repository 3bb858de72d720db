// SPDX-License-Identifier: GPL-3.0-or-later
// The path of a route with its parameters, for example "/api/v1/kv/{key}".
//
// A parameter in the middle ends before the next '/'. A parameter at the end includes the whole rest of the
// path with its slashes, because keys may contain slashes.
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QVarLengthArray>

#include <vector>

namespace ringmaster {

struct PathValue {
    QByteArrayView name;    // for example "key"
    QByteArrayView encoded; // still percent-encoded
};
using PathValues = QVarLengthArray<PathValue, 2>;

class PathPattern {
public:
    explicit PathPattern(QByteArray text);

    const QByteArray& text() const { return m_text; }
    // Returns true and fills `values` if the path matches. Otherwise the content of `values` is undefined.
    bool matches(QByteArrayView path, PathValues& values) const;

private:
    struct Part {
        QByteArray literal;
        QByteArray parameter; // the parameter after the literal; empty: the path ends there
    };

    QByteArray m_text;
    std::vector<Part> m_parts;
};

} // namespace ringmaster
