// SPDX-License-Identifier: GPL-3.0-or-later
// The result of a request: a line in bold with its time, and some details below.
#pragma once

#include "nodecore/client/node_client.h"

#include <QTime>
#include <QWidget>

class QLabel;

namespace ringmaster {

class OutcomeView : public QWidget {
    Q_OBJECT
public:
    explicit OutcomeView(QWidget* parent = nullptr);

    // letter: W or R. key: what the result is about; displayed before it. Siblings make it a warning.
    void showDone(QChar letter, const ClientValue& value, const QString& key);
    void showFailed(const ClientError& error, const QString& key);
    void showNote(const QString& text); // neutral
    void clear();
    // Turns a result grey, because the cluster has changed since.
    void markEarlier();

    QString headline() const;
    QString details() const;

private:
    void say(const QString& role, const QString& headline, const QStringList& details);
    QLabel* m_headline;
    QLabel* m_time;
    QLabel* m_details;
    QTime m_at; // of the result; null for a note
};

} // namespace ringmaster
