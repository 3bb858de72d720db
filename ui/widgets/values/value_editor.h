// SPDX-License-Identifier: GPL-3.0-or-later
// Edits the bytes of one value as text, JSON or hex, or takes them from a file. A picture is shown as
// a picture until the user asks for its bytes.
#pragma once

#include "ui/widgets/values/editable_text.h"

#include <QTimer>
#include <QWidget>

class QActionGroup;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace ringmaster {

class FindBar;
class JsonHighlighter;
class PictureView;
class Theme;

class ValueEditor : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the editor.
    explicit ValueEditor(const Theme& theme, QWidget* parent = nullptr);

    void setValue(const QByteArray& value);
    // Returns Malformed while the text is not valid in its form.
    const Result<QByteArray>& value() const;
    TypedValue typed() const { return {m_editable, typedText(), value()}; }
    void restore(const TypedValue& typed);
    // Emits an edited() that waits for a pause in the typing.
    void finishTyping();
    // The heading, and the object name of the text.
    void setNames(const QString& heading, const QString& objectName);
    // Shown while the text is empty.
    void setHint(const QString& hint);
    void setReadOnly(bool isReadOnly);
    // Shown beside the heading, for example "edited".
    void setRemark(const QString& remark);
    void loadFile(const QString& path);

Q_SIGNALS:
    // The user has changed the value. For a large one, this comes when the typing pauses.
    void edited();
    void said(const QString& message);

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void buildMenu();
    void layOut();
    void load(const QByteArray& value, const std::optional<EditableText>& editable);
    void showPicture(bool isWanted);
    void findText();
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
    QString m_hint;
    QString m_givenText;
    QStringView m_unloaded; // the end of m_givenText, which the document does not have yet
    QTimer m_nextLoad;
    QTimer m_typingPause;
    QPlainTextEdit* m_text;
    JsonHighlighter* m_highlighter;
    PictureView* m_picture;
    FindBar* m_find;
    QLabel* m_heading;
    QLabel* m_remark;
    QPushButton* m_menu;
    QActionGroup* m_forms;
    QAction* m_asPicture = nullptr;
    QAction* m_loadFile = nullptr;
};

} // namespace ringmaster
