// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the users and tokens that the window's user may see, and reads them again every few seconds while it
// is active. Drops them when another user signs in. GUI thread.
#pragma once

#include "ui/pages/settings/users/account_words.h"
#include "ui/session/session.h"

namespace ringmaster {

class AccountWatch : public QObject {
    Q_OBJECT
public:
    // session: must outlive the watch. On an open cluster the watch stays empty.
    explicit AccountWatch(Session& session, QObject* parent = nullptr);

    void setActive(bool isActive);
    // Drops answers that are under way, because they may be older than a change.
    void refresh();

    // A user who is no admin is the only one in the list.
    const Accounts& accounts() const { return m_accounts; }
    bool isLoaded() const { return m_isLoaded; }
    // Why the last reading has failed; empty if it has not.
    const QString& problem() const { return m_problem; }

Q_SIGNALS:
    void changed();

private:
    void followSignIn();
    void askForTokens(const QList<ClientUser>& users);
    void finish(const QString& problem);

    Session& m_session;
    Accounts m_accounts;
    bool m_isActive = false;
    bool m_isLoaded = false;
    QString m_problem;
    QTimer m_next;
    std::unique_ptr<QObject> m_calls; // their context
};

} // namespace ringmaster
