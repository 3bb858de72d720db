// SPDX-License-Identifier: GPL-3.0-or-later
// Members that are not there. Each gets one explanation: the first that applies, in the order of FindingCode.
#include "nodecore/protocol/health/evidence.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

class Absences {
public:
    using State = ManagedNode::State;

    explicit Absences(const Evidence& evidence);
    QList<Finding> explain();

private:
    QStringList take(const std::function<bool(const ManagedNode&)>& condition);
    QStringList take(State state);
    void add(const QStringList& nodes, Finding finding);
    void noteLoss(const QStringList& nodes);
    Remedy withLoss(Remedy remedy) const;

    bool explainTotalLoss();
    void explainFiles();
    void explainProcesses();
    void explainServers();
    void explainWithoutManager();
    void explainSilence();

    const Evidence& m_evidence;
    QStringList m_unexplained;
    QStringList m_lost; // the places whose data may be gone
    QList<Finding> m_findings;
};

Absences::Absences(const Evidence& evidence)
    : m_evidence(evidence)
{
    for (const QString& member : evidence.members) {
        // A manager knows of an end before the members have noticed it.
        const ManagedNode* node = evidence.managed(member);
        const bool mayRun = node == nullptr || node->state == State::Running || node->state == State::Unknown;
        if (!mayRun || !evidence.isUp(member))
            m_unexplained.append(member);
    }
    noteLoss(evidence.membersWhere([this](const ManagedNode& node) {
        const bool isGone = node.state == State::Unknown || node.state == State::Missing;
        return m_unexplained.contains(node.name) &&
               (isGone || (node.state == State::Damaged && node.flaws.isEmpty()));
    }));
}

// A node that is being refilled has lost its data already.
void Absences::noteLoss(const QStringList& nodes)
{
    m_lost = m_evidence.placesOf(
        nodes + m_evidence.reporting([](const NodeReport& report) { return report.isRefilling; }));
}

QStringList Absences::take(const std::function<bool(const ManagedNode&)>& condition)
{
    return m_evidence.membersWhere(
        [&](const ManagedNode& node) { return condition(node) && m_unexplained.removeOne(node.name); });
}

QStringList Absences::take(State state)
{
    return take([state](const ManagedNode& node) { return node.state == state; });
}

void Absences::add(const QStringList& nodes, Finding finding)
{
    if (nodes.isEmpty())
        return;
    finding.subjects = m_evidence.placesOf(nodes);
    finding.since = m_evidence.missedSince(nodes);
    m_findings.append(std::move(finding));
}

// An acknowledged write is on W nodes, which are on different servers.
Remedy Absences::withLoss(Remedy remedy) const
{
    const NodeReport* view = m_evidence.view;
    remedy.losesData = view == nullptr || m_lost.size() >= view->writeQuorum;
    if (remedy.losesData)
        remedy.advice += about(m_lost, u" Writes that only %1 has stored are then lost."_s,
                               u" Writes that only %1 have stored are then lost."_s);
    if (view != nullptr && m_lost.size() >= view->replicas)
        remedy.advice += u" Some keys have no other copy, so restore a backup afterwards."_s;
    return remedy;
}

bool Absences::explainTotalLoss()
{
    const QStringList gone = m_evidence.membersWhere(
        [](const ManagedNode& node) { return node.state == State::Unknown || node.state == State::Missing; });
    if (gone.isEmpty() || gone != m_evidence.members || gone != m_unexplained)
        return false;
    add(gone, {.code = FindingCode::ClusterLost,
               .title = u"No server answers with the cluster"_s,
               .effect = m_evidence.managed(gone.first())->problem,
               .remedy = {.action = RemedyAction::Rebuild,
                          .targets = m_evidence.placesOf(gone),
                          .advice = u"Check this machine's network first. If the servers are lost, build the "
                                    "cluster anew from a backup; later writes are then lost."_s,
                          .losesData = true}});
    return true;
}

// Also names nodes that still run. A job can write nothing on a full disk, and restarts no node while
// another one is away.
void Absences::explainFiles()
{
    const QStringList flawed = m_evidence.membersWhere([this](const ManagedNode& node) {
        const bool mustWait = node.needsOnlyRestart && m_unexplained.size() > m_unexplained.count(node.name);
        return !node.flaws.isEmpty() && !node.isServerFull && !mustWait;
    });
    const QStringList ended = take([&flawed](const ManagedNode& node) {
        return flawed.contains(node.name) && node.state != State::Stopped && node.state != State::Paused;
    });
    QStringList sentences;
    for (const QString& node : flawed)
        sentences.append(m_evidence.managed(node)->flaws);
    sentences.removeDuplicates();
    const QStringList servers = m_evidence.placesOf(flawed);
    add(flawed, {.code = FindingCode::ServerIncomplete,
                 .title = about(servers, u"%1 lacks files, or cannot use them"_s,
                                u"%1 lack files, or cannot use them"_s),
                 .effect = ended.isEmpty() ? u"The next start of a node, a job or a backup may fail there."_s
                                           : QString(),
                 .remedy = {.action = RemedyAction::Mend,
                            .targets = servers,
                            .advice = sentences.mid(0, 3).join(u' ') +
                                      u" The job makes that anew, and keeps the data."_s}});
}

void Absences::explainProcesses()
{
    for (const QString& node : take(State::Paused))
        add({node}, {.code = FindingCode::NodePaused,
                     .title = u"%1 is paused"_s.arg(node),
                     .remedy = {.action = RemedyAction::ResumeNodes, .targets = {node}}});
    const QStringList maintained = take([this](const ManagedNode& node) {
        const bool isDown = node.state == State::Stopped || node.state == State::Ended;
        return isDown && !node.server.isEmpty() &&
               node.server == m_evidence.snapshot.manager.value_or(ManagerFacts()).maintainedServer;
    });
    add(maintained,
        {.code = FindingCode::NodeDown,
         .title = about(maintained, u"%1 is down for a maintenance"_s, u"%1 are down for a maintenance"_s),
         .remedy = {.action = RemedyAction::Continue}});
    const QStringList down = take(
        [](const ManagedNode& node) { return node.state == State::Stopped || node.state == State::Ended; });
    const QStringList ended = m_evidence.membersWhere(
        [&down](const ManagedNode& node) { return node.state == State::Ended && down.contains(node.name); });
    add(down,
        {.code = FindingCode::NodeDown,
         .title = ended.isEmpty() ? about(down, u"%1 is stopped"_s, u"%1 are stopped"_s)
                                  : about(down, u"%1 does not run"_s, u"%1 do not run"_s),
         .remedy = {.action = RemedyAction::StartNodes,
                    .targets = down,
                    .advice = ended.isEmpty() ? QString() : m_evidence.managed(ended.first())->problem}});
    const QStringList damaged = take(State::Damaged);
    add(damaged,
        {.code = FindingCode::StoreDamaged,
         .title = about(damaged, u"%1 cannot start with its store"_s, u"%1 cannot start with their stores"_s),
         .remedy = withLoss({.action = RemedyAction::Rejoin,
                             .targets = damaged,
                             .advice = u"The store is set aside, and the other replicas refill the "
                                       "node."_s})});
}

void Absences::explainServers()
{
    const QStringList dead = take(State::Unknown);
    const QStringList deadServers = m_evidence.placesOf(dead);
    add(dead, {.code = FindingCode::ServerDown,
               .title = about(deadServers, u"%1 does not answer"_s, u"%1 do not answer"_s),
               .remedy = withLoss({.action = RemedyAction::Replace,
                                   .targets = deadServers,
                                   .advice = u"A server that returns needs nothing. Replace one that does "
                                             "not."_s})});
    const QStringList wiped = take(State::Missing);
    const QStringList wipedServers = m_evidence.placesOf(wiped);
    add(wiped,
        {.code = FindingCode::ServerWiped,
         .title = about(wipedServers, u"%1 no longer holds its data"_s, u"%1 no longer hold their data"_s),
         .remedy = withLoss({.action = RemedyAction::Reinstall,
                             .targets = wipedServers,
                             .advice = u"If a disk is only not mounted, mount it. Otherwise install new "
                                       "nodes there."_s})});
}

// A server counts as down only if none of its nodes is up.
void Absences::explainWithoutManager()
{
    QStringList up = m_evidence.members;
    up.removeIf([this](const QString& member) { return m_unexplained.contains(member); });
    const QStringList liveServers = m_evidence.placesOf(up);
    QStringList withServer;
    QStringList alone;
    for (const QString& node : std::as_const(m_unexplained)) {
        if (m_evidence.managed(node) != nullptr)
            continue;
        const QString server = m_evidence.servers.value(node);
        (server.isEmpty() || liveServers.contains(server) ? alone : withServer).append(node);
    }
    m_unexplained.removeIf([this](const QString& node) { return m_evidence.managed(node) == nullptr; });
    const QStringList servers = m_evidence.placesOf(withServer);
    noteLoss(withServer);
    add(withServer,
        {.code = FindingCode::ServerDown,
         .title = about(servers, u"%1 does not answer"_s, u"%1 do not answer"_s),
         .remedy = withLoss({.action = RemedyAction::Replace,
                             .targets = servers,
                             .advice = u"The machine that manages the cluster can tell why. Replace "
                                       "a server that does not return."_s})});
    add(alone, {.code = FindingCode::NodeDown,
                .title = about(alone, u"%1 does not answer"_s, u"%1 do not answer"_s),
                .remedy = {.action = RemedyAction::StartNodes,
                           .targets = alone,
                           .advice = u"Start the node, or check its network. Replace one that is lost."_s}});
}

void Absences::explainSilence()
{
    constexpr qint64 longestStartSeconds = 30;
    const QStringList starting =
        take([](const ManagedNode& node) { return node.uptimeSeconds <= longestStartSeconds; });
    add(starting, {.code = FindingCode::NodeNotServing,
                   .severity = FindingSeverity::Notice,
                   .title = about(starting, u"%1 is starting"_s, u"%1 are starting"_s),
                   .remedy = {.action = RemedyAction::Wait}});
    const QStringList silent = take(State::Running);
    add(silent, {.code = FindingCode::NoAnswer,
                 .title = about(silent, u"%1 runs, but does not answer"_s, u"%1 run, but do not answer"_s),
                 .remedy = {.advice = u"%1 Read the node's log, and check its ports."_s
                                          .arg(m_evidence.snapshot.unheard.value(silent.value(0)))
                                          .trimmed()}});
}

QList<Finding> Absences::explain()
{
    take(&ManagedNode::hasNewHostKey); // see serverFindings()
    if (explainTotalLoss())
        return m_findings;
    explainFiles();
    // The rules for upkeep and for stores name these causes.
    take([this](const ManagedNode& node) {
        const bool isInstalled = node.state != State::Unknown && node.state != State::Missing;
        const bool hasExpired =
            node.certificateExpires.isValid() && node.certificateExpires <= m_evidence.snapshot.now;
        return isInstalled && (hasExpired || node.hasLostAddress || node.isServerFull || node.isServerBehind);
    });
    explainProcesses();
    explainServers();
    explainWithoutManager();
    explainSilence();
    return m_findings;
}

} // namespace

std::optional<Finding> exclusionFinding(const Evidence& evidence)
{
    const HealthSnapshot& snapshot = evidence.snapshot;
    const NodeReport* own = evidence.reportOf(snapshot.observer);
    if (own == nullptr)
        return std::nullopt;
    Finding finding{.code = FindingCode::NodeExcluded,
                    .subjects = evidence.placesOf({own->name}),
                    .effect = u"It cannot tell how the cluster is, and sends no heartbeat."_s};
    // A sound node elsewhere may have the same name.
    const QString server = evidence.servers.value(own->name);
    const QString place = server.isEmpty() ? u"at "_s + snapshot.observerAddress : u"on "_s + server;
    if (snapshot.isObserverRemoved) {
        finding.severity = FindingSeverity::Notice;
        finding.title = u"%1 still runs %2, but has been removed from the cluster"_s.arg(own->name, place);
        finding.remedy.advice = u"Ask a member for the findings."_s;
        return finding;
    }
    QStringList refusers = snapshot.refusers;
    refusers.removeIf([own](const QString& member) { return !own->silentMs.contains(member); });
    refusers.sort();
    // An expired certificate has a finding of its own. A few refusers may have missed a new authority.
    const bool hasExpired = own->certificateExpires.isValid() && own->certificateExpires <= snapshot.now;
    if (hasExpired || refusers.size() < snapshot.reports.size())
        return std::nullopt;
    finding.title = about(refusers, u"%1 answers, but refuses the certificate of "_s,
                          u"%1 answer, but refuse the certificate of "_s) +
                    own->name + u' ' + place;
    finding.remedy.advice =
        u"If it was replaced or retired, stop only the process %1: a sound node elsewhere may "
        "have its name now. \"ringctl health\" on the machine that manages the cluster names the command."_s
            .arg(place);
    return finding;
}

QList<Finding> absenceFindings(const Evidence& evidence)
{
    if (evidence.members.isEmpty() && evidence.view == nullptr)
        return {{.code = FindingCode::NoAnswer,
                 .title = u"No node answers"_s,
                 .effect = evidence.snapshot.unheard.values().value(0),
                 .remedy = {.advice = u"Check the address, and whether the nodes run."_s}}};
    return Absences(evidence).explain();
}

} // namespace ringmaster
