// SPDX-License-Identifier: GPL-3.0-or-later
// Presents the open cluster. The first slide of whatever happens appears by itself; Space shows the others. A
// click on a node opens its menu.
#pragma once

#include "ui/flows/present/present_window.h"
#include "ui/pages/live/live_acts.h"
#include "ui/pages/live/live_slides.h"

namespace ringmaster {

class LivePresentation : public PresentWindow {
    Q_OBJECT
public:
    // context and acts: must outlive the window.
    LivePresentation(const PageContext& context, LiveActs& acts, QWidget* parent);

protected:
    void mousePressEvent(QMouseEvent* event) override;

private:
    // The act first shows the present, where it will take effect.
    QAction* addLiveAct(const QString& text, Qt::Key key, const std::function<void()>& act);
    bool hasConflict() const;
    void write();
    void splitOrHeal();
    void followTour();
    void followDeck();
    void showActs();

    const PageContext& m_context;
    LiveActs& m_acts;
    LiveSlides m_slides;
    SampleData m_samples;
    QAction* m_split;
    QAction* m_tour;
    QAction* m_write;
    QString m_narration;
    bool m_wasAtEnd = true;
    qsizetype m_index = 0; // of the slide that was shown then
};

} // namespace ringmaster
