// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/settings_cache.h"

#include "nodecore/base/json_document.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/server/access/after_engine.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr size_t mostAlertSettingsTasks = 16;
// A change makes up to four requests, and its client waits six seconds.
constexpr Duration alertSettingsTimeout = std::chrono::milliseconds(1400);

const Key& alertSettingsKey()
{
    static const Key key = *Key::fromBytes(alertsKeyBytes.toByteArray());
    return key;
}

// The siblings have the same order on all nodes, so these agree on a tie.
AlertSettings alertSettingsIn(const SiblingSet& set)
{
    AlertSettings merged;
    for (const Sibling& sibling : set.siblings()) {
        if (const auto version = alertSettingsFrom(documentFrom(sibling.value).object()))
            merged.merge(*version);
    }
    return merged;
}

} // namespace

AlertSettingsCache::AlertSettingsCache(KeyService& keys, std::function<int()> replicas, AlertSettings copy)
    : m_keys(keys)
    , m_replicas(std::move(replicas))
    , m_copy(std::move(copy))
{}

void AlertSettingsCache::refresh(Done done)
{
    change({}, std::move(done));
}

void AlertSettingsCache::change(Change change, Done done)
{
    if (m_tasks.size() >= mostAlertSettingsTasks) {
        const Error busy{ErrorCode::Unavailable, u"Many changes of the alerts are waiting. Try again."_s};
        QMetaObject::invokeMethod(
            this, [done = std::move(done), busy] { done(std::unexpected(busy)); }, Qt::QueuedConnection);
        return;
    }
    m_tasks.push_back({.change = std::move(change), .done = std::move(done)});
    if (m_tasks.size() == 1)
        read(Reach::Majority);
}

RequestOptions AlertSettingsCache::optionsFor(Reach reach) const
{
    if (reach == Reach::AnyNode)
        return {.quorum = 1, .primaryQuorum = 0, .timeout = alertSettingsTimeout};
    const int quorum = (m_replicas() / 2) + 1;
    return {.quorum = quorum, .primaryQuorum = quorum, .sloppy = false, .timeout = alertSettingsTimeout};
}

void AlertSettingsCache::read(Reach reach)
{
    const auto take = [this, reach](const RequestResult<GetResponse>& result) {
        if (result)
            takeRead(result->siblings, reach);
        else if (reach == Reach::Majority)
            read(Reach::AnyNode);
        else
            endTask(std::unexpected(result.error().error));
    };
    m_keys.get({.key = alertSettingsKey(), .options = optionsFor(reach), .asksAll = reach == Reach::AnyNode},
               afterEngine<GetResponse>(this, take));
}

void AlertSettingsCache::takeRead(const SiblingSet& stored, Reach reach)
{
    const AlertSettings answer = alertSettingsIn(stored);
    AlertSettings settings = answer;
    if (reach == Reach::AnyNode || !stored.hasValue() || !stored.context().descends(m_known))
        settings.merge(m_copy);
    if (settings == answer)
        m_known = stored.context();
    else
        m_known.merge(stored.context());
    adopt(settings);
    const bool isLost = reach == Reach::Majority && settings != answer;
    if (m_tasks.front().change)
        applyChange(stored.context(), reach);
    else if (isLost)
        write(m_copy, stored.context(), reach);
    else
        endTask({});
}

void AlertSettingsCache::applyChange(const VersionVector& context, Reach reach)
{
    AlertSettings next = m_copy;
    const Result<void> applied = m_tasks.front().change(next);
    if (!applied || next == m_copy) {
        endTask(applied);
        return;
    }
    if (next.targets != m_copy.targets)
        ++next.revision;
    if (next.quietUntil != m_copy.quietUntil)
        ++next.quietRevision;
    if (next.targets.webhook != m_copy.targets.webhook)
        next.pauses.webhook = {};
    if (next.targets.heartbeat != m_copy.targets.heartbeat)
        next.pauses.heartbeat = {};
    if (next.pauses != m_copy.pauses)
        ++next.pauseRevision;
    if (next.dismissed != m_copy.dismissed)
        ++next.dismissedRevision;
    write(next, context, reach);
}

void AlertSettingsCache::write(const AlertSettings& settings, const VersionVector& context, Reach reach)
{
    const auto take = [this, settings, context, reach](const RequestResult<PutResponse>& result) {
        if (result) {
            m_known = result->siblings.context();
            adopt(alertSettingsIn(result->siblings));
            endTask({});
        } else if (reach == Reach::Majority) {
            write(settings, context, Reach::AnyNode);
        } else {
            endTask(std::unexpected(result.error().error));
        }
    };
    m_keys.put({.key = alertSettingsKey(),
                .content = QJsonDocument(toJson(settings)).toJson(QJsonDocument::Compact),
                .context = context,
                .options = optionsFor(reach)},
               afterEngine<PutResponse>(this, take));
}

void AlertSettingsCache::adopt(const AlertSettings& settings)
{
    if (settings == m_copy)
        return;
    m_copy = settings;
    Q_EMIT changed();
}

void AlertSettingsCache::endTask(const Result<void>& outcome)
{
    const Done done = std::move(m_tasks.front().done);
    m_tasks.pop_front();
    if (!m_tasks.empty())
        read(Reach::Majority);
    done(outcome);
}

} // namespace ringmaster
