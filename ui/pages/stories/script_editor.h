// SPDX-License-Identifier: GPL-3.0-or-later
// Edits one .ring script: opens it, checks it while the user types, and saves it. It asks before it drops
// changes that are not saved, and keeps them as a draft among the user's stories, which a crash leaves there.
// GUI thread.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/lab/scenario/script.h"

#include <QTimer>
#include <QWidget>

#include <functional>

class QLabel;

namespace ringmaster {

class DraftGuard;
class ElidedLabel;
class ScriptText;
class Theme;

class ScriptEditor : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the editor.
    ScriptEditor(const Theme& theme, QWidget* parent);

    // Each of these replaces the script, after a question if it has unsaved changes.
    void startNew();
    // name: of the file to offer when the script is saved.
    void start(const QString& name, const QString& text);
    void askAndOpen();
    void openFile(const QString& path);

    // Asks for a file if the script has none. Calls `saved` when the file is written.
    void save(const std::function<void()>& saved = {});
    void saveAs(const std::function<void()>& saved = {});
    bool hasUnsavedChanges() const;

    // Checks at once what would be checked when the typing pauses.
    void finishTyping();
    bool isValid() const { return m_isValid; }
    // The latest valid state of the text; without steps if there was none.
    const scenario::Script& script() const { return m_script; }
    const QString& name() const { return m_name; }
    static QString draftNameOf(const QString& script) { return tr("Draft of %1").arg(script); }
    bool hasFile(const QString& path) const { return path == m_path || path == m_draftPath; }

    // Marks the line at which a run has failed, until the text changes or the next run starts.
    void showFailure(int line, const QString& problem);
    // The text cannot be changed during a run, so that the run's lines stay true.
    void setRunning(bool isRunning);
    // Gives the keyboard to the text, at the syntax error if there is one.
    void focusText();

Q_SIGNALS:
    void replaced(); // by another script
    void edited();
    void written();
    void said(const QString& message);

private:
    void open(const QString& path);
    void load(const QString& name, const QString& text);
    void write(const QString& path, const std::function<void()>& saved);
    QString text() const;
    QString draftName() const;
    void keepDraft();
    bool ownsDraft() const;
    void dropDraft();
    void takeTyping();
    void check();
    void showState();
    void showVerdict(const QString& words, const QString& role);

    DraftGuard* m_guard;
    ElidedLabel* m_heading;
    QLabel* m_state;
    ScriptText* m_text;
    QLabel* m_verdict;
    QTimer m_typingPause;
    QString m_name;
    QString m_path;      // empty: the script has no file yet
    QString m_draftPath; // empty: none
    QByteArray m_draftBytes;
    QByteArray m_fileBytes; // as last read or written
    QString m_savedText;    // as last loaded or written
    QString m_checkedText;
    scenario::Script m_script;
    bool m_isValid = false;
};

} // namespace ringmaster
