// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/node_process.h"

#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/folder_access.h"
#include "nodecore/admin/launch/local/health_probe.h"
#include "nodecore/admin/launch/local/node_log.h"
#include "nodecore/admin/launch/local/node_problems.h"
#include "nodecore/admin/launch/local/pid_file.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/os/callers_environment.h"
#include "nodecore/io/os/lock_holder.h"
#include "nodecore/io/os/process_watch.h"
#include "nodecore/io/sqlite/folder/store_lock.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QDir>
#include <QElapsedTimer>
#include <QProcess>
#include <QTimer>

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

class NodeProcess::Impl {
public:
    Impl(NodeProcess* self, NodeProcessSpec nodeSpec, QString programPath);

    bool adoptRunning();
    void reportUnwatchedEnd();
    void followOthers();
    void start(const QStringList& onceArguments = {});
    void terminate();
    void kill();
    void setSuspended(bool suspend);
    void setState(ProcessState next);
    void updateFromHealth();

    NodeProcess* q;
    NodeProcessSpec spec;
    QString program;
    ProcessState state = ProcessState::Stopped;
    QString problem;
    NodeObstacle obstacle = NodeObstacle::None; // of the last failure
    std::unique_ptr<ProcessWatch> watch;
    bool restartWhenEnded = false;
    bool suspended = false;
    bool isNew = false; // until the next launch
    HealthProbe probe;
    QElapsedTimer sinceChange;

    QString file(const QString& name) const { return QDir(spec.folder).filePath(name); }
    QString logFile() const { return file(u"node.log"_s); }

private:
    enum class Requested { Nothing, Stop, Kill };

    void launch(const QStringList& onceArguments);
    void watchProcess(const ProcessIdentity& process);
    void ended();
    void fail(const QString& why, NodeObstacle cause = NodeObstacle::None);

    QTimer stopTimer;
    QDeadlineTimer ownSignalSettles;
    Requested requested = Requested::Nothing;
    bool hasServed = false;
};

NodeProcess::Impl::Impl(NodeProcess* self, NodeProcessSpec nodeSpec, QString programPath)
    : q(self)
    , spec(std::move(nodeSpec))
    , program(std::move(programPath))
    , probe(urlOfAddress(spec.httpAddress), spec.name)
{
    sinceChange.start();
    stopTimer.setSingleShot(true);
    stopTimer.setInterval(stopTimeout);
    QObject::connect(&stopTimer, &QTimer::timeout, q, [this] { kill(); });
    QObject::connect(&probe, &HealthProbe::changed, q, [this] { updateFromHealth(); });
}

void NodeProcess::Impl::updateFromHealth()
{
    const bool isServing = probe.isServing();
    hasServed = hasServed || isServing;
    if (isServing || !hasServed || suspended)
        problem = isServing ? probe.health().trouble : QString();
    else
        problem = probe.health().trouble.isEmpty()
                      ? u"%1 runs, but does not answer."_s.arg(spec.name)
                      : u"%1 runs, but does not serve: %2"_s.arg(spec.name, probe.health().trouble);
    state = isServing ? ProcessState::Serving : ProcessState::Starting;
    Q_EMIT q->stateChanged(state);
}

void NodeProcess::Impl::setState(ProcessState next)
{
    if (state == next)
        return;
    state = next;
    Q_EMIT q->stateChanged(next);
}

void NodeProcess::Impl::fail(const QString& why, NodeObstacle cause)
{
    problem = why;
    obstacle = cause;
    state = ProcessState::Died; // emit the signal even if it was Died before: this is a new failure
    Q_EMIT q->stateChanged(state);
}

bool NodeProcess::Impl::adoptRunning()
{
    if (watch)
        return true;
    auto pidFile = PidFile::read(file(u"node.pid"_s));
    if (!pidFile || !isRunning(pidFile->process)) {
        // node.pid may be lost, or empty after a full disk. The process that has locked the store is the
        // node.
        const auto holder = lockHolderOf(QDir(dataFolderIn(spec.folder)).filePath(u"ringmaster.lock"_s));
        if (!holder)
            return false;
        pidFile = PidFile{*holder};
        std::ignore = pidFile->write(file(u"node.pid"_s));
    }
    watchProcess(pidFile->process);
    if (pidFile->stopping) {
        probe.stop();
        setState(ProcessState::Stopping);
    }
    return true;
}

// Reports a process that has ended since this machine started, although no program asked it to stop.
void NodeProcess::Impl::reportUnwatchedEnd()
{
    const auto pidFile = PidFile::read(file(u"node.pid"_s));
    const auto self = identityOf(QCoreApplication::applicationPid());
    if (state == ProcessState::Stopped && pidFile && !pidFile->stopping && self &&
        pidFile->process.boot == self->boot)
        fail(pidFile->isKilled
                 ? killedWords(spec.name)
                 : u"%1 has ended without being stopped. Its data is kept: start it again."_s.arg(spec.name) +
                       logEnding(logFile()),
             obstacleOf(spec, logFile()));
}

void NodeProcess::Impl::followOthers()
{
    if (!watch) {
        const auto pidFile = PidFile::read(file(u"node.pid"_s));
        if (pidFile && isRunning(pidFile->process))
            adoptRunning();
        return;
    }
    // A signal takes effect a moment after it was sent.
    if (state == ProcessState::Stopping || !ownSignalSettles.hasExpired())
        return;
    const bool isSuspendedNow = ringmaster::isSuspended(watch->process());
    if (std::exchange(suspended, isSuspendedNow) != isSuspendedNow)
        Q_EMIT q->stateChanged(state);
}

void NodeProcess::Impl::watchProcess(const ProcessIdentity& process)
{
    requested = Requested::Nothing;
    hasServed = false;
    suspended = ringmaster::isSuspended(process);
    problem.clear();
    watch = std::make_unique<ProcessWatch>(process);
    QObject::connect(watch.get(), &ProcessWatch::ended, q, [this] { ended(); });
    probe.start();
    setState(ProcessState::Starting);
}

void NodeProcess::Impl::start(const QStringList& onceArguments)
{
    if (watch)
        return;
    if (const auto made = makeFolder(dataFolderIn(spec.folder)); !made)
        return fail(made.error().message);
    keepFromOthers(spec.folder); // the log names keys
    // Held only during the start, so that two programs do not start the same node. It is a StoreLock and not
    // a QLockFile because it needs no disk space: a node must be able to start on a full disk.
    const auto lock = StoreLock::take(file(u"start.lock"_s));
    if (lock) {
        if (!adoptRunning())
            launch(onceArguments);
    } else if (lock.error().code == ErrorCode::Conflict) {
        setState(ProcessState::Starting); // another program is starting the node
        QTimer::singleShot(lockRetryInterval, q, [this, onceArguments] { start(onceArguments); });
    } else {
        fail(whyNotWritable(spec.folder).message);
    }
}

QStringList argumentsOf(const NodeProcessSpec& spec)
{
    QStringList arguments{u"--name"_s, spec.name,        u"--data"_s, dataFolderIn(spec.folder),
                          u"--http"_s, spec.httpAddress, u"--peer"_s, spec.peerAddress};
    if (!spec.join.isEmpty())
        arguments << u"--join"_s << spec.join.join(u',');
    return arguments + spec.extraArguments;
}

void NodeProcess::Impl::launch(const QStringList& onceArguments)
{
    // Check the ports first: another cluster's node with the same name could answer /health there.
    if (const QString inUse = portProblem(spec); !inUse.isEmpty())
        return fail(inUse, NodeObstacle::PortInUse);
    rotateLog(logFile());
    Subprocess process;
    process.setProgram(program);
    process.setArguments(argumentsOf(spec) + onceArguments);
    process.setWorkingDirectory(spec.folder);
    // An older ringnode would refuse these options, but only warns of the variables.
    QProcessEnvironment environment = callersEnvironment();
    environment.insert(u"RINGNODE_ACCOUNTS"_s, u"own"_s);
    if (std::exchange(isNew, false))
        environment.insert(u"RINGNODE_FIRST_START"_s, u"true"_s);
    process.setProcessEnvironment(environment);
    process.setStandardInputFile(QProcess::nullDevice());
    process.setStandardOutputFile(logFile(), QIODevice::Append);
    process.setStandardErrorFile(logFile(), QIODevice::Append);
    qint64 pid = 0;
    if (!process.startDetached(&pid)) {
        fail(u"%1 could not be started: the program \"%2\" does not exist or cannot be run. Install "
             "ringnode next to this program or in PATH."_s.arg(spec.name, program));
        return;
    }
    const auto identity = identityOf(pid);
    if (!identity) { // it has already ended
        watch.reset();
        hasServed = false;
        ended();
        return;
    }
    watchProcess(*identity);
    if (const auto written = PidFile{*identity}.write(file(u"node.pid"_s)); !written)
        problem = written.error().message;
}

void NodeProcess::Impl::ended()
{
    const auto pidFile = PidFile::read(file(u"node.pid"_s));
    const PidFile told = watch && pidFile && pidFile->process == watch->process() ? *pidFile : PidFile();
    suspended = false;
    probe.stop();
    stopTimer.stop();
    if (watch)
        watch.release()->deleteLater(); // its signal is calling this function

    if (requested == Requested::Stop || told.stopping) {
        problem.clear();
        setState(ProcessState::Stopped);
    } else if (requested == Requested::Kill || told.isKilled) {
        fail(killedWords(spec.name));
    } else {
        fail(hasServed ? whyEnded(spec, logFile()) : whyNotStarted(spec, logFile()),
             obstacleOf(spec, logFile()));
    }
    if (std::exchange(restartWhenEnded, false))
        start();
}

void NodeProcess::Impl::terminate()
{
    if (!watch) {
        // A window may be about to start this node again, because it has crashed.
        const auto ended = PidFile::read(file(u"node.pid"_s));
        if (ended && !ended->stopping && !ended->isKilled)
            std::ignore = PidFile{.process = ended->process, .stopping = true}.write(file(u"node.pid"_s));
        return;
    }
    if (state == ProcessState::Stopping)
        return;
    requested = Requested::Stop;
    suspended = false;
    probe.stop();
    // Tells other programs that watch this node that its end is expected. If the file cannot be written, they
    // report an unexpected end, which does no harm.
    std::ignore = PidFile{watch->process(), true}.write(file(u"node.pid"_s));
    setState(ProcessState::Stopping);
    stopTimer.start();
    watch->signal(SIGTERM);
    watch->signal(SIGCONT); // a suspended process handles SIGTERM only after it continues
}

void NodeProcess::Impl::kill()
{
    if (!watch)
        return;
    if (requested == Requested::Nothing) {
        requested = Requested::Kill;
        // Otherwise a window would take the end for a crash, and start the node again.
        std::ignore = PidFile{.process = watch->process(),
                              .stopping = state == ProcessState::Stopping,
                              .isKilled = true}
                          .write(file(u"node.pid"_s));
    }
    watch->signal(SIGKILL);
}

void NodeProcess::Impl::setSuspended(bool suspend)
{
    if (!watch || state == ProcessState::Stopping || !watch->signal(suspend ? SIGSTOP : SIGCONT))
        return;
    suspended = suspend;
    ownSignalSettles.setRemainingTime(signalDelay);
    Q_EMIT q->stateChanged(state);
}

NodeProcess::NodeProcess(NodeProcessSpec spec, QString program, QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>(this, std::move(spec), std::move(program)))
{
    connect(this, &NodeProcess::stateChanged, this, [this] { m_impl->sinceChange.start(); });
}

NodeProcess::~NodeProcess() = default;

const NodeProcessSpec& NodeProcess::spec() const
{
    return m_impl->spec;
}

void NodeProcess::setSpec(NodeProcessSpec spec)
{
    m_impl->probe.setUrl(urlOfAddress(spec.httpAddress));
    m_impl->spec = std::move(spec);
}

ProcessState NodeProcess::state() const
{
    return m_impl->state;
}

ProcessStatus NodeProcess::status() const
{
    return {.node = spec().name,
            .state = isSuspended() ? ProcessState::Paused : state(),
            .problem = lastProblem(),
            .httpAddress = spec().httpAddress,
            .pid = pid(),
            .needsRejoin = obstacle() == NodeObstacle::DamagedData,
            .sinceMs = m_impl->sinceChange.elapsed(),
            .logFile = logFile(),
            .obstacle = obstacle()};
}

qint64 NodeProcess::pid() const
{
    return m_impl->watch ? m_impl->watch->process().pid : 0;
}

QString NodeProcess::logFile() const
{
    return m_impl->logFile();
}

bool NodeProcess::isSuspended() const
{
    return m_impl->suspended;
}

QString NodeProcess::lastProblem() const
{
    return m_impl->problem;
}

NodeObstacle NodeProcess::obstacle() const
{
    return m_impl->state == ProcessState::Died ? m_impl->obstacle : NodeObstacle::None;
}

bool NodeProcess::isOutsideRing() const
{
    const ApiWord<MemberState>& member = m_impl->probe.health().state;
    return m_impl->watch && (member == MemberState::Left || member == MemberState::Standby);
}

QString NodeProcess::whyNotServing() const
{
    return m_impl->watch && !m_impl->probe.isServing() ? m_impl->probe.health().trouble : QString();
}

bool NodeProcess::adoptRunning()
{
    if (m_impl->adoptRunning())
        return true;
    m_impl->reportUnwatchedEnd();
    return false;
}

void NodeProcess::followOthers()
{
    m_impl->followOthers();
}

void NodeProcess::markAsNew()
{
    m_impl->isNew = true;
}

void NodeProcess::start(const QStringList& onceArguments)
{
    m_impl->start(onceArguments);
}

void NodeProcess::terminate()
{
    m_impl->terminate();
}

void NodeProcess::kill()
{
    Q_EMIT killAsked();
    m_impl->kill();
}

void NodeProcess::suspend()
{
    m_impl->setSuspended(true);
}

void NodeProcess::resume()
{
    m_impl->setSuspended(false);
}

void NodeProcess::restart()
{
    m_impl->restartWhenEnded = m_impl->watch != nullptr;
    if (m_impl->watch)
        m_impl->terminate();
    else
        m_impl->start();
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
