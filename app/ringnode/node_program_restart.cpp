// SPDX-License-Identifier: GPL-3.0-or-later
// NodeProgram: draining before a stop, and restarts with another program or a rebuilt store.
#include "app/ringnode/node_program.h"
#include "app/ringnode/options/restart_arguments.h"
#include "app/ringnode/start_check.h"
#include "app/ringnode/stop_signals.h"
#include "nodecore/io/sqlite/damage/rebuild.h"

#include <QDeadlineTimer>

namespace ringmaster {

namespace {

// Together shorter than the 10 s after which a supervisor kills a node.
constexpr std::chrono::seconds drainTimeout{6}; // longer than a request's default deadline
constexpr std::chrono::seconds releaseTimeout{2};
constexpr std::chrono::milliseconds drainCheckInterval{5};

} // namespace

cli::ListeningAddresses NodeProgram::listeningAddresses() const
{
    return {.http = m_host->httpAddress(),
            .peer = m_host->peerAddress(),
            .avro = m_host->avroAddress(),
            .redis = m_host->redisAddress()};
}

void NodeProgram::restartIfPossible(quint16 protocolInUse, const std::function<void(Result<void>)>& answer)
{
    if (m_isCheckingProgram || m_drainTimer.isActive())
        return answer(
            failure(ErrorCode::Conflict, QStringLiteral("The node is already restarting or stopping.")));
    if (m_joinsAgainWhenRemoved)
        return answer(
            failure(ErrorCode::Conflict,
                    QStringLiteral("The node is handing over its data in order to join again. Restart "
                                   "it when it has joined.")));
    const QStringList arguments = cli::restartArguments(m_arguments, m_options, listeningAddresses());
    // Options that this program cannot read may be those of a later one, which checks them below.
    if (const auto command = readNodeCommand(arguments)) {
        const auto fits =
            checkSuccession(command->options, *m_host, m_options.store.directory, *m_store, m_log);
        if (!fits) {
            const QString why = QStringLiteral("The node keeps running, because it could not start again: ") +
                                fits.error().message;
            m_log.write({Severity::Warning, "restart-refused", why});
            return answer(failure(ErrorCode::Conflict, why));
        }
    }
    const NextProgram next(arguments);
    m_isCheckingProgram = true;
    // The host is the context, because `answer` uses it.
    next.check(protocolInUse, m_host.get(), [this, next, answer](const Result<void>& checked) {
        m_isCheckingProgram = false;
        answer(checked);
        if (!checked)
            return m_log.write({Severity::Warning, "restart-refused", checked.error().message});
        m_log.write({Severity::Info, "restarting", {}, {{"program", next.path()}}});
        m_next = next;
        drainAndStop();
    });
}

void NodeProgram::drainAndStop()
{
    if (!m_host)
        return stop(NodeExitCode::Ok);
    if (m_drainTimer.isActive())
        return;
    if (m_options.drainDelay == std::chrono::seconds(0))
        return drainNow();
    m_host->announceStop();
    connect(&m_drainTimer, &QTimer::timeout, this, &NodeProgram::drainNow, Qt::SingleShotConnection);
    m_drainTimer.start(m_options.drainDelay);
}

void NodeProgram::drainNow()
{
    if (m_host)
        m_host->drain();
    waitUntil([this] { return !m_host || m_host->isDrained(); }, drainTimeout,
              [this](bool isDrained) {
                  if (!isDrained)
                      m_log.write({Severity::Warning, "not-drained",
                                   QStringLiteral("stopping although clients still wait for an answer")});
                  stopWhenReleased();
              });
}

void NodeProgram::stopWhenReleased()
{
    if (m_host)
        m_host->node().announceStopToPeers();
    waitUntil([this] { return !m_host || m_host->node().isReleasedByPeers(); }, releaseTimeout,
              [this](bool isReleased) {
                  if (!isReleased)
                      m_log.write({Severity::Warning, "not-released",
                                   QStringLiteral(
                                       "stopping although a peer may still wait for the answer to a write")});
                  if (std::exchange(m_drainsToRebuild, false) && !m_next && !StopSignals::wasStopAsked())
                      return rebuildStoreNow();
                  stop(NodeExitCode::Ok);
              });
}

void NodeProgram::rebuildStoreNow()
{
    m_drainTimer.stop();
    m_refusalTimer.stop();
    if (m_host)
        m_addressesBeforeRebuild = listeningAddresses();
    close();
    auto store = m_recovery.rebuildAndOpen();
    if (!store)
        return stop(refuse(NodeExitCode::StoreFailed, store.error()));
    useStore(std::move(*store));
    if (const auto failed = serve())
        stop(*failed);
}

void NodeProgram::rebuildRuinedStore(const QString& reason)
{
    if (m_drainTimer.isActive() || !m_recovery.mayRebuildNow() ||
        !condemnStore(m_options.store.directory, reason))
        return stop(refuse(NodeExitCode::StoreFailed, {ErrorCode::Damaged, reason}));
    rebuildStoreNow();
}

void NodeProgram::waitUntil(const std::function<bool()>& holds, std::chrono::seconds timeout,
                            const std::function<void(bool holds)>& proceed)
{
    const auto check = [this, holds, proceed, deadline = QDeadlineTimer(timeout)] {
        const bool isMet = holds();
        if (!isMet && !deadline.hasExpired())
            return;
        disconnect(&m_drainTimer, &QTimer::timeout, this, nullptr);
        proceed(isMet);
    };
    connect(&m_drainTimer, &QTimer::timeout, this, check);
    m_drainTimer.start(drainCheckInterval);
}

} // namespace ringmaster
