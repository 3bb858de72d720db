// SPDX-License-Identifier: GPL-3.0-or-later
// What the clients of the traffic have got: four figures, and a strip of the last minute with its faults. The
// card appears with the traffic, and stays after its end until it is closed.
#pragma once

#include "ui/flows/samples/traffic.h"
#include "ui/pages/page.h"

#include <QFrame>

class QLabel;
class QPushButton;

namespace ringmaster {

class ElidedLabel;

struct LostWords {
    QString figure; // never "0" while a write is missing, or before one has been read back
    QString caption;
};
LostWords lostWords(const WriteCounts& writes);

class ScoreStrip : public QWidget {
    Q_OBJECT
    Q_CLASSINFO("accessibleRole", "Chart")
public:
    // theme: must outlive the strip.
    ScoreStrip(const Theme& theme, QWidget* parent);
    void setSeconds(const QList<TrafficScore::Second>& seconds);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Theme& m_theme;
    QList<TrafficScore::Second> m_seconds;
};

class ScoreCard : public QFrame {
    Q_OBJECT
public:
    // context and traffic: must outlive the card. Its actions() open the list of failed requests.
    ScoreCard(const PageContext& context, const Traffic& traffic, QWidget* parent);

    const Traffic& traffic() const { return m_traffic; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QLabel* addFigure(const char* name, QWidget* caption, int stretch);
    void showScore();
    void showFailures();

    const PageContext& m_context;
    const Traffic& m_traffic;
    ElidedLabel* m_lostCaption;
    QPushButton* m_failures;
    ScoreStrip* m_strip;
    QPushButton* m_close;
    QLabel* m_acknowledged = nullptr;
    QLabel* m_lost = nullptr;
    QLabel* m_failed = nullptr;
    QLabel* m_wait = nullptr;
};

} // namespace ringmaster
