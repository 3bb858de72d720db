// SPDX-License-Identifier: GPL-3.0-or-later
// The Replicas page: the hash trees of two replicas, and the tombstones of deleted keys. It asks the nodes
// only while it is visible.
#pragma once

#include "ui/pages/page.h"

class QButtonGroup;
class QStackedWidget;

namespace ringmaster {

class RadarView;
class TreesView;

PageSpec replicasPage();

class ReplicasPage : public Page {
    Q_OBJECT
public:
    ReplicasPage(const PageContext& context, QWidget* parent);

    // "trees:n1,n3": the trees of these nodes; "trees:": of any two. "range:123": the trees of the range with
    // this slot. "deleted:KEY": the radar for this percent-encoded key; "deleted:": for any. Every other text
    // is a key for the radar.
    void showSubject(const QString& subject) override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* addView(QWidget* view, const QString& name, const QString& keys);
    void showView(QWidget* view);

    QStackedWidget* m_views;
    QButtonGroup* m_choices;
    TreesView* m_trees;
    RadarView* m_radar;
};

} // namespace ringmaster
