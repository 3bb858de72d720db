// SPDX-License-Identifier: GPL-3.0-or-later
// Shows and edits the session's selected key: its value, its expiry and its copies. A save replaces only the
// version that was opened; if the key has changed since, the editor offers a merge. GUI thread.
//
// Unsaved changes are never dropped without a question. If another key is selected meanwhile, the editor
// selects its own key again and asks.
#pragma once

#include "nodecore/base/key.h"

#include <QWidget>

#include <functional>

namespace ringmaster {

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
    void createKey(const QByteArray& prefix);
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
};

} // namespace ringmaster
