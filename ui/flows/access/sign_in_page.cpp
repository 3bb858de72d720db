// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/access/sign_in_page.h"

#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/forms/request_button.h"

#include <QButtonGroup>
#include <QFileDialog>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QStackedWidget>

namespace ringmaster {
namespace {

using namespace Qt::StringLiterals;

constexpr int signInWidth = 560;

// The login is used again from another working folder.
QString pathIn(const QLineEdit* field)
{
    QString typed = field->text().trimmed();
    if (typed.startsWith("~/"_L1))
        typed.replace(0, 1, QDir::homePath());
    return typed.isEmpty() ? typed : QFileInfo(typed).absoluteFilePath();
}

void chooseFileFor(QLineEdit* field)
{
    auto* dialog = new QFileDialog(field->window(), field->accessibleName(), pathIn(field));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    QObject::connect(dialog, &QFileDialog::fileSelected, field, &QLineEdit::setText);
    dialog->open();
}

} // namespace

SignInPage::SignInPage(ClusterAccess& access, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_access(access)
    , m_button(new RequestButton(tr("Sign in"), u"primary"_s, theme, this))
    , m_problem(makeParagraph({}, u"bad"_s, this, "signInProblem"))
    , m_proofs(new QButtonGroup(this))
    , m_proofFields(new QStackedWidget(this))
{
    setObjectName(u"signInPage"_s);
    QLabel* words =
        makeParagraph(tr("The cluster at %1 is closed. The window asks once: it exchanges a password for "
                         "an access token, and keeps only that.")
                          .arg(access.place()),
                      u"secondary"_s, this);
    auto* column = new QWidget(this);
    column->setFixedWidth(signInWidth);
    auto* inner = new QVBoxLayout(column);
    inner->setContentsMargins(24, 0, 24, 0);
    inner->setSpacing(8);
    inner->addStretch(2);
    inner->addWidget(makeLabel(tr("Sign in"), u"title"_s, this));
    inner->addWidget(words);
    inner->addSpacing(8);
    inner->addWidget(makeFields());
    inner->addWidget(m_proofFields);
    inner->addWidget(m_problem);
    inner->addLayout(makeButtons());
    inner->addStretch(3);
    (new QHBoxLayout(this))->addWidget(column);
    for (const QLineEdit* field : findChildren<QLineEdit*>())
        connect(field, &QLineEdit::returnPressed, this, &SignInPage::signIn);
    connect(&m_access, &ClusterAccess::changed, this, &SignInPage::showAccess);
}

QWidget* SignInPage::makeFields()
{
    auto* fields = new QWidget(this);
    FormGrid grid(new QGridLayout(fields), fields);
    m_authority = addFile(grid, tr("Authority"), u"signInAuthority"_s);
    m_authority->setPlaceholderText(tr("ca.crt, from the cluster's administrator"));
    grid.addField(tr("Sign in with"), u"signInProof"_s, makeChoices());

    FormGrid password = addProofFields();
    m_user = password.addLine(tr("User"), u"signInUser"_s, false);
    m_password = password.addLine(tr("Password"), u"signInPassword"_s, false);
    m_password->setEchoMode(QLineEdit::Password);
    m_token = addProofFields().addLine(tr("Access token"), u"signInToken"_s, false);
    m_token->setEchoMode(QLineEdit::Password);
    m_token->setPlaceholderText(tr("from \"ringctl token create\""));
    FormGrid certificate = addProofFields();
    m_certificate = addFile(certificate, tr("Certificate"), u"signInCertificate"_s);
    m_key = addFile(certificate, tr("Key"), u"signInKey"_s);
    m_key->setPlaceholderText(tr("empty: the .key file beside the certificate"));
    m_proofFields->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    return fields;
}

QWidget* SignInPage::makeChoices()
{
    auto* choices = new QWidget(this);
    auto* row = new QHBoxLayout(choices);
    row->setContentsMargins(0, 8, 0, 4);
    row->setSpacing(4);
    for (const QString& text : {tr("Password"), tr("Access token"), tr("Certificate")}) {
        auto* choice = new QPushButton(text, choices);
        choice->setProperty("kind", u"choice"_s);
        choice->setCheckable(true);
        m_proofs->addButton(choice, row->count());
        row->addWidget(choice);
    }
    row->addStretch(1);
    connect(m_proofs, &QButtonGroup::idToggled, this,
            [this] { m_proofFields->setCurrentIndex(m_proofs->checkedId()); });
    return choices;
}

QLayout* SignInPage::makeButtons()
{
    auto* clusters = new QPushButton(tr("Other clusters…"), this);
    m_button->setObjectName(u"signIn"_s);
    auto* row = new QHBoxLayout;
    row->addWidget(m_button);
    row->addWidget(clusters);
    row->addStretch(1);
    connect(m_button, &RequestButton::asked, this, &SignInPage::signIn);
    connect(m_button, &RequestButton::cancelAsked, &m_access, &ClusterAccess::cancelSignIn);
    connect(clusters, &QPushButton::clicked, this, &SignInPage::clustersAsked);
    return row;
}

FormGrid SignInPage::addProofFields()
{
    auto* fields = new QWidget(m_proofFields);
    m_proofFields->addWidget(fields);
    auto* layout = new QGridLayout(fields);
    layout->setAlignment(Qt::AlignTop);
    return {layout, fields};
}

QLineEdit* SignInPage::addFile(FormGrid& grid, const QString& label, const QString& name)
{
    auto* both = new QWidget(this);
    auto* field = new QLineEdit(both);
    field->setObjectName(name);
    field->setAccessibleName(label);
    auto* choose = new QPushButton(tr("Choose…"), both);
    choose->setAccessibleName(tr("Choose a file: %1").arg(label));
    connect(choose, &QPushButton::clicked, field, [field] { chooseFileFor(field); });
    QHBoxLayout* row = bareRow(both, 8);
    row->addWidget(field, 1);
    row->addWidget(choose);
    grid.addField(label, name + u"Row"_s, both);
    return field;
}

void SignInPage::begin()
{
    const Login& login = m_access.login();
    m_authority->setText(login.files.authority);
    m_user->setText(login.user);
    m_certificate->setText(login.files.certificate);
    m_key->setText(login.files.key);
    const bool hasCertificate = !login.files.certificate.isEmpty();
    m_proofs->button(hasCertificate ? Certificate : Password)->setChecked(true);
    QLineEdit* first = login.files.authority.isEmpty() ? m_authority
                       : hasCertificate                ? m_certificate
                       : login.user.isEmpty()          ? m_user
                                                       : m_password;
    first->setFocus(Qt::OtherFocusReason);
    showAccess();
}

SignIn SignInPage::entered() const
{
    SignIn entered;
    entered.files.authority = pathIn(m_authority);
    if (m_proofs->checkedId() == Password) {
        entered.user = m_user->text().trimmed();
        entered.password = m_password->text();
    } else if (m_proofs->checkedId() == Token) {
        entered.token = m_token->text().trimmed();
    } else {
        entered.files.certificate = pathIn(m_certificate);
        entered.files.key = pathIn(m_key);
    }
    return entered;
}

void SignInPage::signIn()
{
    if (m_access.state() == ClusterAccess::State::Asking && !m_access.isSigningIn())
        m_access.signIn(entered());
}

void SignInPage::showAccess()
{
    m_button->setBusy(m_access.isSigningIn());
    m_problem->setText(visibleText(m_access.problem()));
    m_problem->setVisible(!m_access.problem().isEmpty());
    if (m_access.state() == ClusterAccess::State::SignedIn) {
        m_password->setText({}); // also clears what Undo would bring back
        m_token->setText({});
    }
}

} // namespace ringmaster
