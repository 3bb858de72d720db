// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/schedule_card.h"

#include "ui/session/servers/backup_words.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct BackupNews {
    int urgency = 0;
    QString words;
    Health health = Health::Unknown;
};

BackupNews backupNewsOf(const ServerStatus* server, const QDateTime& now)
{
    if (server == nullptr || !server->answers)
        return {2, ScheduleWords::tr("The last result is unknown until the server answers.")};
    if (!server->lastBackup)
        return {1, ScheduleWords::tr("None has been made yet.")};
    const QString age = ageWords(server->lastBackup->ended.secsTo(now));
    if (!server->lastBackup->isVerified)
        return {4,
                ScheduleWords::tr("The last one failed %1 ago: %2")
                    .arg(age, visibleText(server->lastBackup->message)),
                Health::Bad};
    if (server->lastCopy && !server->lastCopy->isVerified)
        return {3,
                ScheduleWords::tr("The last one was not handed over: %1")
                    .arg(visibleText(server->lastCopy->message.simplified())),
                Health::Bad};
    return {0, ScheduleWords::tr("✓ The last one was verified %1 ago.").arg(age), Health::Good};
}

} // namespace

// Of several servers, the card shows the one with the worst news.
ScheduleWords scheduleWordsOf(const ServerFacts& facts, const QDateTime& now)
{
    ScheduleWords words{scheduleSentence(facts.record.backup)};
    const QStringList servers = facts.record.backup.value_or(BackupSchedule()).servers;
    int urgency = -1;
    for (const QString& server : servers) {
        const BackupNews news = backupNewsOf(facts.server(server), now);
        if (news.urgency <= urgency)
            continue;
        urgency = news.urgency;
        const bool namesServer = servers.size() > 1 && urgency > 0;
        words.result = namesServer ? visibleText(server) + u": "_s + news.words : news.words;
        words.health = news.health;
    }
    return words;
}

ScheduleCard::ScheduleCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Backups"), parent)
    , m_context(context)
    , m_schedule(addText({}, u"body"_s))
    , m_result(new ElidedLabel(u"secondary"_s, this))
    , m_now(makeButton(tr("Back up now…"), this, "backUpNow"))
    , m_change(makeButton({}, this, "changeSchedule"))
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
