// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_catalog.h"

#include "nodecore/protocol/glob.h"
#include "nodecore/protocol/words/field.h"
#include "ui/pages/keys/listing_status.h"

namespace ringmaster {

namespace {

// Also lets a slow replica learn of a delete.
constexpr std::chrono::seconds pauseAfterChange{1};
constexpr std::chrono::seconds longestRepeatedSearch{2};
constexpr int restPerSearchTime = 9;

} // namespace

KeyCatalog::KeyCatalog(const NodeClient& client, QObject* parent)
    : QObject(parent)
    , m_client(client)
    , m_all({}, {}, m_stamp)
{
    m_afterChange.setSingleShot(true);
    m_afterChange.setInterval(pauseAfterChange);
    connect(&m_afterChange, &QTimer::timeout, this, &KeyCatalog::repeatOutdated);
    connect(&m_all, &KeyListing::keysChanged, this, [this] {
        if (!m_matches)
            Q_EMIT shownKeysChanged();
        Q_EMIT allKeysChanged();
    });
    connect(&m_scout, &GroupScout::found, this,
            [this](const QList<QByteArray>& keys) { m_all.addEvenIfFull(keys, m_stamp); });
    connect(&m_all, &KeyListing::found, this, &KeyCatalog::stateChanged);
    connect(&m_all, &KeyListing::ended, this, [this] {
        Q_EMIT allKeysChanged();
        schedule();
    });
}

QList<KeyListing*> KeyCatalog::listings()
{
    return m_matches ? QList{m_matches.get(), &m_all} : QList{&m_all};
}

void KeyCatalog::setActive(bool isActive)
{
    if (std::exchange(m_isActive, isActive) == isActive)
        return;
    m_scout.reset();
    schedule();
}

void KeyCatalog::setQuery(const KeyQuery& query)
{
    const bool isKnown = hasAllWith(query.prefix);
    m_matches.reset();
    if (query != KeyQuery()) {
        SortedKeys known = query.isOnlyPrefix() ? m_all.keys().withPrefix(query.prefix) : SortedKeys();
        m_matches = std::make_unique<KeyListing>(query, std::move(known), ++m_stamp);
        if (isKnown)
            m_matches->showAllKeys();
        connectMatches();
    }
    Q_EMIT allKeysChanged();
    schedule();
}

void KeyCatalog::connectMatches()
{
    connect(m_matches.get(), &KeyListing::keysChanged, this, &KeyCatalog::shownKeysChanged);
    connect(m_matches.get(), &KeyListing::found, this, [this](const QList<QByteArray>& keys) {
        m_all.add(keys, m_matches->stamp());
        Q_EMIT stateChanged();
    });
    connect(m_matches.get(), &KeyListing::ended, this, [this] {
        if (m_matches->state() == KeyListing::State::Complete && m_matches->hasAll() &&
            m_matches->query().isOnlyPrefix())
            m_all.removeOlder(m_matches->query().prefix, m_matches->stamp());
        Q_EMIT allKeysChanged();
        schedule();
    });
}

void KeyCatalog::setOrder(KeyOrder order)
{
    if (std::exchange(m_index.order, order) == order)
        return;
    for (KeyListing* listing : listings()) {
        if (listing->showsOnlyFirstKeys())
            listing->repeat(++m_stamp, KeyListing::Cause::User);
    }
    schedule();
}

void KeyCatalog::findGroups(const QByteArray& prefix)
{
    if (m_isActive && m_index.helpsWith(prefix) && !hasAllWith(prefix))
        m_scout.explore(prefix, m_client.nodes());
}

void KeyCatalog::refresh()
{
    m_scout.reset();
    for (KeyListing* listing : listings())
        listing->repeat(++m_stamp, KeyListing::Cause::User);
    schedule();
}

void KeyCatalog::stop()
{
    for (KeyListing* listing : listings())
        listing->stop();
    schedule();
}

void KeyCatalog::resume()
{
    for (KeyListing* listing : listings())
        listing->resume();
    schedule();
}

void KeyCatalog::followCluster(const ClusterSnapshot& cluster)
{
    m_index.indexed = cluster.indexed;
    m_index.storedKeys = estimatedKeys(cluster);
    qint64 copies = 0;
    QStringList reachable;
    for (const MemberSnapshot& member : cluster.members) {
        copies += member.keys;
        if (member.reachable && !member.isBeingFilled && cluster.connected)
            reachable.append(member.name);
    }
    if (std::exchange(m_copies, copies) != copies && all().hasBegun())
        noteChange();
    if (std::exchange(m_reachable, reachable) == reachable)
        return;
    if (shown().state() == KeyListing::State::Failed)
        resume();
    else if (!shown().gaps().isEmpty() || !all().gaps().isEmpty())
        noteChange();
}

// The members' counts miss a new key and a deleted key that come together.
void KeyCatalog::followEvent(const QJsonObject& event)
{
    const QString op = event.value(field::op).toString();
    if (event.value(QLatin1StringView("type")).toString() != u"request" || (op != u"put" && op != u"delete"))
        return;
    const bool isListed = all().keys().positionOf(event.value(field::key).toString().toUtf8()).has_value();
    if (isListed == (op == u"delete") && all().hasBegun())
        noteChange();
}

void KeyCatalog::noteChange()
{
    for (KeyListing* listing : listings())
        listing->markOutdated();
    schedule();
}

void KeyCatalog::notePresent(const QByteArray& key)
{
    m_all.add({key}, m_stamp);
    const KeyQuery& query = shown().query();
    if (m_matches && query.text.isEmpty() && key.startsWith(query.prefix) && query.range.contains(key) &&
        (query.pattern.isEmpty() || Glob(query.pattern).matches(key)))
        m_matches->add({key}, m_stamp);
}

void KeyCatalog::noteAbsent(const QByteArray& key)
{
    for (KeyListing* listing : listings())
        listing->remove(key);
}

bool KeyCatalog::hasAllWith(const QByteArray& prefix) const
{
    const KeyQuery& query = shown().query();
    const bool hasRoom = m_all.state() != KeyListing::State::Full;
    return m_all.hasAll() ||
           (hasRoom && shown().hasAll() && query.isOnlyPrefix() && prefix.startsWith(query.prefix));
}

bool KeyCatalog::needsRefresh(const KeyListing& listing)
{
    return listing.isOutdated() &&
           (listing.took() > longestRepeatedSearch || !listing.query().text.isEmpty());
}

void KeyCatalog::schedule()
{
    bool mayRun = m_isActive;
    for (KeyListing* listing : listings()) {
        if (mayRun)
            listing->run(m_client.nodes(), m_index);
        else
            listing->suspend();
        mayRun = mayRun && listing->state() != KeyListing::State::Reading;
        const bool isDue = listing->state() == KeyListing::State::Complete && listing->isOutdated() &&
                           !needsRefresh(*listing);
        if (m_isActive && isDue && !m_afterChange.isActive())
            m_afterChange.start();
    }
    findGroups({});
    Q_EMIT stateChanged();
}

void KeyCatalog::repeatOutdated()
{
    for (KeyListing* listing : listings()) {
        if (listing->state() == KeyListing::State::Complete && listing->isOutdated() &&
            !needsRefresh(*listing) && listing->idleFor() >= restPerSearchTime * listing->took())
            listing->repeat(++m_stamp, KeyListing::Cause::Change);
    }
    schedule();
}

} // namespace ringmaster
