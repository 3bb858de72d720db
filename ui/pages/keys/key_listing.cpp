// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_listing.h"

namespace ringmaster {

namespace {

constexpr int keysAPage = 500;

} // namespace

KeyListing::KeyListing(NodeClient& client, QObject* parent)
    : QObject(parent)
    , m_client(client)
{}

void KeyListing::begin(const QByteArray& prefix)
{
    m_call.reset();
    Q_EMIT begun();
    m_prefix = prefix;
    m_keys.clear();
    m_cursor.clear();
    m_nextSlot = 0;
    m_state = State::Paused;
    more();
}

void KeyListing::more()
{
    if (m_state != State::Paused && m_state != State::Failed)
        return;
    m_wanted = m_keys.size() + keysAPage;
    enter(State::Reading);
    ask();
}

void KeyListing::pause()
{
    if (m_state != State::Reading)
        return;
    m_call.reset();
    enter(State::Paused);
}

double KeyListing::share() const
{
    return m_state == State::Ended ? 1 : static_cast<double>(m_nextSlot) / slotCount;
}

void KeyListing::ask()
{
    m_call = std::make_unique<QObject>();
    m_client.keys(m_prefix, m_cursor, keysAPage, m_call.get(),
                  [this](const ClientResult<ClientKeysPage>& page) { take(page); });
}

void KeyListing::take(const ClientResult<ClientKeysPage>& page)
{
    m_call.release()->deleteLater(); // its callback is running
    if (!page) {
        m_problem = page.error().message;
        return enter(State::Failed);
    }
    const int first = m_keys.size();
    if (!m_keys.append(page->keys))
        return enter(State::Full);
    m_cursor = page->nextCursor;
    m_nextSlot = page->nextSlot;
    const State next = m_cursor.isEmpty()         ? State::Ended
                       : m_keys.size() < m_wanted ? State::Reading
                                                  : State::Paused;
    m_state = next;
    if (!page->keys.isEmpty())
        Q_EMIT arrived(first, static_cast<int>(page->keys.size()));
    Q_EMIT stateChanged();
    if (m_state == State::Reading && !m_call)
        ask();
}

void KeyListing::enter(State state)
{
    m_state = state;
    Q_EMIT stateChanged();
}

} // namespace ringmaster
