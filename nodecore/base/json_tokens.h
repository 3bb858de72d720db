// SPDX-License-Identifier: GPL-3.0-or-later
// Cuts JSON into tokens without interpreting them, so numbers keep their digits and strings their escapes.
// Accepts any bytes: the tokens in a row are always the input.
#pragma once

#include <QByteArrayView>

#include <algorithm>
#include <optional>

namespace ringmaster {

struct JsonToken {
    enum class Kind : quint8 {
        Blanks,
        Open, // of an object or an array
        Close,
        Comma,
        Colon,
        String, // with its quotes; the input may end before the second one
        Word,   // a number, true, false, null, or something that is no JSON
    };
    Kind kind = Kind::Blanks;
    QByteArrayView text; // a part of the input

    bool isScalar() const { return kind == Kind::String || kind == Kind::Word; }
};

class JsonTokens {
public:
    // json: must outlive the tokens.
    explicit JsonTokens(QByteArrayView json)
        : m_next(json.begin())
        , m_end(json.end())
    {}

    // Returns nothing at the end of the input.
    std::optional<JsonToken> next()
    {
        if (m_next == m_end)
            return std::nullopt;
        const char* const begin = m_next++;
        const Kind kind = kindOf(*begin);
        if (kind == Kind::String)
            skipRestOfString();
        else if (kind == Kind::Blanks || kind == Kind::Word)
            m_next = std::find_if(m_next, m_end, [kind](char c) { return kindOf(c) != kind; });
        return JsonToken{kind, QByteArrayView(begin, m_next)};
    }

private:
    using Kind = JsonToken::Kind;

    static constexpr Kind kindOf(char c)
    {
        switch (c) {
        case ' ':
        case '\t':
        case '\n':
        case '\r':
            return Kind::Blanks;
        case '{':
        case '[':
            return Kind::Open;
        case '}':
        case ']':
            return Kind::Close;
        case ',':
            return Kind::Comma;
        case ':':
            return Kind::Colon;
        case '"':
            return Kind::String;
        default:
            return Kind::Word;
        }
    }

    void skipRestOfString()
    {
        while (m_next != m_end) {
            const char c = *m_next++;
            if (c == '"')
                return;
            if (c == '\\' && m_next != m_end)
                ++m_next;
        }
    }

    const char* m_next;
    const char* m_end;
};

} // namespace ringmaster
