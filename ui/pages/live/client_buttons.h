// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons on the clients' cards in the live picture, and the one that adds the second client. They are
// hidden while the picture shows the past.
#pragma once

#include "ui/pages/page.h"
#include "ui/widgets/scene/scene_view.h"

#include <QList>
#include <QObject>

class QPushButton;

namespace ringmaster {

class ThroughButton;

class ClientButtons : public QObject {
    Q_OBJECT
public:
    // The buttons and this object become children of the view. context: must outlive the view.
    ClientButtons(SceneView& view, const PageContext& context);

private:
    struct Buttons {
        ThroughButton* through;
        QPushButton* read;
        QPushButton* write;
    };

    void addButtonsOf(UserPort& client);
    void arrange();

    SceneView& m_view;
    const PageContext& m_context;
    QPushButton* m_add;
    QList<Buttons> m_buttons; // of each client that has been present
    bool m_wasLive = true;
};

} // namespace ringmaster
