// SPDX-License-Identifier: GPL-3.0-or-later
// Names one request in all programs that it passes through. The client chooses the name, or the node that
// takes the request does. A small value: copying one allocates nothing.
#pragma once

#include <QByteArrayView>

#include <algorithm>
#include <array>
#include <optional>

namespace ringmaster {

class CorrelationId {
public:
    static constexpr qsizetype maxBytes = 64;

    // Empty: no name.
    constexpr CorrelationId() = default;

    // 1 to maxBytes letters, digits, '-', '_', '.' and ':', which do no harm in a header, a log line or a
    // page. Nothing for any other text.
    static std::optional<CorrelationId> parse(QByteArrayView text)
    {
        if (text.isEmpty() || text.size() > maxBytes || !std::all_of(text.begin(), text.end(), isHarmless))
            return std::nullopt;
        CorrelationId id;
        std::copy(text.begin(), text.end(), id.m_text.begin());
        id.m_size = static_cast<quint8>(text.size());
        return id;
    }

    // The number as 16 hexadecimal digits.
    static CorrelationId fromNumber(quint64 number)
    {
        constexpr quint8 digits = 16;
        CorrelationId id;
        for (quint8 i = digits; i-- > 0; number /= 16)
            id.m_text[i] = "0123456789abcdef"[number % 16];
        id.m_size = digits;
        return id;
    }

    QByteArrayView text() const { return {m_text.data(), m_size}; }
    bool isEmpty() const { return m_size == 0; }

private:
    static bool isHarmless(char c)
    {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-' ||
               c == '_' || c == '.' || c == ':';
    }

    std::array<char, maxBytes> m_text{};
    quint8 m_size = 0;
};

} // namespace ringmaster
