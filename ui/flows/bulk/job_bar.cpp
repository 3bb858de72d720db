// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/job_bar.h"

#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>

#include <cmath>

namespace ringmaster {

namespace {

QString failureWords(const JobVerb& verb, const BulkReport& report)
{
    const QString word = verb.notDone.isEmpty() ? JobBar::tr("failed") : verb.notDone;
    return report.failed > 0 ? JobBar::tr(", %1 %2").arg(grouped(report.failed), word) : QString();
}

QString failureLine(const BulkFailure& failure)
{
    QStringList place;
    if (failure.line > 0)
        place.append(JobBar::tr("line %1").arg(failure.line));
    if (!failure.key.isEmpty())
        place.append(visibleBytes(failure.key));
    return JobBar::tr("%1: %2").arg(place.join(QLatin1StringView(", ")), visibleText(failure.error.message));
}

} // namespace

QString outcomeWords(const JobVerb& verb, const BulkReport& report)
{
    const auto tr = [](const char* text) { return JobBar::tr(text); };
    QString words = tr("%1 %2").arg(verb.done, counted(report.done, tr("key"), tr("keys")));
    if (report.skipped > 0)
        words +=
            tr(", %1 %2").arg(grouped(report.skipped), verb.skipped.isEmpty() ? tr("skipped") : verb.skipped);
    words += failureWords(verb, report);
    if (report.problem)
        words += tr(". It ended early: %1").arg(visibleText(report.problem->message));
    else if (report.isCancelled)
        words += tr(", then cancelled");
    else if (!report.warnings.isEmpty())
        words += tr(". %1").arg(visibleText(report.warnings.join(u' ')));
    return words;
}

JobBar::JobBar(QWidget* parent)
    : QWidget(parent)
    , m_words(makeParagraph({}, QStringLiteral("body"), this, "jobWords"))
    , m_progress(new QProgressBar(this))
    , m_undo(makeButton(tr("Undo"), this, "undoDelete"))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_why(new QPushButton(tr("Which keys…"), this))
    , m_close(new QPushButton(tr("Close"), this))
{
    m_progress->setRange(0, 1000);
    m_progress->setTextVisible(false);
    m_progress->setMaximumWidth(160);
    for (QPushButton* button : {m_undo, m_cancel, m_why, m_close})
        button->setProperty("kind", QStringLiteral("small"));
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 4);
    layout->addWidget(m_words, 1);
    layout->addWidget(m_progress);
    layout->addWidget(m_undo);
    layout->addWidget(m_why);
    layout->addWidget(m_cancel);
    layout->addWidget(m_close);
    new PartCommand(
        tr("The last import, export or delete"), [this] { return m_verb.command; }, this);
    connect(m_cancel, &QPushButton::clicked, this, &JobBar::cancel);
    connect(m_undo, &QPushButton::clicked, this, &JobBar::undoAsked);
    connect(m_why, &QPushButton::clicked, this, &JobBar::showFailures);
    connect(m_close, &QPushButton::clicked, this, &QWidget::hide);
    hide();
}

void JobBar::run(BulkJob* job, const JobVerb& verb)
{
    m_job = job;
    m_verb = verb;
    m_waitShown = QDeadlineTimer(0);
    job->setParent(this);
    connect(job, &BulkJob::progressed, this, &JobBar::showProgress);
    connect(job, &BulkJob::retrying, this, &JobBar::showRetry);
    connect(job, &BulkJob::finished, this, &JobBar::showOutcome);
    m_progress->show();
    m_cancel->show();
    m_why->hide();
    m_undo->hide();
    m_close->hide();
    show();
    showProgress();
    job->begin();
}

void JobBar::cancel()
{
    if (m_job)
        m_job->cancel();
}

void JobBar::offerUndo(qint64 keys)
{
    m_undoable = keys;
    m_undo->setText(tr("Undo the delete of %1").arg(counted(keys, tr("key"), tr("keys"))));
    m_undo->setVisible(keys > 0 && !isBusy());
}

void JobBar::showProgress()
{
    if (!m_job)
        return;
    const BulkReport& report = m_job->report();
    m_progress->setValue(static_cast<int>(std::lround(report.share * 1000)));
    const QString words =
        tr("%1 · %2 so far").arg(m_verb.running, counted(report.done, tr("key"), tr("keys")));
    const QString waiting =
        m_waitShown.hasExpired() ? QString() : tr(" · waiting for nodes that do not answer");
    m_words->setText(words + failureWords(m_verb, report) + waiting);
}

void JobBar::showRetry()
{
    const bool isShown = !m_waitShown.hasExpired();
    m_waitShown.setRemainingTime(std::chrono::seconds(2));
    if (!isShown)
        showProgress();
}

void JobBar::showOutcome()
{
    const BulkReport report = m_job->report();
    m_job->deleteLater();
    m_job = nullptr;
    m_failures.clear();
    for (const BulkFailure& failure : report.failures)
        m_failures.append(failureLine(failure));
    if (report.failed > m_failures.size())
        m_failures.append(tr("… and %1 more").arg(grouped(report.failed - m_failures.size())));
    m_words->setText(outcomeWords(m_verb, report));
    m_progress->hide();
    m_cancel->hide();
    m_why->setVisible(!m_failures.isEmpty());
    m_close->show();
    offerUndo(m_undoable);
    Q_EMIT ended();
}

void JobBar::showFailures()
{
    auto* dialog = new QDialog(window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Which keys, and why"));
    dialog->resize(640, 360);
    auto* text = new QPlainTextEdit(m_failures.join(QLatin1Char('\n')), dialog);
    text->setReadOnly(true);
    auto* layout = new QVBoxLayout(dialog);
    layout->addWidget(text);
    layout->addLayout(new DialogButtons(dialog, tr("Close")));
    dialog->open();
}

} // namespace ringmaster
