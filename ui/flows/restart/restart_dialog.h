// SPDX-License-Identifier: GPL-3.0-or-later
// Restarts all nodes one at a time, and shows the progress. The dialog does not block the window; closing it
// cancels the run.
#pragma once

#include "nodecore/admin/rolling/restart_run.h"
#include "ui/session/session.h"
#include "ui/theme/text_table.h"

#include <QDialog>

class QLabel;
class QPushButton;

namespace ringmaster {

class RestartDialog : public QDialog {
    Q_OBJECT
public:
    // Shows the dialog of `parent`, a new one if it has none. It deletes itself. session and theme must live
    // while the parent is shown.
    static void showFor(Session& session, const Theme& theme, QWidget* parent);

    void reject() override;

private:
    RestartDialog(Session& session, const Theme& theme, QWidget* parent);

    void buildLayout();
    void confirmAndStart();
    void start();
    void cancelOrClose();
    bool isRunning() const { return m_run && !m_run->state().isOver(); }
    void showState();
    TextCell progressOf(qsizetype node) const;

    Session& m_session;
    std::unique_ptr<RestartRun> m_run; // null before the first start
    TextTable* m_table;
    QLabel* m_status;
    QPushButton* m_cancel = nullptr;
    QPushButton* m_start;
};

} // namespace ringmaster
