// SPDX-License-Identifier: GPL-3.0-or-later
// The users of a closed cluster with their grants and access tokens, the user's own password, and when the
// certificates expire. Asks the nodes only while it is shown.
#pragma once

#include "ui/pages/settings/users/account_acts.h"
#include "ui/session/member_poll.h"

class QLabel;
class QPushButton;

namespace ringmaster {

class TitledCard;

class UsersPanel : public QWidget {
    Q_OBJECT
public:
    UsersPanel(const PageContext& context, QWidget* parent);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void addCommands();
    QWidget* makeUsers();
    QWidget* makeTokens();
    QWidget* makeSelf();
    QWidget* makeGrants();
    QWidget* makeCertificates();
    // Null if the row is gone, or none is chosen.
    const ClientUser* chosenUser() const;
    const ClientGrant* chosenGrant() const;
    const ClientToken* chosenToken() const;
    void showAccounts();
    void showControls();
    void showCertificates();

    PageContext m_context;
    AccountWatch m_watch;
    AccountActs m_acts;
    MemberPoll<QJsonObject> m_stats;
    QList<CertificateInfo> m_ownCertificates;
    TextTable* m_users = nullptr;
    TextTable* m_grants = nullptr;
    TextTable* m_tokens = nullptr;
    TextTable* m_certificates = nullptr;
    TitledCard* m_grantsCard = nullptr;
    QLabel* m_note = nullptr;
    QLabel* m_self = nullptr;
    QAction* m_addUserAction = nullptr;
    QPushButton* m_addUser = nullptr;
    QPushButton* m_changeUser = nullptr;
    QPushButton* m_signInAs = nullptr;
    QPushButton* m_removeUser = nullptr;
    QPushButton* m_addGrant = nullptr;
    QPushButton* m_removeGrant = nullptr;
    QPushButton* m_addToken = nullptr;
    QPushButton* m_revoke = nullptr;
    QPushButton* m_password = nullptr;
};

} // namespace ringmaster
