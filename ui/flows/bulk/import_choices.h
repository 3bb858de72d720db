// SPDX-License-Identifier: GPL-3.0-or-later
// The controls that overrule what an import detects in a file. Shows only those that apply to its format,
// and all but the key and the value only on demand.
#pragma once

#include "nodecore/admin/bulk/files/read_options.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;

namespace ringmaster {

class DetailsLink;

class ImportChoices : public QWidget {
    Q_OBJECT
public:
    ImportChoices(QString path, QWidget* parent);

    ReadOptions options() const;
    QStringList arguments() const; // the same for ringctl import
    void showFindings(const FileFindings& findings);

Q_SIGNALS:
    void changed();

private:
    using Items = QList<std::pair<QString, QString>>; // the label, and the value of ringctl's option
    QComboBox* addChoice(QFormLayout* form, const QString& label, const QString& name,
                         const Items& items = {});
    QCheckBox* addSwitch(QFormLayout* form, const QString& label, const QString& name);
    static void offer(QComboBox* box, const Items& items, const QString& detected = {});

    QString m_path;
    QFormLayout* m_file;
    QFormLayout* m_table;
    DetailsLink* m_more;
    QComboBox* m_format;
    QComboBox* m_encoding;
    QComboBox* m_separator;
    QComboBox* m_quotes;
    QComboBox* m_sheet;
    QComboBox* m_header;
    QComboBox* m_key;
    QComboBox* m_value;
    QComboBox* m_ttl;
    QComboBox* m_base64;
    QCheckBox* m_plain;
    QCheckBox* m_counters;
    QLineEdit* m_skipped;
};

} // namespace ringmaster
