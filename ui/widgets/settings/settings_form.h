// SPDX-License-Identifier: GPL-3.0-or-later
// The options of ringnode as a form: a field for each, with its default and its help. The options that are
// set come first. Whether ringnode accepts a value, the caller checks.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "nodecore/protocol/node_option_specs.h"

#include <QWidget>

#include <functional>

class QLabel;

namespace ringmaster {

// Returns true for the name of an option that the user may set.
using OptionFilter = std::function<bool(const QString& name)>;

class SettingsForm : public QWidget {
    Q_OBJECT
public:
    SettingsForm(NodeSettings settings, const OptionFilter& isOffered, QWidget* parent);

    // Those that the user has not edited are as they were given, also if they are not offered.
    const NodeSettings& settings() const { return m_settings; }

Q_SIGNALS:
    void edited();

private:
    struct Row {
        QWidget* widget = nullptr;
        QString words; // that the search looks at
    };

    QWidget* makeRow(const OptionSpec& option);
    QWidget* makeSwitch(const OptionSpec& option);
    QWidget* makeChoice(const OptionSpec& option, const QStringList& choices);
    QWidget* makeLine(const OptionSpec& option);
    // An empty text gives the option its default.
    void set(const QString& name, const QString& text);
    void search(const QString& text);

    NodeSettings m_settings;
    QList<Row> m_rows;
    QLabel* m_nothing;
};

} // namespace ringmaster
