// SPDX-License-Identifier: GPL-3.0-or-later
// Edits the bytes of one value as text, JSON or hex, or takes them from a file.
#pragma once

#include "ui/widgets/values/editable_text.h"

#include <QTimer>
#include <QWidget>

class QActionGroup;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace ringmaster {

class JsonHighlighter;
class Theme;

class ValueEditor : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the editor.
    explicit ValueEditor(const Theme& theme, QWidget* parent = nullptr);

    void setValue(const QByteArray& value);
    // Returns Malformed while the text is not valid in its form.
    const Result<QByteArray>& value() const;
    void setReadOnly(bool isReadOnly);
    // Shown beside the heading, for example "edited".
    void setRemark(const QString& remark);
    void loadFile(const QString& path);

Q_SIGNALS:
    // The user has changed the value. For a large one, this comes when the typing pauses.
    void edited();
    void said(const QString& message);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void buildMenu();
    void load(const QByteArray& value, std::optional<EditableText> editable);
    void loadMore(qsizetype characters);
    void takeTyping();
    void switchTo(EditForm form);
    void showForm();
    void askForFile(bool isSaving);
    QString typedText() const;

    std::optional<EditableText> m_editable; // nothing: the value is too large to be shown
    mutable Result<QByteArray> m_value;
    mutable bool m_isValueOutdated = false;
    bool m_isLoading = false;
    bool m_isReadOnly = false;
    QStringView m_unloaded; // the end of m_editable's text, which the document does not have yet
    QTimer m_nextLoad;
    QTimer m_typingPause;
    QPlainTextEdit* m_text;
    JsonHighlighter* m_highlighter;
    QLabel* m_remark;
    QPushButton* m_menu;
    QActionGroup* m_forms;
    QAction* m_loadFile = nullptr;
};

} // namespace ringmaster
