// SPDX-License-Identifier: GPL-3.0-or-later
// The backups that a server makes by itself: their schedule and the last result.
#pragma once

#include "ui/pages/page.h"
#include "ui/session/servers/server_facts.h"
#include "ui/widgets/cards/titled_card.h"

namespace ringmaster {

struct ScheduleWords {
    QString schedule;    // "Every day at 03:00 on db1, 14 kept."
    QString result = {}; // of the last backup; empty if there is no schedule
    Health health = Health::Unknown;

    Q_DECLARE_TR_FUNCTIONS(ScheduleWords)
};

ScheduleWords scheduleWordsOf(const ServerFacts& facts, const QDateTime& now);

class ScheduleCard : public TitledCard {
    Q_OBJECT
public:
    ScheduleCard(const PageContext& context, QWidget* parent);

private:
    void showSchedule();

    const PageContext m_context;
    QLabel* m_schedule;
    ElidedLabel* m_result;
    QPushButton* m_now;
    QPushButton* m_change;
};

} // namespace ringmaster
