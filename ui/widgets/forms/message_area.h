// SPDX-License-Identifier: GPL-3.0-or-later
// The area below a form's button. It asks for the height of its content, and scrolls only if it gets less.
// It always keeps the room for one line, so that a result moves nothing.
#pragma once

#include <QScrollArea>

class QVBoxLayout;

namespace ringmaster {

class MessageArea : public QScrollArea {
public:
    explicit MessageArea(QWidget* parent);

    QVBoxLayout* lines() const { return m_lines; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    bool viewportEvent(QEvent* event) override;

private:
    QVBoxLayout* m_lines;
};

} // namespace ringmaster
