// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/stage.h"

#include "nodecore/client/cluster_ring.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/protocol/route.h"

#include <QPointer>
#include <QRandomGenerator>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds retryAfter{50};
// Hints for members that the run has not touched may stay for ever.
constexpr std::chrono::seconds waitForHints{10};

Key unusedKey()
{
    return *Key::fromBytes(storyKeyPrefix.toByteArray() +
                           QByteArray::number(QRandomGenerator::system()->generate64(), 16));
}

// Returns a key that begins with `stem` and has the same preference list as `key`, so that the roles hold for
// both.
Key keyBeside(const Key& key, const QByteArray& stem, const ClusterSnapshot& cluster, Partitioner partitioner)
{
    const ClusterRing ring(cluster);
    const QList<int> primaries = ring.primaries(slotOf(partitioner, key));
    for (int number = 1;; ++number) {
        const Key other = *Key::fromBytes(stem + '-' + QByteArray::number(number));
        if (ring.primaries(slotOf(partitioner, other)) == primaries)
            return other;
    }
}

} // namespace

Stage::Stage(ClusterPort& port, Script script, const std::optional<Key>& key)
    : m_port(port)
    , m_script(std::move(script))
    , m_stem(unusedKey())
    , m_key(key.value_or(m_stem))
    , m_load(m_stem.bytes() + '-', [this, turn = qsizetype(0)]() mutable {
        QStringList nodes = runningNodes();
        nodes.removeAll(m_cast.filled(newRole())); // it may not listen yet
        return nodes.isEmpty() ? nullptr : &client(nodes.at(turn++ % nodes.size()));
    })
{}

void Stage::retry(const Task& task, std::chrono::milliseconds limit, const Done& done)
{
    retryUntil(task, QDeadlineTimer(limit), done);
}

void Stage::retryUntil(const Task& task, QDeadlineTimer deadline, const Done& done)
{
    task([=, this](const Verdict& verdict) {
        if (verdict.isOk || deadline.hasExpired() || m_isInterrupted)
            return done(verdict);
        QTimer::singleShot(retryAfter, this, [=, this] { retryUntil(task, deadline, done); });
    });
}

Stage::Task Stage::patiently(Task task)
{
    return [this, task](const Done& done) { retry(task, patience, done); };
}

void Stage::forEach(const QStringList& nodes, const NodeTask& task, const Done& done)
{
    if (nodes.isEmpty())
        return done({});
    const auto left = std::make_shared<qsizetype>(nodes.size());
    const auto result = std::make_shared<Verdict>();
    for (const QString& node : nodes) {
        task(node, [=](const Verdict& verdict) {
            if (result->isOk && !verdict.isOk)
                *result = verdict;
            if (--*left == 0)
                done(*result);
        });
    }
}

void Stage::inOrder(QList<Task> tasks, const Done& done)
{
    if (tasks.isEmpty())
        return done({});
    const Task first = tasks.takeFirst();
    first([=](const Verdict& verdict) { verdict.isOk ? inOrder(tasks, done) : done(verdict); });
}

Verdict Stage::unanswered(const QString& node, const ClientError& error)
{
    return {false, u"%1: %2"_s.arg(node, error.message)};
}

void Stage::open(const Done& done)
{
    m_preparing = done;
    m_port.prepare(m_script, [this, alive = QPointer(this)](const Result<QList<QUrl>>& nodes) {
        if (!alive || !m_preparing)
            return;
        const Done opened = std::exchange(m_preparing, nullptr);
        if (!nodes)
            return opened({false, nodes.error().message});
        m_anyNode.setNodes(*nodes);
        inOrder({std::bind_front(&Stage::readRing, this), std::bind_front(&Stage::checkAbilities, this),
                 patiently(std::bind_front(&Stage::checkAllUp, this))},
                opened);
    });
}

void Stage::readRing(const Done& done)
{
    const auto takeBoth = [this](const QJsonObject& membersAnswer, const QJsonObject& ringAnswer) -> Verdict {
        const auto members = membersFrom(membersAnswer);
        const auto ring = ringFrom(ringAnswer);
        if (!members || !ring)
            return {false, members ? ring.error() : members.error()};
        SnapshotBuilder builder;
        builder.setMembers(m_anyNode.nodes().value(0), *members);
        builder.setRing(*ring);
        m_cluster = builder.snapshot({});
        const Partitioner partitioner = partitionerNamed(m_cluster.partitioner).value_or(Partitioner::Md5);
        if (m_script.has(Verb::Lock))
            m_lock =
                keyBeside(m_key, m_cluster.strict.all().value(0) + m_stem.bytes(), m_cluster, partitioner);
        if (m_script.has(Verb::Add))
            m_counter = keyBeside(m_key, m_stem.bytes() + "-likes", m_cluster, partitioner);
        for (const int member : ClusterRing(m_cluster).walk(slotOf(partitioner, m_key)))
            addMember(m_cluster.members.at(member));
        for (const MemberSnapshot& member : ringMembers(m_cluster))
            addMember(member);
        for (qsizetype i = 0; i < std::min(m_members.size(), walkRoles().size()); ++i)
            m_cast.assign(walkRoles().at(i), m_members.at(i));
        return {!m_members.isEmpty(), u"The ring has no members."_s};
    };
    m_anyNode.json(route::members, this, [=, this](const ClientResult<QJsonObject>& members) {
        if (!members)
            return done({false, members.error().message});
        m_anyNode.json(route::ring, this, [=](const ClientResult<QJsonObject>& ring) {
            done(ring ? takeBoth(*members, *ring) : Verdict{false, ring.error().message});
        });
    });
}

void Stage::checkAbilities(const Done& done)
{
    const auto injection = std::make_shared<Injection>(Injection::Enabled);
    const auto askForFaults = [this, injection](const QString& node, const Done& asked) {
        client(node).json(route::faults, this, [=](const ClientResult<QJsonObject>& answer) {
            if (isRefused(injectionIn(answer)))
                *injection = injectionIn(answer);
            asked({});
        });
    };
    forEach(m_members, askForFaults, [=, this](const Verdict&) {
        const QString why = whyNotPlayable(m_script, m_cluster, m_port.control(), *injection);
        done({why.isEmpty(), why});
    });
}

void Stage::addMember(const MemberSnapshot& member)
{
    if (m_members.contains(member.name))
        return;
    m_members.append(member.name);
    m_clients.setAddress(member.name, member.url());
}

QStringList Stage::runningNodes() const
{
    QStringList nodes = m_members;
    nodes.removeIf([this](const QString& node) { return !m_faults.isRunning(node); });
    return nodes;
}

void Stage::run(const Statement& statement, const Done& done)
{
    QStringList nodes;
    for (const QString& node : statement.nodes)
        nodes.append(m_cast.filled(node));
    if (nodes.removeDuplicates() > 0)
        return done({false, u"a role and a name stand for the same node"_s});
    if (statement.mode == Statement::Mode::Act)
        return act(statement, nodes, done);
    m_writesBefore = m_load.acknowledged();
    const bool waits = statement.mode == Statement::Mode::Wait;
    retry([=, this](const Done& checked) { check(statement, nodes, checked); },
          waits ? statement.within : std::chrono::milliseconds(0), done);
}

void Stage::interrupt()
{
    m_isInterrupted = true;
    if (m_preparing)
        std::exchange(m_preparing, nullptr)({false});
}

void Stage::cleanUp(const Done& done)
{
    m_isInterrupted = false;
    m_load.stop();
    inject(Verb::HealAll, {}, 0, [=, this](const Verdict& healed) {
        // A delete removes only the versions that its read has seen, so first let all of them come home.
        const Task settle = [=, this](const Done& settled) {
            if (!healed.isOk || !m_faults.wasUsed())
                return settled({});
            retry(std::bind_front(&Stage::checkAllUp, this), patience, [=, this](const Verdict&) {
                retry(std::bind_front(&Stage::checkNoHints, this), waitForHints,
                      [=](const Verdict&) { settled({}); });
            });
        };
        inOrder({std::bind_front(&Stage::stopLoad, this), settle,
                 patiently(std::bind_front(&Stage::deleteKeys, this))},
                [=, this](const Verdict& deleted) {
                    QStringList left;
                    if (!healed.isOk)
                        left.append(u"Not everything was healed. %1"_s.arg(healed.remark));
                    if (!deleted.isOk)
                        left.append(u"Keys that begin with %1 may be left. %2"_s.arg(
                            QString::fromLatin1(m_stem.bytes()), deleted.remark));
                    if (m_key != m_stem && !m_contexts.isEmpty())
                        left.append(u"The key %1 is left."_s.arg(QString::fromLatin1(m_key.bytes())));
                    done({left.isEmpty(), left.join(u' ')});
                });
    });
}

// Returns options whose quorum is N, or the number of running nodes if that is smaller.
ClientOptions Stage::fromAllReplicas() const
{
    ClientOptions options;
    options.quorum = std::max(1, std::min(m_cluster.replicas, int(runningNodes().size())));
    return options;
}

void Stage::readAll(const QList<Key>& keys, const std::function<void(const Answers&)>& done)
{
    if (keys.isEmpty())
        return done(QList<Answer>());
    QList<ClientBatchEntry> reads;
    for (const Key& key : keys)
        reads.append({RequestTrace::Kind::Get, key});
    m_anyNode.batch(reads, fromAllReplicas(), this, done);
}

// Succeeds only when a read finds none of the keys. The attempt that deletes them fails, and the next
// verifies.
void Stage::deleteKeys(const Done& done)
{
    if (m_key != m_stem && !m_contexts.isEmpty()) {
        return m_anyNode.remove(m_key, m_contexts.first(), fromAllReplicas(), this,
                                [=, this](const Answer& answer) {
                                    if (!answer)
                                        return done({false, answer.error().message});
                                    m_contexts.erase(m_contexts.begin());
                                    deleteKeys(done);
                                });
    }
    QList<Key> keys = m_hasWritten && m_key == m_stem ? QList<Key>{m_key} : QList<Key>();
    if (!m_lockContexts.isEmpty())
        keys.append(m_lock);
    if (m_hasAdded)
        keys.append(m_counter);
    for (const WriteLoad::Written& written : m_load.written())
        keys.append(written.key);
    readAll(keys, [=, this](const Answers& reads) {
        if (!reads)
            return done({false, reads.error().message});
        Verdict verdict;
        QList<ClientBatchEntry> deletes;
        for (qsizetype i = 0; i < keys.size(); ++i) {
            const Answer& read = reads->at(i);
            if (!read)
                verdict = {false, read.error().message};
            else if (newestValue(read))
                deletes.append({RequestTrace::Kind::Delete, keys.at(i), {}, read->context});
        }
        if (deletes.isEmpty())
            return done(verdict);
        m_anyNode.batch(deletes, fromAllReplicas(), this, [done](const Answers&) {
            done({false, u"They could not be deleted."_s});
        });
    });
}

} // namespace ringmaster::scenario
