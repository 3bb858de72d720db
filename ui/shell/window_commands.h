// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of the main window: its menus, the command palette, and the sheet of shortcuts.
#pragma once

#include "ui/session/session.h"
#include "ui/shell/command_palette.h"

class QAction;
class QMenu;

namespace ringmaster {

class NodeActs;
class WindowFrame;
class PageArea;

class WindowCommands : public QObject {
    Q_OBJECT
public:
    // All references must outlive the object, which becomes a child of the frame's window.
    WindowCommands(Session& session, Theme& theme, NodeActs& acts, WindowFrame& frame);
    ~WindowCommands() override;

Q_SIGNALS:
    void recordingAsked();
    void resetAsked();

private:
    void addPalette();
    void addMenus();
    void fillViewMenu(QMenu& menu);
    void fillClusterMenu(QMenu& menu);
    void fillNodeMenu(QMenu& menu);
    QAction* act(QMenu& menu, const QString& text, const QString& keys, const std::function<void()>& run);
    void followFrame();
    QList<QAction*> windowActions() const;
    QList<PaletteEntry> paletteEntries() const;
    void showKeys();

    Session& m_session;
    Theme& m_theme;
    NodeActs& m_acts;
    WindowFrame& m_frame;
    PageArea& m_area;
    CommandPalette* m_palette = nullptr;
    QAction* m_find = nullptr;
    QList<QAction*> m_pageActions; // enabled while the page area is shown
};

} // namespace ringmaster
