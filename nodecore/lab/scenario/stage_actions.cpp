// SPDX-License-Identifier: GPL-3.0-or-later
// Stage: the statements that do something.
#include "nodecore/lab/scenario/stage.h"
#include "nodecore/protocol/route.h"

#include <QRandomGenerator>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

constexpr int requestTimeoutMs = 15'000;

} // namespace

void Stage::act(const Statement& statement, const QStringList& nodes, const Done& done)
{
    if (statement.subject == Subject::Request)
        return request(statement, done);
    switch (statement.verb) {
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
    case Verb::Sleep: {
        const QDeadlineTimer end(qint64(statement.number));
        return retryUntil([end](const Done& slept) { slept({end.hasExpired()}); },
                          QDeadlineTimer(QDeadlineTimer::Forever), done);
    }
    default:
        return inject(statement.verb, nodes, statement.number, done);
    }
}

// On a busy machine a node may take a peer for dead for a moment. So a request is repeated, unless the script
// expects its failure or the failed write may exist.
void Stage::request(const Statement& statement, const Done& done)
{
    m_via = statement.request.via.isEmpty() ? runningNodes().value(0) : m_cast.filled(statement.request.via);
    if (m_via.isEmpty() || !m_faults.isRunning(m_via))
        return done({false, u"the node for this request does not run"_s});
    const auto value = statement.verb == Verb::PutNewest ? newestValue(m_answer)
                       : statement.verb == Verb::Add     ? QByteArray::number(qint64(statement.number))
                                                         : statement.values.value(0);
    if (!value)
        return done({false, u"the last answer has no value"_s});
    const bool mayFail = statement.request.mayFail;
    const Task attempt = [=, this](const Done& attempted) {
        send(statement, *value, [=, this](const Answer& answer) {
            m_answer = answer;
            m_answerVerb = statement.verb;
            rememberRequest(*value);
            if (m_request.outcome == RequestSight::Outcome::Taken)
                return findTraceOfLock([attempted] { attempted({}); });
            attempted({answer || mayFail || answer.error().mayExist || answer.error().status / 100 == 4});
        });
    };
    retry(attempt, patience, [=, this](const Verdict&) {
        QString remark = answerWords(m_answer);
        if (m_answer && statement.verb != Verb::Add && statement.verb != Verb::GetCounter)
            (m_answer->version ? m_lockContexts : m_contexts)
                .insert(statement.request.client, m_answer->context);
        if (m_answer && !isRead(statement.verb))
            remark = statement.verb == Verb::Lock
                         ? u"granted, with the token %1"_s.arg(m_answer->version.value_or(0))
                         : u"acknowledged"_s;
        done(m_answer || mayFail ? Verdict{true, remark} : unanswered(m_via, m_answer.error()));
    });
}

void Stage::send(const Statement& statement, const QByteArray& value, const ClientCallback<ClientValue>& done)
{
    ClientOptions options;
    options.trace = true; // also on a busy node
    options.quorum = statement.request.quorum;
    options.sloppy = !statement.request.isStrict;
    options.timeoutMs = requestTimeoutMs;
    options.returnSiblings = false; // so a writer's context covers only what it has read or written
    if (statement.verb == Verb::Lock || statement.verb == Verb::Unlock)
        return sendToLock(statement, options, done);
    if (isRead(statement.verb))
        return client(m_via).get(statement.verb == Verb::Get ? m_key : m_counter, options, this, done);
    if (statement.verb == Verb::Add) {
        m_hasAdded = true;
        const crdt::Change add{crdt::Change::Verb::Increment, {.number = qint64(statement.number)}};
        return client(m_via).update(m_counter, {crdt::Type::Counter, {add}}, {}, options, this, done);
    }
    const QByteArray context = m_contexts.value(statement.request.client);
    m_hasWritten = true;
    if (statement.verb == Verb::Delete)
        return client(m_via).remove(m_key, context, options, this, done);
    client(m_via).put(m_key, {.bytes = value}, context, options, this, done);
}

void Stage::sendToLock(const Statement& statement, ClientOptions options,
                       const ClientCallback<ClientValue>& done)
{
    const QString& holder = statement.request.client;
    const QByteArray context = m_lockContexts[holder];
    options.sloppy = false;
    options.ifAbsent = statement.verb == Verb::Lock || context.isEmpty(); // nobody frees another's lock
    if (statement.verb == Verb::Lock)
        client(m_via).put(m_lock, {.bytes = holder.toUtf8()}, {}, options, this, done);
    else
        client(m_via).remove(m_lock, context, options, this, done);
}

void Stage::inject(Verb verb, const QStringList& nodes, double number, const Done& done)
{
    m_faults.apply(verb, nodes, number, m_members);
    bringBack(verb == Verb::HealAll ? m_members : QStringList(), done);
}

void Stage::injectAtRandom(Verb verb, const Done& done)
{
    QStringList nodes = m_members;
    nodes.removeIf([&](const QString& node) { return m_faults.isIsolated(node) == (verb == Verb::Isolate); });
    if (nodes.isEmpty())
        return done({true, u"no node is left"_s});
    const QString node = nodes.at(QRandomGenerator::global()->bounded(nodes.size()));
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
