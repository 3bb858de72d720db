// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/bulk_acts.h"

#include "nodecore/admin/bulk/jobs/delete_job.h"
#include "nodecore/admin/bulk/jobs/export_job.h"
#include "nodecore/admin/bulk/jobs/import_job.h"
#include "nodecore/admin/bulk/jobs/list_job.h"
#include "nodecore/admin/bulk/jobs/undo_job.h"
#include "nodecore/base/utf8.h"
#include "ui/flows/bulk/import_prompt.h"
#include "ui/flows/bulk/redis_prompt.h"
#include "ui/session/access/permissions.h"
#include "ui/session/journal.h"
#include "ui/session/session.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/theme/layouts.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QBuffer>
#include <QFileDialog>
#include <QPlainTextEdit>
#include <QPointer>

namespace ringmaster {

namespace {

constexpr int keysNamedInQuestion = 1000;

QString recordFileFilter()
{
    return BulkActs::tr(
        "Keys and values (*.jsonl *.csv *.tsv *.json *.ndjson *.txt *.xlsx *.gz);;All files (*)");
}

QString whyNotDelete(ClusterSource& source, const KeyChoice& choice)
{
    QString refusal = whyNotWrite(source, choice.keys ? QByteArray() : choice.prefix);
    if (!choice.keys || refusal.isEmpty())
        return refusal;
    refusal.clear();
    for (ChosenKeys keys = *choice.keys; !keys.atEnd() && refusal.isEmpty();)
        refusal = whyNotWrite(source, keys.next());
    return refusal;
}

QWidget* makeDeleteDetails(const ChosenKeys& keys, const QString& script)
{
    auto* details = new QWidget;
    QVBoxLayout* layout = bareColumn(details);
    auto* names = new QPlainTextEdit(keyLines(keys, keysNamedInQuestion), details);
    names->setObjectName(QStringLiteral("keysToDelete"));
    names->setAccessibleName(BulkActs::tr("The keys"));
    names->setReadOnly(true);
    names->setTabChangesFocus(true);
    names->setFixedHeight((qMin(keys.count(), 6) + 1) * names->fontMetrics().lineSpacing() + 8);
    layout->addWidget(names);
    if (!script.isEmpty())
        layout->addWidget(new CommandLink([script] { return script; }, details));
    return details;
}

QString deletedWords(QByteArray receipt)
{
    QBuffer lines(&receipt);
    lines.open(QIODevice::ReadOnly);
    return BulkActs::tr("Deleted %1.")
        .arg(counted(countReceipt(lines).value_or(0), BulkActs::tr("key"), BulkActs::tr("keys")));
}

} // namespace

QList<QUrl> reachableNodes(Session& session)
{
    QList<QUrl> nodes;
    for (const MemberSnapshot& member : session.facts().snapshot.members) {
        if (member.reachable && !hasLeftRing(member))
            nodes.append(member.url());
    }
    return nodes.isEmpty() ? session.source().client().nodes() : nodes;
}

BulkActs::BulkActs(Session& session, std::function<void(const QString&)> say, QWidget* page)
    : QObject(page)
    , m_session(session)
    , m_say(std::move(say))
    , m_page(page)
    , m_bar(new JobBar(page))
{
    connect(m_bar, &JobBar::undoAsked, this, &BulkActs::undo);
    connect(m_bar, &JobBar::ended, this, [this] {
        if (m_bar->verb().changesKeys)
            Q_EMIT keysChanged();
    });
}

bool BulkActs::mayBegin(const QString& refusal)
{
    if (m_bar->isBusy())
        m_say(tr("Wait for the end of the present import, export or deletion, or cancel it."));
    else if (!refusal.isEmpty())
        m_say(refusal);
    return !m_bar->isBusy() && refusal.isEmpty();
}

bool BulkActs::mayClose(const std::function<void()>& proceed)
{
    if (!m_bar->isBusy())
        return true;
    const Danger stopping{.question = tr("%1 has not ended. Stop it and close?").arg(m_bar->verb().running),
                          .consequence =
                              m_bar->verb().changesKeys
                                  ? tr("The keys that it has changed stay changed, and the others stay as "
                                       "they are. After closing, no delete can be undone here.")
                                  : tr("No key is changed, and an unfinished export writes no file."),
                          .act = tr("Stop and close")};
    DangerPrompt::ask(stopping, {}, m_page, [this, proceed] {
        if (!m_bar->isBusy())
            return proceed();
        connect(m_bar, &JobBar::ended, this, proceed, Qt::SingleShotConnection);
        m_bar->cancel();
    });
    return false;
}

void BulkActs::withKeys(const KeyChoice& choice, const std::function<void(const ChosenKeys&)>& act)
{
    if (choice.keys)
        return act(*choice.keys);
    auto* job = new ListJob(reachableNodes(m_session), {.prefix = choice.prefix, .isParallel = true},
                            ListJob::Keeps::Names);
    m_bar->run(job, {tr("Counting"), tr("Counted")});
    // After the bar's own connection, which frees the bar for the next job.
    connect(job, &BulkJob::finished, this, [job, act] {
        if (job->report().isComplete())
            act(job->keys());
    });
}

void BulkActs::askDelete(const KeyChoice& choice)
{
    if (!mayBegin(whyNotDelete(m_session.source(), choice)))
        return;
    withKeys(choice, [this, choice](const ChosenKeys& keys) {
        const Result<Key> first = Key::fromBytes(keys.atEnd() ? QByteArray() : ChosenKeys(keys).next());
        if (!first)
            return m_say(tr("There is no key to delete."));
        const auto ask = [&](const MemberSnapshot& member, QObject* context,
                             ClientCallback<ClientKeyHistory> done) {
            m_session.source().clientOf(member.name).history(*first, context, std::move(done));
        };
        m_asking = std::make_unique<QObject>();
        askEachMember<ClientKeyHistory>(reachableMembers(m_session.facts().snapshot.members), m_asking.get(),
                                        ask, [this, choice, keys](const HistoryAnswers& histories) {
                                            confirmDelete(choice, keys, histories);
                                        });
    });
}

void BulkActs::confirmDelete(const KeyChoice& choice, const ChosenKeys& keys, const HistoryAnswers& histories)
{
    const bool hasUndo = mayBeUndone(histories);
    const QString script =
        deleteScript(m_session.source(), choice, std::ranges::all_of(histories, keepsHistory));
    Danger danger = deleteQuestion(choice, keys, histories);
    danger.details = makeDeleteDetails(keys, script);
    DangerPrompt::ask(danger, m_session.mark(), m_page, [this, keys, hasUndo, script] {
        if (!mayBegin())
            return;
        auto* job = new DeleteJob(reachableNodes(m_session), keysFrom(keys));
        const auto receipt = std::make_shared<QByteArray>();
        connect(job, &DeleteJob::receiptGrew, this,
                [receipt](const QByteArray& line) { receipt->append(line); });
        connect(job, &BulkJob::finished, this, [this, keys, receipt, hasUndo] {
            if (keys.count() == 1 && !receipt->isEmpty())
                m_session.journal().add({.kind = Journal::Request::Kind::Delete,
                                         .key = Key::fromBytes(ChosenKeys(keys).next()).value(),
                                         .client = QLatin1String(Journal::editor),
                                         .context = Journal::unknownContext},
                                        ClientValue());
            if (!receipt->isEmpty())
                m_session.writer().reportJob(deletedWords(*receipt),
                                             keepReceipt(hasUndo ? *receipt : QByteArray()));
        });
        m_bar->run(
            job, {.running = tr("Deleting"), .done = tr("Deleted"), .changesKeys = true, .command = script});
    });
}

std::function<void()> BulkActs::keepReceipt(const QByteArray& receipt)
{
    m_receipt = receipt;
    m_bar->offerUndo(receipt.count('\n'));
    if (receipt.isEmpty())
        return {};
    return [acts = QPointer(this)] {
        if (acts)
            acts->runUndo();
    };
}

void BulkActs::undo()
{
    if (m_receipt.isEmpty())
        return runUndo(); // which says so
    m_session.writer().permitUndo(deletedWords(m_receipt), this, [this] { runUndo(); });
}

void BulkActs::runUndo()
{
    if (!mayBegin(m_receipt.isEmpty() ? tr("There is no delete to undo.")
                                      : whyNotWriteAny(m_session.source())))
        return;
    auto receipt = std::make_unique<QBuffer>();
    receipt->setData(m_receipt);
    if (!receipt->open(QIODevice::ReadOnly))
        return m_say(receipt->errorString());
    auto* job = new UndoJob(m_session.facts().snapshot, reachableNodes(m_session), std::move(receipt));
    connect(job, &BulkJob::finished, this, [this, job] {
        const QByteArray rest = job->takeRest();
        m_session.writer().setUndoOfJob(deletedWords(rest), keepReceipt(rest));
    });
    m_bar->run(job, {.running = tr("Undoing"),
                     .done = tr("Brought back"),
                     .changesKeys = true,
                     .notDone = tr("not brought back")});
}

void BulkActs::askExport(const KeyChoice& choice)
{
    if ((choice.keys && choice.keys->count() == 0) || !mayBegin())
        return;
    auto* dialog = new QFileDialog(m_page->window(), tr("Export keys"), {}, recordFileFilter());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("jsonl"));
    connect(dialog, &QFileDialog::fileSelected, this,
            [this, choice](const QString& path) { exportTo(choice, path); });
    dialog->open();
}

void BulkActs::exportTo(const KeyChoice& choice, const QString& path)
{
    const Result<ExportForm> form = ExportForm::of(path);
    if (!mayBegin(form ? QString() : form.error().message))
        return;
    QStringList words{QStringLiteral("export"), path, QStringLiteral("--overwrite"),
                      QStringLiteral("--keep-going")};
    if (!choice.prefix.isEmpty())
        words.append(QStringLiteral("--prefix=") + textFromUtf8(choice.prefix));
    const bool hasCommand = !choice.keys && isUtf8(choice.prefix);
    const JobVerb verb{.running = tr("Exporting"),
                       .done = tr("Exported"),
                       .command = hasCommand ? ringctlLine(m_session.source(), words) : QString()};
    withKeys(choice, [this, path, form = *form, verb](const ChosenKeys& keys) {
        ExportPlan plan{.target = std::make_unique<ExportFile>(path), .form = form, .keepsOldFile = true};
        m_bar->run(new ExportJob(reachableNodes(m_session), keysFrom(keys), std::move(plan)), verb);
    });
}

void BulkActs::askImport(const QString& path)
{
    if (!mayBegin(whyNotWriteAny(m_session.source())))
        return;
    if (!path.isEmpty() && !QFileInfo(path).isFile())
        return m_say(tr("Nothing was imported: %1 is not a file.").arg(visibleText(path)));
    if (!path.isEmpty()) {
        auto* prompt = new ImportPrompt(m_session.source(), path, m_page->window());
        connect(prompt, &QDialog::accepted, this, [this, prompt] { importFrom(prompt->request()); });
        return prompt->open();
    }
    auto* dialog = new QFileDialog(m_page->window(), tr("Import keys"), {}, recordFileFilter());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &BulkActs::askImport);
    dialog->open();
}

void BulkActs::importFrom(const FileImport& request)
{
    const auto run = [=, this] {
        if (mayBegin())
            m_bar->run(new ImportJob(reachableNodes(m_session), request),
                       {tr("Importing"), tr("Imported"), true});
    };
    WriteQuestion question{
        .question = tr("Import and replace?"), .losses = {}, .act = tr("Import and replace")};
    if (request.onConflict == OnConflict::Replace)
        question.losses +=
            tr("Each key in %1 loses its present value.").arg(visibleText(request.reading.fileName));
    m_session.writer().permitJob(question, this, run);
}

void BulkActs::askRedisImport()
{
    if (!mayBegin(whyNotWriteAny(m_session.source())))
        return;
    auto* prompt = new RedisPrompt(
        m_session.source(), [this] { return reachableNodes(m_session); }, m_page->window());
    connect(prompt, &RedisPrompt::importAsked, this, &BulkActs::importFromRedis);
    prompt->open();
}

void BulkActs::importFromRedis(const RedisImport& request)
{
    const auto run = [this, request] {
        if (mayBegin())
            m_bar->run(new RedisImportJob(reachableNodes(m_session), request), {.running = tr("Importing"),
                                                                                .done = tr("Imported"),
                                                                                .changesKeys = true,
                                                                                .notDone = tr("left out"),
                                                                                .skipped = tr("equal")});
    };
    const QString loss =
        tr("Each key that differs in %1 loses its present value.").arg(visibleText(request.source.text()));
    m_session.writer().permitJob(
        {.question = tr("Import and replace?"), .losses = {loss}, .act = tr("Import and replace")}, this,
        run);
}

} // namespace ringmaster
