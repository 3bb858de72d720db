// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/conflicts/conflict_scan.h"

#include "nodecore/lab/check/scratch_keys.h"
#include "nodecore/protocol/words/event_type.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

namespace {

constexpr int conflictsAPage = 500;
constexpr std::chrono::seconds shortestRest{3};
constexpr std::chrono::seconds shortestRestUnwatched{15};
constexpr int restFactor = 10;
constexpr int restFactorUnwatched = 50;

} // namespace

ConflictScan::ConflictScan(Session& session, QObject* parent)
    : QObject(parent)
    , m_session(session)
{
    m_rest.setSingleShot(true);
    connect(&m_rest, &QTimer::timeout, this, &ConflictScan::scanNow);
    connect(&m_session, &Session::factsChanged, this, [this] {
        if (!m_hasScanned && !m_call && m_session.facts().snapshot.connected)
            scanNow();
    });
    connect(&m_session, &Session::selectionChanged, this, &ConflictScan::takeSelectedKey);
    // After a split or an outage, the hints bring concurrent versions together.
    connect(&m_session.source(), &ClusterSource::eventReceived, this, [this](const QJsonObject& event) {
        const auto soon = std::max<std::chrono::milliseconds>(shortestRest, m_lastTook * restFactor);
        if (valueOf<EventType>(event.value(field::type).toString()) == EventType::Hints &&
            m_rest.remainingTimeAsDuration() > soon)
            m_rest.start(soon);
    });
}

// While nobody watches, the next scan may be a minute away, and the inspector knows better.
void ConflictScan::takeSelectedKey()
{
    const KeyProbe& probe = m_session.keyAnswers();
    if (m_isWatched || !probe.key() || !probe.value() || !probe.isSettled() ||
        probe.key()->bytes().startsWith(check::commonPrefix))
        return;
    const QByteArray key = probe.key()->bytes();
    const auto siblings =
        static_cast<int>(std::ranges::count(probe.value()->siblings, false, &ClientSibling::overwritten));
    if ((siblings > 1) == m_conflicts.contains(key))
        return;
    for (QMap<QByteArray, int>* keys : {&m_conflicts, &m_found}) {
        if (siblings > 1)
            keys->insert(key, siblings);
        else
            keys->remove(key);
    }
    Q_EMIT changed();
}

void ConflictScan::setWatched(bool isWatched)
{
    m_isWatched = isWatched;
    if (isWatched && !m_call)
        scanNow();
}

void ConflictScan::scanNow()
{
    m_call.reset();
    m_rest.stop();
    m_found.clear();
    m_missed.clear();
    m_members.clear();
    for (const MemberSnapshot& member : m_session.facts().snapshot.members) {
        if (hasLeftRing(member))
            continue;
        if (member.reachable)
            m_members.append(member.name);
        else
            m_missed.append(member.name);
    }
    m_took.start();
    if (m_members.isEmpty())
        return rest(); // nobody can be asked: what is known stays
    askNextMember();
}

void ConflictScan::askNextMember()
{
    if (m_members.isEmpty())
        return endScan();
    m_member = m_members.takeFirst();
    ask({});
}

void ConflictScan::ask(const QString& cursor)
{
    m_call = std::make_unique<QObject>();
    m_session.source().clientOf(m_member).conflicts(
        cursor, conflictsAPage, m_call.get(),
        [this](const ClientResult<ClientConflictsPage>& page) { take(page); });
}

void ConflictScan::take(const ClientResult<ClientConflictsPage>& page)
{
    m_call.release()->deleteLater(); // its callback is running
    if (!page) {
        m_missed.append(m_member);
        return askNextMember();
    }
    bool isNew = false;
    for (const ClientConflict& conflict : page->conflicts) {
        // The live checker makes siblings on purpose. Resolving them would look like a violation to it.
        if (conflict.key.startsWith(check::commonPrefix))
            continue;
        if (m_found.size() >= mostKept && !m_found.contains(conflict.key))
            continue;
        int& siblings = m_found[conflict.key];
        siblings = qMax(siblings, conflict.siblings);
        isNew |= siblings > m_conflicts.value(conflict.key);
        m_conflicts.insert(conflict.key, qMax(siblings, m_conflicts.value(conflict.key)));
    }
    if (isNew)
        Q_EMIT changed();
    if (page->nextCursor.isEmpty())
        askNextMember();
    else
        ask(page->nextCursor);
}

void ConflictScan::endScan()
{
    m_lastTook = std::chrono::milliseconds(m_took.elapsed());
    const bool isOther = !m_hasScanned || m_conflicts != m_found || m_silent != m_missed;
    m_hasScanned = true;
    m_conflicts = m_found;
    m_silent = m_missed;
    if (isOther)
        Q_EMIT changed();
    rest();
}

void ConflictScan::rest()
{
    using std::chrono::milliseconds;
    const milliseconds least = m_isWatched ? shortestRest : shortestRestUnwatched;
    m_rest.start(
        std::max<milliseconds>(least, m_lastTook * (m_isWatched ? restFactor : restFactorUnwatched)));
}

} // namespace ringmaster
