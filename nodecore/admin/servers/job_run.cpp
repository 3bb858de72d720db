// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/job_run.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/folder_access.h"
#include "nodecore/admin/servers/jobs/local_job.h"
#include "nodecore/admin/servers/record_copies.h"

#include <QDir>
#include <QThread>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

enum class JobMode { Plan, Run };

// What an earlier attempt has left is no obstacle.
Result<void> checkNewRecordFolder(const QString& folder)
{
    QStringList entries = QDir(folder).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
    const bool isEarlierAttempt = entries.contains(u"job.lock"_s);
    if (entries.isEmpty() || (isEarlierAttempt && !ClusterFile::read(folder).value_or(std::nullopt)))
        return {};
    return failure(ErrorCode::Foreign,
                   u"%1 holds a local cluster or other files. Nothing was changed. Choose a "
                   "new or an empty folder."_s.arg(folder));
}

Result<void> carryOutJob(Job& job, const QString& folder, ServerShell* shell, JobMode mode,
                         const std::function<void()>& planned)
{
    const bool hasRecord = ClusterRecord::isIn(folder);
    const bool isNew =
        !hasRecord && (job.request.kind == JobKind::Create || job.request.kind == JobKind::Adopt);
    if (const Result<void> usable = isNew ? checkNewRecordFolder(folder) : Result<void>(); !usable)
        return usable;
    // A plan takes the lock only to learn that no job runs; a new folder gets it with its first step.
    Result<std::unique_ptr<StoreLock>> lock;
    if (QFile::exists(folder + u"/job.lock"_s) ||
        (mode == JobMode::Run && QFile::exists(ClusterFile::pathIn(folder))))
        lock = lockClusterFolder(folder);
    if (!lock)
        return std::unexpected(lock.error());
    if (mode == JobMode::Plan)
        lock->reset();
    const PlanReady planReady = [&] {
        planned();
        if (mode == JobMode::Run && !*lock)
            lock = makeFolder(folder).and_then([&] { return lockClusterFolder(folder); });
        if (lock && mode == JobMode::Run && isNew && ClusterRecord::isIn(folder))
            lock = failure(ErrorCode::Conflict, u"Another job has just made a cluster in %1."_s.arg(folder));
        return mode == JobMode::Run && lock;
    };
    if (shell == nullptr && (hasRecord || isNew))
        return failure(ErrorCode::Internal, u"The job has no way to its servers."_s);
    const Result<void> done = hasRecord || isNew ? runServerJob(job, folder, *shell, planReady)
                                                 : runLocalJob(job, folder, planReady);
    return lock ? done : std::unexpected(lock.error());
}

} // namespace

class JobRun::Impl {
public:
    void begin(JobMode mode);
    // On the job's thread.
    void work(JobRequest wanted, JobMode mode, const std::stop_token& token);

    template <class Change>
    void post(Change change)
    {
        const auto apply = [this, change] {
            change();
            Q_EMIT q->changed();
        };
        QMetaObject::invokeMethod(q, apply, Qt::QueuedConnection);
    }

    JobRun* q = nullptr;
    QString folder;
    JobRequest request;
    JobWaits waits;
    std::shared_ptr<ServerShell> shell;
    State state = State::Idle;
    JobPlan plan;
    Error problem;
    std::stop_source stop;
    std::unique_ptr<QThread> thread;
};

void JobRun::Impl::begin(JobMode mode)
{
    if (thread)
        thread->wait();
    state = mode == JobMode::Plan ? State::Planning : State::Running;
    problem = {};
    stop = {};
    thread.reset(QThread::create(
        [this, mode, wanted = request, token = stop.get_token()] { work(wanted, mode, token); }));
    thread->start();
    Q_EMIT q->changed();
}

void JobRun::Impl::work(JobRequest wanted, JobMode mode, const std::stop_token& token)
{
    const auto show = [this](const JobPlan& now) { post([this, now] { plan = now; }); };
    Job job(std::move(wanted), token, show);
    job.waits = waits;
    bool isPlanned = false;
    const Result<void> done = carryOutJob(job, folder, shell.get(), mode, [&] {
        isPlanned = true;
        show(job.plan());
    });
    const bool isInterrupted = !done && token.stop_requested();
    // The steps of a plan that has failed are incomplete.
    post([this, done, mode, isInterrupted, last = isPlanned ? job.plan() : JobPlan{job.plan().title, {}}] {
        plan = last;
        problem = isInterrupted ? jobInterrupted().error() : done ? Error() : done.error();
        state = isInterrupted           ? State::Interrupted
                : !done                 ? State::Failed
                : mode == JobMode::Plan ? State::Planned
                                        : State::Done;
    });
}

JobRun::JobRun(QString folder, JobRequest request, std::shared_ptr<ServerShell> shell, QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>())
{
    m_impl->q = this;
    m_impl->folder = QDir::cleanPath(QDir(folder).absolutePath());
    m_impl->plan.title = titleOf(request);
    m_impl->request = std::move(request);
    m_impl->shell = std::move(shell);
}

JobRun::~JobRun()
{
    interrupt();
    if (m_impl->thread)
        m_impl->thread->wait();
}

void JobRun::setWaits(const JobWaits& waits)
{
    m_impl->waits = waits;
}

void JobRun::makePlan()
{
    m_impl->begin(JobMode::Plan);
}

void JobRun::start()
{
    m_impl->begin(JobMode::Run);
}

void JobRun::interrupt()
{
    m_impl->stop.request_stop();
}

const JobRequest& JobRun::request() const
{
    return m_impl->request;
}

JobRun::State JobRun::state() const
{
    return m_impl->state;
}

bool JobRun::isBusy() const
{
    return state() == State::Planning || state() == State::Running;
}

const JobPlan& JobRun::plan() const
{
    return m_impl->plan;
}

const Error& JobRun::problem() const
{
    return m_impl->problem;
}

} // namespace ringmaster
