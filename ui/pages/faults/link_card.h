// SPDX-License-Identifier: GPL-3.0-or-later
// Shows what happens on the selected link, and changes it: cut one way or both, delay, loss.
#pragma once

#include "ui/session/faults/fault_board.h"

#include <QFrame>

class QButtonGroup;
class QLabel;
class QLineEdit;
class QPushButton;

namespace ringmaster {

// The selected link, in both directions.
struct ChosenLink {
    QString from; // empty: no link is selected
    QString to;
    LinkTrouble there; // of messages from `from` to `to`
    LinkTrouble back;
    QString error = {}; // the last one of the link, for people; may be empty
    friend bool operator==(const ChosenLink&, const ChosenLink&) = default;
};

// Returns for example "Cut one way. n5 hears nothing from n2; n2 still hears n5."
QString linkStory(const ChosenLink& link);

class LinkCard : public QFrame {
    Q_OBJECT
public:
    explicit LinkCard(QWidget* parent);

    // Keeps what the user is typing.
    void setLink(const ChosenLink& link);
    const ChosenLink& link() const { return m_link; }

Q_SIGNALS:
    // The user wants both directions to be like this.
    void changeAsked(const ringmaster::ChosenLink& wanted);

private:
    enum Cut { NotCut, OneWay, BothWays };

    QLayout* buildCuts();
    QLayout* buildNumbers();
    QLineEdit* makeNumber(const QString& name, const QString& label, int most);
    void show(bool isOtherLink);
    void askFor(LinkTrouble there, LinkTrouble back);
    void askForNumbers();

    ChosenLink m_link;
    QLabel* m_ends;
    QLabel* m_story;
    QLabel* m_error;
    QButtonGroup* m_cut;
    QLineEdit* m_delay;
    QLineEdit* m_loss;
    QPushButton* m_heal;
};

} // namespace ringmaster
