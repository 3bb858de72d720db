// SPDX-License-Identifier: GPL-3.0-or-later
// A field for a value, which shows two lines and scrolls. Return submits the form, Shift+Return
// starts a new line.
#pragma once

#include "nodecore/base/result.h"

#include <QPlainTextEdit>

namespace ringmaster {

class ValueEdit : public QPlainTextEdit {
    Q_OBJECT
public:
    struct Content {
        QByteArray bytes;
        QString label; // shown instead of bytes that cannot be edited here; empty for a text
        QString path;  // of the file that the bytes come from
    };

    explicit ValueEdit(QWidget* parent = nullptr);
    // Returns the bytes that it holds, or exactly what was typed; toPlainText() would replace no-break spaces
    // by spaces.
    QByteArray bytes() const;
    // Takes the file's bytes as the value. The field shows the file's name and is read-only until clear().
    [[nodiscard]] Result<void> loadFile(const QString& path);
    // Shows a short text as it is. Holds any other value like a file, so that none of its bytes changes.
    void setBytes(const QByteArray& value);
    bool holdsBytes() const { return !m_held.label.isEmpty(); }
    Content content() const { return holdsBytes() ? m_held : Content{bytes(), {}, {}}; }
    void setContent(const Content& content);

Q_SIGNALS:
    void submitted();

protected:
    void focusInEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    Content m_held;
};

} // namespace ringmaster
