// SPDX-License-Identifier: GPL-3.0-or-later
// The scrollable content of an inspector's pane, so that nothing is covered in a low window.
#pragma once

#include <QScrollArea>

namespace ringmaster {

class ScrollBody : public QScrollArea {
    Q_OBJECT
public:
    // Takes ownership of the content.
    explicit ScrollBody(QWidget* content, QWidget* parent = nullptr)
        : QScrollArea(parent)
    {
        setAccessibleName(tr("Details"));
        setWidget(content);
        setWidgetResizable(true);
        setFrameShape(QFrame::NoFrame);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    }
};

} // namespace ringmaster
