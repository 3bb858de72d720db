// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_listing.h"

namespace ringmaster {

KeyListing::KeyListing(KeyQuery query, SortedKeys known, SortedKeys::Stamp stamp)
    : m_query(std::move(query))
    , m_keys(std::move(known))
{
    if (isFull())
        m_keys = {};
    repeat(stamp, Cause::User);
}

void KeyListing::repeat(SortedKeys::Stamp stamp, Cause cause)
{
    if (m_state == State::Full) { // without an end, the search would never drop a deleted key
        m_keys = {};
        m_rows = Rows::Undecided;
        Q_EMIT keysChanged();
    }
    m_search = std::make_unique<KeySearch>(m_query, AtGap::GoOn);
    connect(m_search.get(), &KeySearch::found, this, &KeyListing::take);
    connect(m_search.get(), &KeySearch::ended, this, &KeyListing::conclude);
    m_stamp = stamp;
    m_state = State::Waiting;
    m_cause = cause;
    m_isPlanned = false;
    m_isOutdated = false;
    m_took = {};
    m_sincePage.start();
}

void KeyListing::run(const QList<QUrl>& nodes, const IndexUse& index)
{
    if (m_state != State::Waiting)
        return;
    m_state = State::Reading;
    m_sincePage.start();
    if (!std::exchange(m_isPlanned, true))
        plan(index);
    m_search->run(nodes);
}

void KeyListing::plan(const IndexUse& index)
{
    if (!index.helpsWith(m_search->prefix()))
        return showAllKeys();
    // The matches of a pattern or a text may be rare, so each is shown as soon as it is found.
    if (m_rows == Rows::Undecided)
        m_rows = m_query.isContiguous() ? Rows::First : Rows::All;
    if (const int budget = index.budgetFor(m_search->prefix()); budget > 0 && m_keys.size() <= budget)
        m_search->beginWithIndex(index.order, budget);
    else if (showsOnlyFirstKeys())
        m_search->beginWithIndex(index.order, IndexUse::firstRows);
}

SortedKeys KeyListing::rows() const
{
    if (!showsOnlyFirstKeys())
        return m_keys;
    const KeyInterval& passed = m_search->passed();
    return m_keys.slice(
        {m_keys.lowerBound(passed.start), passed.end ? m_keys.lowerBound(*passed.end) : m_keys.size()});
}

void KeyListing::showAllKeys()
{
    if (std::exchange(m_rows, Rows::All) == Rows::First)
        Q_EMIT keysChanged();
}

void KeyListing::suspend()
{
    m_search->pause();
    if (m_state == State::Reading)
        m_state = State::Waiting;
}

void KeyListing::stop()
{
    suspend();
    if (m_state == State::Waiting)
        m_state = State::Stopped;
    if (hasBegun())
        showAllKeys();
}

void KeyListing::resume()
{
    if (m_state == State::Stopped || m_state == State::Failed)
        m_state = State::Waiting;
}

void KeyListing::add(const QList<QByteArray>& keys, SortedKeys::Stamp stamp)
{
    const int before = m_keys.size();
    for (const QByteArray& key : keys) {
        if (!isFull())
            m_keys.insert(key, stamp);
    }
    if (m_keys.size() != before)
        Q_EMIT keysChanged();
}

void KeyListing::addEvenIfFull(const QList<QByteArray>& keys, SortedKeys::Stamp stamp)
{
    for (const QByteArray& key : keys)
        m_keys.insert(key, stamp);
    Q_EMIT keysChanged();
}

void KeyListing::remove(const QByteArray& key)
{
    if (m_keys.remove(key))
        Q_EMIT keysChanged();
}

void KeyListing::removeOlder(const QByteArray& prefix, SortedKeys::Stamp stamp)
{
    if (!isFull() && m_keys.removeOlder(prefix, stamp) > 0) // add() renews no stamp in a full listing
        Q_EMIT keysChanged();
}

void KeyListing::take(const QList<QByteArray>& keys)
{
    m_took += std::chrono::milliseconds(m_sincePage.restart());
    add(keys, m_stamp);
    if (!readsIndex() && m_search->passed().isEmpty()) // the index has given nothing
        showAllKeys();
    else if (showsOnlyFirstKeys()) // keys that were known already may have become rows
        Q_EMIT keysChanged();
    Q_EMIT found(keys);
    if (!isFull())
        return;
    m_search->pause();
    m_state = State::Full;
    m_hasAll = false;
    showAllKeys();
    Q_EMIT ended();
}

void KeyListing::conclude()
{
    if (m_state == State::Full)
        return;
    m_state = m_search->state() == KeySearch::State::Complete ? State::Complete : State::Failed;
    if (m_state == State::Complete) {
        m_gaps = m_search->gaps();
        m_hasAll = m_gaps.isEmpty();
        removeOlder({}, m_stamp);
    }
    showAllKeys();
    Q_EMIT ended();
}

} // namespace ringmaster
