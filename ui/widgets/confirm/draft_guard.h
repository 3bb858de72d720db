// SPDX-License-Identifier: GPL-3.0-or-later
// Asks before a draft is dropped. A draft is data that a person has typed, and that is stored nowhere yet.
//
// Each editor makes one guard as its child. The window then asks about the draft before it closes, and Ctrl+S
// saves the draft wherever the focus is. The editor calls mayDrop() before it replaces the draft itself:
//
//     m_guard = new DraftGuard({.unsaved = [this] { return isEdited() ? tr("your script") : QString(); }},
//     this); m_guard->whenDropped([this, path] { load(path); });
#pragma once

#include <QObject>
#include <QPointer>
#include <QStringList>

#include <functional>

class QDialog;
class QWidget;

namespace ringmaster {

class DraftGuard : public QObject {
    Q_OBJECT
public:
    using Proceed = std::function<void()>;
    struct Draft {
        // Names the draft so that it fits "Discard …?", for example "your merge of cart". The name is safe to
        // display. Returns an empty text while there is no draft.
        std::function<QString()> unsaved;
        // Optional. Stores the draft, and calls its argument only after a success.
        std::function<void(const Proceed&)> save = {};
        // Optional. Returns false while the draft is invalid.
        std::function<bool()> canSave = {};
        // Optional. Called when the user has chosen Discard.
        std::function<void()> discarded = {};
    };

    DraftGuard(Draft draft, QWidget* editor);

    // Returns true if there is no draft. Otherwise asks, and calls `proceed` after Save or Discard. The guard
    // drops nothing itself: `proceed` replaces the draft.
    bool mayDrop(const Proceed& proceed);
    // The same, but also calls `proceed` if there is no draft.
    void whenDropped(const Proceed& proceed);

    // Before the window closes: mayDrop() for each of its editors that can save, one after the other.
    static bool askToSave(const QWidget& window, const Proceed& proceed);
    // Names the drafts of the other editors, for the one question with which the window closes.
    static QStringList namesWithoutSave(const QWidget& window);
    // Saves the draft of a visible editor. Returns false if no such editor has a draft and a way to save it.
    static bool saveVisible(const QWidget& window);

private:
    static bool mayDropEach(QList<QPointer<DraftGuard>> guards, const Proceed& proceed);

    Draft m_draft;
    QWidget* m_editor;
    QPointer<QDialog> m_question;
};

} // namespace ringmaster
