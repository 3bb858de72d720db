// SPDX-License-Identifier: GPL-3.0-or-later
// Shown when a key has changed while it was edited: merges theirs and yours. It writes nothing; the merge
// goes back into the editor.
#pragma once

#include "nodecore/client/node_client.h"

#include <QDialog>

class QLabel;

namespace ringmaster {

class DraftGuard;
class MergeView;
class Theme;

class ChangedPrompt : public QDialog {
    Q_OBJECT
public:
    struct Versions {
        QString key;                        // safe to display
        std::optional<QByteArray> ancestor; // nothing: the key did not exist
        QList<ClientSibling> theirs;        // empty: the key is deleted, or has expired
        QByteArray yours;
        QString yourType;
        bool isTypeEdited = false;
    };
    // Call open(); the prompt deletes itself.
    ChangedPrompt(const Versions& versions, const Theme& theme, QWidget* parent);

    void reject() override; // asks first if the merge was edited

Q_SIGNALS:
    void chosen(const QByteArray& value, const QString& contentType);
    void theirsChosen();

private:
    QLayout* makeFoot();
    QString contentType() const;
    void showProgress();
    void goOn();

    const Versions m_versions;
    MergeView* m_merge;
    QLabel* m_progress;
    DraftGuard* m_guard;
    QPushButton* m_goOn = nullptr;
};

} // namespace ringmaster
