// SPDX-License-Identifier: GPL-3.0-or-later
// The question before the window closes: whether its nodes stop, and whether faults are healed. It also names
// input that would be lost.
#pragma once

#include <QDialog>

class QCheckBox;

namespace ringmaster {

struct LooseEnds {
    QStringList runningNodes = {}; // that the window can stop
    QStringList faults = {};       // a line for each
    QStringList drafts = {};       // see DraftGuard::namesWithoutSave()

    bool isEmpty() const { return runningNodes.isEmpty() && faults.isEmpty() && drafts.isEmpty(); }
};

// What becomes of the cluster when the window closes.
enum class Leaving { AsItIs, Healed, Stopped };

class LeavePrompt : public QDialog {
    Q_OBJECT
public:
    // Open it with open(), never with exec().
    LeavePrompt(const LooseEnds& ends, QWidget* parent);

Q_SIGNALS:
    void chosen(ringmaster::Leaving leaving);

private:
    void addText(const QString& text, const QString& role);
    QLayout* buildButtons(const LooseEnds& ends);
    void choose(Leaving leaving);

    QCheckBox* m_heal = nullptr; // null without faults
};

} // namespace ringmaster
