// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/app_token_dialog.h"

#include "nodecore/client/access/access_calls.h"
#include "nodecore/client/access/user_calls.h"
#include "ui/flows/servers/long_text.h"
#include "ui/session/cluster_source.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

AppTokenDialog::AppTokenDialog(ClusterSource& source, QWidget* parent)
    : QDialog(parent)
    , m_source(source)
    , m_user(new QLineEdit(u"app"_s, this))
    , m_problem(new LongText("appTokenProblem", 100, this))
    , m_make(makeButton(tr("Add the user and make an access token"), this, "addAppUser"))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("A user for your application"));
    QLabel* words = makeParagraph(
        tr("The new user may read and write all keys. Its access token is valid for a year, and "
           "stands in the snippets until you close the window. The page Settings and users "
           "has other roles, grants and further access tokens."),
        u"secondary"_s, this);
    words->setFixedWidth(440);
    m_user->setObjectName(u"appUser"_s);
    m_user->setAccessibleName(tr("Name of the user"));
    m_user->selectAll();
    auto* buttons = new DialogButtons(this);
    buttons->addMain(m_make);
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    layout->addWidget(makeLabel(windowTitle(), u"headline"_s, this));
    layout->addWidget(words);
    layout->addWidget(m_user);
    layout->addWidget(m_problem);
    layout->addSpacing(8);
    layout->addLayout(buttons);
    connect(m_make, &QPushButton::clicked, this, &AppTokenDialog::addUser);
    m_user->setFocus();
}

void AppTokenDialog::addUser()
{
    const QString user = m_user->text().trimmed();
    if (user.isEmpty())
        return fail(tr("The user needs a name."));
    m_make->setEnabled(false);
    if (user == m_added)
        return makeToken();
    storeUser(m_source.client(), {.act = UserAct::Add, .name = user, .role = UserRole::Writer}, this,
              [this, user](const ClientResult<QJsonObject>& answer) {
                  if (!answer)
                      return fail(answer.error().message);
                  m_added = user;
                  makeToken();
              });
}

void AppTokenDialog::makeToken()
{
    createToken(m_source.client(),
                {.user = m_added, .lifetime = std::chrono::days(365), .label = u"application"_s}, this,
                [this](const ClientResult<ClientToken>& token) {
                    if (!token)
                        return fail(token.error().message);
                    Q_EMIT made(*token);
                    accept();
                });
}

void AppTokenDialog::fail(const QString& problem)
{
    m_problem->setText(problem, u"bad"_s);
    m_make->setEnabled(true);
    m_user->setFocus();
}

} // namespace ringmaster
