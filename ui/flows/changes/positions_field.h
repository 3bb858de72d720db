// SPDX-License-Identifier: GPL-3.0-or-later
// A field for the positions of a node's tokens, as for --token-positions of ringnode: 0 to 65535, or 0 to
// 9999 with the partitioner md5-mod-10000.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/ring/partitioner.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QLineEdit;

namespace ringmaster {

// Reads "100, 40000". Returns Malformed with a message for the field.
[[nodiscard]] Result<QList<int>> readPositions(const QString& text, Partitioner partitioner);
// Returns the positions of tokens that were placed by hand, or nothing if one of them has no such position.
// tokens: ascending.
QList<int> positionsOfTokens(const QList<Slot>& tokens, Partitioner partitioner);

class PositionsField : public QWidget {
    Q_OBJECT
public:
    explicit PositionsField(QWidget* parent = nullptr);

    // Shows where the node's tokens are now. Does not replace a text that the user is typing.
    void setTokens(const QString& node, const QList<Slot>& tokens, Partitioner partitioner);
    // Emits chosen() now for a text that was typed a moment ago.
    void finishTyping();

Q_SIGNALS:
    // Emitted a moment after the text was edited, if the text is valid. tokens: ascending.
    void chosen(const QString& node, const QList<Slot>& tokens);

private:
    void read();

    QString m_node;
    QList<Slot> m_tokens;
    Partitioner m_partitioner = Partitioner::Md5;
    QLabel* m_label;
    QLineEdit* m_text;
    QLabel* m_error;
    QTimer m_pause;
};

} // namespace ringmaster
