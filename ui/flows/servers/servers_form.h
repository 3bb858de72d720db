// SPDX-License-Identifier: GPL-3.0-or-later
// The start screen's form that makes a cluster on servers, takes one over, or rebuilds one.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "nodecore/admin/servers/server_shell.h"
#include "ui/theme/theme.h"

#include <QFrame>

#include <atomic>
#include <memory>

namespace ringmaster {

class JobForm;

class ServersForm : public QFrame {
    Q_OBJECT
public:
    // theme: must outlive the form.
    ServersForm(const Theme& theme, QWidget* parent);

    // Opens the dialog that takes a cluster over. known: the first values of its fields.
    void takeOver(JobRequest known = {});

Q_SIGNALS:
    // The job is done. shell: has logged in to the servers; the form no longer uses it.
    void ready(const QString& folder, const ringmaster::JobRequest& request,
               const std::shared_ptr<ringmaster::ServerShell>& shell);

private:
    void create();
    void openJob(const JobRequest& request);
    std::shared_ptr<ServerShell> shellFor(const JobRequest& request);

    const Theme& m_theme;
    JobForm* m_fields;
    std::shared_ptr<ServerShell> m_shell;            // serves all attempts, so that nothing is asked twice
    QString m_sshConfig;                             // of m_shell
    std::shared_ptr<std::atomic_bool> m_hasDeclined; // a question of m_shell
};

} // namespace ringmaster
