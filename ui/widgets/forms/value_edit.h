// SPDX-License-Identifier: GPL-3.0-or-later
// A field for a value, which shows two lines and scrolls. Return submits the form, Shift+Return
// starts a new line.
#pragma once

#include "nodecore/base/result.h"

#include <QPlainTextEdit>

#include <optional>

namespace ringmaster {

class ValueEdit : public QPlainTextEdit {
    Q_OBJECT
public:
    explicit ValueEdit(QWidget* parent = nullptr);
    // Returns the file's bytes, or exactly what was typed; toPlainText() would replace no-break spaces by
    // spaces.
    QByteArray bytes() const;
    // Takes the file's bytes as the value. The field shows the file's name and is read-only until clear().
    [[nodiscard]] Result<void> loadFile(const QString& path);
    bool hasFile() const { return m_file.has_value(); }

Q_SIGNALS:
    void submitted();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    std::optional<QByteArray> m_file;
};

} // namespace ringmaster
