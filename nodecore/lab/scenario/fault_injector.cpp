// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/fault_injector.h"

#include "nodecore/lab/scenario/cluster_checks.h"
#include "nodecore/protocol/route.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

// A node notices a cut link within a few seconds.
constexpr std::chrono::seconds waitForNotice{15};
// The coordinator's trace hears of a delivered hint a moment later.
constexpr std::chrono::milliseconds waitForTraces{300};
constexpr int timingReadMs = 1000;

} // namespace

void FaultInjector::apply(Verb verb, const QStringList& nodes, double number, const Done& done)
{
    switch (verb) {
    case Verb::Split:
        return inOrder({std::bind_front(&FaultInjector::inject, this, Verb::Split, nodes, 0),
                        std::bind_front(&FaultInjector::awaitNotice, this)},
                       done);
    case Verb::IsolateAny:
        return injectAtRandom(Verb::Isolate, done);
    case Verb::HealAny:
        return injectAtRandom(Verb::HealNode, done);
    case Verb::Kill:
        return kill(nodes.first(), done);
    case Verb::Pause:
        if (m_cluster.faults().isRunning(nodes.first())) {
            m_cluster.faults().setProcess(nodes.first(), NodeDamage::Process::Paused);
            m_cluster.port().act(nodes.first(), NodeAct::Pause);
        }
        return done({});
    case Verb::Restart:
    case Verb::Resume:
        return bringBack(nodes, done);
    default:
        return inject(verb, nodes, number, done);
    }
}

void FaultInjector::spaceNodes(const Done& done)
{
    m_cluster.faults().space(m_cluster.members());
    inOrder({m_retrier.patiently(std::bind_front(&FaultInjector::sendFaults, this)),
             std::bind_front(&FaultInjector::timePeers, this)},
            done);
}

// A node prefers the replicas that have answered its reads fastest, so each node reads from all. It reads
// keys that are never written, because a read of the script's keys would repair them.
void FaultInjector::timePeers(const Done& done)
{
    QList<Task> tasks;
    for (const Key& key : unusedKeysBeside(m_cluster.keys(), m_cluster.randomName(), m_cluster.atStart())) {
        const auto read = [this, key](const QString& node, const Done& hasRead) {
            ClientOptions options = m_cluster.fromAllReplicas();
            options.timeoutMs = timingReadMs;
            m_cluster.client(node).get(key, options, this, [hasRead](const Answer&) { hasRead({}); });
        };
        tasks.append(std::bind_front(forEach, m_cluster.runningNodes(), read));
    }
    inOrder(tasks, done);
}

// Lets everything happen that a healing sets off, so that the next slide does not depend on a race.
void FaultInjector::settle(const Done& done)
{
    const NodeTask hasDelivered = [this](const QString& node, const Done& checked) {
        const auto judge = [this, node](const ClientHints& hints) {
            return Verdict{std::ranges::none_of(hints.owed, [&](const ClientHints::Owed& owed) {
                return owed.hints > 0 && m_cluster.faults().isIntact(node, owed.to);
            })};
        };
        m_cluster.client(node).hints(this, judged<ClientHints>(node, checked, judge));
    };
    const Task deliver = [=, this](const Done& delivered) {
        m_retrier.retry(std::bind_front(forEach, m_cluster.runningNodes(), hasDelivered), waitForNotice,
                        [delivered](const Verdict&) { delivered({}); });
    };
    inOrder({std::bind_front(&FaultInjector::awaitNotice, this), deliver,
             std::bind_front(&Retrier::rest, &m_retrier, waitForTraces),
             std::bind_front(&FaultInjector::timePeers, this)},
            done);
}

// A node that has not noticed a fault forwards requests into it. After the time is up, the run goes on.
void FaultInjector::awaitNotice(const Done& done)
{
    if (std::exchange(m_isNoticed, true))
        return done({});
    const NodeTask hasNoticed = std::bind_front(&FaultInjector::checkNoticed, this);
    m_retrier.retry(std::bind_front(forEach, m_cluster.runningNodes(), hasNoticed), waitForNotice,
                    [=, this](const Verdict&) { done({!m_retrier.isInterrupted()}); });
}

// Nothing is expected of a paused peer, or of a link that is only slow, lossy or cut one way.
void FaultInjector::checkNoticed(const QString& observer, const Done& done)
{
    QStringList up;
    QStringList down;
    for (const QString& peer : m_cluster.members()) {
        const LinkDamage there = m_cluster.faults().of(observer).links.value(peer);
        const LinkDamage back = m_cluster.faults().of(peer).links.value(observer);
        if (m_cluster.faults().of(peer).process == NodeDamage::Process::Killed || (there.isCut && back.isCut))
            down.append(peer);
        else if (m_cluster.faults().isIntact(observer, peer))
            up.append(peer);
    }
    inOrder({std::bind_front(checkView, std::ref(m_cluster), observer, down, false),
             std::bind_front(checkView, std::ref(m_cluster), observer, up, true)},
            done);
}

void FaultInjector::inject(Verb verb, const QStringList& nodes, double number, const Done& done)
{
    m_cluster.faults().apply(verb, nodes, number, m_cluster.members());
    m_isNoticed = false;
    bringBack(verb == Verb::HealAll ? m_cluster.members() : QStringList(), done);
}

void FaultInjector::injectAtRandom(Verb verb, const Done& done)
{
    QStringList nodes = m_cluster.members();
    nodes.removeIf(
        [&](const QString& node) { return m_cluster.faults().isIsolated(node) == (verb == Verb::Isolate); });
    if (nodes.isEmpty())
        return done({true, u"no node is left"_s});
    const QString node = nodes.at(m_random.bounded(nodes.size()));
    inject(verb, {node}, 0, [=](const Verdict& verdict) {
        done(verdict.isOk ? Verdict{true, node} : verdict);
    });
}

void FaultInjector::sendFaults(const Done& done)
{
    const auto sendTo = [this](const QString& node, const Done& sent) {
        m_cluster.client(node).post(route::faults, m_cluster.faults().requestFor(node), this,
                                    judged<QJsonObject>(node, sent, [this, node](const QJsonObject&) {
                                        m_cluster.faults().confirm(node);
                                        return Verdict();
                                    }));
    };
    forEach(m_cluster.faults().unconfirmed(), sendTo, done);
}

void FaultInjector::kill(const QString& node, const Done& done)
{
    m_cluster.faults().setProcess(node, NodeDamage::Process::Killed);
    m_cluster.port().act(node, NodeAct::Kill);
    m_isNoticed = false;
    const Task hasEnded = [this, node](const Done& checked) {
        m_cluster.client(node).json(route::health, this, [checked](const ClientResult<QJsonObject>& answer) {
            const bool isGone = !answer && answer.error().status == 0;
            checked({isGone, isGone ? QString() : u"the node still answers"_s});
        });
    };
    m_retrier.retry(hasEnded, Retrier::longestWait, done);
}

// Resumes or restarts those of the nodes that the run has paused or killed. Then sends all faults that are
// not confirmed yet, and waits until the nodes that came back serve.
void FaultInjector::bringBack(const QStringList& nodes, const Done& done)
{
    QStringList away = nodes;
    away.removeIf([this](const QString& node) { return m_cluster.faults().isRunning(node); });
    for (const QString& node : std::as_const(away)) {
        const bool isPaused = m_cluster.faults().of(node).process == NodeDamage::Process::Paused;
        m_cluster.faults().setProcess(node, NodeDamage::Process::Running);
        m_cluster.port().act(node, isPaused ? NodeAct::Resume : NodeAct::Restart);
        m_isNoticed = false;
    }
    const NodeTask serves = [this](const QString& node, const Done& checked) {
        m_cluster.client(node).json(
            route::health, this,
            judged<QJsonObject>(node, checked, [](const QJsonObject&) { return Verdict(); }));
    };
    inOrder({m_retrier.patiently(std::bind_front(&FaultInjector::sendFaults, this)),
             m_retrier.patiently(std::bind_front(forEach, away, serves))},
            done);
}

} // namespace ringmaster::scenario
