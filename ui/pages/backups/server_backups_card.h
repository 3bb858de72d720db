// SPDX-License-Identifier: GPL-3.0-or-later
// The backups that the servers keep: the schedule, a row for each server, and what can be done with them.
#pragma once

#include "ui/pages/page.h"
#include "ui/session/servers/server_facts.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/cards/titled_card.h"

namespace ringmaster {

// Hides itself unless the cluster is on servers.
class ServerBackupsCard : public TitledCard {
    Q_OBJECT
public:
    ServerBackupsCard(const PageContext& context, QWidget* parent);

    // A row for each server that has backups, or the duty to make them. The id is the server.
    static QList<TextRow> rowsOf(const ServerFacts& facts, const QDateTime& now);

    QPushButton* fetchButton() const { return m_fetch; }
    // The one that the user has chosen, or else the one with the newest backup. Empty if it has none to
    // fetch.
    QString chosenServer() const;
    void setBusy(bool isBusy);

Q_SIGNALS:
    void rebuildAsked();

private:
    void showServers();

    const PageContext m_context;
    QLabel* m_schedule;
    TextTable* m_table;
    QPushButton* m_fetch;
    bool m_isBusy = false;
};

} // namespace ringmaster
