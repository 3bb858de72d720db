// SPDX-License-Identifier: GPL-3.0-or-later
// The right column of a replay: the ring, and the rows of state_rows.h.
#pragma once

#include "ui/replay/playback.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QStandardItemModel;

namespace ringmaster {

class ReplayPicture;

class StatePanel : public QWidget {
    Q_OBJECT
public:
    // playback and theme: must outlive the widget.
    StatePanel(const Playback& playback, const Theme& theme, QWidget* parent = nullptr);

private:
    void follow();

    const Playback& m_playback;
    ReplayPicture* m_ring;
    QStandardItemModel* m_rows;
};

} // namespace ringmaster
