// SPDX-License-Identifier: GPL-3.0-or-later
// Shows how a value differs from an earlier one: JSON by its fields and items, as the merge compares it, and
// anything else line by line. Bytes that are no text are compared as hex. Long runs of equal lines are left
// out.
#pragma once

#include <QPlainTextEdit>

#include <optional>

namespace ringmaster {

class Theme;

// Each line begins with "- ", "+ " or two blanks. A missing value is an absent key.
QStringList differenceOf(const std::optional<QByteArray>& before, const std::optional<QByteArray>& after);

class DiffView : public QPlainTextEdit {
    Q_OBJECT
public:
    // theme: must outlive the view.
    explicit DiffView(const Theme& theme, QWidget* parent = nullptr);

    void setValues(const std::optional<QByteArray>& before, const std::optional<QByteArray>& after);
};

} // namespace ringmaster
