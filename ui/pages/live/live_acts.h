// SPDX-License-Identifier: GPL-3.0-or-later
// What a person can try from the live page: split and heal, sample data, traffic, and the tour. Each is an
// action that is enabled while it is possible. GUI thread.
#pragma once

#include "ui/flows/samples/sample_data.h"
#include "ui/flows/samples/traffic.h"
#include "ui/pages/live/failover_tour.h"
#include "ui/pages/live/key_in_split.h"
#include "ui/pages/page.h"

class QAction;
class QMenu;

namespace ringmaster {

class LiveActs : public QObject {
    Q_OBJECT
public:
    // Adds the actions to the page. context: must outlive this object.
    LiveActs(const PageContext& context, Page& page);

    QAction* splitAction() const { return m_split; }
    QAction* sampleAction() const { return m_addSamples; }
    QAction* trafficAction() const { return m_toggleTraffic; }
    QAction* tourAction() const { return m_showTour; }
    // The rates of the traffic.
    QMenu* makeTrafficMenu(QWidget* parent);
    const Traffic& traffic() const { return m_traffic; }
    int trafficRate() const { return m_traffic.rate(); }

    // The thing to try next in the present state of the cluster; empty if there is none.
    QString offer() const { return m_offer->isEnabled() ? m_offer->text() : QString(); }
    void takeOffer() { m_offer->trigger(); }
    FailoverTour& tour() { return m_tour; }
    QString narration() const { return m_tour.narration(); }
    // The cluster has no keys, is whole, and is not marked as production.
    bool isFirstMinute() const;

    void cut(const QStringList& side);
    bool isIdle() const { return m_traffic.isIdle() && !m_tour.isRunning(); }
    // Ends the traffic and the tour, and calls done from the event loop with what the tour could not clean
    // up.
    using Ended = std::function<void(const QString& leftovers)>;
    void end(const Ended& done);

Q_SIGNALS:
    void changed();
    void tourEnded(const QString& sentence);

private:
    struct Offer {
        QString text;
        std::function<void()> take;
    };

    QAction* addAct(const QString& name, const QString& text, const QString& keys,
                    const std::function<void()>& run);
    QStringList runningNodes() const;
    Offer nextOffer();
    Offer offerWriteOn(int side);
    void follow();
    void setTraffic(int perSecond);
    // Runs `act` at once, or after a question if the cluster is marked as production.
    void confirm(const QString& what, const QString& consequence, const std::function<void()>& act);

    const PageContext& m_context;
    Session& m_session;
    Page& m_page;
    SampleData m_samples;
    Traffic m_traffic;
    FailoverTour m_tour;
    SplitGuide m_guide;
    QString m_guidedThrough; // the node that an offer has chosen for the forms, until the split ends
    QString m_leftovers;     // of the tour
    Ended m_ended;
    QAction* m_split;
    QAction* m_heal;
    QAction* m_addSamples;
    QAction* m_toggleTraffic;
    QAction* m_showTour;
    QAction* m_offer;
};

} // namespace ringmaster
