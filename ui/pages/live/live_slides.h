// SPDX-License-Identifier: GPL-3.0-or-later
// Fills a deck with what happens on the open cluster: a slide for each message of the requests that the live
// picture draws whole, and one for each piece of news. The last slide always shows the cluster as it is now.
// GUI thread.
#pragma once

#include "ui/pages/live/live_feed.h"
#include "ui/widgets/slides/slide_deck.h"

namespace ringmaster {

class LiveSlides : public QObject {
    Q_OBJECT
public:
    // session and deck: must outlive this object.
    LiveSlides(Session& session, SlideDeck& deck);

    // Adds a slide of the present cluster with this caption.
    void tell(const RingLine& sentence);

private:
    Slide slideNow() const;
    void refresh();
    void takePlay(const ScenePlay& play);
    void takeRequest(const ScenePlay& play);
    void add(const QList<Slide>& slides);

    Session& m_session;
    SlideDeck& m_deck;
    ScenePlayer m_player;
    LiveFeed m_feed;
    QList<SlideArrow> m_hints; // that have just gone home
    QDeadlineTimer m_hintsAreNews;
    // Makes the slides of the latest request again, for copies that are known only after its trace.
    std::function<QList<Slide>(const Slide& after)> m_retell;
    QDeadlineTimer m_awaitsCopies;
    // The copies may also be known a moment before the trace.
    Holdings m_heldBefore;
    QDeadlineTimer m_hasJustChanged;
};

} // namespace ringmaster
