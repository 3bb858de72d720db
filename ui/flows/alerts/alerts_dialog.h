// SPDX-License-Identifier: GPL-3.0-or-later
// Sets, tests and silences the alerts of the cluster. Deletes itself when it closes.
#pragma once

#include "nodecore/client/alerts/alert_client.h"

#include <QDialog>

class QComboBox;
class QLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace ringmaster {

class ClusterSource;

class AlertsDialog : public QDialog {
    Q_OBJECT
public:
    // source must outlive the dialog.
    AlertsDialog(ClusterSource& source, const AlertStatus& status, QWidget* parent);

Q_SIGNALS:
    void changed(); // the cluster has stored a change

private:
    QLayout* makeFields();
    QLayout* makeSilence();
    QLayout* makeButtons();
    void showTargets();
    void showActs();
    void say(const QString& text, const QString& role);

    // What the fields change; nothing if they are as they were.
    std::optional<AlertChange> typedChange() const;
    QStringList command() const;
    void saveThen(const std::function<void()>& next);
    void sendTest();
    void toggleSilence();
    void beginCall(const QString& doing);
    // Ends the call, and shows its error. Returns true if there is none.
    bool takeStatus(const ClientResult<AlertStatus>& status);

    ClusterSource& m_source;
    AlertStatus m_status;
    QLineEdit* m_webhook = nullptr;
    QComboBox* m_format = nullptr;
    QLineEdit* m_name = nullptr;
    QLineEdit* m_heartbeat = nullptr;
    QLabel* m_silenceWords = nullptr;
    QComboBox* m_silenceTime = nullptr;
    QPushButton* m_silence = nullptr;
    QLabel* m_outcome = nullptr;
    QPushButton* m_test = nullptr;
    QPushButton* m_save = nullptr;
    bool m_isCalling = false;
    AlertClient m_alerts;
    QObject m_calls; // their context; destroyed before the client
};

} // namespace ringmaster
