// SPDX-License-Identifier: GPL-3.0-or-later
// The form that attaches a window to a running cluster, given the address of any of its nodes.
#pragma once

#include "nodecore/client/node_client.h"
#include "ui/theme/theme.h"

#include <QFrame>

#include <memory>

class QLabel;
class QLineEdit;

namespace ringmaster {

class RequestButton;

class AttachForm : public QFrame {
    Q_OBJECT
public:
    // theme: must outlive the form.
    explicit AttachForm(const Theme& theme, QWidget* parent = nullptr);
    ~AttachForm() override;

    // Shows this address to be corrected, and why it does not work, if known.
    void edit(const QString& address, const QString& problem = {});

Q_SIGNALS:
    // A node answers at this address. If its cluster is closed, the window will ask the user to sign in.
    void attached(const QUrl& url);

private:
    void attach();
    void ask(const QUrl& url);
    void takeAnswer(const QUrl& url, const ClientResult<QJsonObject>& answer);
    void cancel();
    void say(const QString& problem);

    QLineEdit* m_address;
    RequestButton* m_button;
    QLabel* m_problem;
    std::unique_ptr<NodeClient> m_client; // while it is asked
};

} // namespace ringmaster
