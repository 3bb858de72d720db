// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the place of all pages while a closed cluster does not know the user: asks for the cluster's
// authority, and for a password, a token or a certificate.
#pragma once

#include "ui/session/access/cluster_access.h"
#include "ui/widgets/forms/form_grid.h"

#include <QWidget>

class QButtonGroup;
class QLayout;
class QStackedWidget;

namespace ringmaster {

class RequestButton;
class Theme;

class SignInPage : public QWidget {
    Q_OBJECT
public:
    // access and theme: must outlive the page.
    SignInPage(ClusterAccess& access, const Theme& theme, QWidget* parent = nullptr);

    // Fills in what is remembered, and gives the focus to the first empty field.
    void begin();

Q_SIGNALS:
    void clustersAsked();

private:
    enum Proof { Password, Token, Certificate }; // the order of the choices and of their fields

    QWidget* makeFields();
    QWidget* makeChoices();
    QLayout* makeButtons();
    FormGrid addProofFields();
    QLineEdit* addFile(FormGrid& grid, const QString& label, const QString& name);
    SignIn entered() const;
    void signIn();
    void showAccess();

    ClusterAccess& m_access;
    RequestButton* m_button;
    QLabel* m_problem;
    QButtonGroup* m_proofs;
    QStackedWidget* m_proofFields;
    QLineEdit* m_authority = nullptr;
    QLineEdit* m_user = nullptr;
    QLineEdit* m_password = nullptr;
    QLineEdit* m_token = nullptr;
    QLineEdit* m_certificate = nullptr;
    QLineEdit* m_key = nullptr;
};

} // namespace ringmaster
