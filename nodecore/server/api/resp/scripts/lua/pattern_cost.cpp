// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/scripts/lua/pattern_cost.h"

#include <algorithm>
#include <vector>

namespace ringmaster {

namespace {

class DrySearch {
public:
    DrySearch(const PatternSearch& search, qint64 steps)
        : m_search(search)
        , m_stepsLeft(steps)
    {
        for (QByteArrayView rest = search.pattern; !rest.isEmpty() && rest.front() != '\0';)
            rest = rest.sliced(std::min(rest.size(), addItem(rest)));
    }

    bool ends()
    {
        for (qsizetype at = 0; at <= m_search.text.size() && m_stepsLeft > 0;) {
            const qsizetype end = match(0, at);
            if (m_search.isAnchored || (end != noMatch && !m_search.findsAll))
                break;
            at = std::max(end, at + 1);
        }
        return m_stepsLeft > 0;
    }

private:
    static constexpr qsizetype noMatch = -1;
    enum class Kind : quint8 { Bytes, Open, Close, Reference, Balance, Frontier };
    struct Item {
        Kind kind = Kind::Bytes;
        ByteSet bytes = {};
        char repetition = ' '; // or one of *+-?
        size_t capture = 0;
        QByteArrayView pair = {}; // of a balance
    };
    struct Capture {
        qsizetype begin = 0;
        qsizetype end = 0;
        bool isPosition = false; // a reference to it never matches
    };

    static char byteAt(QByteArrayView text, qsizetype at) { return at < text.size() ? text[at] : '\0'; }

    static qsizetype classLength(QByteArrayView rest)
    {
        qsizetype last = rest.startsWith('%') ? 1 : 0;
        if (rest.startsWith('[')) {
            last = rest.startsWith("[^") ? 2 : 1;
            do
                last += byteAt(rest, last) == '%' ? 2 : 1;
            while (last < rest.size() && rest[last] != ']');
        }
        return std::min(last + 1, rest.size());
    }

    // Returns the item's length. Lua stops at a malformed item, so what becomes of one here does not matter.
    qsizetype addItem(QByteArrayView rest)
    {
        const char first = rest.front();
        const char second = byteAt(rest, 1);
        m_needsEnd = first == '$' && second == '\0';
        if (first == '(') {
            m_items.push_back({.kind = Kind::Open, .capture = m_open.emplace_back(m_captures.size())});
            m_captures.push_back({.isPosition = second == ')'});
        } else if (first == ')' && !m_open.empty()) {
            m_items.push_back({.kind = Kind::Close, .capture = m_open.back()});
            m_open.pop_back();
        }
        if (m_needsEnd || first == '(' || first == ')')
            return 1;
        if (first == '%' && second >= '1' && second <= '9' && second - '1' < std::ssize(m_captures)) {
            m_items.push_back({.kind = Kind::Reference, .capture = static_cast<size_t>(second - '1')});
            return 2;
        }
        if (rest.startsWith("%b") && rest.size() >= 4) {
            m_items.push_back({.kind = Kind::Balance, .pair = rest.sliced(2, 2)});
            return 4;
        }
        if (rest.startsWith("%f[")) {
            const QByteArrayView name = rest.sliced(2, classLength(rest.sliced(2)));
            m_items.push_back({Kind::Frontier, m_search.membersOf(name)});
            return 2 + name.size();
        }
        const qsizetype length = classLength(rest);
        const bool isRepeated = QByteArrayView("*+-?").contains(byteAt(rest, length));
        m_items.push_back({Kind::Bytes,
                           length > 1 || first == '.' ? m_search.membersOf(rest.first(length))
                                                      : ByteSet().set(static_cast<quint8>(first)),
                           isRepeated ? rest[length] : ' '});
        return length + (isRepeated ? 1 : 0);
    }

    bool fits(const Item& item, qsizetype at)
    {
        return --m_stepsLeft > 0 && at < m_search.text.size() &&
               item.bytes[static_cast<quint8>(m_search.text[at])];
    }

    // For the items that match in only one way. Returns their end.
    qsizetype pass(const Item& item, qsizetype at)
    {
        const QByteArrayView text = m_search.text;
        if (item.kind == Kind::Frontier) {
            const auto isIn = [&item](char byte) { return item.bytes[static_cast<quint8>(byte)]; };
            return !isIn(at > 0 ? text[at - 1] : '\0') && isIn(byteAt(text, at)) ? at : noMatch;
        }
        if (item.kind == Kind::Balance) {
            int depth = byteAt(text, at) == item.pair[0] ? 1 : -1;
            for (++at; depth > 0 && at < text.size(); ++at, --m_stepsLeft)
                depth += text[at] == item.pair[1] ? -1 : static_cast<int>(text[at] == item.pair[0]);
            return depth == 0 ? at : noMatch;
        }
        Capture& capture = m_captures[item.capture];
        if (item.kind == Kind::Reference) {
            const QByteArrayView earlier = text.sliced(capture.begin, capture.end - capture.begin);
            m_stepsLeft -= earlier.size();
            return !capture.isPosition && text.sliced(at).startsWith(earlier) ? at + earlier.size() : noMatch;
        }
        capture.begin = item.kind == Kind::Open ? at : capture.begin;
        capture.end = at;
        return at;
    }

    // Returns the end of the match.
    qsizetype match(size_t index, qsizetype at)
    {
        if (index == m_items.size())
            return !m_needsEnd || at == m_search.text.size() ? at : noMatch;
        const Item& item = m_items[index];
        if (item.kind != Kind::Bytes) {
            const qsizetype next = --m_stepsLeft > 0 ? pass(item, at) : noMatch;
            return next == noMatch ? noMatch : match(index + 1, next);
        }
        qsizetype end = noMatch;
        if (item.repetition == '-') {
            do
                end = match(index + 1, at);
            while (end == noMatch && fits(item, at++));
            return end;
        }
        const bool isGreedy = item.repetition == '*' || item.repetition == '+';
        const qsizetype least = item.repetition == '*' || item.repetition == '?' ? 0 : 1;
        qsizetype count = 0;
        while ((isGreedy || count == 0) && fits(item, at + count))
            ++count;
        for (; count >= least && end == noMatch && m_stepsLeft > 0; --count)
            end = match(index + 1, at + count);
        return end;
    }

    const PatternSearch& m_search;
    qint64 m_stepsLeft;
    std::vector<Item> m_items;
    bool m_needsEnd = false;
    std::vector<Capture> m_captures;
    std::vector<size_t> m_open; // while the pattern is read
};

} // namespace

bool endsWithin(qint64 steps, const PatternSearch& search)
{
    return DrySearch(search, steps).ends();
}

} // namespace ringmaster
