// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons that stand in the live picture: Start on nodes that do not run, Kill and a menu on the node
// under the pointer or the selected one, and Heal on a tear. They are hidden while the picture shows the
// past.
#pragma once

#include "ui/pages/page.h"
#include "ui/widgets/scene/scene_view.h"

class QPushButton;

namespace ringmaster {

class SceneButtons : public QObject {
    Q_OBJECT
public:
    // The buttons and this object become children of the view. context: must outlive the view.
    SceneButtons(SceneView& view, const PageContext& context);

private:
    QPushButton* makeButton(const QString& name, const QString& text, const QString& kind);
    void arrange();
    void arrangeStarts();
    void arrangeChosen();
    void arrangeHeal();
    QPoint above(const QString& node, QSize size) const;
    QPoint placeOfStart(const QString& node, QSize size) const;

    SceneView& m_view;
    const PageContext& m_context;
    bool m_wasLive = true;
    QString m_chosen; // the node that has Kill and the menu
    QPushButton* m_kill;
    QPushButton* m_menu;
    QPushButton* m_heal;
    QPushButton* m_startAll;
    QList<QPushButton*> m_starts;
    QStringList m_startable; // parallel to the visible m_starts
};

} // namespace ringmaster
