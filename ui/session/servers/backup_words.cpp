// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/servers/backup_words.h"

#include "ui/session/words.h"

#include <QCoreApplication>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct ScheduleText {
    Q_DECLARE_TR_FUNCTIONS(ScheduleText)
};

QString timeOfSchedule(const QString& when)
{
    if (when == u"hourly")
        return ScheduleText::tr("Every hour");
    return when.startsWith(u"every ") ? ScheduleText::tr("Every %1").arg(when.section(u' ', 1))
                                      : ScheduleText::tr("Every day at %1").arg(when);
}

} // namespace

QString scheduleSentence(const std::optional<BackupSchedule>& schedule)
{
    if (!schedule)
        return ScheduleText::tr("No backup is scheduled.");
    return visibleText(
        ScheduleText::tr("%1 on %2, %3 kept.")
            .arg(timeOfSchedule(schedule->when), schedule->servers.join(u", "_s), grouped(schedule->keep)));
}

} // namespace ringmaster
