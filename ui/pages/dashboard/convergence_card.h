// SPDX-License-Identifier: GPL-3.0-or-later
// Says whether all replicas are equal, since when, and why not; with a strip of the last hour.
#pragma once

#include "ui/pages/dashboard/convergence.h"
#include "ui/theme/theme.h"
#include "ui/widgets/cards/titled_card.h"

class QLabel;
class QPushButton;

namespace ringmaster {

class HealthSign;

// The last hour from left to right. A time in which replicas differed is a high bar, an equal time a low one,
// and an unknown one a line.
class ConvergenceStrip : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the strip.
    ConvergenceStrip(const Theme& theme, QWidget* parent);
    void showLog(const ConvergenceLog& log, qint64 nowMs);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Theme& m_theme;
    std::deque<ConvergenceLog::Stretch> m_stretches;
    qint64 m_nowMs = 0;
};

class ConvergenceCard : public TitledCard {
    Q_OBJECT
public:
    // theme must outlive the card.
    ConvergenceCard(const Theme& theme, QWidget* parent);
    void showState(const Convergence& now, const ConvergenceLog& log, qint64 nowMs);

Q_SIGNALS:
    void replicasAsked(const QString& subject); // for the page Replicas

private:
    void addLinks();

    HealthSign* m_sign;
    QLabel* m_headline;
    QLabel* m_since;
    QLabel* m_reasons;
    QLabel* m_hour;
    ConvergenceStrip* m_strip;
    QPushButton* m_trees;
    QPushButton* m_tombstones;
    QStringList m_pair; // see Convergence::pair
};

} // namespace ringmaster
