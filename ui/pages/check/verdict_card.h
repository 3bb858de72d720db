// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the state of a check: the verdict, a count for each promise, and the witness of a violation.
#pragma once

#include "nodecore/lab/check/live_checker.h"
#include "ui/session/node_hues.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/theme.h"

#include <QFrame>

class QLabel;

namespace ringmaster {

class WitnessView;

class VerdictCard : public QFrame {
    Q_OBJECT
public:
    // theme must outlive the card.
    explicit VerdictCard(const Theme& theme, QWidget* parent = nullptr);

    // checker: null before the first run. next: what that run will check.
    void showRun(const check::LiveChecker* checker, const NodeHues& hues,
                 check::KeyKind next = check::KeyKind::Ordinary);

private:
    struct Tile {
        QFrame* frame = nullptr;
        QLabel* count = nullptr;
        QLabel* unit = nullptr;
    };

    QFrame* makeTile(check::Promise promise, const QString& name, const QString& unit);
    QWidget* makeWitnessPart();
    void showVerdict(Health health, const QString& headline, const QString& details);
    static QString progressWords(const check::LiveChecker& checker);
    void showWitness(const check::Witness& witness, const NodeHues& hues);
    void drawSign();

    const Theme& m_theme;
    Health m_health = Health::Unknown;
    QLabel* m_sign;
    QLabel* m_headline;
    QLabel* m_details;
    std::map<check::Promise, Tile> m_tiles;
    QWidget* m_witnessPart = nullptr;
    QLabel* m_objection = nullptr;
    WitnessView* m_timeline = nullptr;
    QLabel* m_steps = nullptr;
};

} // namespace ringmaster
