// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/backups/backup_list.h"

#include "nodecore/admin/servers/ssh/shell_words.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QBoxLayout>
#include <QLabel>

namespace ringmaster {

using namespace Qt::StringLiterals;

void showBackupOutcome(QLabel* label, const BackupOutcome& outcome)
{
    static const std::map<Health, QString> roles{{Health::Good, u"good"_s},
                                                 {Health::Warning, u"warning"_s},
                                                 {Health::Bad, u"bad"_s},
                                                 {Health::Unknown, u"secondary"_s}};
    setLook(label, "role", roles.at(outcome.health));
    label->setText(outcome.words);
}

BackupList::BackupList(const Theme& theme, QWidget* parent)
    : QFrame(parent)
{
    setProperty("card", u"panel"_s);
    setMinimumWidth(340);
    m_table = new TextTable(
        theme,
        {{tr("No."), 44}, {tr("Made")}, {tr("Keys"), 84, Qt::AlignRight}, {tr("Size"), 72, Qt::AlignRight}},
        this);
    m_table->setObjectName(u"backupList"_s);
    m_table->allowSorting();
    m_table->setAccessibleName(tr("Backups"));
    m_details = makeParagraph({}, u"secondary"_s, this);
    m_verify = makeButton(tr("Verify"), this, "verifyBackup");
    connect(m_table, &TextTable::chosen, this, &BackupList::showChosen);
    connect(m_table, &TextTable::opened, this, &BackupList::opened);
    const auto command = [this] { // needs no cluster, so it gets no address
        QStringList words{u"ringctl"_s, u"backup"_s, u"verify"_s, m_folder};
        if (const int number = chosen().number; number > 0)
            words << u"--number"_s << QString::number(number);
        return shellCommand(words);
    };
    new PartCommand(tr("Verify"), command, this);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 8, 12, 12);
    layout->setSpacing(8);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_details);
    layout->addWidget(m_verify, 0, Qt::AlignLeft);
}

void BackupList::setListing(const QString& folder, const Result<BackupListing>& listing)
{
    m_folder = folder;
    m_listing = listing.value_or(BackupListing());
    QList<TextRow> rows;
    std::ranges::transform(m_listing.backups, std::back_inserter(rows), &BackupTexts::row);
    m_table->setRows(rows);
    if (chosen().number == 0)
        m_table->choose(rows.value(0).id);
    m_table->setEmptyText(listing ? tr("This folder has no backup yet. A backup copies all keys and users "
                                       "while the cluster runs; later ones copy only what has changed.")
                                  : visibleText(listing.error().message));
    showChosen();
}

ListedBackup BackupList::chosen() const
{
    const auto found =
        std::ranges::find(m_listing.backups, m_table->chosenId().toInt(), &ListedBackup::number);
    return found == m_listing.backups.end() ? ListedBackup() : *found;
}

void BackupList::showChosen()
{
    const ListedBackup backup = chosen();
    BackupOutcome details =
        backup.number > 0 ? BackupTexts::details(backup) : BackupOutcome{{}, Health::Unknown};
    if (m_listing.hasUnfinished)
        details.words =
            tr("%1 An interrupted backup waits; the next one continues it.").arg(details.words).trimmed();
    showBackupOutcome(m_details, details);
    Q_EMIT choiceChanged();
}

} // namespace ringmaster
