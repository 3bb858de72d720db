// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/users/account_words.h"

#include "nodecore/base/utf8.h"
#include "ui/session/words.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

TextCell expiryCell(qint64 expires, const QDateTime& now)
{
    const qint64 left = expires - now.toSecsSinceEpoch();
    const QString date = QDateTime::fromSecsSinceEpoch(expires).toString(u"yyyy-MM-dd"_s);
    if (left <= 0)
        return {.text = Accounts::tr("%1, expired").arg(date), .health = Health::Bad, .number = expires};
    return {.text = Accounts::tr("%1, in %2").arg(date, ageWords(left)),
            .health = left <= NodeSecurity::warningTime.count() ? Health::Warning : Health::Good,
            .number = expires};
}

QString lastAdminWords(const Accounts& accounts, const ClientUser& user)
{
    const auto isAdmin = [](const ClientUser& each) { return each.role == UserRole::Admin; };
    if (!isAdmin(user) || std::ranges::count_if(accounts.users, isAdmin) > 1)
        return {};
    return Accounts::tr(" %1 is the last admin. Afterwards only the certificate of root or of a node can "
                        "manage the users and the ring.")
        .arg(user.user);
}

} // namespace

const ClientUser* Accounts::user(const QString& name) const
{
    const auto found = std::ranges::find(users, name, &ClientUser::user);
    return found == users.end() ? nullptr : &*found;
}

const ClientToken* Accounts::token(const QString& id) const
{
    const auto found = std::ranges::find(tokens, id, &ClientToken::id);
    return found == tokens.end() ? nullptr : &*found;
}

bool Accounts::hasOwnRecord() const
{
    return !self.user.isEmpty() && self.user != u"root" && !self.user.startsWith(u"node:");
}

QString roleMeaning(UserRole role)
{
    switch (role) {
    case UserRole::None:
        return Accounts::tr("May do only what grants allow, and cannot use this window.");
    case UserRole::Reader:
        return Accounts::tr("Reads all keys and the state of the cluster.");
    case UserRole::Writer:
        return Accounts::tr("Reads, writes and deletes all keys.");
    case UserRole::Operator:
        return Accounts::tr("Writes all keys, starts repairs, makes backups and reads the logs.");
    case UserRole::Admin:
        break;
    }
    return Accounts::tr("May do everything: also change the ring and the users, and restore.");
}

QList<TextRow> userRows(const Accounts& accounts)
{
    QList<TextRow> rows;
    for (const ClientUser& user : accounts.users) {
        const QString name = visibleText(user.user);
        QStringList prefixes;
        for (const ClientGrant& grant : user.grants)
            prefixes.append(visibleBytes(grant.prefix));
        // Only the list of all users says who has a password.
        const QString password = accounts.self.role != UserRole::Admin ? QString()
                                 : user.hasPassword                    ? Accounts::tr("yes")
                                                                       : Accounts::tr("no");
        rows.append({user.user.toUtf8(),
                     {{user.user == accounts.self.user ? Accounts::tr("%1 (you)").arg(name) : name},
                      {visibleText(user.role.text())},
                      {password, FontRole::Secondary},
                      {prefixes.join(u", "_s), FontRole::Secondary}}});
    }
    return rows;
}

QList<TextRow> grantRows(const ClientUser& user)
{
    QList<TextRow> rows;
    for (const ClientGrant& grant : user.grants)
        rows.append({grant.prefix, {{visibleBytes(grant.prefix)}, {visibleText(grant.role.text())}}});
    return rows;
}

QList<TextRow> tokenRows(const Accounts& accounts, const QDateTime& now)
{
    QList<ClientToken> tokens = accounts.tokens;
    std::ranges::stable_sort(tokens, {},
                             [](const ClientToken& token) { return std::pair(token.user, token.expires); });
    QList<TextRow> rows;
    for (const ClientToken& token : std::as_const(tokens)) {
        const QString label =
            token.id == accounts.ownTokenId ? Accounts::tr("this window") : visibleText(token.label);
        rows.append({token.id.toUtf8(),
                     {{visibleText(token.user)},
                      {label},
                      expiryCell(token.expires, now),
                      {visibleText(token.id), FontRole::Secondary}}});
    }
    return rows;
}

QList<TextRow> certificateRows(const SecurityByNode& nodes, const QList<CertificateInfo>& own,
                               const QDateTime& now)
{
    std::multimap<qint64, QString> byExpiry;
    for (const auto& [name, security] : nodes) {
        if (security.tls)
            byExpiry.emplace(security.certificateExpires, Accounts::tr("Node %1").arg(visibleText(name)));
    }
    for (const CertificateInfo& certificate : own)
        byExpiry.emplace(certificate.expires.toSecsSinceEpoch(),
                         certificate.kind == CertificateKind::Authority
                             ? Accounts::tr("The authority")
                             : Accounts::tr("Yours (%1)").arg(visibleText(certificate.name)));
    QList<TextRow> rows;
    for (const auto& [expires, holder] : byExpiry)
        rows.append({holder.toUtf8() + QByteArray::number(expires), {{holder}, expiryCell(expires, now)}});
    return rows;
}

Danger removalOfUser(const Accounts& accounts, const ClientUser& user)
{
    const auto tokens = std::ranges::count(accounts.tokens, user.user, &ClientToken::user);
    QString consequence =
        Accounts::tr("Within seconds every node refuses the password of %1, and %2. No certificate counts "
                     "for this name again, not even a new one. No key is deleted.")
            .arg(user.user, counted(tokens, Accounts::tr("access token"), Accounts::tr("access tokens")));
    if (user.user == accounts.self.user)
        consequence +=
            Accounts::tr(
                "\n\nYou are signed in as %1, so this window will ask you to sign in as somebody else.")
                .arg(user.user);
    return {Accounts::tr("Remove the user %1?").arg(user.user), consequence + lastAdminWords(accounts, user),
            Accounts::tr("Remove %1").arg(user.user)};
}

Danger removalOfGrant(const QString& user, const ClientGrant& grant)
{
    return {Accounts::tr("Take a grant away from %1?").arg(user),
            Accounts::tr("%1 loses the role %2 for the keys that begin with %3")
                .arg(user, visibleText(grant.role.text()), visibleBytes(grant.prefix)),
            Accounts::tr("Take it away")};
}

Danger revocationOfToken(const Accounts& accounts, const ClientToken& token)
{
    QString consequence = token.label.isEmpty()
                              ? QString()
                              : Accounts::tr("Its label is \"%1\". ").arg(visibleText(token.label));
    consequence +=
        token.id == accounts.ownTokenId
            ? Accounts::tr("This window uses the access token, and will ask you to sign in again.")
            : Accounts::tr(
                  "Within seconds every node refuses the clients that use it. This cannot be undone.");
    return {Accounts::tr("Revoke the access token %1 of %2?").arg(token.id, token.user), consequence,
            Accounts::tr("Revoke the access token")};
}

QString warningOfNewRole(const Accounts& accounts, const ClientUser& user, UserRole role)
{
    if (user.role != UserRole::Admin || role == UserRole::Admin)
        return {};
    const QString own = user.user == accounts.self.user
                            ? Accounts::tr("You give up the role admin, and cannot take it back yourself.")
                            : QString();
    return (own + lastAdminWords(accounts, user)).trimmed();
}

QStringList userArguments(const UserRequest& request)
{
    QStringList words{u"user"_s, request.act == UserAct::Add ? u"add"_s : u"set"_s};
    if (request.role)
        words << u"--role"_s << textOf(*request.role);
    if (request.password && request.password->isEmpty())
        words << u"--no-password"_s;
    else if (request.password && request.act == UserAct::Set)
        words << u"--ask-password"_s;
    if (request.name.startsWith(u'-'))
        words << u"--"_s;
    return words << request.name;
}

QStringList grantArguments(const GrantRequest& request)
{
    QStringList words{u"grant"_s, request.role ? u"add"_s : u"remove"_s};
    if (request.role)
        words << u"--role"_s << textOf(*request.role);
    if (request.user.startsWith(u'-') || request.prefix.startsWith('-'))
        words << u"--"_s;
    return words << request.user << textFromUtf8(request.prefix);
}

} // namespace ringmaster
