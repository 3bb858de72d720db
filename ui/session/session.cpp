// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/session.h"

#include "ui/session/faults/fault_watch.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/journal.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/writes/key_writer.h"

namespace ringmaster {

Session::Session(ClusterSource& source, QObject* parent)
    : QObject(parent)
    , m_source(source)
    , m_probe(source, m_facts)
    , m_journal(std::make_unique<Journal>())
    , m_writer(std::make_unique<KeyWriter>(*this))
    , m_clients(*this)
    , m_jobs(std::make_unique<JobKeeper>(source))
{
    connect(&m_source, &ClusterSource::changed, this, &Session::takeFacts);
    connect(&m_probe, &KeyProbe::changed, this, &Session::selectionChanged);
    m_second.setInterval(1000);
    connect(&m_second, &QTimer::timeout, this, [this] {
        takeFacts();
        if (m_facts.snapshot.connected)
            m_probe.refresh();
    });
    m_second.start();
    takeFacts();
    m_faults = std::make_unique<FaultWatch>(*this, nullptr);
    m_health = std::make_unique<HealthWatch>(*this);
    connect(m_faults.get(), &FaultWatch::changed, this, &Session::noteFaults);
    connect(this, &Session::factsChanged, this, &Session::noteFaults);
    connect(&m_probe, &KeyProbe::changed, this, [this] {
        if (m_probe.value())
            m_journal->noteShown(m_probe.value()->context);
    });
}

void Session::noteFaults()
{
    if (m_source.phase() != ClusterSource::Phase::Running || m_faults->isSending())
        return;
    QList<Fault> faults = m_faults->board().summary();
    for (const NodeRow& row : std::as_const(m_facts.nodes)) {
        if (row.inRing && (row.state == NodeState::Down || row.state == NodeState::Stopped))
            faults.append({Fault::Kind::Killed, row.name});
    }
    m_journal->setFaults(faults);
}

Session::~Session() = default;

QString Session::selectedNode() const
{
    if (const auto* node = std::get_if<SelectedNode>(&m_selection))
        return node->name;
    const auto* range = std::get_if<SelectedRange>(&m_selection);
    const QList<int> owners = range ? m_facts.ring.primaries(range->last) : QList<int>();
    return owners.isEmpty() ? QString() : m_facts.snapshot.members.at(owners.first()).name;
}

ClusterMark Session::mark() const
{
    ClusterMark mark = m_mark;
    if (mark.name.isEmpty())
        mark.name = m_facts.snapshot.cluster;
    return mark;
}

void Session::setMark(const ClusterMark& mark)
{
    m_mark = mark;
    Q_EMIT factsChanged();
}

void Session::select(const Selection& selection)
{
    const bool isNothing = std::holds_alternative<std::monostate>(selection);
    const bool returnsToKey = isNothing && selectedKey() && !std::holds_alternative<Key>(m_selection);
    m_selection = returnsToKey ? Selection(*selectedKey()) : selection;
    const Key* key = std::get_if<Key>(&m_selection);
    if (isNothing || key)
        m_typedKey.reset();
    if (isNothing && !returnsToKey)
        m_probe.clear();
    else if (key && m_probe.key() != *key)
        return m_probe.inspect(*key); // selectionChanged() follows
    Q_EMIT selectionChanged();
}

void Session::clearSelection()
{
    m_probe.clear();
    select({});
}

void Session::selectRead(const Key& key, const ClientValue& value)
{
    m_selection = key;
    m_typedKey.reset();
    m_probe.inspect(key, value);
}

void Session::typeKey(const std::optional<Key>& key)
{
    m_typedKey = key == selectedKey() ? std::nullopt : key;
    Q_EMIT keyTyped();
}

void Session::takeFacts()
{
    const ClusterSnapshot& snapshot = m_source.snapshot();
    const QList<ProcessStatus> processes = m_source.processes();
    QStringList names;
    for (const MemberSnapshot& member : snapshot.members)
        names.append(member.name);
    for (const ProcessStatus& process : processes)
        names.append(process.node);
    if (names.isEmpty()) // the actors from before a reset must not give marks to the new ones
        m_facts.actors = {};
    m_hues.assignHues(names);
    m_facts = clusterFacts(snapshot, processes, m_hues, m_source.snapshotAgeMs(), m_facts);
    m_facts.managesProcesses = m_source.managesProcesses();
    m_probe.followSides();
    Q_EMIT factsChanged();
}

} // namespace ringmaster
