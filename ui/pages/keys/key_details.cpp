// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_details.h"

#include "nodecore/client/merging_value.h"
#include "ui/session/words.h"
#include "ui/widgets/updates/update_words.h"

namespace ringmaster {

namespace {

QStringList dotsOf(const ClientPlacement::Replica& replica)
{
    QStringList dots;
    for (const ClientSibling& sibling : *replica.siblings)
        dots.append(versionIdOf(sibling));
    dots.sort();
    return dots;
}

QString exceptionOf(const ClientPlacement::Replica& replica)
{
    if (!replica.siblings)
        return KeyDetails::tr("%1 is silent").arg(replica.node);
    return replica.siblings->isEmpty() ? KeyDetails::tr("%1 does not have it").arg(replica.node)
                                       : KeyDetails::tr("%1 differs").arg(replica.node);
}

// Returns the dots of a replica that has every version; if none has, those that most replicas hold.
QStringList usualDots(const KeySummary& summary)
{
    QMap<QStringList, int> groups;
    for (const ClientPlacement::Replica& replica : summary.placement.replicas) {
        if (!replica.siblings)
            continue;
        if (!summary.behind.isEmpty() && !summary.behind.contains(replica.node))
            return dotsOf(replica);
        ++groups[dotsOf(replica)];
    }
    QStringList dots;
    int most = 0;
    for (auto group = groups.cbegin(); group != groups.cend(); ++group) {
        // Between equal groups the one that holds something counts.
        if (group.value() > most || (group.value() == most && dots.isEmpty())) {
            dots = group.key();
            most = group.value();
        }
    }
    return dots;
}

QString previewLine(const KeySummary& summary)
{
    const QString line =
        visibleBytes(isUtf8(summary.preview) ? summary.preview.simplified() : summary.preview);
    return summary.preview.size() < summary.bytes ? line + u'…' : line;
}

// Nodes count whole seconds. Without this tolerance, rows that are sorted by expiry would keep swapping.
bool isSameExpiry(QDeadlineTimer a, QDeadlineTimer b)
{
    constexpr qint64 toleranceMs = 1500;
    return std::abs(a.deadline() - b.deadline()) <= toleranceMs;
}

} // namespace

KeyDetail detailOf(const KeySummary& summary)
{
    KeyDetail detail{.siblings = summary.siblings,
                     .isAbsent = summary.isAbsent(),
                     .bytes = summary.bytes,
                     .preview = previewLine(summary)};
    if (const auto kind = crdt::typeOfContent(summary.contentType); kind && summary.siblings == 1)
        detail.kind = UpdateWords::kind(*kind);
    if (summary.ttl.count() > 0)
        detail.expiry.setRemainingTime(summary.ttl);
    const QStringList usual = usualDots(summary);
    QStringList exceptions;
    for (const ClientPlacement::Replica& replica : summary.placement.replicas) {
        if (replica.siblings && dotsOf(replica) == usual)
            continue;
        exceptions.append(exceptionOf(replica));
        if (replica.siblings)
            detail.differing.append(replica.node);
    }
    detail.exception = exceptions.join(QStringLiteral(", "));
    return detail;
}

KeyDetails::KeyDetails(NodeClient& client, QObject* parent)
    : QObject(parent)
    , m_client(client)
    , m_known(mostKept)
{}

void KeyDetails::want(const QList<QByteArray>& keys)
{
    m_wanted = keys;
    askNext();
}

void KeyDetails::survey(const SortedKeys& keys)
{
    QSet<QByteArray> unanswered;
    for (int position = 0; position < keys.size(); ++position) {
        const QByteArray key = keys.at(position);
        const bool isAnswered =
            m_known.contains(key) && !m_unanswered.contains(key) && m_surveyed.positionOf(key);
        if (!isAnswered && Key::fromBytes(key))
            unanswered.insert(key);
    }
    m_surveyed = keys;
    m_unanswered = unanswered;
    askNext();
}

void KeyDetails::refresh()
{
    m_fresh.clear(); // questions that wait for a slow node go on: begun anew each time, they would never end
    askNext();
}

void KeyDetails::check(const Key& key)
{
    const QByteArray& bytes = key.bytes();
    const PendingCall& call = m_calls[bytes] = std::make_unique<QObject>();
    askKeySummary(m_client, key, call.get(), [this, bytes](const ClientResult<KeySummary>& summary) {
        finish(m_calls.extract(bytes).mapped());
        m_fresh.insert(bytes); // a key without an answer stays unknown until refresh()
        KeyDetail detail = summary ? detailOf(*summary) : KeyDetail();
        const KeyDetail* before = of(bytes);
        if (before != nullptr && isSameExpiry(before->expiry, detail.expiry))
            detail.expiry = before->expiry;
        const bool isNews = m_unanswered.remove(bytes) || before == nullptr || *before != detail;
        m_known.insert(bytes, new KeyDetail(std::move(detail)));
        Q_EMIT arrived(bytes);
        if (isNews)
            Q_EMIT changed();
        askNext();
    });
}

void KeyDetails::askNext()
{
    for (const QByteArray& bytes : std::as_const(m_wanted)) {
        if (m_calls.size() >= mostAtOnce)
            return;
        const Result<Key> key = Key::fromBytes(bytes);
        if (key && !m_fresh.contains(bytes) && !m_calls.contains(bytes))
            check(*key);
    }
    for (auto key = m_unanswered.cbegin(); key != m_unanswered.cend() && m_calls.size() < mostAtOnce; ++key) {
        if (!m_calls.contains(*key))
            check(*Key::fromBytes(*key));
    }
}

} // namespace ringmaster
