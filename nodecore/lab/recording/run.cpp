// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/recording/run.h"

#include <limits>

namespace ringmaster::recording {

namespace {

QStringList shortestFirst(QStringList names)
{
    std::sort(names.begin(), names.end(), [](const QString& a, const QString& b) {
        return a.size() != b.size() ? a.size() < b.size() : a < b;
    });
    return names;
}

bool passes(const Event& event, const Filter& filter)
{
    if (event.as<Objection>())
        return true;
    if (event.isBackground && !filter.showsBackground)
        return false;
    if (filter.key.isEmpty() || event.keys.contains(filter.key))
        return true;
    // Events of the whole cluster stay, because they explain what happens to the key.
    const bool isTraffic = event.as<Request>() || event.as<Answer>() || event.as<Message>();
    return event.keys.isEmpty() && (event.isBackground || !isTraffic);
}

} // namespace

void Run::Spans::begin(int id, EventIndex at)
{
    end(id, at);
    m_open.insert(id, m_spans.size());
    m_spans.emplace_back(at, std::numeric_limits<EventIndex>::max());
}

void Run::Spans::end(int id, EventIndex at)
{
    if (m_open.contains(id))
        m_spans[m_open.take(id)].second = at;
}

std::vector<EventIndex> Run::Spans::openAfter(EventIndex now) const
{
    std::vector<EventIndex> open;
    for (auto span = m_spans.begin(); span != m_spans.end() && span->first <= now; ++span) {
        if (span->second > now)
            open.push_back(span->first);
    }
    return open;
}

Run::Run(Recording recording)
    : m_recording(std::move(recording))
{
    for (EventIndex now = 0; now < size(); ++now)
        index(now);
    m_nodes = shortestFirst(m_nodeChanges.keys());
}

void Run::index(EventIndex now)
{
    const Event& event = at(now);
    for (const QString& node : nodesOf(event))
        m_nodeChanges[node];
    for (const QString& key : event.keys)
        m_slots[key];
    if (isMark(now))
        m_marks.push_back(now);
    if (const auto* request = event.as<Request>()) {
        m_requests.begin(request->id, now);
        if (request->slot && !event.keys.isEmpty())
            m_slots[event.keys.first()] = Slot{static_cast<quint16>(*request->slot)};
    } else if (const auto* answer = event.as<Answer>()) {
        m_requests.end(answer->id, now);
    } else if (const auto* fault = event.as<Fault>(); fault && fault->id) {
        m_faults.begin(*fault->id, now);
    } else if (const auto* healed = event.as<Healed>()) {
        m_faults.end(healed->id, now);
    } else if (event.as<NodeChange>()) {
        m_nodeChanges[event.node].push_back(now);
    } else if (event.as<Stored>()) {
        m_stored[{event.node, event.keys.value(0)}].push_back(now);
    } else if (event.as<Ring>()) {
        m_rings.push_back(now);
    } else if (event.as<Objection>()) {
        m_objections.push_back(now);
    }
}

// REQUIRES: the events before `now` are indexed.
bool Run::isMark(EventIndex now) const
{
    const Event& event = at(now);
    if (event.isBackground)
        return false;
    if (const auto* change = event.as<NodeChange>()) {
        const NodeChange* before = stateOf(event.node, now - 1);
        return change->process != (before ? before->process : Process::Up);
    }
    if (event.as<Ring>())
        return !m_rings.empty();
    return event.as<Fault>() || event.as<Healed>() || event.as<Objection>();
}

std::vector<EventIndex> Run::select(const Filter& filter) const
{
    std::vector<EventIndex> selected;
    for (EventIndex each = 0; each < size(); ++each) {
        if (passes(at(each), filter))
            selected.push_back(each);
    }
    return selected;
}

const Event* Run::latest(const std::vector<EventIndex>& events, EventIndex now) const
{
    const auto later = std::upper_bound(events.begin(), events.end(), now);
    return later == events.begin() ? nullptr : &at(*std::prev(later));
}

const NodeChange* Run::stateOf(const QString& node, EventIndex now) const
{
    const auto changes = m_nodeChanges.constFind(node);
    const Event* change = changes == m_nodeChanges.constEnd() ? nullptr : latest(*changes, now);
    return change ? change->as<NodeChange>() : nullptr;
}

const Ring* Run::ringAfter(EventIndex now) const
{
    const Event* change = latest(m_rings, now);
    return change ? change->as<Ring>() : nullptr;
}

const Event* Run::storedBy(const QString& node, const QString& key, EventIndex now) const
{
    const auto changes = m_stored.constFind({node, key});
    return changes == m_stored.constEnd() ? nullptr : latest(*changes, now);
}

std::vector<EventIndex> Run::activeFaults(EventIndex now) const
{
    return m_faults.openAfter(now);
}

std::vector<EventIndex> Run::runningRequests(EventIndex now) const
{
    return m_requests.openAfter(now);
}

} // namespace ringmaster::recording
