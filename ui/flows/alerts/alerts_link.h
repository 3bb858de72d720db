// SPDX-License-Identifier: GPL-3.0-or-later
// One line that says where the cluster's alerts go, and a link that opens the AlertsDialog. It asks the nodes
// only while it is shown, and is empty while they give no answer.
#pragma once

#include "nodecore/client/alerts/alert_client.h"

#include <QTimer>
#include <QWidget>

class QPushButton;

namespace ringmaster {

class ElidedLabel;
class Session;
class Theme;

class AlertsLink : public QWidget {
    Q_OBJECT
public:
    // session and theme must outlive the link.
    AlertsLink(Session& session, const Theme& theme, QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void ask();
    void showStatus();
    void openDialog();

    Session& m_session;
    const Theme& m_theme;
    ElidedLabel* m_words;
    QPushButton* m_change;
    std::optional<AlertStatus> m_status;
    QTimer m_poll;
    AlertClient m_alerts;
    std::unique_ptr<QObject> m_call; // the context of the latest call
    bool m_isAsking = false;
};

} // namespace ringmaster
