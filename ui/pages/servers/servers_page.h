// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes with their servers, the present job, the selected node's log, the backups, and how an application
// connects. Former members are folded away until the user asks for them.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/servers/server_rows.h"
#include "ui/session/member_poll.h"

#include <QJsonObject>

class QPushButton;

namespace ringmaster {

class JobStrip;
class ServerTable;
class ServerTools;

PageSpec serversPage();

class ServersPage : public Page {
    Q_OBJECT
public:
    ServersPage(const PageContext& context, QWidget* parent);

    // subject: the name of a node.
    void showSubject(const QString& subject) override;
    QWidget* tools() override;
    bool mayClose(const std::function<void()>& proceed) override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void buildLayout();
    void takeReports();
    void showBadge();
    void showRows();
    void selectNextInTrouble();

    const PageContext m_context;
    MemberPoll<QJsonObject> m_stats;
    QHash<QString, NodeVitals> m_reports;
    JobStrip* m_strip;
    ServerTable* m_table;
    ServerTools* m_tools;
    QPushButton* m_trouble;
    QPushButton* m_former; // checked: former members are shown
};

} // namespace ringmaster
