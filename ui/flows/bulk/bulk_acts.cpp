// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/bulk_acts.h"

#include "ui/flows/bulk/import_prompt.h"
#include "ui/flows/bulk/list_job.h"
#include "ui/session/session.h"
#include "ui/session/words.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QFileDialog>

namespace ringmaster {

namespace {

QString recordFileFilter()
{
    return BulkActs::tr("Keys and values (*.jsonl *.csv *.tsv);;All files (*)");
}

} // namespace

BulkActs::BulkActs(Session& session, std::function<void(const QString&)> say, QWidget* page)
    : QObject(page)
    , m_session(session)
    , m_say(std::move(say))
    , m_page(page)
    , m_bar(new JobBar(page))
{
    connect(m_bar, &JobBar::ended, this, [this] {
        if (m_bar->hasChangedKeys())
            Q_EMIT keysChanged();
    });
}

bool BulkActs::mayBegin()
{
    if (m_bar->isBusy())
        m_say(tr("Wait for the end of the present import, export or deletion, or cancel it."));
    return !m_bar->isBusy();
}

void BulkActs::withKeys(const KeyChoice& choice, const std::function<void(const ChosenKeys&)>& act)
{
    if (choice.keys)
        return act(*choice.keys);
    auto* job = new ListJob(reachableNodes(), choice.prefix);
    connect(job, &ListJob::listed, this, act);
    m_bar->run(job, {tr("Counting"), tr("Counted")});
}

void BulkActs::askDelete(const KeyChoice& choice)
{
    if (!mayBegin())
        return;
    withKeys(choice, [this](const ChosenKeys& chosen) {
        if (chosen.count() == 0)
            return;
        const QString keys = counted(chosen.count(), tr("key"), tr("keys"));
        const Danger danger{
            tr("Delete %1?").arg(keys),
            tr("They are deleted on all replicas. Only nodes that keep a history have the last "
               "values for some days. A value that somebody writes before the deletion reaches "
               "its key is deleted too."),
            tr("Delete %1").arg(keys)};
        DangerPrompt::ask(danger, m_session.mark(), m_page, [this, chosen] {
            m_bar->run(new DeleteJob(reachableNodes(), chosen), {tr("Deleting"), tr("Deleted"), true});
        });
    });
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
    withKeys(choice, [this, path](const ChosenKeys& keys) {
        m_bar->run(new ExportJob(m_session.source().client(), keys, path), {tr("Exporting"), tr("Exported")});
    });
}

void BulkActs::askImport(const QString& path)
{
    if (!mayBegin())
        return;
    if (!path.isEmpty()) {
        return ImportPrompt::ask(path, m_page,
                                 [this, path](OnConflict onConflict, const RecordColumns& columns) {
                                     importFrom(path, onConflict, columns);
                                 });
    }
    auto* dialog = new QFileDialog(m_page->window(), tr("Import keys"), {}, recordFileFilter());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &BulkActs::askImport);
    dialog->open();
}

void BulkActs::importFrom(const QString& path, OnConflict onConflict, const RecordColumns& columns)
{
    const ClusterMark mark = m_session.mark();
    if (!mark.production || onConflict != OnConflict::Replace)
        return runImport(path, onConflict, columns);
    DangerPrompt::ask({tr("Import and replace?"), tr("Each key in the file loses its present value."),
                       tr("Import and replace")},
                      mark, m_page, [this, path, columns] { runImport(path, OnConflict::Replace, columns); });
}

void BulkActs::runImport(const QString& path, OnConflict onConflict, const RecordColumns& columns)
{
    ImportOptions options;
    options.onConflict = onConflict;
    m_bar->run(new ImportJob(reachableNodes(), options, path, columns),
               {tr("Importing"), tr("Imported"), true});
}

QList<QUrl> BulkActs::reachableNodes() const
{
    QList<QUrl> nodes;
    for (const MemberSnapshot& member : m_session.facts().snapshot.members) {
        if (member.reachable && !hasLeftRing(member))
            nodes.append(member.url());
    }
    return nodes.isEmpty() ? m_session.source().client().nodes() : nodes;
}

} // namespace ringmaster
