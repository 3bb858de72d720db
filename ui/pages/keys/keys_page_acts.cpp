// SPDX-License-Identifier: GPL-3.0-or-later
// KeysPage: what can be done to the selected keys.
#include "ui/pages/keys/import_prompt.h"
#include "ui/pages/keys/job_bar.h"
#include "ui/pages/keys/key_table_model.h"
#include "ui/pages/keys/keys_page.h"
#include "ui/session/words.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QTableView>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int mostCopied = 100'000;
constexpr int mostRepaired = 256; // slots; beyond that a repair of everything is quicker

QString fileFilter()
{
    return KeysPage::tr("Keys and values (*.jsonl *.csv *.tsv);;All files (*)");
}

} // namespace

ChosenKeys KeysPage::chosen() const
{
    QList<ChosenKeys::Rows> rows;
    for (const QItemSelectionRange& range : m_table->selectionModel()->selection())
        rows.append({range.top(), range.bottom()});
    std::sort(rows.begin(), rows.end(),
              [](const ChosenKeys::Rows& a, const ChosenKeys::Rows& b) { return a.first < b.first; });
    return {m_listing.keys(), rows};
}

void KeysPage::askDelete()
{
    const int count = chosenCount();
    if (count == 0 || m_job->isBusy())
        return;
    const QString keys = counted(count, tr("key"), tr("keys"));
    const Danger danger{tr("Delete %1?").arg(keys),
                        tr("They are deleted on all replicas. Only nodes that keep a history have the last "
                           "values for some days. A value that somebody writes before the deletion reaches "
                           "its key is deleted too."),
                        tr("Delete %1").arg(keys)};
    DangerPrompt::ask(danger, m_context.session.mark(), this, [this, keys = chosen()] {
        m_job->run(new DeleteJob(reachableNodes(), keys), {tr("Deleting"), tr("Deleted"), true});
    });
}

void KeysPage::askExport()
{
    if (chosenCount() == 0 || m_job->isBusy())
        return;
    auto* dialog = new QFileDialog(window(), tr("Export keys"), {}, fileFilter());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("jsonl"));
    connect(dialog, &QFileDialog::fileSelected, this, &KeysPage::exportTo);
    dialog->open();
}

void KeysPage::exportTo(const QString& path)
{
    m_job->run(new ExportJob(m_context.session.source().client(), chosen(), path),
               {tr("Exporting"), tr("Exported")});
}

void KeysPage::askImport()
{
    if (m_job->isBusy())
        return m_context.say(tr("Wait for the end of the present import, export or deletion, or cancel it."));
    auto* dialog = new QFileDialog(window(), tr("Import keys"), {}, fileFilter());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
        ImportPrompt::ask(path, this, [this, path](OnConflict onConflict, const RecordColumns& columns) {
            importFrom(path, onConflict, columns);
        });
    });
    dialog->open();
}

void KeysPage::importFrom(const QString& path, OnConflict onConflict, const RecordColumns& columns)
{
    const ClusterMark mark = m_context.session.mark();
    if (!mark.production || onConflict != OnConflict::Replace)
        return runImport(path, onConflict, columns);
    DangerPrompt::ask({tr("Import and replace?"), tr("Each key in the file loses its present value."),
                       tr("Import and replace")},
                      mark, this, [this, path, columns] { runImport(path, OnConflict::Replace, columns); });
}

void KeysPage::runImport(const QString& path, OnConflict onConflict, const RecordColumns& columns)
{
    ImportOptions options;
    options.onConflict = onConflict;
    m_job->run(new ImportJob(reachableNodes(), options, path, columns),
               {tr("Importing"), tr("Imported"), true});
}

// One owner of each slot compares that slot with the others.
void KeysPage::repairChosen()
{
    if (chosenCount() == 0)
        return;
    const ClusterFacts& facts = m_context.session.facts();
    QMap<quint16, QString> owners;
    for (ChosenKeys keys = chosen(); !keys.atEnd() && owners.size() < mostRepaired;) {
        const Result<Key> key = Key::fromBytes(keys.next());
        if (!key)
            continue;
        for (const int member : primariesOf(facts, *key)) {
            const MemberSnapshot& each = facts.snapshot.members.at(member);
            if (each.reachable)
                owners.insert(slotOf(positionIn(facts, *key)).value, each.name);
        }
    }
    ClusterSource& source = m_context.session.source();
    const auto say = m_context.say;
    const auto failed = [say](const ClientResult<int>& begun) {
        if (!begun)
            say(tr("The repair did not begin: %1").arg(begun.error().message));
    };
    if (owners.isEmpty())
        return say(tr("No replica of these keys can be reached."));
    for (const MemberSnapshot& member : facts.snapshot.members) { // each compares only its own data
        if (owners.size() >= mostRepaired && member.reachable)
            source.clientOf(member.name).repair({}, this, failed);
    }
    for (auto owner = owners.cbegin(); owner != owners.cend() && owners.size() < mostRepaired; ++owner)
        source.clientOf(owner.value()).repair(Slot{owner.key()}, this, failed);
    m_context.say(tr("The replicas of these keys are being compared."));
}

void KeysPage::copyChosen()
{
    if (chosenCount() == 0)
        return;
    QStringList lines;
    for (ChosenKeys keys = chosen(); !keys.atEnd() && lines.size() < mostCopied;)
        lines.append(visibleBytes(keys.next()));
    QGuiApplication::clipboard()->setText(lines.join(QLatin1Char('\n')));
    m_context.say(tr("Copied %1.").arg(counted(lines.size(), tr("key"), tr("keys"))));
}

} // namespace ringmaster
