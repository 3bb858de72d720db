// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/stage.h"

#include "nodecore/lab/scenario/cluster_checks.h"

#include <QPointer>
#include <QRandomGenerator>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

// Hints for members that the run has not touched may stay for ever.
constexpr std::chrono::seconds waitForHints{10};

// "heal any" is left out, because its verdict must name its node.
bool heals(Verb verb)
{
    return QList{Verb::HealAll, Verb::HealNode, Verb::HealLink, Verb::HealOneWay, Verb::Restart, Verb::Resume}
        .contains(verb);
}

} // namespace

Stage::Stage(ClusterPort& port, Script script, Runs runs)
    : m_port(port)
    , m_script(std::move(script))
    , m_runs(runs)
    , m_cluster(port, m_script)
    , m_load(m_cluster.randomName() + '-',
             [this, turn = qsizetype(0)]() mutable {
                 QStringList nodes = m_cluster.runningNodes();
                 nodes.removeAll(m_cluster.cast().filled(newRole())); // it may not listen yet
                 return nodes.isEmpty() ? nullptr : &m_cluster.client(nodes.at(turn++ % nodes.size()));
             })
    , m_injector(m_cluster, m_retrier, runs == Runs::Alike ? 1 : QRandomGenerator::global()->generate())
    , m_requests(m_cluster, m_retrier)
    , m_sights(m_script, m_cluster, m_requests, m_load)
{}

void Stage::open(const Done& done)
{
    m_preparing = done;
    m_port.prepare(m_script, [this, alive = QPointer(this)](const Result<QList<QUrl>>& nodes) {
        if (!alive || !m_preparing)
            return;
        const Done opened = std::exchange(m_preparing, nullptr);
        if (!nodes)
            return opened({false, nodes.error().message});
        const Task space = [this](const Done& spaced) {
            isStaged() ? m_injector.spaceNodes(spaced) : spaced({});
        };
        inOrder({std::bind_front(&RunCluster::readRing, &m_cluster, *nodes),
                 std::bind_front(&RunCluster::checkAbilities, &m_cluster),
                 m_retrier.patiently(std::bind_front(checkAllUp, std::ref(m_cluster))),
                 std::bind_front(&RunCluster::assignKeysAndRoles, &m_cluster), space},
                opened);
    });
}

bool Stage::isStaged() const
{
    return m_runs == Runs::Alike && m_port.naming() == Naming::AsWritten && m_script.has(Subject::Request);
}

void Stage::run(const Statement& statement, const Done& done)
{
    QStringList nodes;
    for (const QString& node : statement.nodes)
        nodes.append(m_cluster.cast().filled(node));
    if (nodes.removeDuplicates() > 0)
        return done({false, u"a role and a name stand for the same node"_s});
    if (heals(statement.verb) && isStaged())
        return inOrder({std::bind_front(&Stage::act, this, statement, nodes),
                        std::bind_front(&FaultInjector::settle, &m_injector)},
                       done);
    if (statement.mode == Statement::Mode::Act)
        return act(statement, nodes, done);
    m_writesBefore = m_load.acknowledged();
    const bool waits = statement.mode == Statement::Mode::Wait;
    m_retrier.retry([=, this](const Done& checked) { check(statement, nodes, checked); },
                    waits ? statement.within : std::chrono::milliseconds(0), done);
}

void Stage::act(const Statement& statement, const QStringList& nodes, const Done& done)
{
    if (statement.subject == Subject::Request && statement.request.mayFail)
        return m_requests.request(statement, done);
    if (statement.subject == Subject::Request)
        return m_injector.awaitNotice([=, this](const Verdict&) { m_requests.request(statement, done); });
    if (statement.subject == Subject::Picture)
        return m_sights.show(statement, nodes, done);
    switch (statement.verb) {
    case Verb::Join:
        return m_cluster.join(done);
    case Verb::LoadStart:
        m_load.start();
        return done({});
    case Verb::LoadStop:
        return stopLoad(done);
    case Verb::Sleep:
        return m_retrier.rest(std::chrono::milliseconds(qint64(statement.number)), done);
    default:
        return m_injector.apply(statement.verb, nodes, statement.number, done);
    }
}

void Stage::check(const Statement& statement, const QStringList& nodes, const Done& done)
{
    const QString node = nodes.value(0);
    switch (statement.verb) {
    case Verb::Holds:
    case Verb::HoldsNoValue:
    case Verb::HoldsTombstone:
    case Verb::Counts:
        return checkCopy(m_cluster, statement, node, done);
    case Verb::HoldsKeys:
        return checkHoldsKeys(m_cluster, node, done);
    case Verb::SeesDown:
    case Verb::SeesUp:
        return checkView(m_cluster, node, {nodes.last()}, statement.verb == Verb::SeesUp, done);
    case Verb::AllUp:
        return checkAllUp(m_cluster, done);
    case Verb::KeepsHint:
        return checkKeepsHint(m_cluster, node, nodes.last(), done);
    case Verb::NoHints:
        return checkNoHints(m_cluster, done);
    case Verb::StoodIn:
    case Verb::NoStandIn:
    case Verb::Repaired:
        return m_requests.checkTrace(statement.verb, nodes, done);
    case Verb::MoreWrites: {
        const qint64 more = m_load.acknowledged() - m_writesBefore;
        return done(holdsIf(more >= qint64(statement.number), u"only %1 have succeeded"_s.arg(more)));
    }
    case Verb::NoWriteFailed:
        return done(
            holdsIf(m_load.failed() == 0, u"%1 failed. %2"_s.arg(m_load.failed()).arg(m_load.lastError())));
    case Verb::NoWriteLost:
        return checkNoWriteLost(m_cluster, m_load, done);
    default:
        return done(m_requests.checkAnswer(statement));
    }
}

void Stage::interrupt()
{
    m_retrier.setInterrupted(true);
    if (m_preparing)
        std::exchange(m_preparing, nullptr)({false});
}

void Stage::stopLoad(const Done& done)
{
    m_load.stop();
    m_retrier.retry([this](const Done& checked) { checked({!m_load.isWriting()}); }, Retrier::longestWait,
                    done);
}

void Stage::cleanUp(const Done& done)
{
    m_retrier.setInterrupted(false);
    m_load.stop();
    m_injector.apply(Verb::HealAll, {}, 0, [=, this](const Verdict& healed) {
        // A delete removes only the versions that its read has seen, so first let all of them come home.
        const Task settle = [=, this](const Done& settled) {
            if (!healed.isOk || !m_cluster.faults().wasUsed())
                return settled({});
            m_retrier.retry(std::bind_front(checkAllUp, std::ref(m_cluster)), Retrier::longestWait,
                            [=, this](const Verdict&) {
                                m_retrier.retry(std::bind_front(checkNoHints, std::ref(m_cluster)),
                                                waitForHints, [=](const Verdict&) { settled({}); });
                            });
        };
        inOrder({std::bind_front(&Stage::stopLoad, this), settle,
                 m_retrier.patiently(std::bind_front(&Stage::deleteKeys, this))},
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
    for (const Key& key : m_requests.clients().written()) {
        if (!key.bytes().startsWith(m_cluster.randomName()))
            named.append(key.bytes());
    }
    const QString others =
        u"Keys that begin with %1 may be left."_s.arg(QString::fromLatin1(m_cluster.randomName()));
    return named.isEmpty() ? others
                           : u"%1 So may %2: delete each by its name."_s.arg(others, quotedValues(named));
}

// Succeeds only when a read finds none of the keys. The attempt that deletes them fails, and the next
// verifies. A plain value of another client stays.
void Stage::deleteKeys(const Done& done)
{
    QList<Key> keys = m_requests.clients().written();
    for (const WriteLoad::Written& written : m_load.written())
        keys.append(written.key);
    m_cluster.readAll(keys, [=, this](const Answers& reads) {
        if (!reads)
            return done({false, reads.error().message});
        Verdict verdict;
        QList<ClientBatchEntry> deletes;
        for (qsizetype i = 0; i < keys.size(); ++i) {
            const Answer& read = reads->at(i);
            if (!read)
                verdict = {false, read.error().message};
            else if (const auto context = m_requests.clients().contextToDelete(keys.at(i), *read))
                deletes.append({RequestTrace::Kind::Delete, keys.at(i), {}, *context});
        }
        if (deletes.isEmpty())
            return done(verdict);
        m_cluster.anyNode().batch(deletes, m_cluster.fromAllReplicas(), this, [done](const Answers&) {
            done({false, u"They could not be deleted."_s});
        });
    });
}

} // namespace ringmaster::scenario
