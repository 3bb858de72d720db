// SPDX-License-Identifier: GPL-3.0-or-later
// The row that the Write form has for a strict key: the condition "Only if absent", and "Increment".
#pragma once

#include "ui/session/key_value_port.h"
#include "ui/widgets/command/command_link.h"

#include <QWidget>

class QCheckBox;
class QLineEdit;

namespace ringmaster {

struct IncrementOrder {
    Key key;
    qint64 by = 1;
    std::chrono::seconds ttl{0}; // applies if the increment creates the key
    friend bool operator==(const IncrementOrder&, const IncrementOrder&) = default;
};

// options: further options of "incr".
QString incrementCommand(const IncrementOrder& order, const QStringList& options, ClusterSource& source);

class StrictActs : public QWidget {
    Q_OBJECT
public:
    // command: that of the increment.
    StrictActs(CommandLink::Script command, QWidget* parent);

    bool isOnlyIfAbsent() const;
    void dropCondition();
    QLineEdit* stepField() const { return m_step; }
    std::optional<qint64> step() const;     // nothing: the field holds no whole number
    void setRefusal(const QString& reason); // empty: the user may write the key

    // An order that repeats one with an unknown outcome gets the same id, so it is counted once.
    // REQUIRES: the call is deleted before this widget.
    [[nodiscard]] PendingCall increment(NodeClient& client, const IncrementOrder& order,
                                        ClientCallback<ClientValue> done);

Q_SIGNALS:
    void conditionChanged();
    void incrementAsked();

private:
    QCheckBox* m_ifAbsent;
    QPushButton* m_increment;
    QLineEdit* m_step;
    std::optional<IncrementOrder> m_inDoubt; // may have been counted
    QByteArray m_idempotencyId;              // of that order
};

} // namespace ringmaster
