// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/backups/server_backups_card.h"

#include "nodecore/admin/servers/backup_duty.h"
#include "ui/session/servers/backup_words.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostServerRows = 3;

TextCell cellOfResult(const std::optional<BackupResult>& result, const QString& goodWords,
                      const QDateTime& now)
{
    if (!result)
        return {ServerBackupsCard::tr("None yet"), FontRole::Secondary};
    const QString age = ageWords(result->ended.secsTo(now));
    if (result->isVerified)
        return {goodWords.arg(age), FontRole::Body, Health::Good};
    return {ServerBackupsCard::tr("Failed %1 ago: %2").arg(age, visibleText(result->message.simplified())),
            FontRole::Body, Health::Bad};
}

} // namespace

ServerBackupsCard::ServerBackupsCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("On the servers"), parent)
    , m_context(context)
    , m_schedule(addText({}, u"secondary"_s))
    , m_table(new TextTable(
          context.theme,
          {{tr("Server"), 160}, {tr("Kept"), 64, Qt::AlignRight}, {tr("Last backup")}, {tr("Hand-over")}},
          this))
    , m_fetch(makeButton({}, this, "fetchBackups"))
{
    m_table->setObjectName(u"serverBackups"_s);
    m_table->setAccessibleName(tr("The backups on the servers"));
    body()->setSpacing(4);
    body()->addWidget(m_table);
    QPushButton* now = makeButton(tr("Back up there…"), this, "backUpOnServers");
    QPushButton* schedule = makeButton(tr("Schedule…"), this, "scheduleBackups");
    QPushButton* rebuild = makeButton(tr("Rebuild…"), this, "rebuildCluster");
    rebuild->setToolTip(tr("Brings the cluster back on new servers, after all of its own were lost."));
    for (QPushButton* link : {now, schedule, rebuild}) {
        link->setProperty("kind", u"link"_s);
        addToHead(link);
    }
    addToHead(m_fetch);
    m_fetch->setToolTip(tr("Copies the server's backups into the folder below."));
    connect(now, &QPushButton::clicked, this, [this] { m_context.askJob({.kind = JobKind::BackUp}); });
    connect(schedule, &QPushButton::clicked, this, [this] { m_context.askJob({.kind = JobKind::Schedule}); });
    connect(rebuild, &QPushButton::clicked, this, &ServerBackupsCard::rebuildAsked);
    connect(m_table, &TextTable::chosen, this, &ServerBackupsCard::showServers);
    connect(m_table, &TextTable::opened, m_fetch, &QPushButton::click);
    connect(&context.session, &Session::factsChanged, this, &ServerBackupsCard::showServers);
    showServers();
}

QList<TextRow> ServerBackupsCard::rowsOf(const ServerFacts& facts, const QDateTime& now)
{
    QList<TextRow> rows;
    for (const ServerStatus& server : facts.servers) {
        const bool hasDuty = BackupDuty(facts.record, server.server).needsTimer();
        if (!hasDuty && !server.lastBackup)
            continue;
        const TextCell name{visibleText(server.server), FontRole::Strong};
        if (!server.answers) {
            const TextCell unknown{tr("Unknown until the server answers"), FontRole::Secondary,
                                   Health::Unknown};
            rows.append({server.server.toUtf8(), {name, {}, unknown, {}}});
            continue;
        }
        const bool handsOver = hasDuty && !facts.record.backup.value_or(BackupSchedule()).handTo.isEmpty();
        rows.append({server.server.toUtf8(),
                     {name,
                      {grouped(server.keptBackups)},
                      cellOfResult(server.lastBackup, tr("Verified %1 ago"), now),
                      handsOver ? cellOfResult(server.lastCopy, tr("Done %1 ago"), now)
                                : TextCell{tr("No command"), FontRole::Secondary}}});
    }
    return rows;
}

QString ServerBackupsCard::chosenServer() const
{
    const ServerFacts* facts = m_context.session.source().serverFacts();
    if (facts == nullptr)
        return {};
    const ServerStatus* chosen = facts->server(QString::fromUtf8(m_table->chosenId()));
    if (chosen == nullptr)
        return serverWithNewestBackup(facts->servers);
    return chosen->keptBackups > 0 ? chosen->server : QString();
}

void ServerBackupsCard::setBusy(bool isBusy)
{
    if (std::exchange(m_isBusy, isBusy) != isBusy)
        showServers();
}

void ServerBackupsCard::showServers()
{
    const ServerFacts* facts = m_context.session.source().serverFacts();
    setHidden(facts == nullptr);
    if (facts == nullptr)
        return;
    const std::optional<BackupSchedule>& schedule = facts->record.backup;
    m_schedule->setText(schedule && !schedule->handTo.isEmpty()
                            ? tr("%1 Then: %2").arg(scheduleSentence(schedule), visibleText(schedule->handTo))
                            : scheduleSentence(schedule));
    m_table->setRows(rowsOf(*facts, QDateTime::currentDateTimeUtc()));
    m_table->fitHeight(mostServerRows);
    m_table->setHidden(m_table->rows().isEmpty());
    const QString server = chosenServer();
    m_fetch->setText(server.isEmpty() ? tr("Fetch") : tr("Fetch from %1").arg(visibleText(server)));
    m_fetch->setEnabled(!m_isBusy && !server.isEmpty());
}

} // namespace ringmaster
