// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/key_sampler.h"

#include "nodecore/engine/ring/key_estimate.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/server/api/resp/database.h"
#include "nodecore/server/api/resp/key_census.h"
#include "nodecore/server/modify/shown_value.h"

#include <QDateTime>
#include <QPointer>

#include <algorithm>
#include <chrono>
#include <optional>
#include <span>
#include <utility>

namespace ringmaster {

namespace {

constexpr qint64 mostKeysSampled = 10'000;
constexpr std::chrono::milliseconds longestSampling{100};
constexpr std::chrono::milliseconds longestWaitForSample{250};
// A sample that has taken this long is reused for a multiple of its time.
constexpr std::chrono::milliseconds costlySampling{5};
constexpr int restPerSampling = 20;

} // namespace

DatabaseFigures DatabaseFigures::scaledTo(qint64 count) const
{
    return {.keys = count,
            .expires = keys == 0 ? 0 : ((expires * count) + (keys / 2)) / keys,
            .averageTtl = averageTtl};
}

KeySampler::KeySampler(const NodeHealth& node)
    : m_node(node)
{
    m_wait.setSingleShot(true);
    m_wait.callOnTimeout([this] { answer(); });
}

void KeySampler::estimate(Done done)
{
    m_waiting.push_back(std::move(done));
    if (m_copies == nullptr || !m_rest.hasExpired()) {
        answer();
        return;
    }
    if (!m_wait.isActive())
        m_wait.start(longestWaitForSample);
    if (!m_sampling.isValid()) {
        m_sampling.start();
        read({});
    }
}

void KeySampler::read(const ObjectCursor& from)
{
    m_copies->ownObjects(from, [this, alive = QPointer(&m_wait)](const Result<OwnObjectsPage>& page) {
        if (alive)
            take(page);
    });
}

void KeySampler::take(const Result<OwnObjectsPage>& page)
{
    const bool hasDatabases = hasRespDatabases(m_node);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    for (const OwnObject& object : page ? std::span(page->objects) : std::span<const OwnObject>()) {
        const auto shown = object.siblings ? shownValueOf(*object.siblings) : std::nullopt;
        if (!shown)
            continue;
        DatabaseFigures& database =
            m_next.figures.at(hasDatabases ? static_cast<size_t>(databaseOf(object.key.bytes())) : 0);
        ++m_next.keys;
        ++database.keys;
        const Ttl left = timeLeft(shown->version, WallTime{nowMs});
        database.expires += left == noTtl ? 0 : 1;
        database.averageTtl += left.count();
    }
    const std::chrono::milliseconds taken(m_sampling.elapsed());
    const std::optional<ObjectCursor> next = page ? page->next : std::nullopt;
    if (next && m_next.keys < mostKeysSampled && taken < longestSampling) {
        QTimer::singleShot(0, &m_wait, [this, cursor = *next] { read(cursor); }); // other work gets a turn
        return;
    }
    m_next.isComplete = page && !next;
    m_last = std::exchange(m_next, {});
    m_sampling.invalidate();
    if (taken >= costlySampling)
        m_rest.setRemainingTime(restPerSampling * std::min(taken, longestSampling));
    answer();
}

void KeySampler::answer()
{
    m_wait.stop();
    const MembersView view = m_node.members();
    const auto self =
        std::ranges::find(view.members, view.self, [](const MemberView& each) { return each.member.id; });
    KeyEstimate fromOwn;
    fromOwn.add(static_cast<quint64>(m_last.keys), self == view.members.end() ? 0 : self->replicaSlots);
    const bool isRepresentative = m_last.isComplete && self != view.members.end() && self->replicaSlots > 0;
    const qint64 total = isRepresentative ? static_cast<qint64>(fromOwn.keys())
                                          : std::max(estimatedKeyCount(m_node), m_last.keys);
    KeyspaceFigures figures = m_last.figures;
    for (DatabaseFigures& each : figures) {
        each.averageTtl /= std::max<qint64>(each.expires, 1);
        each = each.scaledTo(each.keys * total / std::max<qint64>(m_last.keys, 1));
    }
    if (m_last.keys == 0)
        figures.front().keys = total;
    for (const Done& done : std::exchange(m_waiting, {}))
        done(figures);
}

} // namespace ringmaster
