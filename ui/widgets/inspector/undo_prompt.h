// SPDX-License-Identifier: GPL-3.0-or-later
// The history of a key, and causal undo: shows the present value beside an earlier one, and writes the
// earlier one as a new version. The write replaces only what the prompt shows; if the key changes meanwhile,
// nothing is written, and the prompt shows the new state.
#pragma once

#include "nodecore/client/undo.h"
#include "ui/session/session.h"
#include "ui/theme/theme.h"

#include <QDialog>

class QLabel;
class QPushButton;

namespace ringmaster {

class ClockDelegate;
class ClockTable;
class DiffView;
class TextTable;

class UndoPrompt : public QDialog {
    Q_OBJECT
public:
    // Call open(); the prompt deletes itself, and is accepted after its write.
    // session and theme must outlive it.
    UndoPrompt(Key key, Session& session, const Theme& theme, QWidget* parent);

private:
    QLayout* buildButtons();
    void read();
    void askHistories(const ClientValue& present);
    void showPast();
    void showVersions();
    void showDifference();
    void showChoice();
    std::optional<ClientVersion> chosenVersion() const;
    void write();
    void showProblem(const QString& problem);

    const Key m_key;
    Session& m_session;
    std::optional<KeyPast> m_past; // nothing while the key is being read or written
    QStringList m_silent;          // replicas whose history is missing

    QLabel* m_state;
    QLabel* m_problem;
    ClockTable* m_presentClocks;
    QPushButton* m_details;
    ClockDelegate* m_clockColumn;
    TextTable* m_versions;
    DiffView* m_difference;
    QPushButton* m_write = nullptr;
};

} // namespace ringmaster
