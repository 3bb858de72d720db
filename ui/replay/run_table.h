// SPDX-License-Identifier: GPL-3.0-or-later
// The steps of a run as rows of text. The current row is the playback's step, in both directions.
#pragma once

#include "ui/replay/playback.h"
#include "ui/theme/theme.h"

#include <QTableView>

namespace ringmaster {

// A table with one column, because a QListView lays out all its rows whenever the filter changes.
class RunTable : public QTableView {
    Q_OBJECT
public:
    // playback and theme: must outlive the widget.
    RunTable(Playback& playback, const Theme& theme, QWidget* parent = nullptr);

protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void follow();

    Playback& m_playback;
};

} // namespace ringmaster
