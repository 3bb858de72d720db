// SPDX-License-Identifier: GPL-3.0-or-later
// What the panel of the users says about users, tokens and certificates. Pure functions.
#pragma once

#include "nodecore/client/access/user_calls.h"
#include "nodecore/io/tls/certificate.h"
#include "ui/flows/access/security_notice.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/confirm/danger_prompt.h"

namespace ringmaster {

// The users and tokens that the window's user may see.
struct Accounts {
    ClientUser self;
    QString ownTokenId; // of the token that the window has made; may be empty
    QList<ClientUser> users;
    QList<ClientToken> tokens;

    const ClientUser* user(const QString& name) const; // null if there is none
    const ClientToken* token(const QString& id) const;
    // False for root, nodes and anonymous clients, which have neither a password nor tokens.
    bool hasOwnRecord() const;

    Q_DECLARE_TR_FUNCTIONS(Accounts)
};

QString roleMeaning(UserRole role);

// The id of a row is the user's name, the grant's prefix, or the token's id.
QList<TextRow> userRows(const Accounts& accounts);
QList<TextRow> grantRows(const ClientUser& user);
QList<TextRow> tokenRows(const Accounts& accounts, const QDateTime& now);
// own: the certificates in the files with which the window has signed in. The first to expire is first.
QList<TextRow> certificateRows(const SecurityByNode& nodes, const QList<CertificateInfo>& own,
                               const QDateTime& now);

Danger removalOfUser(const Accounts& accounts, const ClientUser& user);
Danger removalOfGrant(const QString& user, const ClientGrant& grant);
Danger revocationOfToken(const Accounts& accounts, const ClientToken& token);
// Returns what a person should know before an admin gets another role; empty if there is nothing.
QString warningOfNewRole(const Accounts& accounts, const ClientUser& user, UserRole role);

// The arguments of ringctl, which asks for passwords itself.
QStringList userArguments(const UserRequest& request);
QStringList grantArguments(const GrantRequest& request);

} // namespace ringmaster
