// SPDX-License-Identifier: GPL-3.0-or-later
// The result of a request: one line with its time, and the reason of a failure. The link "Details" shows who
// has answered, and the rows.
#pragma once

#include "nodecore/client/node_client.h"

#include <QTime>
#include <QWidget>

class QLabel;

namespace ringmaster {

class DetailsLink;

class OutcomeView : public QWidget {
    Q_OBJECT
public:
    // Takes ownership of `rows`.
    OutcomeView(QWidget* rows, QWidget* parent);

    // verb: "Written". letter: W or R. key: displayed before the result; may be empty. Siblings make it a
    // warning.
    void showDone(const QString& verb, QChar letter, const ClientValue& value, const QString& key);
    void showFailed(const ClientError& error, const QString& key);
    void showNote(const QString& text); // neutral
    void clear();
    // Turns a result grey, because the cluster has changed since.
    void markEarlier();
    // Pinned rows are also shown while the details are folded.
    void setRowsPinned(bool arePinned);

    QString headline() const;
    QString reason() const;
    QString details() const;

private:
    void say(const QString& role, const QString& headline, const QStringList& details);
    void fold();

    QLabel* m_headline;
    QLabel* m_time;
    DetailsLink* m_link;
    QLabel* m_reason;
    QLabel* m_details;
    QWidget* m_rows;
    bool m_areRowsPinned = false;
    QTime m_at; // of the result; null for a note
};

} // namespace ringmaster
