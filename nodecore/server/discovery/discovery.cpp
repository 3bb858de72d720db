// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/discovery.h"

#include "nodecore/engine/membership/table/member_stages.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The least time between two exchanges with the registry, however often it or the node reports changes.
constexpr std::chrono::milliseconds renewalPause{200};
// Short, because members must be back in an emptied registry before a new node has listened for a TTL.
constexpr std::chrono::milliseconds retryPause{500};

// Returns the ring as JSON if this node publishes it: the first by name of the ring's reachable members.
QByteArray ringToPublish(const MembersView& members)
{
    QJsonArray names;
    std::optional<NodeId> publisher;
    for (const MemberView& view : members.members) {
        if (!holdsTokens(view.member))
            continue;
        names.append(view.member.name);
        if (!publisher && view.reachable)
            publisher = view.member.id;
    }
    if (publisher != members.self)
        return {};
    const QJsonObject ring{{u"digest"_s, members.ringDigest}, {u"members"_s, names}};
    return QJsonDocument(ring).toJson(QJsonDocument::Compact);
}

} // namespace

Discovery::Discovery(DiscoveryOptions options, QString avroAddress, DiscoveryPorts ports)
    : m_options(std::move(options))
    , m_avroAddress(std::move(avroAddress))
    , m_ports(ports)
    , m_ownMark(ports.node.config().name.toUtf8() + ' ' + QByteArray::number(ports.random.next(), 16))
    , m_registry(makeRegistry(m_options, ownEntry()))
{
    m_stats.registry = m_options.source.kindName();
    m_registry->watch([this] { renewSoon(); });
    m_judgeTimer.setSingleShot(true);
    m_judgeTimer.callOnTimeout([this] { judge(); });
    m_renewTimer.setSingleShot(true);
    m_renewTimer.callOnTimeout([this] { renew(); });
    m_renewTimer.start(0);
}

// ---- what the node knows --------------------------------------------------------------------------------

RegistryEntry Discovery::ownEntry() const
{
    const Node& node = m_ports.node;
    const bool isMember = !node.status().ring().isEmpty() && !node.requests().secrets().isEmpty();
    return {.cluster = node.config().cluster,
            .name = node.config().name,
            .peerAddress = node.config().peerAddress,
            .httpAddress = node.config().httpAddress,
            .origin = isMember ? u"%1"_s.arg(node.requests().secrets().sealingName(), 8, 16, QChar(u'0'))
                               : QString()};
}

DiscoveryView Discovery::view() const
{
    DiscoveryView view{.self = ownEntry(),
                       .ownMark = m_ownMark,
                       .expected = m_options.expected,
                       .hasListened = m_listeningSince && m_listedAt - *m_listeningSince >= m_options.ttl};
    const MembersView members = m_ports.node.status().members();
    QSet<NodeId> reachable{members.self};
    for (const MemberView& each : members.members) {
        if (each.member.id == members.self || isFormer(each.member))
            continue;
        view.peers.push_back({each.member.name, each.reachable, each.member.state == MemberState::New});
        if (each.reachable)
            reachable.insert(each.member.id);
    }
    for (const QString& address : m_listing->addresses.value_or(QStringList())) {
        if (const auto node = m_ports.transport.nodeAt(address); node && reachable.contains(*node))
            view.answering.append(address);
    }
    return view;
}

// Members restore a lost founder mark, so that it still protects the cluster when all of them are down.
Registration Discovery::registration() const
{
    const RegistryEntry entry = ownEntry();
    const bool isMarkMissing = m_listing && !m_listing->founderMark;
    const bool marks = isMarkMissing && (m_step == DiscoveryVerdict::Step::Claim || !entry.origin.isEmpty());
    return {.entry = entry,
            .isServing = m_ports.node.status().isServing(),
            .avroAddress = m_avroAddress,
            .founderMark = marks ? m_ownMark : QByteArray(),
            .ring = ringToPublish(m_ports.node.status().members())};
}

// ---- exchanges with the registry ------------------------------------------------------------------------

void Discovery::renew()
{
    m_isRenewing = true;
    m_isRenewalWanted = false;
    m_sent = registration();
    m_registry->renew(m_sent, [this](Result<Listing> listing) { renewed(std::move(listing)); });
}

void Discovery::renewSoon()
{
    if (m_isRenewing)
        m_isRenewalWanted = true;
    else if (m_stage == Stage::Running && m_stats.isUp &&
             m_renewTimer.remainingTimeAsDuration() > renewalPause)
        m_renewTimer.start(renewalPause);
}

void Discovery::renewed(Result<Listing> listing)
{
    m_isRenewing = false;
    if (m_stage != Stage::Running)
        return deregister();
    if (!listing) {
        ++m_stats.failures;
        m_listing.reset();
        m_listeningSince.reset();
        m_renewTimer.start(retryPause);
        return reportHealth(listing.error().message);
    }
    m_stats.listed = listing->size();
    m_listing = std::move(*listing);
    m_listedAt = m_ports.clock.now();
    m_renewTimer.start(m_isRenewalWanted ? renewalPause : m_options.renewalInterval());
    reportHealth({});
    judge();
}

// A running renewal ends first; otherwise it could register the node again.
void Discovery::leave()
{
    if (m_stage != Stage::Running)
        return;
    m_stage = Stage::Leaving;
    m_renewTimer.stop();
    m_judgeTimer.stop();
    QTimer::singleShot(leaveTimeout, &m_renewTimer, [this] { m_stage = Stage::Left; });
    if (!m_isRenewing)
        deregister();
}

void Discovery::deregister()
{
    m_registry->leave([this] { m_stage = Stage::Left; });
}

// ---- the verdict ----------------------------------------------------------------------------------------

void Discovery::nodeChanged()
{
    if (m_stage == Stage::Running && !m_judgeTimer.isActive())
        m_judgeTimer.start(renewalPause);
}

// Without a listing nothing changes: the node goes on dialling the seeds that it has.
void Discovery::judge()
{
    using enum DiscoveryVerdict::Step;
    if (!m_listing)
        return;
    const DiscoveryVerdict verdict = judgeListing(*m_listing, view());
    reportVerdict(verdict);
    m_step = verdict.step;
    if (m_step == Stay || m_step == Wait)
        m_listeningSince.reset();
    else if (!m_listeningSince)
        m_listeningSince = m_ports.clock.now();
    m_ports.transport.setSeeds(verdict.seeds);
    if (m_step == Found)
        m_ports.node.found();
    if (m_options.source.storesEntries() && registration() != m_sent)
        renewSoon();
}

void Discovery::reportHealth(const QString& problem)
{
    const bool wasUp = std::exchange(m_stats.isUp, problem.isEmpty());
    const bool wasFailing = !std::exchange(m_stats.problem, problem).isEmpty();
    const QString subject = u"the registry"_s;
    if (m_stats.isUp && !wasUp)
        m_ports.log.write({Severity::Info,
                           "registry-up",
                           u"the registry ({registry}) answers"_s,
                           {{"registry", m_stats.registry}},
                           subject});
    if (!m_stats.isUp && !wasFailing)
        m_ports.log.write(
            {Severity::Warning,
             "registry-down",
             u"the registry ({registry}) cannot be used: {why}. The ring stays as it is; trying again"_s,
             {{"registry", m_stats.registry}, {"why", problem}},
             subject});
    if (!m_stats.isUp && m_ports.node.status().ring().isEmpty())
        m_stats.waitsFor = u"the registry"_s;
}

void Discovery::reportVerdict(const DiscoveryVerdict& verdict)
{
    m_stats.ignored = verdict.ignored;
    if (std::exchange(m_stats.complaint, verdict.complaint) != verdict.complaint && verdict.ignored > 0)
        m_ports.log.write({Severity::Warning,
                           "registry-entries-ignored",
                           u"ignoring entries of the registry: {why}"_s,
                           {{"why", verdict.complaint}}});
    if (verdict.step == DiscoveryVerdict::Step::Found && m_step != verdict.step)
        m_ports.log.write(
            {Severity::Info, "founding", u"no member was found: this node founds the cluster"_s});
    const QString waitsFor = verdict.step == DiscoveryVerdict::Step::Found ? QString() : verdict.waitsFor;
    if (std::exchange(m_stats.waitsFor, waitsFor) != waitsFor && !waitsFor.isEmpty())
        m_ports.log.write({Severity::Info,
                           "discovery-waits",
                           u"this node is new and waits for {why}"_s,
                           {{"why", waitsFor}},
                           u"discovery"_s});
}

} // namespace ringmaster
