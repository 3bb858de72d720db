// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/node_process.h"

#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/folder_access.h"
#include "nodecore/admin/launch/local/node_log.h"
#include "nodecore/admin/launch/local/node_problems.h"
#include "nodecore/admin/launch/local/node_program.h"
#include "nodecore/admin/launch/local/pid_file.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/os/callers_environment.h"
#include "nodecore/io/os/lock_holder.h"
#include "nodecore/io/os/process_watch.h"
#include "nodecore/io/sqlite/folder/store_lock.h"

#include <QCoreApplication>
#include <QDir>
#include <QProcess>

#include <csignal>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds stopTimeout{10};
constexpr std::chrono::milliseconds lockRetryInterval{100};
constexpr std::chrono::milliseconds signalDelay{500};

QString killedWords(const QString& node)
{
    return u"%1 was killed. Everything that it had acknowledged is on its disk: start it again."_s.arg(node);
}

} // namespace

QStringList argumentsOf(const NodeProcessSpec& spec)
{
    QStringList arguments{u"--name"_s, spec.name,        u"--data"_s, dataFolderIn(spec.folder),
                          u"--http"_s, spec.httpAddress, u"--peer"_s, spec.peerAddress};
    if (!spec.join.isEmpty())
        arguments << u"--join"_s << spec.join.join(u',');
    return arguments + spec.extraArguments;
}

NodeProcess::NodeProcess(NodeProcessSpec spec, QString program, QObject* parent)
    : QObject(parent)
    , m_spec(std::move(spec))
    , m_program(std::move(program))
    , m_probe(urlOfAddress(m_spec.httpAddress), m_spec.name)
{
    m_sinceChange.start();
    m_stopTimer.setSingleShot(true);
    m_stopTimer.setInterval(stopTimeout);
    connect(&m_stopTimer, &QTimer::timeout, this, [this] { kill(); });
    connect(&m_probe, &HealthProbe::changed, this, [this] { updateFromHealth(); });
    connect(this, &NodeProcess::stateChanged, this, [this] { m_sinceChange.start(); });
}

NodeProcess::~NodeProcess() = default;

QString NodeProcess::file(const QString& name) const
{
    return QDir(m_spec.folder).filePath(name);
}

void NodeProcess::updateFromHealth()
{
    const bool isServing = m_probe.isServing();
    m_hasServed = m_hasServed || isServing;
    if (isServing || !m_hasServed || m_suspended)
        m_problem = isServing ? m_probe.health().trouble : QString();
    else
        m_problem = m_probe.health().trouble.isEmpty()
                        ? u"%1 runs, but does not answer."_s.arg(m_spec.name)
                        : u"%1 runs, but does not serve: %2"_s.arg(m_spec.name, m_probe.health().trouble);
    m_state = isServing ? ProcessState::Serving : ProcessState::Starting;
    Q_EMIT stateChanged(m_state);
}

void NodeProcess::setState(ProcessState next)
{
    if (m_state == next)
        return;
    m_state = next;
    Q_EMIT stateChanged(next);
}

void NodeProcess::fail(const QString& why, NodeObstacle cause)
{
    m_problem = why;
    m_obstacle = cause;
    m_state = ProcessState::Died; // emit the signal even if it was Died before: this is a new failure
    Q_EMIT stateChanged(m_state);
}

bool NodeProcess::adoptProcess()
{
    if (m_watch)
        return true;
    auto pidFile = PidFile::read(file(u"node.pid"_s));
    if (!pidFile || !isRunning(pidFile->process)) {
        // node.pid may be lost, or empty after a full disk. The process that has locked the store is the
        // node.
        const auto holder = lockHolderOf(QDir(dataFolderIn(m_spec.folder)).filePath(u"ringmaster.lock"_s));
        if (!holder)
            return false;
        pidFile = PidFile{*holder};
        std::ignore = pidFile->write(file(u"node.pid"_s));
    }
    watchProcess(pidFile->process);
    if (pidFile->stopping) {
        m_probe.stop();
        setState(ProcessState::Stopping);
    }
    return true;
}

// Reports a process that has ended since this machine started, although no program asked it to stop.
void NodeProcess::reportUnwatchedEnd()
{
    const auto pidFile = PidFile::read(file(u"node.pid"_s));
    const auto self = identityOf(QCoreApplication::applicationPid());
    if (m_state == ProcessState::Stopped && pidFile && !pidFile->stopping && self &&
        pidFile->process.boot == self->boot)
        fail(pidFile->isKilled
                 ? killedWords(m_spec.name)
                 : u"%1 has ended without being stopped. Its data is kept: start it again."_s.arg(
                       m_spec.name) +
                       logEnding(logFile()),
             obstacleOf(m_spec, logFile()));
}

void NodeProcess::followOthers()
{
    if (!m_watch) {
        const auto pidFile = PidFile::read(file(u"node.pid"_s));
        if (pidFile && isRunning(pidFile->process))
            adoptProcess();
        return;
    }
    // A signal takes effect a moment after it was sent.
    if (m_state == ProcessState::Stopping || !m_ownSignalSettles.hasExpired())
        return;
    const bool isSuspendedNow = ringmaster::isSuspended(m_watch->process());
    if (std::exchange(m_suspended, isSuspendedNow) != isSuspendedNow)
        Q_EMIT stateChanged(m_state);
}

void NodeProcess::watchProcess(const ProcessIdentity& process)
{
    m_requested = Requested::Nothing;
    m_hasServed = false;
    m_suspended = ringmaster::isSuspended(process);
    m_problem.clear();
    m_watch = std::make_unique<ProcessWatch>(process);
    connect(m_watch.get(), &ProcessWatch::ended, this, [this] { ended(); });
    m_probe.start();
    setState(ProcessState::Starting);
}

void NodeProcess::start(const QStringList& onceArguments)
{
    if (m_watch)
        return;
    if (const auto made = makeFolder(dataFolderIn(m_spec.folder)); !made)
        return fail(made.error().message);
    keepFromOthers(m_spec.folder); // the log names keys
    // Held only during the start, so that two programs do not start the same node. It is a StoreLock and not
    // a QLockFile because it needs no disk space: a node must be able to start on a full disk.
    const auto lock = StoreLock::take(file(u"start.lock"_s));
    if (lock) {
        if (!adoptProcess())
            launch(onceArguments);
    } else if (lock.error().code == ErrorCode::Conflict) {
        setState(ProcessState::Starting); // another program is starting the node
        QTimer::singleShot(lockRetryInterval, this, [this, onceArguments] { start(onceArguments); });
    } else {
        fail(whyNotWritable(m_spec.folder).message);
    }
}

void NodeProcess::launch(const QStringList& onceArguments)
{
    // Check the ports first: another cluster's node with the same name could answer /health there.
    if (const QString inUse = portProblem(m_spec); !inUse.isEmpty())
        return fail(inUse, NodeObstacle::PortInUse);
    if (const Result<void> fits = checkBesideRunningNodes(m_program, QFileInfo(m_spec.folder).path()); !fits)
        return fail(fits.error().message);
    rotateLog(logFile());
    Subprocess process;
    process.setProgram(m_program);
    process.setArguments(argumentsOf(m_spec) + onceArguments);
    process.setWorkingDirectory(m_spec.folder);
    // An older ringnode would refuse these options, but only warns of the variables.
    QProcessEnvironment environment = callersEnvironment();
    environment.insert(u"RINGNODE_ACCOUNTS"_s, u"own"_s);
    if (std::exchange(m_isNew, false))
        environment.insert(u"RINGNODE_FIRST_START"_s, u"true"_s);
    process.setProcessEnvironment(environment);
    process.setStandardInputFile(QProcess::nullDevice());
    process.setStandardOutputFile(logFile(), QIODevice::Append);
    process.setStandardErrorFile(logFile(), QIODevice::Append);
    qint64 pid = 0;
    if (!process.startDetached(&pid)) {
        fail(u"%1 could not be started: the program \"%2\" does not exist or cannot be run. Install "
             "ringnode next to this program or in PATH."_s.arg(m_spec.name, m_program));
        return;
    }
    const auto identity = identityOf(pid);
    if (!identity) { // it has already ended
        m_watch.reset();
        m_hasServed = false;
        ended();
        return;
    }
    watchProcess(*identity);
    if (const auto written = PidFile{*identity}.write(file(u"node.pid"_s)); !written)
        m_problem = written.error().message;
}

void NodeProcess::ended()
{
    const auto pidFile = PidFile::read(file(u"node.pid"_s));
    const PidFile told = m_watch && pidFile && pidFile->process == m_watch->process() ? *pidFile : PidFile();
    m_suspended = false;
    m_probe.stop();
    m_stopTimer.stop();
    if (m_watch)
        m_watch.release()->deleteLater(); // its signal is calling this function

    if (m_requested == Requested::Stop || told.stopping) {
        m_problem.clear();
        setState(ProcessState::Stopped);
    } else if (m_requested == Requested::Kill || told.isKilled) {
        fail(killedWords(m_spec.name));
    } else {
        fail(m_hasServed ? whyEnded(m_spec, logFile()) : whyNotStarted(m_spec, logFile()),
             obstacleOf(m_spec, logFile()));
    }
    if (std::exchange(m_restartWhenEnded, false))
        start();
}

void NodeProcess::terminate()
{
    if (!m_watch) {
        // A window may be about to start this node again, because it has crashed.
        const auto ended = PidFile::read(file(u"node.pid"_s));
        if (ended && !ended->stopping && !ended->isKilled)
            std::ignore = PidFile{.process = ended->process, .stopping = true}.write(file(u"node.pid"_s));
        return;
    }
    if (m_state == ProcessState::Stopping)
        return;
    m_requested = Requested::Stop;
    m_suspended = false;
    m_probe.stop();
    // Tells other programs that watch this node that its end is expected. If the file cannot be written, they
    // report an unexpected end, which does no harm.
    std::ignore = PidFile{m_watch->process(), true}.write(file(u"node.pid"_s));
    setState(ProcessState::Stopping);
    m_stopTimer.start();
    m_watch->signal(SIGTERM);
    m_watch->signal(SIGCONT); // a suspended process handles SIGTERM only after it continues
}

void NodeProcess::kill()
{
    Q_EMIT killAsked();
    if (!m_watch)
        return;
    if (m_requested == Requested::Nothing) {
        m_requested = Requested::Kill;
        // Otherwise a window would take the end for a crash, and start the node again.
        std::ignore = PidFile{.process = m_watch->process(),
                              .stopping = m_state == ProcessState::Stopping,
                              .isKilled = true}
                          .write(file(u"node.pid"_s));
    }
    m_watch->signal(SIGKILL);
}

void NodeProcess::setSuspended(bool suspend)
{
    if (!m_watch || m_state == ProcessState::Stopping || !m_watch->signal(suspend ? SIGSTOP : SIGCONT))
        return;
    m_suspended = suspend;
    m_ownSignalSettles.setRemainingTime(signalDelay);
    Q_EMIT stateChanged(m_state);
}

void NodeProcess::setSpec(NodeProcessSpec spec)
{
    m_probe.setUrl(urlOfAddress(spec.httpAddress));
    m_spec = std::move(spec);
}

ProcessStatus NodeProcess::status() const
{
    return {.node = spec().name,
            .state = isSuspended() ? ProcessState::Paused : state(),
            .problem = lastProblem(),
            .httpAddress = spec().httpAddress,
            .pid = pid(),
            .needsRejoin = obstacle() == NodeObstacle::DamagedData,
            .sinceMs = m_sinceChange.elapsed(),
            .logFile = logFile(),
            .obstacle = obstacle()};
}

qint64 NodeProcess::pid() const
{
    return m_watch ? m_watch->process().pid : 0;
}

QString NodeProcess::logFile() const
{
    return file(u"node.log"_s);
}

NodeObstacle NodeProcess::obstacle() const
{
    return m_state == ProcessState::Died ? m_obstacle : NodeObstacle::None;
}

bool NodeProcess::isOutsideRing() const
{
    const ApiWord<MemberState>& member = m_probe.health().state;
    return m_watch && (member == MemberState::Left || member == MemberState::Standby);
}

QString NodeProcess::whyNotServing() const
{
    return m_watch && !m_probe.isServing() ? m_probe.health().trouble : QString();
}

bool NodeProcess::adoptRunning()
{
    if (adoptProcess())
        return true;
    reportUnwatchedEnd();
    return false;
}

void NodeProcess::restart()
{
    m_restartWhenEnded = m_watch != nullptr;
    if (m_watch)
        terminate();
    else
        start();
}

void NodeProcess::act(NodeAct act)
{
    switch (act) {
    case NodeAct::Start:
        return start();
    case NodeAct::Stop:
        return terminate();
    case NodeAct::Restart:
        return restart();
    case NodeAct::Kill:
        return kill();
    case NodeAct::Pause:
        return suspend();
    case NodeAct::Resume:
        return resume();
    }
}

} // namespace ringmaster
