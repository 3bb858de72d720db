// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/http/routing/path_pattern.h"

namespace ringmaster {

PathPattern::PathPattern(QByteArray text)
    : m_text(std::move(text))
{
    qsizetype from = 0;
    while (from < m_text.size() || m_parts.empty()) {
        const qsizetype open = m_text.indexOf('{', from);
        const qsizetype close = open < 0 ? -1 : m_text.indexOf('}', open);
        if (close < 0) {
            m_parts.push_back({m_text.sliced(from), {}});
            return;
        }
        m_parts.push_back({m_text.sliced(from, open - from), m_text.sliced(open + 1, close - open - 1)});
        from = close + 1;
    }
}

bool PathPattern::matches(QByteArrayView path, PathValues& values) const
{
    values.clear();
    for (const Part& part : m_parts) {
        if (!path.startsWith(part.literal))
            return false;
        path = path.sliced(part.literal.size());
        if (part.parameter.isEmpty())
            return path.isEmpty();
        const bool isLast = &part == &m_parts.back();
        const qsizetype end = isLast ? path.size() : path.indexOf('/');
        if (end < 0)
            return false;
        values.push_back({part.parameter, path.first(end)});
        path = path.sliced(end);
    }
    return true;
}

} // namespace ringmaster
