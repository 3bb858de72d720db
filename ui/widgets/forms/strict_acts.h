// SPDX-License-Identifier: GPL-3.0-or-later
// The row that the Write form has for a strict key: the condition "Only if absent", and "Increment".
//
// An increment with an unknown outcome stays open for its key. The button then repeats it under the same id,
// so it counts once, until the cluster confirms it or the user starts anew.
#pragma once

#include "ui/session/key_value_port.h"
#include "ui/widgets/command/command_link.h"

#include <QHash>
#include <QPointer>
#include <QWidget>

class QCheckBox;
class QLineEdit;

namespace ringmaster {

class KeyWriter;

struct IncrementOrder {
    Key key;
    qint64 by = 1;
    std::chrono::seconds ttl{0}; // applies if the increment creates the key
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
    // Without a key the row is hidden. refusal: empty if the user may write the key.
    void setKey(const std::optional<Key>& key, const QString& refusal);
    // Returns the key's open order, or a new one with this TTL; nothing if the step is no whole number.
    std::optional<IncrementOrder> order(std::chrono::seconds ttl) const;

    // order: from order().
    // REQUIRES: the call is deleted before this widget.
    [[nodiscard]] PendingCall increment(KeyWriter& writer, NodeClient& client, const IncrementOrder& order,
                                        ClientCallback<ClientValue> done);

Q_SIGNALS:
    void conditionChanged();
    void incrementAsked();

private:
    struct OpenOrder {
        IncrementOrder order;
        QByteArray idempotencyId;
    };

    const OpenOrder* openOrder() const; // of the shown key; may be null
    void startAnew();
    void showState();

    QCheckBox* m_ifAbsent;
    QPushButton* m_increment;
    QLineEdit* m_step;
    QPushButton* m_startAnew;
    std::optional<Key> m_key;
    QString m_refusal;
    QHash<QByteArray, OpenOrder> m_open; // by key
    QPointer<QObject> m_firstAttempt;    // while it waits, there is nothing to repeat
};

} // namespace ringmaster
