// SPDX-License-Identifier: GPL-3.0-or-later
// The picture of the cluster at the current event of a recording, with the playback's key on the ring. If the
// event is a message, it travels.
#pragma once

#include "ui/replay/playback.h"
#include "ui/widgets/scene/scene_view.h"

namespace ringmaster {

class ReplayPicture : public SceneView {
    Q_OBJECT
public:
    // playback and theme: must outlive the widget.
    ReplayPicture(const Playback& playback, const Theme& theme, QWidget* parent = nullptr);

    // The preference list of the playback's key; empty if there is no key, or its slot is unknown.
    QStringList primaries() const;

private:
    void showCurrent();
    void setRing(const recording::Ring* ring);
    ClusterScene sceneNow() const;

    const Playback& m_playback;
    const recording::Ring* m_ring = nullptr; // the one in m_wholeRing
    RingPicture m_wholeRing;                 // with all nodes up
};

} // namespace ringmaster
