// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/users/account_acts.h"

#include "nodecore/client/access/access_calls.h"
#include "ui/pages/settings/users/account_prompt.h"
#include "ui/pages/settings/users/secret_dialog.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QButtonGroup>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::array tokenDays{1, 7, 30, 90, 365};

// A new password, typed twice.
struct PasswordFields {
    QLineEdit* first;
    QLineEdit* again;

    // Shows the problem in the prompt if they differ.
    bool agree(AccountPrompt& prompt) const
    {
        if (first->text() != again->text())
            prompt.fail(AccountActs::tr("The passwords differ."), again);
        return first->text() == again->text();
    }
};

PasswordFields addPasswordFields(AccountPrompt& prompt, const QString& label, const QString& hint)
{
    const PasswordFields fields{prompt.addPassword(label, "accountPassword"),
                                prompt.addPassword(AccountActs::tr("Again"), "accountPasswordAgain")};
    fields.first->setPlaceholderText(hint);
    return fields;
}

// The id of a choice is the value of its role.
QButtonGroup* addRoleChoice(AccountPrompt& prompt, UserRole chosen)
{
    QStringList words;
    for (const auto& [role, word] : wordsOf<UserRole>)
        words.append(word);
    QButtonGroup* roles =
        prompt.addChoice(AccountActs::tr("Role"), "accountRole", words, static_cast<int>(chosen));
    QLabel* meaning = prompt.addNote(roleMeaning(chosen));
    QObject::connect(roles, &QButtonGroup::idToggled, meaning, [roles, meaning] {
        meaning->setText(roleMeaning(static_cast<UserRole>(roles->checkedId())));
    });
    return roles;
}

} // namespace

AccountActs::AccountActs(const PageContext& context, AccountWatch& watch, QWidget* page)
    : m_context(context)
    , m_watch(watch)
    , m_page(page)
{}

ClientCallback<QJsonObject> AccountActs::report(AccountPrompt* prompt, const QString& success,
                                                const std::function<void()>& then)
{
    if (prompt != nullptr)
        prompt->setBusy();
    return [this, form = QPointer(prompt), success, then](const ClientResult<QJsonObject>& answer) {
        m_watch.refresh();
        if (!answer)
            return form ? form->fail(answer.error().message) : Q_EMIT failed(answer.error().message);
        const bool isAwaited = form && form->isVisible(); // otherwise the user has cancelled
        if (isAwaited)
            form->accept();
        m_context.say(success);
        if (then && isAwaited)
            then();
    };
}

void AccountActs::addUser()
{
    auto* prompt = new AccountPrompt(tr("Add a user"), m_page);
    QLineEdit* name = prompt->addLine(tr("Name"), "accountName");
    const PasswordFields password =
        addPasswordFields(*prompt, tr("Password"), tr("empty: only access tokens or a certificate"));
    const QButtonGroup* roles = addRoleChoice(*prompt, UserRole::Writer);
    const auto wanted = [=] {
        return UserRequest{.act = UserAct::Add,
                           .name = name->text().trimmed(),
                           .role = static_cast<UserRole>(roles->checkedId()),
                           .password = password.first->text()};
    };
    const auto add = [=, this](bool signsIn) {
        const UserRequest request = wanted();
        if (request.name.isEmpty())
            return prompt->fail(tr("The user needs a name."), name);
        if (signsIn && password.first->text().isEmpty())
            return prompt->fail(tr("To sign in here, the user needs a password."), password.first);
        if (signsIn && request.role == UserRole::None)
            return prompt->fail(tr("To sign in here, the user needs at least the role reader."));
        if (!password.agree(*prompt))
            return;
        const auto then = [this, signsIn, user = request.name, secret = password.first->text()] {
            Q_EMIT userAdded(user);
            if (signsIn)
                source().access()->switchUser(user, secret);
        };
        storeUser(source().client(), request, this,
                  report(prompt, tr("Added the user %1.").arg(request.name), then));
    };
    prompt->addAct(tr("Add"), "storeAccount", [add] { add(false); });
    prompt->addAct(tr("Add and sign in as this user"), "addAndSignIn", [add] { add(true); });
    prompt->openWith(new CommandLink(
        source(), [wanted] { return wanted().name.isEmpty() ? QStringList() : userArguments(wanted()); }));
}

void AccountActs::askToSignInAs(const QString& user)
{
    const Danger danger{
        .question = tr("Sign out, to sign in as %1?").arg(visibleText(user)),
        .consequence = tr(
            "You need a password, access token or certificate of this user. The window forgets your present "
            "sign-in, also an access token that you have pasted. A running import, backup or restore fails."),
        .act = tr("Sign out")};
    DangerPrompt::ask(danger, {}, m_page, [this, user] { source().access()->switchUser(user, {}); });
}

void AccountActs::changeUser(const ClientUser& user)
{
    auto* prompt = new AccountPrompt(tr("Change the user %1").arg(user.user), m_page);
    const UserRole present = user.role.value().value_or(UserRole::None);
    const QButtonGroup* roles = addRoleChoice(*prompt, present);
    const PasswordFields password =
        addPasswordFields(*prompt, tr("New password"), tr("empty: it stays as it is"));
    QLabel* warning = prompt->addNote({}, u"warning"_s);
    const auto wanted = [=] {
        UserRequest request{.act = UserAct::Set, .name = user.user};
        if (const auto role = static_cast<UserRole>(roles->checkedId()); role != present)
            request.role = role;
        if (!password.first->text().isEmpty())
            request.password = password.first->text();
        return request;
    };
    connect(roles, &QButtonGroup::idToggled, warning, [=, this] {
        warning->setText(warningOfNewRole(m_watch.accounts(), user, wanted().role.value_or(present)));
    });
    const auto isChanged = [wanted] { return wanted().role || wanted().password; };
    prompt->addAct(tr("Save"), "storeAccount", [=, this] {
        if (!password.agree(*prompt))
            return;
        if (!isChanged())
            return prompt->reject();
        storeUser(source().client(), wanted(), this,
                  report(prompt, tr("Changed the user %1.").arg(user.user)));
    });
    prompt->openWith(
        new CommandLink(source(), [=] { return isChanged() ? userArguments(wanted()) : QStringList(); }));
}

void AccountActs::askToRemove(const ClientUser& user)
{
    DangerPrompt::ask(
        removalOfUser(m_watch.accounts(), user), m_context.session.mark(), m_page, [this, name = user.user] {
            removeUser(source().client(), name, this, report(nullptr, tr("Removed the user %1.").arg(name)));
        });
}

void AccountActs::addGrant(const QString& user)
{
    auto* prompt = new AccountPrompt(tr("Give %1 a grant").arg(user), m_page);
    QLineEdit* prefix = prompt->addLine(tr("Prefix"), "grantPrefix");
    const QButtonGroup* roles =
        prompt->addChoice(tr("Role"), "grantRole", {textOf(UserRole::Reader), textOf(UserRole::Writer)}, 1);
    prompt->addNote(tr("The user gets this role for the keys that begin with the prefix, such as cart: for "
                       "cart:4711. A grant never takes anything away."));
    const auto wanted = [=] {
        return GrantRequest{.user = user,
                            .prefix = prefix->text().toUtf8(),
                            .role = roles->checkedId() == 0 ? UserRole::Reader : UserRole::Writer};
    };
    prompt->addAct(tr("Grant"), "storeAccount", [=, this] {
        if (prefix->text().endsWith(u'*'))
            return prompt->fail(tr("A prefix has no wildcards: leave the * out."), prefix);
        if (prefix->text().isEmpty())
            return prompt->fail(tr("A grant needs a prefix. For all keys, change the user's role."), prefix);
        storeGrant(source().client(), wanted(), this,
                   report(prompt, tr("%1 has a grant for %2").arg(user, visibleText(prefix->text()))));
    });
    prompt->openWith(new CommandLink(
        source(), [=] { return prefix->text().isEmpty() ? QStringList() : grantArguments(wanted()); }));
}

void AccountActs::askToRemove(const QString& user, const ClientGrant& grant)
{
    DangerPrompt::ask(
        removalOfGrant(user, grant), m_context.session.mark(), m_page, [this, user, prefix = grant.prefix] {
            storeGrant(source().client(), {.user = user, .prefix = prefix}, this,
                       report(nullptr, tr("%1 has lost the grant for %2").arg(user, visibleBytes(prefix))));
        });
}

void AccountActs::addToken(const QString& user)
{
    auto* prompt = new AccountPrompt(tr("Make an access token"), m_page);
    const bool isAdmin = m_watch.accounts().self.role == UserRole::Admin;
    QLineEdit* owner = prompt->addLine(tr("User"), "tokenUser");
    owner->setText(user);
    owner->setEnabled(isAdmin);
    QLineEdit* label = prompt->addLine(tr("Label"), "tokenLabel");
    label->setPlaceholderText(tr("what it is for"));
    QStringList lifetimes;
    for (const int days : tokenDays)
        lifetimes.append(counted(days, tr("day"), tr("days")));
    const QButtonGroup* lifetime = prompt->addChoice(tr("Valid for"), "tokenLifetime", lifetimes, 2);
    // Only an admin's token can make another token.
    const CredentialFiles files = source().access()->login().files;
    QLineEdit* password = isAdmin || !files.certificate.isEmpty()
                              ? nullptr
                              : prompt->addPassword(tr("Your password"), "accountPassword");
    prompt->addNote(tr("An access token has the rights of its user. It is shown once."));
    const auto days = [lifetime] { return tokenDays.at(static_cast<size_t>(lifetime->checkedId())); };
    prompt->addAct(tr("Make the access token"), "storeAccount", [=, this] {
        if (owner->text().trimmed().isEmpty())
            return prompt->fail(tr("An access token belongs to a user."), owner);
        makeToken(
            *prompt,
            {.user = owner->text().trimmed(), .lifetime = std::chrono::days(days()), .label = label->text()},
            password);
    });
    prompt->openWith(new CommandLink(source(), [=] {
        QStringList words{u"token"_s, u"create"_s, u"--ttl"_s, u"%1d"_s.arg(days())};
        if (!label->text().isEmpty())
            words << u"--label"_s << label->text();
        return isAdmin ? words << u"--"_s << owner->text().trimmed() : words;
    }));
    if (!user.isEmpty())
        label->setFocus();
}

void AccountActs::makeToken(AccountPrompt& prompt, const TokenWish& wish, QLineEdit* password)
{
    auto* client = new NodeClient(source().client().nodes(), this);
    if (password != nullptr) {
        const auto credentials =
            basicAuthorization(wish.user, password->text()).and_then([this](const QByteArray& proof) {
                return Credentials::load(source().access()->login().files, proof);
            });
        if (!credentials) {
            delete client;
            return prompt.fail(credentials.error().message, password);
        }
        client->setCredentials(*credentials);
    }
    prompt.setBusy();
    createToken(
        *client, wish, this,
        [this, client, password, form = QPointer(&prompt)](const ClientResult<ClientToken>& token) {
            client->deleteLater();
            m_watch.refresh();
            if (!token && !form)
                return Q_EMIT failed(token.error().message);
            if (!token) {
                const bool isWrong = password != nullptr && token.error().word == ErrorWord::Unauthenticated;
                return form->fail(isWrong ? tr("The password is wrong.") : token.error().message, password);
            }
            if (form)
                form->accept();
            (new SecretDialog(*token, m_page))->open();
        });
}

void AccountActs::askToRevoke(const ClientToken& token)
{
    DangerPrompt::ask(
        revocationOfToken(m_watch.accounts(), token), m_context.session.mark(), m_page, [this, token] {
            revokeToken(source().client(), token.id, this,
                        report(nullptr, tr("Revoked the access token %1 of %2.").arg(token.id, token.user)));
        });
}

void AccountActs::changePassword()
{
    auto* prompt =
        new AccountPrompt(tr("Change your password, %1").arg(m_watch.accounts().self.user), m_page);
    QLineEdit* present = prompt->addPassword(tr("Present password"), "presentPassword");
    const PasswordFields password =
        addPasswordFields(*prompt, tr("New password"), tr("at least 8 characters"));
    prompt->addNote(tr("Your access tokens stay valid, so this window stays signed in."));
    prompt->addAct(tr("Change the password"), "storeAccount", [=, this] {
        if (present->text().isEmpty())
            return prompt->fail(tr("Type your present password."), present);
        if (password.agree(*prompt))
            changeOwnPassword(source().client(),
                              {.present = present->text(), .password = password.first->text()}, this,
                              report(prompt, tr("Your password is changed.")));
    });
    prompt->openWith(new CommandLink(source(), [] { return QStringList{u"user"_s, u"password"_s}; }));
}

} // namespace ringmaster
