// SPDX-License-Identifier: GPL-3.0-or-later
// The Live page: the picture of the cluster with its buttons, and the time below it.
#pragma once

#include "ui/flows/changes/node_addition.h"
#include "ui/pages/live/key_density.h"
#include "ui/pages/live/live_acts.h"
#include "ui/pages/live/live_feed.h"
#include "ui/pages/page.h"

#include <QPointer>

class QPushButton;

namespace ringmaster {

class SceneView;
class ScoreCard;
class TimeBar;

PageSpec livePage();

class LivePage : public Page {
    Q_OBJECT
public:
    LivePage(const PageContext& context, QWidget* parent);
    ~LivePage() override;

    QWidget* tools() override { return m_tools; }
    // The subject ":failover" plays the tour without waiting, ":present" presents the cluster, and ":add"
    // adds a node.
    void showSubject(const QString& subject) override;
    bool mayClose(const std::function<void()>& proceed) override;
    // See LiveActs::end().
    void endActs(const LiveActs::Ended& done) { m_acts.end(done); }

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void connectPicture();
    void buildTools();
    void buildAddNode();
    void present();
    void savePicture();
    void buildFirstMinute();
    void showSelection();
    void showActs();
    void placeOverlays();

    const PageContext m_context;
    Session& m_session;
    SceneView* m_view;
    TimeBar* m_time;
    QWidget* m_tools;
    QWidget* m_firstMinute;
    QWidget* m_zoom;
    QPushButton* m_traffic = nullptr;
    QPushButton* m_add = nullptr;
    QAction* m_addNow = nullptr;
    LiveFeed m_feed;
    LiveActs m_acts;
    NodeAddition m_addition;
    KeyDensity m_density;
    ScoreCard* m_score;
    QPointer<QWidget> m_presentation;
};

} // namespace ringmaster
