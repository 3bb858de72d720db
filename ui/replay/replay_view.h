// SPDX-License-Identifier: GPL-3.0-or-later
// One run with everything that plays it: objection, filters, lanes, events, state and transport.
#pragma once

#include "ui/replay/playback.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QLabel;
class QLayout;
class QLineEdit;
class QPushButton;

namespace ringmaster {

class ElidedLabel;
class RunTable;

class ReplayView : public QWidget {
    Q_OBJECT
public:
    // playback and theme: must outlive the widget.
    ReplayView(Playback& playback, const Theme& theme, QWidget* parent = nullptr);

private:
    QLayout* makeMiddle();
    QLayout* makeFilters();
    QWidget* makeLanes();
    void addKeys();
    void setKey(const QString& key);
    void takeTypedKey();
    void showFilter();
    void showStep();

    Playback& m_playback;
    const Theme& m_theme;
    QLineEdit* m_key = nullptr;
    QPushButton* m_background = nullptr;
    ElidedLabel* m_count = nullptr;
    QLabel* m_sentence = nullptr;
    RunTable* m_steps = nullptr;
};

} // namespace ringmaster
