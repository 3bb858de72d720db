// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/listing/key_search.h"

#include "nodecore/client/batch/key_batcher.h"
#include "nodecore/client/listing/range_calls.h"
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
constexpr int firstNamesInOrder = 100; // fill a screen, and come quickly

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
    if (m_prefix.isEmpty() && !m_query.range.isEmpty())
        m_prefix = m_query.range.commonPrefix();
    divideRing(m_query == KeyQuery() ? partsOfAllKeys : partsAtOnce);
}

KeySearch::~KeySearch() = default;

void KeySearch::divideRing(int parts)
{
    m_parts.clear();
    for (int i = 0; i < parts; ++i) {
        const int first = slotCount * i / parts;
        m_parts.push_back({.first = first, .end = slotCount * (i + 1) / parts, .next = first, .node = i});
    }
}

void KeySearch::beginWithIndex(KeyOrder order, int mostKeys)
{
    m_index = {.order = order, .keysLeft = mostKeys};
}

void KeySearch::keepRingOrder(int keysPerPage)
{
    divideRing(1);
    m_keysPerPage = keysPerPage;
}

int KeySearch::keysPerPage() const
{
    const int most = m_reader != nullptr ? valuesPerPage : namesPerPage;
    return m_keysPerPage > 0 ? std::min(m_keysPerPage, most) : most;
}

void KeySearch::hold(bool isHeld)
{
    m_isHeld = isHeld;
    if (isHeld)
        return;
    for (const std::function<void()>& request : std::exchange(m_heldRequests, {}))
        request();
}

void KeySearch::run(const QList<QUrl>& nodes)
{
    if (m_state == State::Running || m_state == State::Complete)
        return;
    m_state = State::Running;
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
    for (Part& part : m_parts) {
        const qsizetype first = nodes.isEmpty() ? 0 : part.node % nodes.size();
        part.client = new NodeClient(nodes.mid(first) + nodes.first(first), m_calls);
    }
    askIndexOrRing();
}

// The calls are deleted later, because one of their callbacks may be running. Until then each callback
// checks that its calls are still the present ones.
void KeySearch::pause()
{
    if (m_state != State::Running)
        return;
    m_state = State::Paused;
    m_reader = nullptr;
    m_heldRequests.clear();
    std::exchange(m_calls, nullptr)->deleteLater();
}

double KeySearch::share() const
{
    int searched = 0;
    for (const Part& part : m_parts)
        searched += part.next - part.first;
    return static_cast<double>(searched) / slotCount;
}

void KeySearch::askIndexOrRing()
{
    if (readsIndex())
        return askIndex();
    for (Part& part : m_parts) {
        if (part.next < part.end)
            ask(part);
    }
}

void KeySearch::askIndex()
{
    if (m_isHeld)
        return m_heldRequests.push_back([this] { askIndex(); });
    const ClientRange range{
        .prefix = m_prefix,
        .start = m_query.range.start,
        .end = m_query.range.end.value_or(QByteArray()),
        .order = m_index.order,
        .detail = RangeRequest::Detail::Names,
        .limit = std::min(m_index.keysLeft, m_index.cursor.isEmpty() ? firstNamesInOrder : keysPerPage()),
        .cursor = m_index.cursor};
    const auto take = [this, calls = m_calls](const ClientResult<ClientRangePage>& page) {
        if (calls != m_calls)
            return;
        if (!page) {
            // Do not wait twice for silent nodes, and do not spend more attempts on a wrong password.
            if (page.error().status == 0 || page.error().word == ErrorWord::Unauthenticated)
                return end(State::Failed, page.error());
            m_index.keysLeft = 0;
            return askIndexOrRing();
        }
        QList<QByteArray> keys;
        for (const ClientRangePage::Item& item : page->items)
            keys.append(item.key.bytes());
        match(std::move(keys), std::bind_front(&KeySearch::advanceInIndex, this, *page));
    };
    readRange(*m_parts.front().client, range, m_calls, take);
}

void KeySearch::advanceInIndex(const ClientRangePage& page, const QList<QByteArray>& matches)
{
    m_index.cursor = page.nextCursor;
    // A page without keys has its price too: the nodes have read expired ones.
    m_index.keysLeft -= std::max(static_cast<int>(page.items.size()), firstNamesInOrder);
    if (page.nextCursor.isEmpty()) {
        m_index = {.passed = KeyInterval()};
        for (Part& part : m_parts)
            part.next = part.end;
    } else if (!page.items.isEmpty()) {
        const QByteArray& last = page.items.last().key.bytes();
        m_index.passed = m_index.order == KeyOrder::Ascending ? KeyInterval{.end = QByteArray(last + '\0')}
                                                              : KeyInterval{.start = last};
    }
    askIndexOrRing();
    report(matches);
}

void KeySearch::ask(Part& part)
{
    if (m_isHeld)
        return m_heldRequests.push_back([this, &part] { ask(part); });
    PageRequest request{.prefix = m_prefix, .cursor = part.cursor, .limit = keysPerPage(), .atGap = m_atGap};
    if (m_parts.size() > 1)
        request.slots = {Slot{static_cast<quint16>(part.first)}, Slot{static_cast<quint16>(part.end - 1)}};
    listPage(*part.client, request, m_calls, [this, &part, calls = m_calls](ClientResult<ListedPage> listed) {
        if (calls != m_calls)
            return;
        if (listed) {
            m_gaps.add(listed->gaps);
            QList<QByteArray> keys = std::exchange(listed->page.keys, {});
            return match(std::move(keys),
                         std::bind_front(&KeySearch::advance, this, std::ref(part), listed->page));
        }
        ++part.node;
        end(State::Failed, listed.error());
    });
}

void KeySearch::match(QList<QByteArray> keys, const TakeMatches& take)
{
    keys.removeIf([this](const QByteArray& key) {
        return passed().contains(key) || !m_query.range.contains(key) || (m_glob && !m_glob->matches(key));
    });
    if (m_reader != nullptr && !keys.isEmpty())
        keepThoseWithText(keys, take);
    else
        take(keys);
}

void KeySearch::keepThoseWithText(const QList<QByteArray>& keys, const TakeMatches& take)
{
    struct Reads {
        TakeMatches take;
        qsizetype awaited = 0;
        QList<QByteArray> matches = {};
    };
    const auto reads = std::make_shared<Reads>(Reads{take, keys.size()});
    for (const QByteArray& bytes : keys) {
        const Result<Key> key = Key::fromBytes(bytes);
        if (!key)
            return end(State::Failed, badAnswer({}, key.error().message));
        m_reader->get(*key, [this, reads, bytes, calls = m_calls](const ClientResult<ClientValue>& read) {
            if (calls != m_calls)
                return;
            if (!read && (m_atGap == AtGap::Fail || !lacksReplicas(read.error())))
                return end(State::Failed, read.error());
            if (!read)
                m_gaps.addUnreadKey();
            else if (hasValueWith(*read, m_query.text))
                reads->matches.append(bytes);
            if (--reads->awaited == 0)
                reads->take(reads->matches);
        });
    }
}

void KeySearch::advance(Part& part, const ClientKeysPage& page, const QList<QByteArray>& matches)
{
    part.cursor = page.nextCursor;
    part.next = page.nextCursor.isEmpty() ? part.end : std::clamp(page.nextSlot, part.first, part.end - 1);
    if (part.next < part.end)
        ask(part);
    report(matches);
}

void KeySearch::report(const QList<QByteArray>& matches)
{
    Q_EMIT found(matches);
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
