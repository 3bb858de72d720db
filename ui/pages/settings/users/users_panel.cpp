// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/users/users_panel.h"

#include "nodecore/protocol/route.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/cards/titled_card.h"
#include "ui/widgets/command/command_link.h"

#include <QAction>
#include <QLabel>
#include <QShortcut>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int leastAccountTableHeight = 116;

TextTable* addAccountTable(TitledCard& card, const Theme& theme, const QList<TextColumn>& columns,
                           const QString& name)
{
    auto* table = new TextTable(theme, columns, &card);
    table->allowSorting();
    table->setAccessibleName(name);
    table->setMinimumHeight(leastAccountTableHeight);
    table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    card.body()->addWidget(table, 1);
    return table;
}

void clickOnDelete(TextTable* table, QPushButton* button)
{
    new QShortcut(QKeySequence::Delete, table, button, &QPushButton::click, Qt::WidgetShortcut);
}

} // namespace

UsersPanel::UsersPanel(const PageContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_watch(context.session)
    , m_acts(context, m_watch, this)
    , m_stats(context.session, [this] { showCertificates(); })
{
    auto* left = new QVBoxLayout;
    left->addWidget(makeUsers(), 1);
    left->addWidget(makeTokens(), 1);
    auto* right = new QVBoxLayout;
    right->addWidget(makeGrants(), 1);
    right->addWidget(makeSelf());
    right->addWidget(makeCertificates(), 1);
    QHBoxLayout* columns = bareRow(this, 12);
    columns->addLayout(left, 3);
    columns->addLayout(right, 2);
    forwardFocus(this, m_users);
    addCommands();
    m_addUserAction = new QAction(tr("Add a user…"), this);
    m_addUserAction->setShortcut(QKeySequence(Qt::Key_Insert));
    connect(m_addUserAction, &QAction::triggered, &m_acts, &AccountActs::addUser);
    addAction(m_addUserAction);
    connect(&m_watch, &AccountWatch::changed, this, &UsersPanel::showAccounts);
    connect(&m_acts, &AccountActs::userAdded, this, [this](const QString& name) {
        m_users->choose(name.toUtf8());
        showControls(); // the list may not have the user yet
    });
    connect(&m_acts, &AccountActs::failed, this,
            [this](const QString& problem) { m_context.say(visibleText(problem)); });
    showAccounts();
}

void UsersPanel::addCommands()
{
    const auto add = [this](const QString& title, const CommandLink::Arguments& arguments) {
        new PartCommand(title, m_context.session.source(), arguments, this);
    };
    add(tr("List the users"), [] { return QStringList{u"user"_s, u"list"_s}; });
    add(tr("List the access tokens"), [] { return QStringList{u"token"_s, u"list"_s}; });
    add(tr("Remove the selected user"), [this] {
        if (!chosenUser())
            return QStringList();
        return QStringList{u"user"_s, u"remove"_s, u"--"_s, chosenUser()->user};
    });
    add(tr("Take the selected grant away"), [this] {
        return chosenGrant() ? grantArguments({.user = chosenUser()->user, .prefix = chosenGrant()->prefix})
                             : QStringList();
    });
    add(tr("Revoke the selected access token"), [this] {
        if (!chosenToken())
            return QStringList();
        return QStringList{u"token"_s, u"revoke"_s, chosenToken()->id};
    });
}

QWidget* UsersPanel::makeUsers()
{
    auto* card = new TitledCard(tr("Users"), this);
    m_users =
        addAccountTable(*card, m_context.theme,
                        {{tr("User")}, {tr("Role"), 90}, {tr("Password"), 90}, {tr("Grants")}}, tr("Users"));
    m_users->setObjectName(u"userTable"_s);
    m_note = card->addText({}, u"secondary"_s);
    m_note->setObjectName(u"usersNote"_s);
    m_addUser = makeButton(tr("Add a user…"), card, "addUser");
    m_addUser->setProperty("kind", u"primary"_s);
    m_changeUser = makeButton(tr("Change…"), card, "changeUser");
    m_signInAs = makeButton(tr("Sign in as this user…"), card, "signInAsUser");
    m_removeUser = makeButton(tr("Remove…"), card, "removeUser");
    m_removeUser->setProperty("tone", QStringLiteral("bad"));
    card->addControls({m_addUser, m_changeUser, m_signInAs, m_removeUser});
    connect(m_addUser, &QPushButton::clicked, &m_acts, &AccountActs::addUser);
    connect(m_changeUser, &QPushButton::clicked, this, [this] { m_acts.changeUser(*chosenUser()); });
    connect(m_removeUser, &QPushButton::clicked, this, [this] { m_acts.askToRemove(*chosenUser()); });
    connect(m_signInAs, &QPushButton::clicked, this, [this] { m_acts.askToSignInAs(chosenUser()->user); });
    connect(m_users, &TextTable::chosen, this, &UsersPanel::showAccounts);
    connect(m_users, &TextTable::opened, m_changeUser, &QPushButton::click);
    clickOnDelete(m_users, m_removeUser);
    return card;
}

QWidget* UsersPanel::makeTokens()
{
    auto* card = new TitledCard(tr("Access tokens"), this);
    m_tokens =
        addAccountTable(*card, m_context.theme,
                        {{tr("User")}, {tr("Label")}, {tr("Expires"), 200}, {tr("Id")}}, tr("Access tokens"));
    m_tokens->setObjectName(u"tokenTable"_s);
    m_addToken = makeButton(tr("Make an access token…"), card, "addToken");
    m_revoke = makeButton(tr("Revoke…"), card, "revokeToken");
    m_revoke->setProperty("tone", QStringLiteral("bad"));
    card->addControls({m_addToken, m_revoke});
    connect(m_addToken, &QPushButton::clicked, this,
            [this] { m_acts.addToken(chosenUser() ? chosenUser()->user : QString()); });
    connect(m_revoke, &QPushButton::clicked, this, [this] { m_acts.askToRevoke(*chosenToken()); });
    connect(m_tokens, &TextTable::chosen, this, &UsersPanel::showControls);
    clickOnDelete(m_tokens, m_revoke);
    return card;
}

QWidget* UsersPanel::makeGrants()
{
    m_grantsCard = new TitledCard({}, this);
    m_grants = addAccountTable(*m_grantsCard, m_context.theme,
                               {{tr("Keys that begin with")}, {tr("Role"), 90}}, tr("Grants"));
    m_grants->setObjectName(u"grantTable"_s);
    m_addGrant = makeButton(tr("Add a grant…"), m_grantsCard, "addGrant");
    m_removeGrant = makeButton(tr("Take away…"), m_grantsCard, "removeGrant");
    m_grantsCard->addControls({m_addGrant, m_removeGrant});
    connect(m_addGrant, &QPushButton::clicked, this, [this] { m_acts.addGrant(chosenUser()->user); });
    connect(m_removeGrant, &QPushButton::clicked, this,
            [this] { m_acts.askToRemove(chosenUser()->user, *chosenGrant()); });
    connect(m_grants, &TextTable::chosen, this, &UsersPanel::showControls);
    clickOnDelete(m_grants, m_removeGrant);
    return m_grantsCard;
}

QWidget* UsersPanel::makeSelf()
{
    auto* card = new TitledCard(tr("You"), this);
    m_self = card->addText({}, u"secondary"_s);
    m_password = makeButton(tr("Change your password…"), card, "changePassword");
    card->addControls({m_password});
    connect(m_password, &QPushButton::clicked, &m_acts, &AccountActs::changePassword);
    return card;
}

QWidget* UsersPanel::makeCertificates()
{
    auto* card = new TitledCard(tr("Certificates"), this);
    m_certificates =
        addAccountTable(*card, m_context.theme, {{tr("Of")}, {tr("Expires"), 210}}, tr("Certificates"));
    m_certificates->setObjectName(u"certificateTable"_s);
    m_certificates->setToolTip(plainToolTip(tr("\"ringctl pki renew\" renews them in the authority's folder. "
                                               "A node loads its new certificate without a restart.")));
    return card;
}

void UsersPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    const CredentialFiles files = m_context.session.source().access()->login().files;
    m_ownCertificates.clear();
    if (!files.authority.isEmpty())
        m_ownCertificates = certificatesInFile(files.authority).value_or(QList<CertificateInfo>());
    if (!files.certificate.isEmpty())
        m_ownCertificates +=
            certificatesInFile(files.certificate).value_or(QList<CertificateInfo>()).mid(0, 1);
    m_watch.setActive(true);
    m_stats.start(std::chrono::seconds(5),
                  [](NodeClient& member, QObject* context, ClientCallback<QJsonObject> done) {
                      member.json(route::stats, context, std::move(done));
                  });
    showCertificates();
}

void UsersPanel::hideEvent(QHideEvent* event)
{
    QWidget::hideEvent(event);
    m_watch.setActive(false);
    m_stats.stop();
}

const ClientUser* UsersPanel::chosenUser() const
{
    return m_watch.accounts().user(QString::fromUtf8(m_users->chosenId()));
}

const ClientGrant* UsersPanel::chosenGrant() const
{
    const ClientUser* user = chosenUser();
    if (user == nullptr)
        return nullptr;
    const auto found = std::ranges::find(user->grants, m_grants->chosenId(), &ClientGrant::prefix);
    return found == user->grants.end() ? nullptr : &*found;
}

const ClientToken* UsersPanel::chosenToken() const
{
    return m_watch.accounts().token(QString::fromUtf8(m_tokens->chosenId()));
}

void UsersPanel::showAccounts()
{
    const Accounts& accounts = m_watch.accounts();
    m_users->setRows(userRows(accounts));
    if (chosenUser() == nullptr && !accounts.users.isEmpty())
        m_users->choose(accounts.users.first().user.toUtf8());
    const ClientUser* user = chosenUser();
    m_grants->setRows(user ? grantRows(*user) : QList<TextRow>());
    m_grantsCard->setTitle(user ? tr("Grants of %1").arg(visibleText(user->user)) : tr("Grants"));
    m_grants->setEmptyText(
        tr("A grant lets a user read or write the keys with a prefix, beyond the user's role."));
    m_tokens->setRows(tokenRows(accounts, QDateTime::currentDateTimeUtc()));
    m_users->setEmptyText(m_watch.isLoaded() ? tr("There are no users to show.") : tr("Reading the users…"));
    m_tokens->setEmptyText(
        m_watch.isLoaded()
            ? tr("There are no access tokens. A program signs in with one instead of a password.")
            : QString());
    const bool isAdmin = accounts.self.role == UserRole::Admin;
    m_note->setText(
        !m_watch.problem().isEmpty() ? visibleText(m_watch.problem())
        : isAdmin ? tr("The holder of the certificate of root is always an admin, and is not listed.")
                  : tr("Only an admin sees and changes other users. You manage your own access tokens and "
                       "your password."));
    setLook(m_note, "role", m_watch.problem().isEmpty() ? u"secondary"_s : u"bad"_s);
    const QString name = accounts.self.user.isEmpty() ? tr("anonymous") : visibleText(accounts.self.user);
    m_self->setText(
        tr("Signed in as %1, with the role %2.").arg(name, visibleText(accounts.self.role.text())));
    showControls();
}

void UsersPanel::showControls()
{
    const Accounts& accounts = m_watch.accounts();
    const QString notAdmin = whyNot(m_context.session.source(), UserRole::Admin);
    const ClientUser* user = chosenUser();
    setAllowed(m_addUserAction, notAdmin);
    setAllowed(m_addUser, notAdmin);
    for (QPushButton* button : {m_changeUser, m_removeUser, m_addGrant})
        setAllowed(button, notAdmin, user != nullptr);
    setAllowed(m_removeGrant, notAdmin, chosenGrant() != nullptr);
    const bool isOther = user != nullptr && user->user != accounts.self.user;
    setAllowed(m_signInAs,
               isOther && user->role == UserRole::None ? tr("The window needs at least the role reader.")
                                                       : QString(),
               isOther);
    const QString noRecord = accounts.hasOwnRecord() ? QString()
                                                     : tr("Only a user has a password and access tokens. "
                                                          "Root, nodes and anonymous clients have none.");
    setAllowed(m_password, noRecord);
    setAllowed(m_addToken, notAdmin.isEmpty() ? QString() : noRecord, user != nullptr);
    m_revoke->setEnabled(chosenToken() != nullptr);
}

void UsersPanel::showCertificates()
{
    SecurityByNode nodes;
    for (const auto& [name, stats] : m_stats.answers())
        nodes.emplace(name, securityInStats(stats).value_or(NodeSecurity()));
    m_certificates->setRows(certificateRows(nodes, m_ownCertificates, QDateTime::currentDateTimeUtc()));
}

} // namespace ringmaster
