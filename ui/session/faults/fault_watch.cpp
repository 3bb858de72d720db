// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/faults/fault_watch.h"

#include "nodecore/admin/launch/local/pid_file.h"
#include "nodecore/protocol/route.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/session.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds askFaultsEvery{1000};
// A larger cluster is asked less often, so that the window's work is bounded.
constexpr std::chrono::milliseconds perFollowedMember{40};
constexpr int idleSlowdown = 3;
constexpr std::chrono::seconds longestRefresh{3};
constexpr std::chrono::milliseconds gatherAnswersFor{120};

} // namespace

FaultWatch::FaultWatch(Session& session, QObject* parent)
    : QObject(parent)
    , m_session(session)
{
    connect(&m_next, &QTimer::timeout, this, &FaultWatch::askAll);
    m_soon.setSingleShot(true);
    m_soon.setInterval(gatherAnswersFor);
    connect(&m_soon, &QTimer::timeout, this, &FaultWatch::changed);
    connect(&session, &Session::factsChanged, this, &FaultWatch::takeFacts);
    if (const ClusterAccess* access = session.source().access())
        connect(access, &ClusterAccess::changed, this, &FaultWatch::takeUser);
    takeFacts();
    m_next.start(interval());
}

void FaultWatch::setOn(bool on)
{
    m_isOn = on;
    if (!on)
        return;
    m_next.start(interval());
    askAll();
}

std::chrono::milliseconds FaultWatch::interval() const
{
    const std::chrono::milliseconds least = m_members.size() * perFollowedMember;
    return std::max(askFaultsEvery, least) * (isIdle() ? idleSlowdown : 1);
}

void FaultWatch::takeFacts()
{
    QStringList members;
    QStringList paused;
    const QList<Fault> killsBefore = std::exchange(m_kills, {});
    const ClusterFacts& facts = m_session.facts();
    for (const NodeRow& node : facts.nodes) {
        if (members.size() < mostMembers) {
            const MemberSnapshot* member = facts.member(node.name);
            if (member != nullptr && !hasLeftRing(*member))
                members.append(node.name);
        }
        if (node.state == NodeState::Paused)
            paused.append(node.name);
        if (node.state == NodeState::Down && node.obstacle == NodeObstacle::None &&
            m_session.source().isLocal() && wasKilledIn(m_session.source().place() + u'/' + node.name))
            m_kills.append({Fault::Kind::Killed, node.name});
    }
    const FaultBoard before = m_board;
    m_board.keep(members);
    m_board.setPaused(paused);
    m_known.removeIf([&](const auto& known) { return !members.contains(known.key()); });
    const bool isOther = members != m_members || before != m_board || killsBefore != m_kills;
    m_members = members;
    for (const QString& member : members) {
        const bool isReachable = facts.member(member)->reachable;
        // Another window may have left faults there.
        if (!std::exchange(m_known[member].isReachable, isReachable) && isReachable)
            ask(member);
    }
    if (isOther)
        changeSoon();
}

// Another user, or the same one with another role, may be allowed to see the faults.
void FaultWatch::takeUser()
{
    for (Known& known : m_known) {
        if (known.injection == Injection::Forbidden)
            known.injection = Injection::Unknown;
    }
}

const ClientLink* FaultWatch::link(const QString& from, const QString& to) const
{
    const auto known = m_known.constFind(from);
    if (known == m_known.constEnd())
        return nullptr;
    for (const ClientLink& each : known->links) {
        if (each.to == to)
            return &each;
    }
    return nullptr;
}

bool FaultWatch::anyMemberHas(Injection injection) const
{
    return std::any_of(m_members.begin(), m_members.end(),
                       [&](const QString& member) { return this->injection(member) == injection; });
}

void FaultWatch::askAll()
{
    m_next.start(interval());
    for (const QString& member : std::as_const(m_members)) {
        // Each request without the role would be a line in the node's audit log.
        if (injection(member) != Injection::Forbidden && (m_isOn || injection(member) != Injection::Disabled))
            ask(member);
        else if (m_isOn && !m_known[member].isAsked)
            askLinks(member);
    }
}

void FaultWatch::refresh(const std::function<void()>& done)
{
    auto* end = new QTimer(this); // also the context of the requests, so later answers are dropped
    connect(
        end, &QTimer::timeout, this,
        [end, done] {
            end->deleteLater();
            done();
        },
        Qt::SingleShotConnection);
    QStringList members = m_members;
    members.removeIf([this](const QString& member) { return m_board.isPaused(member); });
    end->start(members.isEmpty() ? std::chrono::seconds(0) : longestRefresh);
    const auto awaited = std::make_shared<qsizetype>(members.size());
    for (const QString& member : std::as_const(members)) {
        const auto take = [=, this,
                           orders = m_known[member].orders](const ClientResult<QJsonObject>& answer) {
            if (m_known[member].orders == orders)
                takeAnswer(member, answer);
            if (--*awaited == 0)
                end->start(0);
        };
        m_session.source().clientOf(member).json(route::faults, end, take);
    }
}

// A member that hangs is not asked again before its request has failed.
void FaultWatch::ask(const QString& member)
{
    if (m_known[member].isAsked)
        return;
    m_known[member].isAsked = true;
    const auto take = [this, member,
                       orders = m_known[member].orders](const ClientResult<QJsonObject>& answer) {
        // Otherwise the answer may be older than what has been changed since.
        if (m_known[member].orders == orders)
            takeAnswer(member, answer);
        m_known[member].isAsked = false;
        if (m_isOn)
            askLinks(member);
    };
    m_session.source().clientOf(member).json(route::faults, this, take);
}

void FaultWatch::askLinks(const QString& member)
{
    m_known[member].isAsked = true;
    m_session.source().clientOf(member).stats(this, [this, member](const ClientResult<ClientStats>& stats) {
        Known& known = m_known[member];
        known.isAsked = false;
        known.links = stats ? stats->links : QList<ClientLink>();
        changeSoon();
    });
}

// A request also fails while the node or the network is only slow: then the faults are still there.
bool FaultWatch::hasEnded(const QString& member) const
{
    const ClusterFacts& facts = m_session.facts();
    const NodeRow* row = facts.node(member);
    if (row != nullptr && row->hasProcess) // without an observer, the state is that of the process
        return row->observer.isEmpty() && (row->state == NodeState::Stopped || row->state == NodeState::Down);
    const MemberSnapshot* known = facts.member(member);
    return facts.snapshot.connected && known != nullptr && !known->reachable;
}

void FaultWatch::takeAnswer(const QString& member, const ClientResult<QJsonObject>& answer)
{
    if (answer) {
        takeReport(member, *answer);
    } else if (const Injection told = injectionIn(answer); isRefused(told)) {
        m_known[member].injection = told;
        m_board.setSilent(member);
        changeSoon();
    } else if (hasEnded(member)) {
        m_board.setSilent(member);
        changeSoon();
    }
}

void FaultWatch::takeReport(const QString& member, const QJsonObject& answer)
{
    auto report = faultReportFrom(answer);
    if (!report)
        return;
    const ClusterFacts& facts = m_session.facts();
    report->links.removeIf([&](const auto& link) { return facts.member(link.key()) == nullptr; });
    const bool isKnown = injection(member) == Injection::Enabled && m_board.reportOf(member) == *report;
    if (isKnown)
        return;
    m_known[member].injection = Injection::Enabled;
    m_board.set(member, *report);
    if (m_next.intervalAsDuration() > interval())
        m_next.start(interval());
    changeSoon();
}

void FaultWatch::send(const QList<FaultOrder>& orders)
{
    for (const FaultOrder& order : orders) {
        ++m_sending;
        ++m_known[order.node].orders;
        const auto done = [this, node = order.node](const ClientResult<QJsonObject>& answer) {
            --m_sending;
            if (answer)
                takeReport(node, *answer);
            else
                Q_EMIT failed(tr("%1: %2").arg(node, answer.error().message));
            changeSoon();
            if (m_sending == 0 && m_isHealAllDue)
                clearAll();
        };
        m_session.source().clientOf(order.node).post(route::faults, order.body, this, done);
    }
}

bool FaultWatch::canSplit() const
{
    const auto members = std::ranges::count_if(m_session.facts().snapshot.members, std::not_fn(hasLeftRing));
    return members <= mostMembers && anyMemberHas(Injection::Enabled) && !anyMemberHas(Injection::Disabled) &&
           !anyMemberHas(Injection::Forbidden);
}

void FaultWatch::split(const QStringList& side)
{
    QStringList running = m_members;
    running.removeIf([this](const QString& member) { return !m_session.facts().member(member)->reachable; });
    send(m_board.toSplit(side, m_members, running));
}

// Another program may have cut a link since the members were last asked.
void FaultWatch::healCuts()
{
    refresh([this] { send(m_board.toHealCuts()); });
}

void FaultWatch::heal(const Fault& fault)
{
    if (fault.kind == Fault::Kind::Paused)
        m_session.source().act(fault.node, NodeAct::Resume);
    else if (fault.kind == Fault::Kind::Killed)
        m_session.source().act(fault.node, NodeAct::Restart);
    else
        send(m_board.toHeal(fault));
}

// A paused node answers only after it has been resumed, also the requests under way.
void FaultWatch::healAll()
{
    const QList<Fault> faults = m_board.faults();
    for (const Fault& fault : faults) {
        if (fault.kind == Fault::Kind::Paused)
            heal(fault);
    }
    m_isHealAllDue = m_sending > 0;
    if (!m_isHealAllDue)
        clearAll();
}

void FaultWatch::clearAll()
{
    m_isHealAllDue = false;
    send(m_board.toHealAll());
    changeSoon();
}

void FaultWatch::changeSoon()
{
    if (!m_soon.isActive())
        m_soon.start();
}

} // namespace ringmaster
