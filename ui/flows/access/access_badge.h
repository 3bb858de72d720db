// SPDX-License-Identifier: GPL-3.0-or-later
// The part of the top bar that says who the user is, with a menu to sign out, and that warns of insecure
// nodes and of certificates that expire soon. Shows nothing for a local cluster.
#pragma once

#include "ui/session/member_poll.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace ringmaster {

class AccessBadge : public QWidget {
    Q_OBJECT
public:
    // session: must outlive the badge.
    explicit AccessBadge(Session& session, QWidget* parent = nullptr);

    // Null for an open cluster.
    QAction* signOutAction() const { return m_signOut; }

private:
    void followMembers();
    void showNotices();
    void showUser();

    Session& m_session;
    MemberPoll<QJsonObject> m_poll; // of statistics
    QStringList m_polled;           // the reachable members when the poll began
    QLabel* m_insecure;
    QLabel* m_expiry;
    QPushButton* m_user;
    QAction* m_signOut = nullptr;
};

} // namespace ringmaster
