// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/listing/key_search.h"

#include "nodecore/client/batch/key_batcher.h"
#include "nodecore/protocol/glob.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Enough to keep three nodes busy. The answers of all parts may have to be parsed between two frames.
constexpr int partsAtOnce = 4;
constexpr int partsOfAllKeys = 2; // every page is full, so this thread is the limit
constexpr int namesPerPage = 1000;
constexpr int valuesPerPage = 250;

bool hasValueWith(const ClientValue& value, const QByteArray& text)
{
    return std::ranges::any_of(
        value.siblings, [&text](const ClientSibling& sibling) { return sibling.value.contains(text); });
}

bool lacksReplicas(const ClientError& error)
{
    return error.word == ErrorWord::QuorumNotMet || error.word == ErrorWord::Unavailable ||
           error.word == ErrorWord::DeadlinePassed;
}

} // namespace

KeySearch::KeySearch(KeyQuery query, AtGap atGap, QObject* parent)
    : QObject(parent)
    , m_query(std::move(query))
    , m_atGap(atGap)
    , m_prefix(m_query.prefix)
{
    if (!m_query.pattern.isEmpty())
        m_glob = std::make_unique<Glob>(m_query.pattern);
    if (const QByteArray literal = literalPrefixOf(m_query.pattern); literal.startsWith(m_prefix))
        m_prefix = literal;
    divideRing(m_query == KeyQuery() ? partsOfAllKeys : partsAtOnce);
}

KeySearch::~KeySearch() = default;

void KeySearch::divideRing(int parts)
{
    m_parts.clear();
    for (int i = 0; i < parts; ++i) {
        const int first = slotCount * i / parts;
        m_parts.push_back({.first = first, .end = slotCount * (i + 1) / parts, .next = first});
    }
}

void KeySearch::run(const QList<QUrl>& nodes)
{
    if (m_state == State::Running || m_state == State::Complete)
        return;
    m_state = State::Running;
    m_nodes = nodes;
    m_calls = new QObject(this);
    if (m_query.pattern.size() > Glob::maxBytes) {
        ClientError error;
        error.word = ErrorWord::Malformed;
        error.message = u"A pattern can have at most %1 bytes."_s.arg(Glob::maxBytes);
        QTimer::singleShot(0, m_calls, [this, error, calls = m_calls] {
            if (calls == m_calls)
                end(State::Failed, error);
        });
        return;
    }
    if (!m_query.text.isEmpty())
        m_reader = new KeyBatcher(nodes, {}, {}, m_calls);
    QList<QUrl> order = nodes;
    for (Part& part : m_parts) {
        part.client = new NodeClient(order, m_calls);
        if (part.next < part.end)
            ask(part);
        if (!order.isEmpty())
            order.append(order.takeFirst());
    }
}

// The calls are deleted later, because one of their callbacks may be running. Until then each callback
// checks that its calls are still the present ones.
void KeySearch::pause()
{
    if (m_state != State::Running)
        return;
    m_state = State::Paused;
    m_reader = nullptr;
    std::exchange(m_calls, nullptr)->deleteLater();
}

double KeySearch::share() const
{
    int searched = 0;
    for (const Part& part : m_parts)
        searched += part.next - part.first;
    return static_cast<double>(searched) / slotCount;
}

void KeySearch::ask(Part& part)
{
    PageRequest request{.prefix = m_prefix,
                        .cursor = part.cursor,
                        .limit = m_reader != nullptr ? valuesPerPage : namesPerPage,
                        .atGap = m_atGap};
    if (m_parts.size() > 1)
        request.slots = {Slot{static_cast<quint16>(part.first)}, Slot{static_cast<quint16>(part.end - 1)}};
    listPage(*part.client, request, m_calls, [this, &part, calls = m_calls](ClientResult<ListedPage> listed) {
        if (calls != m_calls)
            return;
        if (listed) {
            m_gaps.add(listed->gaps);
            return take(part, std::move(listed->page));
        }
        if (listed.error().word != ErrorWord::Malformed || m_parts.size() == 1)
            return end(State::Failed, listed.error());
        continueWithoutParts();
    });
}

// A node of an earlier release refuses "first" and "last".
void KeySearch::continueWithoutParts()
{
    pause();
    divideRing(1);
    run(QList<QUrl>(m_nodes));
}

void KeySearch::take(Part& part, ClientKeysPage page)
{
    if (m_glob)
        page.keys.removeIf([this](const QByteArray& key) { return !m_glob->matches(key); });
    if (m_reader != nullptr && !page.keys.isEmpty())
        keepThoseWithText(part, page);
    else
        advance(part, page);
}

void KeySearch::keepThoseWithText(Part& part, const ClientKeysPage& page)
{
    struct Reads {
        ClientKeysPage matches;
        qsizetype awaited = 0;
    };
    const auto reads = std::make_shared<Reads>(Reads{{{}, page.nextCursor, page.nextSlot}, page.keys.size()});
    for (const QByteArray& bytes : page.keys) {
        const Result<Key> key = Key::fromBytes(bytes);
        if (!key)
            return end(State::Failed, badAnswer({}, key.error().message));
        m_reader->get(*key,
                      [this, &part, reads, bytes, calls = m_calls](const ClientResult<ClientValue>& read) {
                          if (calls != m_calls)
                              return;
                          if (!read && (m_atGap == AtGap::Fail || !lacksReplicas(read.error())))
                              return end(State::Failed, read.error());
                          if (!read)
                              m_gaps.addUnreadKey();
                          else if (hasValueWith(*read, m_query.text))
                              reads->matches.keys.append(bytes);
                          if (--reads->awaited == 0)
                              advance(part, reads->matches);
                      });
    }
}

void KeySearch::advance(Part& part, const ClientKeysPage& page)
{
    part.cursor = page.nextCursor;
    part.next = page.nextCursor.isEmpty() ? part.end : std::clamp(page.nextSlot, part.first, part.end - 1);
    if (part.next < part.end)
        ask(part);
    Q_EMIT found(page.keys);
    if (std::ranges::all_of(m_parts, [](const Part& each) { return each.next == each.end; }))
        end(State::Complete);
}

void KeySearch::end(State state, const ClientError& error)
{
    pause();
    m_state = state;
    m_error = error;
    Q_EMIT ended();
}

} // namespace ringmaster
