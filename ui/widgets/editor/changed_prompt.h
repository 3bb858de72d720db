// SPDX-License-Identifier: GPL-3.0-or-later
// Shown when a key has changed while it was edited: the ancestor, theirs and yours, and a merge of the two.
// It writes nothing; the choice goes back into the editor.
#pragma once

#include "nodecore/client/node_client.h"

#include <QDialog>

namespace ringmaster {

class Theme;

struct EditMerge {
    std::optional<QByteArray> value; // nothing: the values are no text, or the key is deleted
    int clashes = 0;                 // places that both have changed
};
// Keeps the formatting where the lines can be merged, and merges JSON by its members otherwise.
EditMerge mergeEdit(const QByteArray& ancestor, const QList<ClientSibling>& theirs, const QByteArray& yours);

class ChangedPrompt : public QDialog {
    Q_OBJECT
public:
    struct Versions {
        QString key; // safe to display
        QByteArray ancestor;
        QList<ClientSibling> theirs;
        QByteArray yours;
    };
    // Call open(); the prompt deletes itself.
    ChangedPrompt(const Versions& versions, const Theme& theme, QWidget* parent);

Q_SIGNALS:
    void chosen(const QByteArray& value);
    void theirsChosen();
};

} // namespace ringmaster
