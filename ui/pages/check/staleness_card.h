// SPDX-License-Identifier: GPL-3.0-or-later
// The staleness dial: R, W and the time since the write; the predicted chance of a fresh read beside the
// measured one; and the latencies that the quorums cost.
#pragma once

#include "ui/pages/check/staleness_watch.h"
#include "ui/theme/theme.h"

#include <QFrame>

class QButtonGroup;
class QHBoxLayout;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace ringmaster {

class FreshnessChart;

class StalenessCard : public QFrame {
    Q_OBJECT
public:
    // The arguments must outlive the card.
    StalenessCard(const Theme& theme, const Session& session, StalenessWatch& watch,
                  QWidget* parent = nullptr);

    // The present position of the dial.
    check::ProbeSpec chosen() const;

Q_SIGNALS:
    void measureToggled();

private:
    struct QuorumRow {
        QString letter;
        QButtonGroup* choices = nullptr;
        QHBoxLayout* buttons = nullptr;
        QLabel* price = nullptr;
    };

    QVBoxLayout* makeDial();
    QVBoxLayout* makeFigures();
    QuorumRow addQuorumRow(const QString& letter, QVBoxLayout* to);
    void offerQuorums(const QuorumRow& row, int replicas);
    void followCluster();
    void predict();
    void showFigures();
    QString basisWords() const;

    const Session& m_session;
    StalenessWatch& m_watch;
    FreshnessChart* m_chart;
    QuorumRow m_read;
    QuorumRow m_write;
    QLabel* m_question = nullptr;
    QLabel* m_predicted = nullptr;
    QLabel* m_measured = nullptr;
    QLabel* m_basis = nullptr;
    QPushButton* m_measure = nullptr;
    QPushButton* m_forget = nullptr;
    bool m_isModelValid = false; // every member answers
    std::optional<staleness::Forecast> m_forecast;
};

} // namespace ringmaster
