// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog of one job: its fields, then its plan, then the button that starts it. It deletes itself.
#pragma once

#include "nodecore/admin/servers/job_run.h"
#include "ui/theme/theme.h"

#include <QDialog>

#include <functional>

class QLabel;
class QLineEdit;
class QPushButton;

namespace ringmaster {

class FittedScroll;
class JobForm;
class JobKeeper;
class JobPlanView;

struct JobSetup {
    JobRequest request;
    // Of the cluster. Empty for Create and Adopt, which take the default folder of the cluster's name.
    QString folder = {};
    // Returns the way to the servers for a request. Empty for a local cluster.
    std::function<std::shared_ptr<ServerShell>(const JobRequest&)> shell = {};
    NodeSettings settings = {}; // that the nodes have now
    bool hasFields = true;      // false: the request is complete
    QString warning = {};       // stands below the explanation
    bool losesData = false;     // as the warning says; Return then does not start the job
    QString nameToType = {};    // before the job may start
    // Takes the job when it starts, and the dialog closes. Null: the job runs in the dialog.
    JobKeeper* keeper = nullptr;
};

class JobDialog : public QDialog {
    Q_OBJECT
public:
    // theme and setup.keeper: must outlive the dialog. Plans at once if no field needs an entry.
    JobDialog(JobSetup setup, const Theme& theme, QWidget* parent);
    ~JobDialog() override;

Q_SIGNALS:
    // The job has run in the dialog, and is done.
    void succeeded(const QString& folder, const ringmaster::JobRequest& request);

private:
    void buildLayout();
    QLayout* buildButtons();
    QString command() const;
    void proceed();
    void makePlan();
    void dropPlan();
    void follow();
    void showState();

    JobSetup m_setup;
    JobForm* m_form = nullptr; // null if the request is complete
    JobPlanView* m_plan;
    FittedScroll* m_middle = nullptr; // has the form and the plan
    QWidget* m_naming;
    QLineEdit* m_name;
    QPushButton* m_close = nullptr;
    QPushButton* m_proceed;
    std::unique_ptr<JobRun> m_run;
    bool m_hasStarted = false; // m_run
};

} // namespace ringmaster
