// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/schedule_card.h"

#include "ui/pages/servers/server_rows.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

ScheduleWords scheduleWordsOf(const ServerFacts& facts, const QDateTime& now)
{
    const std::optional<BackupSchedule>& backup = facts.record.backup;
    if (!backup)
        return {ScheduleWords::tr("No backup is scheduled.")};
    const QString when = backup->when == u"hourly" ? ScheduleWords::tr("Every hour")
                         : backup->when.startsWith(u"every ")
                             ? ScheduleWords::tr("Every %1").arg(backup->when.section(u' ', 1))
                             : ScheduleWords::tr("Every day at %1").arg(backup->when);
    const QString schedule =
        visibleText(ScheduleWords::tr("%1 on %2, %3 kept.")
                        .arg(when, backup->servers.join(u", "_s), grouped(backup->keep)));
    const ServerStatus* server = facts.server(backup->servers.value(0));
    if (server == nullptr || !server->answers)
        return {schedule, ScheduleWords::tr("The last result is unknown until the server answers.")};
    if (!server->lastBackup)
        return {schedule, ScheduleWords::tr("None has been made yet.")};
    const QString age = ageWords(server->lastBackup->ended.secsTo(now));
    if (server->lastBackup->isVerified)
        return {schedule, ScheduleWords::tr("✓ The last one was verified %1 ago.").arg(age), Health::Good};
    return {schedule,
            ScheduleWords::tr("The last one failed %1 ago: %2")
                .arg(age, visibleText(server->lastBackup->message)),
            Health::Bad};
}

ScheduleCard::ScheduleCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Backups"), parent)
    , m_context(context)
    , m_schedule(addText({}, u"body"_s))
    , m_result(new ElidedLabel(u"secondary"_s, this))
    , m_now(makeButton(tr("Back up now…"), "backUpNow"))
    , m_change(makeButton({}, "changeSchedule"))
{
    m_result->setObjectName(u"lastBackup"_s);
    body()->setSpacing(4);
    body()->addWidget(m_result);
    for (QPushButton* link : {m_now, m_change}) {
        link->setProperty("kind", u"link"_s);
        addToHead(link);
    }
    connect(m_now, &QPushButton::clicked, this, [this] {
        if (m_context.session.source().isOnServers())
            m_context.askJob({.kind = JobKind::BackUp});
        else
            m_context.openPage(u"backups"_s, {});
    });
    connect(m_change, &QPushButton::clicked, this, [this] { m_context.askJob({.kind = JobKind::Schedule}); });
    connect(&context.session, &Session::factsChanged, this, &ScheduleCard::showSchedule);
    showSchedule();
}

void ScheduleCard::showSchedule()
{
    const ServerFacts* facts = m_context.session.source().serverFacts();
    const ScheduleWords words = facts != nullptr ? scheduleWordsOf(*facts, QDateTime::currentDateTimeUtc())
                                                 : ScheduleWords{tr("This window makes them on request.")};
    const bool isScheduled = facts != nullptr && facts->record.backup;
    m_schedule->setText(words.schedule);
    m_result->setWhole(words.result, Qt::ElideRight);
    m_result->setHidden(words.result.isEmpty());
    setLook(m_result, "role",
            words.health == Health::Good  ? u"good"_s
            : words.health == Health::Bad ? u"bad"_s
                                          : u"secondary"_s);
    m_now->setVisible(facts == nullptr || isScheduled);
    m_change->setVisible(facts != nullptr);
    m_change->setText(isScheduled ? tr("Change…") : tr("Schedule…"));
}

} // namespace ringmaster
