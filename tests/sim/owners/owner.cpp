// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/owners/owner.h"

#include "nodecore/engine/version/expiry.h"
#include "tests/sim/convergence.h"
#include "tests/sim/owners/owners_scenario.h"

#include <algorithm>
#include <array>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

bool hasTombstoneOfExpiry(const RequestFailure& failure)
{
    return std::ranges::any_of(failure.present.value_or(SiblingSet()).allSiblings(),
                               [](const Sibling& version) { return hasExpiredMark(version.metadata); });
}

} // namespace

Owner::Owner(Ports ports, int number)
    : m_ports(ports)
    , m_number(number)
    , m_random(ports.scenario.seed * 64 + quint64(number))
    , m_inUse(size_t(ports.scenario.keys))
{}

void Owner::workUntil(MonoTime end)
{
    m_end = end;
    pause();
}

void Owner::pause()
{
    m_awaited.reset();
    m_written = nullptr;
    const Duration time = m_random.chance(0.5) ? 1us : m_random.between(1us, m_ports.scenario.thinkTime);
    if (now() + time < m_end)
        m_ports.cluster.queue().after(time, [this] { act(); });
}

Owner::OwnedKey& Owner::pickKey()
{
    if (m_random.chance(0.5))
        std::swap(m_inUse.front(), m_inUse[m_random.below(m_inUse.size())]);
    OwnedKey*& owned = m_inUse.front();
    if (owned == nullptr || owned->writesLeft == 0 || !owned->isJudged) {
        constexpr std::array<QByteArrayView, 6> prefixes{ownedStrictPrefix, ownedIndexedPrefix};
        const QByteArray name = prefixes.at(m_random.below(prefixes.size())).toByteArray() +
                                u"c%1k%2"_s.arg(m_number).arg(m_keys.size()).toUtf8();
        owned = &m_keys.emplace_back(OwnedKey{.key = keyOf(name), .writesLeft = 2 + int(m_random.below(5))});
    }
    return *owned;
}

void Owner::act()
{
    OwnedKey& owned = pickKey();
    m_decidedAt = now();
    if (!owned.model.advanceTo({now(), now()}))
        return pause();
    const OwnedWrite write = owned.model.drawWrite(m_random);
    if (write.needsContext())
        readAndWrite(owned, write);
    else
        send(owned, write, {});
}

void Owner::askAnyNode(const std::function<void(Node&)>& ask)
{
    VirtualCluster& cluster = m_ports.cluster;
    const int node = int(m_random.below(quint64(cluster.size())));
    if (!cluster.isUp(node) || cluster.isPaused(node))
        return pause();
    m_awaited = node;
    ask(cluster.node(node));
    cluster.touched(node);
}

// A stale read is the subject of rule 4, so no write follows it here.
void Owner::readAndWrite(OwnedKey& owned, const OwnedWrite& write)
{
    const auto answered = [this, &owned, write](const RequestResult<GetResponse>& read) {
        const VersionVector context = read ? readView(read->siblings).context : VersionVector();
        const auto isSeen = [&context](const EarlierWrite& earlier) { return context.covers(earlier.dot); };
        if (!read || !std::ranges::all_of(owned.latest, isSeen) || now() >= m_end)
            return pause();
        m_awaited.reset();
        m_ports.cluster.queue().after(0ns, [this, &owned, write, context] { send(owned, write, context); });
    };
    askAnyNode([&](Node& node) {
        node.requests().get({owned.key, {.timeout = m_ports.scenario.timeout}}, answered);
    });
}

void Owner::send(OwnedKey& owned, const OwnedWrite& write, const VersionVector& context)
{
    PutRequest request = write.request(owned.key, context);
    request.options = {.sloppy = m_ports.scenario.sloppy != m_random.chance(0.1),
                       .timeout = m_ports.scenario.timeout};
    if (m_random.chance(0.1))
        request.idempotencyId = QByteArray::number(m_random.next());
    if (mayUseOneDisk(owned) && m_random.chance(0.3))
        request.options.quorum = 1;
    m_written = &owned;
    m_outset = m_ports.exceptions.outsetOf(owned.key, owned.latest);
    m_mustSucceed = write.verb == OwnedWrite::Verb::Delete && isOnlyOneDiskFull();
    const auto answered = [this, &owned, write](const RequestResult<PutResponse>& result) {
        note(owned, write.text() + (result ? QString() : u" fails: "_s + result.error().error.message));
        if (!owned.model.advanceTo({m_decidedAt, now()}) || (!result && result.error().mayExist))
            giveUp(owned, &OwnersTally::inDoubt);
        else if (result)
            acknowledged(owned, write, *result);
        else
            refused(owned, write, result.error());
        pause();
    };
    askAnyNode([&](Node& node) { node.requests().put(request, answered); });
}

// A later write may miss one that only one disk has, and a lost disk takes it along.
bool Owner::mayUseOneDisk(const OwnedKey& owned) const
{
    return owned.writesLeft == 1 && !owned.isStrict() && !m_ports.scenario.losesStore();
}

// A disk refuses all that is pending at the moment when it fills, so that moment has to be over.
bool Owner::isOnlyOneDiskFull() const
{
    if (!hasOnlyOneFullDisk(m_ports.scenario))
        return false;
    const int node = m_ports.scenario.faults.front().node;
    return m_ports.cluster.disk(node).store().health().state == StoreHealth::State::ReadOnly;
}

NamedException Owner::exceptionFor(const OwnedKey& owned, const QuorumReport& report)
{
    return owned.isStrict() ? NamedException::None
                            : m_ports.exceptions.exceptionFor(m_outset, report.coordinator);
}

void Owner::acknowledged(OwnedKey& owned, const OwnedWrite& write, const PutResponse& response)
{
    ++m_ports.tally.writes;
    --owned.writesLeft;
    owned.model.apply(write, {m_outset.time, now()});
    const NamedException exception = exceptionFor(owned, response.quorum);
    if (exception == NamedException::None)
        owned.latest.clear();
    else if (exception != NamedException::Split || !owned.model.hasOnlyGrown())
        return giveUp(owned, &OwnersTally::excused);
    const auto fallbacks =
        std::ranges::count(response.quorum.answered, ReplicaRole::Fallback, &QuorumReport::Answer::role);
    owned.latest.push_back({.dot = response.dot, .neededFallbacks = fallbacks > 0});
}

void Owner::refused(OwnedKey& owned, const OwnedWrite& write, const RequestFailure& failure)
{
    const ErrorCode code = failure.error.code;
    const bool blamesValue = code == ErrorCode::PreconditionFailed || code == ErrorCode::Conflict;
    // Since the context was read, a tombstone may have been reaped, or an earlier value deleted as expired.
    const bool mayBeOutdated = write.way == OwnedWrite::Way::Context ||
                               (write.way == OwnedWrite::Way::IfUnchanged && hasTombstoneOfExpiry(failure));
    if (blamesValue && !mayBeOutdated && exceptionFor(owned, failure.quorum) == NamedException::None)
        object(17, owned, u"refuses a write that suits its value"_s);
    else if (m_mustSucceed && !blamesValue)
        object(11, owned, u"cannot be deleted while one disk is full"_s);
}

void Owner::nodeCrashed(int node)
{
    if (m_awaited != node)
        return;
    if (m_written != nullptr)
        giveUp(*m_written, &OwnersTally::inDoubt);
    pause();
}

void Owner::note(OwnedKey& owned, const QString& what)
{
    owned.story
        << u"at %1 ms through %2 %3"_s.arg(m_outset.time.sinceStart / 1ms).arg(nodeName(*m_awaited), what);
    m_ports.trace.line(m_ports.cluster.queue(),
                       u"OWNER %1 %2"_s.arg(QString::fromUtf8(owned.key.bytes()), owned.story.last()));
}

void Owner::giveUp(OwnedKey& owned, quint64 OwnersTally::*reason)
{
    owned.isJudged = false;
    ++(m_ports.tally.*reason);
}

void Owner::object(int rule, const OwnedKey& owned, const QString& what)
{
    m_ports.violations.push_back(
        {rule,
         u"%1 %2: %3"_s.arg(QString::fromUtf8(owned.key.bytes()), what, owned.story.join(u"; ")),
         {now(), m_ports.cluster.queue().eventsRun(), 0}});
}

std::vector<QByteArray> Owner::keys() const
{
    std::vector<QByteArray> names;
    names.reserve(m_keys.size());
    for (const OwnedKey& owned : m_keys)
        names.push_back(owned.key.bytes());
    return names;
}

void Owner::audit()
{
    VirtualCluster& cluster = m_ports.cluster;
    const std::vector<int> serving = servingNodes(cluster);
    for (OwnedKey& owned : m_keys) {
        if (!owned.isJudged || !owned.model.advanceTo({now(), now()}))
            continue;
        ++m_ports.tally.judged;
        const int node = serving[m_random.below(serving.size())];
        const RequestResult<GetResponse> read = cluster.get(node, owned.key.bytes(), {.timeout = 30s});
        if (!read)
            object(3, owned, u"cannot be read after healing (%1)"_s.arg(read.error().error.message));
        else if (const auto difference =
                     owned.model.differenceFrom(read->siblings, now(), cluster.clock(node).wallNow()))
            object(17, owned, *difference);
    }
}

} // namespace ringmaster::sim
