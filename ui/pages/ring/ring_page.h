// SPDX-License-Identifier: GPL-3.0-or-later
// The Ring page: a title with the number of slots and tokens, and the ring with the current selection. "What
// if" shows the same ring as it would be without some nodes.
#pragma once

#include "ui/pages/page.h"
#include "ui/widgets/ring/transfer_watch.h"

#include <QTimer>

class QAction;
class QLabel;

namespace ringmaster {

struct RingPicture;
class RingWidget;
class WalkStrip;
class WhatIfBar;

PageSpec ringPage();

class RingPage : public Page {
    Q_OBJECT
public:
    RingPage(const PageContext& context, QWidget* parent);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void build();
    void buildWhatIf();
    void askDensity();
    void takeDensity(const QList<qint64>& keys); // in equal parts of the ring
    void showFacts();
    void showWhatIf(bool isOpen);
    RingPicture pictureNow() const;
    void showSelection();

    Session& m_session;
    QLabel* m_subtitle;
    RingWidget* m_ring;
    WalkStrip* m_strip;
    WhatIfBar* m_whatIfBar;
    QAction* m_whatIf; // checked while the bar is open
    TransferWatch m_transfers;
    QTimer m_densityTime;
    std::unique_ptr<QObject> m_asking; // deleted: its answers are ignored
    QList<double> m_density;           // see RingPicture
};

} // namespace ringmaster
