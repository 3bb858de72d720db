// SPDX-License-Identifier: GPL-3.0-or-later
// Shows and edits the session's selected key: its value, expiry, content type and copies. A save replaces
// only the version that was opened; if the key has changed since, the editor offers a merge. GUI thread.
//
// A counter, a set or a map is changed by updates instead, which are sent at once.
//
// Unsaved changes are never dropped without a question. If another key is selected meanwhile, the editor
// selects its own key again and asks.
#pragma once

#include "ui/session/key_value_port.h"
#include "ui/widgets/editor/edit_controls.h"
#include "ui/widgets/editor/key_draft.h"

#include <QElapsedTimer>
#include <QWidget>

#include <functional>

namespace ringmaster {

class DraftGuard;
class Session;
class Theme;

class KeyEditor : public QWidget {
    Q_OBJECT
public:
    // session and theme: must outlive the editor.
    KeyEditor(Session& session, const Theme& theme, QWidget* parent = nullptr);

    // Puts the cursor into the value, as soon as it is read.
    void edit();
    // Begins a key that does not exist yet, with this beginning of its name.
    void createKey(const QByteArray& prefix, std::optional<crdt::Type> kind = {});
    // With more than one, the editor shows their number instead of a key.
    void setChosenCount(qint64 count);
    // Returns true if nothing is unsaved. Otherwise asks, and calls proceed after Save or Discard.
    bool mayLeave(const std::function<void()>& proceed);

Q_SIGNALS:
    // The editor has created, changed or removed this key.
    void keyWritten(const ringmaster::Key& key);
    void deleteAsked(const ringmaster::Key& key); // the receiver asks the user, and deletes
    void mergeAsked(const ringmaster::Key& key);  // on the page Conflicts
    void ringAsked(const ringmaster::Key& key);   // on the page Live
    void formsAsked(const ringmaster::Key& key);  // the Write form
    void said(const QString& message);            // for the status line

protected:
    bool event(QEvent* event) override;
    bool focusNextPrevChild(bool isNext) override;
    void showEvent(QShowEvent* event) override;

private:
    void connectControls();
    void connectUpdates();
    void noteAnswer();
    void followSelection();
    void open(const std::optional<Key>& key, const std::optional<ClientValue>& value);
    void beginNaming(KeyDraft::Purpose purpose, const QString& name);
    void duplicate();
    void discard();
    void showValue(const QByteArray& value, const QString& type);
    void showType(const QString& type);
    void followValue();
    void takeFields();
    void showState();
    void showKind();
    void showActs();
    void showAnnouncement();
    void save(const std::function<void()>& then = {});
    void saveAll(const std::function<void()>& then); // also sends a typed member or field
    void takeOutcome(const KeyEdit& edit, const KeyEditOutcome& outcome);
    void send(const crdt::Update& update, const std::function<void()>& then = {});
    void takeUpdate(const UpdateOrder& order, const ClientResult<ClientValue>& result);
    void showProblem(const QString& problem);
    void offerMerge(const ClientValue& present);
    bool isUnsaved();
    bool holdsItem() const; // a member or a field was typed, and not sent
    bool holdsDraft() { return isUnsaved() || holdsItem(); }
    QString draftName();
    bool canSaveAll() const;
    QString whyNotSave() const;
    QString command() const;
    std::chrono::seconds timeLeft() const; // of the selected key; 0: it does not expire

    Session& m_session;
    const Theme& m_theme;
    EditControls m_controls;
    DraftGuard* m_guard;
    KeyDraft m_draft;
    QString m_problem;      // of the last save or update, until the next change
    QString m_followedType; // the latest suitingType(); a field that shows it follows the value
    qint64 m_chosen = 0;
    bool m_wantsFocus = false;
    std::optional<KeyEdit> m_unanswered; // the last save of this draft that may have been carried out
    PendingCall m_saving;
    std::function<void()> m_afterSave; // if it succeeds

    // The session's latest answer tells the time left when it was read, and is not read again while it holds.
    ClientValue m_answer;
    QElapsedTimer m_sinceAnswer;
};

} // namespace ringmaster
