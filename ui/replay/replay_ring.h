// SPDX-License-Identifier: GPL-3.0-or-later
// The ring at the current event, with the place and the replicas of the playback's key.
#pragma once

#include "ui/replay/playback.h"
#include "ui/widgets/ring/ring_painter.h"

#include <QWidget>

namespace ringmaster {

class ReplayRing : public QWidget {
    Q_OBJECT
public:
    // playback and theme: must outlive the widget.
    ReplayRing(const Playback& playback, const Theme& theme, QWidget* parent = nullptr);

    const RingPicture& picture() const { return m_picture; }
    // The preference list of the playback's key; empty if there is no key, or its slot is unknown.
    QStringList primaries() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void follow();
    void setRing(const recording::Ring* ring);

    const Playback& m_playback;
    RingPainter m_painter;
    const recording::Ring* m_ring = nullptr; // the one in m_picture
    RingPicture m_picture;
    RingMarks m_marks;
};

} // namespace ringmaster
