// SPDX-License-Identifier: GPL-3.0-or-later
// A button that starts a request. During the request it shows an animation, and a click cancels the request.
//
// It becomes "Cancel" only after a moment, so that it does not flicker for a quick request, and the second
// click of a double click does not cancel the request.
#pragma once

#include "ui/theme/theme.h"

#include <QPushButton>
#include <QTimer>

namespace ringmaster {

class RequestButton : public QPushButton {
    Q_OBJECT
public:
    // kind: see the style sheet. theme: must outlive the button.
    RequestButton(const QString& text, const QString& kind, const Theme& theme, QWidget* parent = nullptr);

    void setBusy(bool busy);
    bool isBusy() const { return m_busy; }

Q_SIGNALS:
    void asked();
    void cancelAsked();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void onClicked();
    void showCancel();

    const Theme& m_theme;
    QString m_text;
    QString m_kind;
    QTimer m_patience;
    QTimer m_motion;
    bool m_busy = false;
    bool m_cancels = false;
    int m_step = 0;
};

} // namespace ringmaster
