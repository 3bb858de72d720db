// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/scripts/pattern_cost.h"

#include <algorithm>
#include <vector>

namespace ringmaster {

namespace {

class Rehearsal {
public:
    Rehearsal(const PatternSearch& search, qint64 steps)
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
    struct Item {
        ByteSet bytes;
        char repetition = ' '; // or one of *+-?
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

    // Returns the item's length. A frontier, a balanced pair and a reference count as matching in every way,
    // and then as failing.
    qsizetype addItem(QByteArrayView rest)
    {
        const char first = rest.front();
        const char second = byteAt(rest, 1);
        m_needsEnd = first == '$' && second == '\0';
        if (m_needsEnd || first == '(' || first == ')')
            return 1;
        if (first == '%' && QByteArrayView("fb0123456789").contains(second)) {
            m_isExact = false;
            if (second == 'f')
                return 2 + classLength(rest.sliced(2));
            if (second == 'b')
                m_items.push_back({ByteSet().set(static_cast<quint8>(byteAt(rest, 2)))});
            m_items.push_back({ByteSet().set(), '-'});
            return second == 'b' ? 4 : 2;
        }
        const qsizetype length = classLength(rest);
        const bool isRepeated = QByteArrayView("*+-?").contains(byteAt(rest, length));
        m_items.push_back({length > 1 || first == '.' ? m_search.membersOf(rest.first(length))
                                                      : ByteSet().set(static_cast<quint8>(first)),
                           isRepeated ? rest[length] : ' '});
        return length + (isRepeated ? 1 : 0);
    }

    bool fits(const Item& item, qsizetype at)
    {
        return --m_stepsLeft > 0 && at < m_search.text.size() &&
               item.bytes[static_cast<quint8>(m_search.text[at])];
    }

    // Returns the end of the match.
    qsizetype match(size_t index, qsizetype at)
    {
        if (index == m_items.size())
            return m_isExact && (!m_needsEnd || at == m_search.text.size()) ? at : noMatch;
        const Item& item = m_items[index];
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
    bool m_isExact = true;
};

} // namespace

bool endsWithin(qint64 steps, const PatternSearch& search)
{
    return Rehearsal(search, steps).ends();
}

} // namespace ringmaster
