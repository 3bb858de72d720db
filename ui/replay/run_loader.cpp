// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/run_loader.h"

#include "nodecore/lab/recording/recording_reader.h"

#include <QFileInfo>
#include <QPromise>
#include <QStandardPaths>
#include <QThreadPool>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 pieceBytes = 256 * 1024;

using RunPromise = QPromise<Result<SharedRun>>;

Result<SharedRun> readRun(const QString& path, const RunPromise& promise)
{
    const auto unreadable = [](const QString& why) { return failure(ErrorCode::Unavailable, why); };
    if (const QFileInfo there(path); there.exists() && !there.isFile())
        return unreadable(RunLoader::tr("It is not a regular file.")); // opening a pipe could block for ever
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return unreadable(file.errorString());
    recording::RecordingReader reader;
    for (QByteArray piece = file.read(pieceBytes); !piece.isEmpty() && !promise.isCanceled();
         piece = file.read(pieceBytes)) {
        if (const Result<void> done = reader.read(piece); !done)
            return std::unexpected(done.error());
    }
    if (file.error() != QFile::NoError)
        return unreadable(file.errorString());
    return reader.finish().transform([](recording::Recording&& whole) {
        return std::make_shared<const recording::Run>(std::move(whole));
    });
}

} // namespace

RunLoader::RunLoader(const ReplaySubject& subject, const QString& programFolder, QObject* parent)
    : QObject(parent)
{
    QMetaObject::invokeMethod(
        this,
        [this, subject, programFolder] {
            if (const auto* seed = std::get_if<SimulatedSeed>(&subject))
                simulate(*seed, programFolder);
            else
                read(std::get<QString>(subject));
        },
        Qt::QueuedConnection);
}

RunLoader::~RunLoader()
{
    m_reading.cancel();
    m_simulator.disconnect(this);
    m_simulator.kill();
    m_simulator.waitForFinished();
}

void RunLoader::simulate(const SimulatedSeed& seed, const QString& programFolder)
{
    const QString name = seed.mutant.isEmpty() ? u"ringsim"_s : u"ringsim_mutants"_s;
    QString program = QStandardPaths::findExecutable(name, {programFolder});
    if (program.isEmpty())
        program = QStandardPaths::findExecutable(name);
    if (program.isEmpty()) {
        Q_EMIT failed(
            tr("A seed is run by the simulator, but the program %1 is neither in %2 nor in PATH. Build "
               "it with “ninja -C build/release %1”, or open a recording instead.")
                .arg(name, programFolder));
        return;
    }
    if (!m_folder.emplace().isValid()) {
        Q_EMIT failed(tr("There is no temporary folder for the simulator: %1").arg(m_folder->errorString()));
        return;
    }
    const QString path = m_folder->filePath(u"seed.jsonl"_s);
    QStringList arguments{u"--seed"_s, QString::number(seed.seed), u"--save"_s, path};
    if (!seed.mutant.isEmpty())
        arguments << u"--mutant"_s << seed.mutant;
    connect(&m_simulator, &QProcess::errorOccurred, this, [this, name](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            Q_EMIT failed(tr("%1 could not be started: %2").arg(name, m_simulator.errorString()));
    });
    connect(
        &m_simulator, &QProcess::finished, this, [this, name, path](int code, QProcess::ExitStatus status) {
            // The codes 0 and 1 tell whether a checker has objected.
            if (status == QProcess::NormalExit && code <= 1 && QFileInfo::exists(path))
                return read(path);
            const QString said = QString::fromUtf8(m_simulator.readAllStandardError().left(2000)).trimmed();
            Q_EMIT failed((status == QProcess::CrashExit ? tr("%1 has crashed in this run. %2")
                                                         : tr("%1 has made no recording. %2"))
                              .arg(name, said));
        });
    m_simulator.start(program, arguments);
}

void RunLoader::read(const QString& path)
{
    connect(&m_reading, &QFutureWatcherBase::finished, this, [this, path] {
        const Result<SharedRun> run = m_reading.result();
        if (run)
            Q_EMIT loaded(*run);
        else
            Q_EMIT failed(tr("%1 cannot be opened. %2").arg(path, run.error().message));
    });
    const auto promise = std::make_shared<RunPromise>();
    promise->start();
    m_reading.setFuture(promise->future());
    QThreadPool::globalInstance()->start([promise, path] {
        promise->addResult(readRun(path, *promise));
        promise->finish();
    });
}

} // namespace ringmaster
