// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of one job, with its options folded away.
#pragma once

#include "ui/flows/servers/job_fields.h"
#include "ui/widgets/forms/form_grid.h"

#include <QWidget>

class QPushButton;

namespace ringmaster {

class JobForm : public QWidget {
    Q_OBJECT
public:
    // request: has the kind, and the first values of the fields. present: the nodes' settings.
    JobForm(JobRequest request, NodeSettings present, QWidget* parent);

    bool isEmpty() const { return m_inputs.isEmpty(); }
    std::expected<JobRequest, JobFieldError> request() const;
    // Like request(), but shows an error at its field, and moves the focus there.
    std::optional<JobRequest> checkedRequest();
    // The first that needs an entry, or else the first that is not folded away.
    void focusFirstField();

Q_SIGNALS:
    void edited();
    void returnPressed();

private:
    struct Input {
        QWidget* editor = nullptr;
        QWidget* row = nullptr; // as its grid knows it; null for a flag
        FormGrid* grid = nullptr;
    };

    void addField(JobField field, const QString& text, FormGrid& grid);
    QWidget* makeSettings();
    void takeEdit();

    JobRequest m_request;
    NodeSettings m_present;
    QWidget* m_main;
    QWidget* m_options;
    FormGrid m_mainGrid;
    FormGrid m_optionsGrid;
    QPushButton* m_fold;
    QMap<JobField, Input> m_inputs;
};

} // namespace ringmaster
