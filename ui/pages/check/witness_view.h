// SPDX-License-Identifier: GPL-3.0-or-later
// Draws the operations that show a violation: a lane for each client, a bar for each step, and an arrow from
// an answer to the write that carried its context.
#pragma once

#include "ui/pages/check/witness_geometry.h"
#include "ui/session/node_hues.h"
#include "ui/theme/theme.h"

#include <QWidget>

namespace ringmaster {

class WitnessView : public QWidget {
    Q_OBJECT
    Q_CLASSINFO("accessibleRole", "Chart")
public:
    // theme must outlive the view.
    explicit WitnessView(const Theme& theme, QWidget* parent = nullptr);

    void setWitness(const check::Witness& witness, const NodeHues& hues);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QRectF barBox(size_t step) const;
    static QString barWords(const check::Step& step);
    void paintLanes(QPainter& painter) const;
    void paintArrow(QPainter& painter, const QRectF& from, const QRectF& to) const;
    void paintStep(QPainter& painter, size_t index) const;

    const Theme& m_theme;
    check::Witness m_witness;
    WitnessGeometry m_geometry;
    NodeHues m_hues;
};

} // namespace ringmaster
