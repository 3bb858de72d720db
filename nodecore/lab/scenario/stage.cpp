// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/stage.h"

#include "nodecore/client/snapshot_builder.h"
#include "nodecore/protocol/route.h"

#include <QPointer>
#include <QRandomGenerator>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds retryAfter{50};
constexpr int timingReadMs = 1000;
// Hints for members that the run has not touched may stay for ever.
constexpr std::chrono::seconds waitForHints{10};

// "heal any" is left out, because its verdict must name its node.
bool heals(Verb verb)
{
    return QList{Verb::HealAll, Verb::HealNode, Verb::HealLink, Verb::HealOneWay, Verb::Restart, Verb::Resume}
        .contains(verb);
}

QByteArray unusedName()
{
    return storyKeyPrefix.toByteArray() + QByteArray::number(QRandomGenerator::system()->generate64(), 16);
}

} // namespace

Stage::Stage(ClusterPort& port, Script script, Runs runs)
    : m_port(port)
    , m_script(std::move(script))
    , m_randomName(unusedName())
    , m_runs(runs)
    , m_random(runs == Runs::Alike ? 1 : QRandomGenerator::global()->generate())
    , m_load(m_randomName + '-', [this, turn = qsizetype(0)]() mutable {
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
                 patiently(std::bind_front(&Stage::checkAllUp, this)),
                 std::bind_front(&Stage::assignKeysAndRoles, this),
                 std::bind_front(&Stage::spaceNodes, this)},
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
        for (const MemberSnapshot& member : ringMembers(m_cluster))
            addMember(member);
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

void Stage::assignKeysAndRoles(const Done& done)
{
    const auto take = [this, done](const QList<RunKey>& keys) {
        m_keys = keys;
        m_members = walkFrom(keys.first().position, m_cluster) + m_members;
        m_members.removeDuplicates();
        for (const MemberSnapshot& member : std::as_const(m_cluster.members))
            m_clients.setAddress(member.name, member.url());
        for (qsizetype i = 0; i < std::min(m_members.size(), walkRoles().size()); ++i)
            m_cast.assign(walkRoles().at(i), m_members.at(i));
        done({});
    };
    nameKeys(
        {.keys = m_script.keys, .naming = m_port.naming(), .randomName = m_randomName, .cluster = m_cluster},
        m_anyNode, this, take);
}

bool Stage::isStaged() const
{
    return m_runs == Runs::Alike && m_port.naming() == Naming::AsWritten && m_script.has(Subject::Request);
}

void Stage::spaceNodes(const Done& done)
{
    if (!isStaged())
        return done({});
    m_faults.space(m_members);
    inOrder({patiently(std::bind_front(&Stage::sendFaults, this)), std::bind_front(&Stage::timePeers, this)},
            done);
}

// A node prefers the replicas that have answered its reads fastest, so each node reads from all. It reads
// keys that are never written, because a read of the script's keys would repair them.
void Stage::timePeers(const Done& done)
{
    QList<Task> tasks;
    for (const Key& key : unusedKeysBeside(m_keys, m_randomName, m_cluster)) {
        const auto read = [this, key](const QString& node, const Done& hasRead) {
            ClientOptions options = fromAllReplicas();
            options.timeoutMs = timingReadMs;
            client(node).get(key, options, this, [hasRead](const Answer&) { hasRead({}); });
        };
        tasks.append(std::bind_front(&Stage::forEach, runningNodes(), read));
    }
    inOrder(tasks, done);
}

const RunKey& Stage::keyOf(const Statement& statement) const
{
    return *std::ranges::find(m_keys, statement.key, &ScriptKey::name);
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
    if (heals(statement.verb) && isStaged())
        return inOrder(
            {std::bind_front(&Stage::act, this, statement, nodes), std::bind_front(&Stage::settle, this)},
            done);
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
                        left.append(u"%1 %2"_s.arg(keysLeftWords(), deleted.remark));
                    done({left.isEmpty(), left.join(u' ')});
                });
    });
}

QString Stage::keysLeftWords() const
{
    QByteArrayList named;
    for (const Key& key : m_scriptClients.written()) {
        if (!key.bytes().startsWith(m_randomName))
            named.append(key.bytes());
    }
    const QString others = u"Keys that begin with %1 may be left."_s.arg(QString::fromLatin1(m_randomName));
    return named.isEmpty() ? others
                           : u"%1 So may %2: delete each by its name."_s.arg(others, quotedValues(named));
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
// verifies. A plain value of another client stays.
void Stage::deleteKeys(const Done& done)
{
    QList<Key> keys = m_scriptClients.written();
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
            else if (const auto context = m_scriptClients.contextToDelete(keys.at(i), *read))
                deletes.append({RequestTrace::Kind::Delete, keys.at(i), {}, *context});
        }
        if (deletes.isEmpty())
            return done(verdict);
        m_anyNode.batch(deletes, fromAllReplicas(), this, [done](const Answers&) {
            done({false, u"They could not be deleted."_s});
        });
    });
}

} // namespace ringmaster::scenario
