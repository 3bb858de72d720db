// SPDX-License-Identifier: GPL-3.0-or-later
// Draws a CausalGraph, and the merge that a person is about to write. A click, or Left and Right, chooses a
// version.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/causality/causal_geometry.h"

#include <QWidget>

namespace ringmaster {

class CausalityView : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the view.
    explicit CausalityView(const Theme& theme, QWidget* parent = nullptr);

    // withMerge: a vertex that has read all siblings stands at the end, dashed.
    void setGraph(const CausalGraph& graph, bool withMerge);
    const CausalGraph& graph() const { return m_graph; }
    void choose(const QString& dot); // empty: none
    QString chosen() const { return m_chosen; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override; // no words touch

Q_SIGNALS:
    void versionAsked(const QString& dot);
    void chosenAt(const QPoint& at); // where the chosen version is

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    CausalGeometry geometryNow() const { return {m_graph, size(), m_withMerge}; }
    void paintEdges(QPainter& painter, const CausalGeometry& geometry) const;
    void paintVertex(QPainter& painter, QPointF at, const CausalVertex& vertex) const;
    void paintMerge(QPainter& painter, const CausalGeometry& geometry) const;
    void paintWords(QPainter& painter, QPointF at, const QString& name, const QString& about) const;

    const Theme& m_theme;
    CausalGraph m_graph;
    bool m_withMerge = false;
    QString m_chosen;
};

} // namespace ringmaster
