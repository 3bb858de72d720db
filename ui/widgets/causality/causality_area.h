// SPDX-License-Identifier: GPL-3.0-or-later
// Scrolls a causal graph where it has more versions than fit. Begins with the latest ones, and keeps
// the chosen one in sight.
#pragma once

#include "ui/widgets/causality/causality_view.h"

#include <QScrollArea>
#include <QScrollBar>

namespace ringmaster {

class CausalityArea : public QScrollArea {
    Q_OBJECT
public:
    // Takes ownership of the view. Call updateGeometry() after its graph has changed.
    explicit CausalityArea(CausalityView* view, QWidget* parent = nullptr)
        : QScrollArea(parent)
    {
        setWidget(view);
        setWidgetResizable(true);
        setFrameShape(QFrame::NoFrame);
        setFocusPolicy(Qt::NoFocus); // the view takes the keys
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
        connect(horizontalScrollBar(), &QScrollBar::rangeChanged, this,
                [this](int, int latest) { horizontalScrollBar()->setValue(latest); });
        connect(view, &CausalityView::chosenAt, this,
                [this](QPoint at) { ensureVisible(at.x(), at.y(), 90, 32); });
    }

    QSize sizeHint() const override
    {
        constexpr int mostHeight = 3 * static_cast<int>(CausalGeometry::rowHeight);
        return {widget()->sizeHint().width(), std::min(widget()->sizeHint().height(), mostHeight) +
                                                  horizontalScrollBar()->sizeHint().height()};
    }
    QSize minimumSizeHint() const override { return {120, sizeHint().height()}; }
};

} // namespace ringmaster
