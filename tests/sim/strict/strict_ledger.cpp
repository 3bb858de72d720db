// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/strict/strict_ledger.h"

#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/node/inspection/inspector.h"
#include "tests/sim/strict/strict_clients.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

QByteArray ledgerPrefix()
{
    return strictPrefix.toByteArray() + "ledger/";
}

// Then R primaries include one that has voted for each acknowledged write, whoever is unreachable.
bool quorumMeetsMajority(const Scenario& scenario)
{
    return scenario.readQuorum + majorityOf(size_t(scenario.replicas)) > scenario.replicas &&
           scenario.ringActs.empty() && !scenario.removal && !scenario.losesStore();
}

Result<bool> givesToBackup(const Inspector& node, const Key& key)
{
    const Slot slot = slotOf(Partitioner::Md5, key);
    for (const Holding holding : {Holding::Unowned, Holding::Owned}) {
        const Result<PageOfSets> page =
            node.sets(holding, SlotChoice().set(indexInSegment(slot)), {slot, {}});
        if (!page)
            return std::unexpected(page.error());
        if (std::ranges::count(page->records, key, &SetRecord::key) > 0)
            return true;
    }
    return false;
}

} // namespace

StrictLedger::StrictLedger(VirtualCluster& cluster, const Scenario& scenario, Trace& trace)
    : m_cluster(cluster)
    , m_scenario(scenario)
    , m_trace(trace)
    , m_random(scenario.seed ^ 0x6c6564676572ULL)
{}

std::vector<int> StrictLedger::runningNodes() const
{
    std::vector<int> nodes;
    for (int node = 0; node < m_cluster.size(); ++node) {
        if (m_cluster.isUp(node) && !m_cluster.isPaused(node) &&
            !m_cluster.node(node).status().ring().isEmpty() &&
            m_cluster.node(node).status().state() != MemberState::Left &&
            m_cluster.node(node).status().state() != MemberState::Removed)
            nodes.push_back(node);
    }
    return nodes;
}

std::optional<quint64> StrictLedger::sharedRings() const
{
    const std::vector<int> nodes = runningNodes();
    if (nodes.empty())
        return std::nullopt;
    const quint64 digest = m_cluster.node(nodes.front()).status().rings().digest();
    const auto isThere = [&nodes](const MemberView& view) {
        return isFormer(view.member) ||
               (view.reachable && std::ranges::count(nodes, view.member.id, nodeIdOf) > 0);
    };
    const auto agrees = [&](int node) {
        return m_cluster.node(node).status().rings().digest() == digest &&
               std::ranges::all_of(m_cluster.node(node).status().members().members, isThere);
    };
    return std::ranges::all_of(nodes, agrees) ? std::optional(digest) : std::nullopt;
}

std::vector<QByteArray> StrictLedger::keys() const
{
    std::vector<QByteArray> all;
    all.reserve(size_t(m_written));
    for (int i = 0; i < m_written; ++i)
        all.push_back(ledgerPrefix() + QByteArray::number(i));
    return all;
}

void StrictLedger::writeDuring(Duration time, int writes)
{
    for (int i = 0; i < writes; ++i)
        m_cluster.queue().after(m_random.between(0ns, time), [this] { write(); });
}

void StrictLedger::write()
{
    const std::vector<int> nodes = runningNodes();
    if (nodes.empty())
        return;
    const int node = nodes[m_random.below(nodes.size())];
    const QByteArray key = ledgerPrefix() + QByteArray::number(m_written++);
    const auto check = [this] {
        const std::vector<int> listers = runningNodes();
        const Audit audit = beginAudit([](const std::optional<QString>&) {});
        if (!listers.empty())
            list(listers[m_random.below(listers.size())], {}, audit);
        backUp(audit);
    };
    m_cluster.node(node).requests().put({.key = keyOf(key), .content = "paid", .context = {}, .options = {}},
                                        [this, key, check](const RequestResult<PutResponse>& written) {
                                            if (!written)
                                                return;
                                            m_acknowledged.append(key);
                                            if (m_trace.isOn())
                                                m_trace.line(m_cluster.queue(),
                                                             u"LEDGER has "_s + QString::fromUtf8(key));
                                            if (m_random.chance(0.4))
                                                m_cluster.queue().after(0ns, check);
                                        });
    m_cluster.touched(node);
}

StrictLedger::Audit StrictLedger::beginAudit(std::function<void(std::optional<QString>)> done)
{
    return {.missing = m_acknowledged,
            .rings = sharedRings(),
            .began = m_cluster.queue().now(),
            .done = std::move(done)};
}

// A listing may lack what only unreachable nodes hold. No fault is shorter than 20 ms.
void StrictLedger::list(int node, const ObjectCursor& from, Audit audit)
{
    const auto listed = [this, node,
                         audit = std::move(audit)](const RequestResult<PageOfKeys>& page) mutable {
        if (!page)
            return audit.done(page.error().error.message);
        for (const Key& key : page->keys)
            audit.missing.removeOne(key.bytes());
        if (page->next)
            return list(node, *page->next, audit);
        const bool hasReachedAll = audit.rings && audit.rings == sharedRings() &&
                                   m_cluster.queue().now() - audit.began < 20ms &&
                                   !m_scenario.has(FaultKind::ResetLink);
        if (hasReachedAll || quorumMeetsMajority(m_scenario))
            judge(audit, 8, u"a listing through "_s + nodeName(node));
        audit.done(std::nullopt);
    };
    m_cluster.node(node).requests().keys({.from = from, .prefix = ledgerPrefix(), .limit = 7}, listed);
    m_cluster.touched(node);
}

// Takes the steps of the backup's routes. A node that crashes never answers.
void StrictLedger::backUp(const Audit& audit)
{
    if (!audit.rings)
        return audit.done(u"not all members can be read"_s);
    struct Survey {
        Audit audit;
        size_t awaited = 0;
        std::optional<QString> failure = {};
    };
    const std::vector<int> nodes = runningNodes();
    const auto survey = std::make_shared<Survey>(Survey{audit, nodes.size()});
    for (const int node : nodes) {
        m_cluster.node(node).strictKeys().finishOpenVotes([this, survey](const Result<void>& finished) {
            if (!finished)
                survey->failure = finished.error().message;
            if (--survey->awaited == 0)
                survey->audit.done(survey->failure ? survey->failure : readBackup(survey->audit));
        });
        m_cluster.touched(node);
    }
}

std::optional<QString> StrictLedger::readBackup(Audit& audit)
{
    if (audit.rings != sharedRings())
        return u"the members have changed"_s;
    for (const int node : runningNodes()) {
        const Inspector source = m_cluster.node(node).inspector();
        if (const std::optional<Error> why = source.whyNoBackupSource())
            return why->message;
        for (const QByteArray& key : QByteArrayList(audit.missing)) {
            const Result<bool> isGiven = givesToBackup(source, keyOf(key));
            if (!isGiven)
                return isGiven.error().message;
            if (*isGiven)
                audit.missing.removeOne(key);
        }
    }
    judge(audit, 1, u"a backup"_s);
    return std::nullopt;
}

void StrictLedger::judge(const Audit& audit, int rule, const QString& what)
{
    // A key that was forgotten meanwhile may be deleted.
    const auto lacked = std::ranges::find_first_of(audit.missing, m_acknowledged);
    if (lacked != audit.missing.end())
        m_violations.push_back({rule,
                                u"%1 lacks the acknowledged %2"_s.arg(what, QString::fromUtf8(*lacked)),
                                {m_cluster.queue().now(), m_cluster.queue().eventsRun(), 0}});
}

std::optional<QString> StrictLedger::audit()
{
    struct Outcome {
        int awaited = 2;
        std::optional<QString> failure;
    };
    const auto outcome = std::make_shared<Outcome>();
    const Audit audit = beginAudit([outcome](const std::optional<QString>& failure) {
        --outcome->awaited;
        if (failure)
            outcome->failure = failure;
    });
    const std::vector<int> nodes = runningNodes();
    list(nodes.at(m_random.below(nodes.size())), {}, audit);
    backUp(audit);
    return m_cluster.runUntil([outcome] { return outcome->awaited == 0; }) ? outcome->failure
                                                                           : u"no answer"_s;
}

} // namespace ringmaster::sim
