// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/bulk_run.h"

#include "app/common/interrupt.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"

#include <QEventLoop>

#include <utility>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

QCommandLineOption retryOption(const QString& when)
{
    const QString usual = QString::number(usualPatience.count());
    const QString help = u"ow long to retry while no quorum answers (default %1)."_s.arg(usual);
    return {u"retry-seconds"_s, when.isEmpty() ? u'H' + help : when + u'h' + help, u"S"_s, usual};
}

Result<BulkOptions> bulkOptionsOf(const Invocation& in)
{
    constexpr int mostSeconds = 86'400;
    return in.intValue(u"retry-seconds"_s, 0, mostSeconds).transform([&in](int seconds) {
        return BulkOptions{.patience = std::chrono::seconds(seconds), .isDryRun = in.isSet(u"dry-run"_s)};
    });
}

BulkRun::BulkRun(BulkJob& job, QString verb)
    : m_job(job)
    , m_verb(std::move(verb))
    , m_progress(m_verb, 0)
{}

void BulkRun::run()
{
    const cli::Interrupt interrupt;
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &m_job, &BulkJob::cancel);
    runWithoutCancel();
}

void BulkRun::runWithoutCancel()
{
    QEventLoop loop;
    const auto sayRetry = [this](const ClientError& error) {
        note(u"ringctl: %1 Retrying for up to %2 s."_s.arg(
            error.message,
            QString::number(std::chrono::floor<std::chrono::seconds>(m_job.options().patience).count())));
    };
    QObject::connect(&m_job, &BulkJob::progressed, &loop, [this] { showProgress(); });
    QObject::connect(&m_job, &BulkJob::retrying, &loop, sayRetry, Qt::SingleShotConnection);
    QObject::connect(&m_job, &BulkJob::finished, &loop, &QEventLoop::quit);
    m_job.begin();
    loop.exec();
    m_progress.clear();
}

void BulkRun::showProgress()
{
    constexpr int steps = 1000;
    const BulkReport& report = m_job.report();
    m_progress.setTask(m_verb, report.share > 0 ? steps : 0);
    m_progress.show(report.done + report.skipped, static_cast<qint64>(report.share * steps));
}

void BulkRun::note(const QString& line)
{
    m_progress.clear();
    ctl::note(line);
}

void printWarnings(const QStringList& warnings)
{
    for (const QString& warning : warnings)
        note(u"ringctl: warning: "_s + shown(warning.toUtf8()));
}

void endIfCancelled(const BulkReport& report)
{
    if (!report.isCancelled)
        return;
    flushOutput();
    cli::Interrupt::endProgram();
}

} // namespace ringmaster::ctl
