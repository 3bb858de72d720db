// SPDX-License-Identifier: GPL-3.0-or-later
// Stage: the statements that do something.
#include "nodecore/lab/scenario/stage.h"
#include "nodecore/protocol/route.h"

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

// A node notices a cut link within a few seconds.
constexpr std::chrono::seconds waitForNotice{15};
// The coordinator's trace hears of a delivered hint a moment later.
constexpr std::chrono::milliseconds waitForTraces{300};

} // namespace

void Stage::act(const Statement& statement, const QStringList& nodes, const Done& done)
{
    if (statement.subject == Subject::Request && statement.request.mayFail)
        return request(statement, done);
    if (statement.subject == Subject::Request)
        return awaitNotice([=, this](const Verdict&) { request(statement, done); });
    if (statement.subject == Subject::Picture)
        return show(statement, nodes, done);
    switch (statement.verb) {
    case Verb::Split:
        return inOrder({std::bind_front(&Stage::inject, this, Verb::Split, nodes, 0),
                        std::bind_front(&Stage::awaitNotice, this)},
                       done);
    case Verb::IsolateAny:
        return injectAtRandom(Verb::Isolate, done);
    case Verb::HealAny:
        return injectAtRandom(Verb::HealNode, done);
    case Verb::Kill:
        return kill(nodes.first(), done);
    case Verb::Pause:
        if (m_faults.isRunning(nodes.first())) {
            m_faults.setProcess(nodes.first(), NodeDamage::Process::Paused);
            m_port.act(ProcessAct::Pause, nodes.first());
        }
        return done({});
    case Verb::Restart:
    case Verb::Resume:
        return bringBack(nodes, done);
    case Verb::Join:
        return join(done);
    case Verb::LoadStart:
        m_load.start();
        return done({});
    case Verb::LoadStop:
        return stopLoad(done);
    case Verb::Sleep:
        return rest(std::chrono::milliseconds(qint64(statement.number)), done);
    default:
        return inject(statement.verb, nodes, statement.number, done);
    }
}

void Stage::rest(std::chrono::milliseconds time, const Done& done)
{
    const QDeadlineTimer end(time);
    retryUntil([end](const Done& slept) { slept({end.hasExpired()}); },
               QDeadlineTimer(QDeadlineTimer::Forever), done);
}

// Lets everything happen that a healing sets off, so that the next slide does not depend on a race.
void Stage::settle(const Done& done)
{
    const NodeTask hasDelivered = [this](const QString& node, const Done& checked) {
        const auto judge = [this, node](const ClientHints& hints) {
            return Verdict{std::ranges::none_of(hints.owed, [&](const ClientHints::Owed& owed) {
                return owed.hints > 0 && m_faults.isIntact(node, owed.to);
            })};
        };
        client(node).hints(this, judged<ClientHints>(node, checked, judge));
    };
    const Task deliver = [=, this](const Done& delivered) {
        retry(std::bind_front(&Stage::forEach, runningNodes(), hasDelivered), waitForNotice,
              [delivered](const Verdict&) { delivered({}); });
    };
    inOrder({std::bind_front(&Stage::awaitNotice, this), deliver,
             std::bind_front(&Stage::rest, this, waitForTraces), std::bind_front(&Stage::timePeers, this)},
            done);
}

// A node that has not noticed a fault forwards requests into it. After the time is up, the run goes on.
void Stage::awaitNotice(const Done& done)
{
    if (std::exchange(m_isNoticed, true))
        return done({});
    const NodeTask hasNoticed = std::bind_front(&Stage::checkNoticed, this);
    retry(std::bind_front(&Stage::forEach, runningNodes(), hasNoticed), waitForNotice,
          [=, this](const Verdict&) { done({!m_isInterrupted}); });
}

// On a busy machine a node may take a peer for dead for a moment. So a request is repeated, unless the script
// expects its failure or the failed write may exist.
void Stage::request(Statement statement, const Done& done)
{
    if (m_isInterrupted)
        return done({false});
    m_via = statement.request.via.isEmpty() ? runningNodes().value(0) : m_cast.filled(statement.request.via);
    if (m_via.isEmpty() || !m_faults.isRunning(m_via))
        return done({false, u"the node for this request does not run"_s});
    if (statement.verb == Verb::PutNewest && !newestValue(m_answer))
        return done({false, u"the last answer has no value"_s});
    if (statement.verb == Verb::PutNewest)
        statement.values = {*newestValue(m_answer)};
    const RunKey key = keyOf(statement);
    const bool mayFail = statement.request.mayFail;
    const Task attempt = [=, this](const Done& attempted) {
        m_scriptClients.send(client(m_via), statement, key, [=, this](const Answer& answer) {
            m_answer = answer;
            m_answerVerb = statement.verb;
            m_answerKind = key.kind;
            rememberRequest(statement);
            if (m_request.outcome == RequestSight::Outcome::Taken)
                return findTraceOfRefusal(key.stored, [attempted] { attempted({}); });
            attempted({answer || mayFail || answer.error().mayExist || answer.error().status / 100 == 4});
        });
    };
    retry(attempt, patience, [=, this](const Verdict&) {
        QString remark = answerWords(m_answer, key.kind);
        if (m_answer && !isRead(statement.verb))
            remark = statement.verb == Verb::Lock
                         ? u"granted, with the token %1"_s.arg(m_answer->version.value_or(0))
                         : u"acknowledged"_s;
        done(m_answer || mayFail ? Verdict{true, remark} : unanswered(m_via, m_answer.error()));
    });
}

// Only the trees need a look of their own.
void Stage::show(const Statement& statement, const QStringList& nodes, const Done& done)
{
    m_treeNodes = nodes;
    if (statement.verb != Verb::ShowTrees)
        return done({});
    const Position position = keyOf(statement).position;
    m_treeSlot = slotOf(position);
    if (m_members.size() > ringMembers(m_cluster).size())
        return done({}); // a join has changed the primaries
    const QStringList primaries = walkFrom(position, m_cluster).mid(0, m_cluster.replicas);
    for (const QString& node : nodes) {
        if (!primaries.contains(node))
            return done({false, u"%1 is no replica of the key"_s.arg(node)});
    }
    done({});
}

void Stage::inject(Verb verb, const QStringList& nodes, double number, const Done& done)
{
    m_faults.apply(verb, nodes, number, m_members);
    m_isNoticed = false;
    bringBack(verb == Verb::HealAll ? m_members : QStringList(), done);
}

void Stage::injectAtRandom(Verb verb, const Done& done)
{
    QStringList nodes = m_members;
    nodes.removeIf([&](const QString& node) { return m_faults.isIsolated(node) == (verb == Verb::Isolate); });
    if (nodes.isEmpty())
        return done({true, u"no node is left"_s});
    const QString node = nodes.at(m_random.bounded(nodes.size()));
    inject(verb, {node}, 0, [=](const Verdict& verdict) {
        done(verdict.isOk ? Verdict{true, node} : verdict);
    });
}

void Stage::sendFaults(const Done& done)
{
    const auto sendTo = [this](const QString& node, const Done& sent) {
        client(node).post(route::faults, m_faults.requestFor(node), this,
                          judged<QJsonObject>(node, sent, [this, node](const QJsonObject&) {
                              m_faults.confirm(node);
                              return Verdict();
                          }));
    };
    forEach(m_faults.unconfirmed(), sendTo, done);
}

void Stage::kill(const QString& node, const Done& done)
{
    m_faults.setProcess(node, NodeDamage::Process::Killed);
    m_port.act(ProcessAct::Kill, node);
    m_isNoticed = false;
    const Task hasEnded = [this, node](const Done& checked) {
        client(node).json(route::health, this, [checked](const ClientResult<QJsonObject>& answer) {
            const bool isGone = !answer && answer.error().status == 0;
            checked({isGone, isGone ? QString() : u"the node still answers"_s});
        });
    };
    retry(hasEnded, patience, done);
}

// Resumes or restarts those of the nodes that the run has paused or killed. Then sends all faults that are
// not confirmed yet, and waits until the nodes that came back serve.
void Stage::bringBack(const QStringList& nodes, const Done& done)
{
    QStringList away = nodes;
    away.removeIf([this](const QString& node) { return m_faults.isRunning(node); });
    for (const QString& node : std::as_const(away)) {
        const bool isPaused = m_faults.of(node).process == NodeDamage::Process::Paused;
        m_faults.setProcess(node, NodeDamage::Process::Running);
        m_port.act(isPaused ? ProcessAct::Resume : ProcessAct::Restart, node);
        m_isNoticed = false;
    }
    const NodeTask serves = [this](const QString& node, const Done& checked) {
        client(node).json(route::health, this,
                          judged<QJsonObject>(node, checked, [](const QJsonObject&) { return Verdict(); }));
    };
    inOrder({patiently(std::bind_front(&Stage::sendFaults, this)),
             patiently(std::bind_front(&Stage::forEach, away, serves))},
            done);
}

void Stage::join(const Done& done)
{
    const Result<MemberSnapshot> added = m_port.addNode();
    if (!added)
        return done({false, added.error().message});
    addMember(*added);
    m_cast.assign(newRole(), added->name);
    done({true, added->name});
}

void Stage::stopLoad(const Done& done)
{
    m_load.stop();
    retry([this](const Done& checked) { checked({!m_load.isWriting()}); }, patience, done);
}

} // namespace ringmaster::scenario
