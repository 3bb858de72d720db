// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_commands.h"

#include "nodecore/admin/servers/job_request.h"
#include "ui/flows/manual/manual_window.h"
#include "ui/session/local_source.h"
#include "ui/session/writes/key_writer.h"
#include "ui/shell/command_palette.h"
#include "ui/shell/help_sheets.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_area.h"
#include "ui/shell/page_deck.h"
#include "ui/shell/status_line.h"
#include "ui/shell/theme_button.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/window_frame.h"
#include "ui/widgets/confirm/draft_guard.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/inspector/inspector_panel.h"

#include <QAbstractButton>
#include <QAction>
#include <QLineEdit>
#include <QMenuBar>
#include <QPointer>
#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Adds the widget and those of its descendants that are shown together with it.
void addShownWidgets(QWidget* widget, QList<QWidget*>& widgets)
{
    widgets.append(widget);
    for (QWidget* child : widget->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        // Until its parent is first shown, a widget counts as hidden although nobody has hidden it.
        const bool wasHidden = child->isHidden() && child->testAttribute(Qt::WA_WState_ExplicitShowHide);
        if (!child->isWindow() && !wasHidden)
            addShownWidgets(child, widgets);
    }
}

// Finds what the user can do on a page, for the command palette. It walks the widgets, so a page registers
// nothing and can forget nothing.
// Returns an entry for each action of the page and of its widgets, and for each button that is no mere
// choice. An entry opens the page first. refuse: called with the entry's text if the act is then not
// possible.
QList<PaletteEntry> pageCommands(PageDeck& deck, const PageDeck::Entry& entry,
                                 const std::function<void(const QString&)>& refuse)
{
    QList<PaletteEntry> commands;
    QSet<QString> texts;
    // control: an action or a button.
    const auto add = [&](auto* control, const QString& text, const QString& keys, auto act) {
        if (text.isEmpty() || texts.contains(text))
            return;
        texts.insert(text);
        const auto run = [&deck, &entry, refuse, text, act, alive = QPointer(control)] {
            if (!entry.page->isVisible())
                deck.open(entry.spec.id);
            entry.page->setFocus(Qt::ShortcutFocusReason);
            if (!alive || !alive->isEnabled() || !alive->isVisible())
                return refuse(text);
            std::invoke(act, alive.data());
        };
        const QString about = keys.isEmpty() ? entry.spec.name : u"%1 · %2"_s.arg(entry.spec.name, keys);
        commands.append({.text = text, .about = about, .run = run, .isPossible = control->isEnabled()});
    };
    QList<QWidget*> widgets;
    addShownWidgets(entry.page, widgets);
    addShownWidgets(entry.tools, widgets);
    for (const QWidget* widget : std::as_const(widgets)) {
        for (QAction* action : widget->actions())
            add(action, action->text(), action->shortcut().toString(QKeySequence::NativeText),
                &QAction::trigger);
    }
    for (QWidget* widget : std::as_const(widgets)) {
        if (auto* button = qobject_cast<QAbstractButton*>(widget);
            button != nullptr && !button->isCheckable())
            add(button, button->accessibleName().isEmpty() ? button->text() : button->accessibleName(), {},
                &QAbstractButton::click);
    }
    return commands;
}

QString withoutMnemonic(const QAction& action)
{
    return action.text().remove(QLatin1Char('&'));
}

QString keysOf(const QAction& action)
{
    return action.shortcut().toString(QKeySequence::NativeText);
}

} // namespace

WindowCommands::WindowCommands(Session& session, Theme& theme, NodeActs& acts, WindowFrame& frame)
    : QObject(frame.window())
    , m_session(session)
    , m_theme(theme)
    , m_acts(acts)
    , m_frame(frame)
    , m_area(frame.area())
{
    addPalette();
    addMenus();
    connect(&frame, &WindowFrame::shownChanged, this, &WindowCommands::followFrame);
    followFrame();
}

WindowCommands::~WindowCommands()
{
    delete m_palette;
}

void WindowCommands::followFrame()
{
    for (QAction* action : std::as_const(m_pageActions))
        action->setEnabled(m_frame.showsPageArea());
}

void WindowCommands::addPalette()
{
    QLineEdit* field = m_frame.top().findField();
    m_palette = new CommandPalette(
        field, [this] { return paletteEntries(); }, m_session.source(), m_theme);
    connect(field, &QLineEdit::returnPressed, this, [this, field] {
        const Result<Key> key = checkKey(field->text());
        key ? m_area.showKey(*key) : m_frame.status().refuse(key.error().message);
    });
    connect(m_palette, &CommandPalette::keyAsked, &m_area, &PageArea::showKey);
    connect(m_palette, &CommandPalette::prefixAsked, this,
            [this](const QString& prefix) { m_area.enterPage(u"keys"_s, prefix); });
    connect(m_palette, &CommandPalette::manualAsked, this,
            [this](const QString& words) { m_area.openPage(ManualWindow::pageId, u'?' + words); });
    connect(m_palette, &CommandPalette::left, this, [this] { m_area.deck().current().page->setFocus(); });
}

void WindowCommands::addMenus()
{
    QMenuBar& bar = *m_frame.top().menus();
    QMenu& file = *bar.addMenu(tr("&File"));
    QMenu& view = *bar.addMenu(tr("&View"));
    QMenu& cluster = *bar.addMenu(tr("&Cluster"));
    QMenu& node = *bar.addMenu(tr("&Node"));
    QMenu& help = *bar.addMenu(tr("&Help"));
    m_frame.addAction(
        act(file, tr("Show all &clusters"), tr("Ctrl+O"), [this] { m_frame.askForClusters(); }));
    m_frame.addAction(
        act(file, tr("Open a &recording…"), tr("Ctrl+Shift+O"), [this] { Q_EMIT recordingAsked(); }));
    file.addSeparator();
    m_frame.addAction(
        act(file, tr("Close the &window"), tr("Ctrl+Q"), [this] { m_frame.window()->close(); }));
    fillViewMenu(view);
    fillClusterMenu(cluster);
    fillNodeMenu(node);
    m_pageActions += {cluster.menuAction(), node.menuAction()};
    m_frame.addAction(act(help, tr("&Manual"), tr("F2"), [this] { m_area.openPage(ManualWindow::pageId); }));
    m_frame.addAction(act(help, tr("&Keyboard shortcuts"), tr("?"), [this] { showKeys(); }));
    help.addSeparator();
    m_frame.addAction(act(help, tr("&About Ringmaster"), {}, [this] { showAbout(m_frame.window()); }));
}

void WindowCommands::fillViewMenu(QMenu& menu)
{
    m_find = act(menu, tr("&Find a key, a node or a command"), tr("Ctrl+K"), [this] { m_palette->open(); });
    QMenu* pages = menu.addMenu(tr("&Go to"));
    m_pageActions += {m_find, pages->menuAction()};
    for (const PagePart& page : m_area.deck().destinations())
        m_pageActions +=
            act(*pages, page.name, page.shortcut.toString(), [this, id = page.id] { m_area.enterPage(id); });
    menu.addSeparator();
    menu.addActions(themeChoices(m_theme, &menu));
    m_frame.addAction(
        act(menu, tr("&Switch between light and dark"), tr("Ctrl+T"), [this] { m_theme.toggle(); }));
    menu.addSeparator();
    QAction* motion =
        act(menu, tr("Reduce &motion"), {}, [this] { m_theme.setMotionReduced(!m_theme.isMotionReduced()); });
    motion->setObjectName(u"reduceMotion"_s);
    motion->setCheckable(true);
    motion->setChecked(m_theme.isMotionReduced());
    connect(&m_theme, &Theme::changed, motion,
            [this, motion] { motion->setChecked(m_theme.isMotionReduced()); });
    m_frame.addAction(motion);
}

void WindowCommands::fillClusterMenu(QMenu& menu)
{
    menu.setObjectName(u"clusterMenu"_s);
    act(menu, tr("&Write a key"), tr("Ctrl+S"), [this] {
        if (!DraftGuard::saveVisible(m_frame))
            m_area.enterForm(FormsPanel::Tab::Write);
    });
    act(menu, tr("&Read a key"), tr("Ctrl+R"), [this] { m_area.enterForm(FormsPanel::Tab::Read); });
    act(menu, tr("Update a counter, a set or a map"), tr("Ctrl+Alt+U"),
        [this] { m_area.enterForm(FormsPanel::Tab::Update); });
    act(menu, tr("Undo the last write"), tr("Ctrl+Alt+Z"), [this] { m_session.writer().undo(); });
    act(menu, tr("History of the selected key, and &undo…"), tr("Ctrl+Shift+H"),
        [this] { m_area.inspector().openHistory(); });
    menu.addSeparator();
    for (const PageDeck::Entry& entry : m_area.deck().entries()) {
        for (QAction* action : entry.page->actions()) {
            if (action->property("clusterMenu").toBool())
                menu.addAction(action);
        }
    }
    menu.addSeparator();
    if (m_session.source().isOnServers())
        act(menu, tr("&Add a server…"), tr("Ctrl+N"), [this] { m_area.openJob({.kind = JobKind::Add}); });
    else
        act(menu, tr("&Add a node"), tr("Ctrl+N"), [this] {
            const bool isPlanning = m_area.deck().current().spec.id == u"plan";
            isPlanning ? m_area.openPage(u"plan"_s, u"join"_s) : m_area.openPage(u"live"_s, u":add"_s);
        });
    menu.addActions(m_acts.clusterActions());
    if (qobject_cast<LocalSource*>(&m_session.source()) != nullptr) {
        QAction* reset = act(menu, tr("R&eset the cluster…"), {}, [this] { Q_EMIT resetAsked(); });
        reset->setObjectName(u"resetCluster"_s);
        const auto follow = [this, reset] { reset->setVisible(!m_session.mark().production); };
        connect(&m_session, &Session::factsChanged, reset, follow);
        follow();
    }
    menu.addSeparator();
    act(menu, tr("Change this cluster's &name, colour and production mark…"), {},
        [this] { m_frame.changeMark(); });
    m_area.addActions(menu.actions());
}

void WindowCommands::fillNodeMenu(QMenu& menu)
{
    QMenu* choice = menu.addMenu(tr("&Select a node"));
    connect(&menu, &QMenu::aboutToShow, this, [this, choice] {
        const QString selected = m_session.selectedNode();
        choice->setTitle(selected.isEmpty() ? tr("&Select a node") : tr("&Selected: %1").arg(selected));
        choice->clear();
        for (const NodeRow& row : m_session.facts().nodes)
            choice->addAction(row.name + QLatin1Char('\t') + stateWords(row), this,
                              [this, name = row.name] { m_session.select(SelectedNode{name}); });
    });
    menu.addSeparator();
    m_acts.fillMenu(menu);
}

QAction* WindowCommands::act(QMenu& menu, const QString& text, const QString& keys,
                             const std::function<void()>& run)
{
    auto* action = new QAction(text, this);
    action->setShortcut(QKeySequence(keys));
    connect(action, &QAction::triggered, this, run);
    menu.addAction(action);
    return action;
}

void WindowCommands::showKeys()
{
    const auto group = [](const QString& subject, const QList<QAction*>& actions) {
        ShortcutGroup found{subject};
        for (const QAction* action : actions) {
            if (!action->shortcut().isEmpty())
                found.keys.emplaceBack(withoutMnemonic(*action), keysOf(*action));
        }
        return found;
    };
    ShortcutGroup pages{tr("Pages")};
    for (const PagePart& page : m_area.deck().destinations()) {
        if (!page.shortcut.isEmpty())
            pages.keys.emplaceBack(page.name, page.shortcut.toString(QKeySequence::NativeText));
    }
    const PageDeck::Entry& shown = m_area.deck().current();
    QList<QAction*> ofPage = shown.page->actions();
    ofPage.removeIf([this](QAction* action) { return m_area.actions().contains(action); });
    showShortcuts({group(tr("Keys and cluster"), m_area.actions()), pages,
                   group(tr("On the page %1").arg(shown.spec.name), ofPage),
                   group(tr("The selected node"), m_acts.actions()),
                   group(tr("Window"), QList{m_find} + m_frame.actions())},
                  m_frame.window());
}

// The page area's actions work only while it is shown.
QList<QAction*> WindowCommands::windowActions() const
{
    QList<QAction*> all = m_area.actions() + m_frame.actions();
    all.removeIf([](const QAction* action) { return action->text().isEmpty(); });
    return all;
}

// Of entries with the same text, the window's own stays. Two pages may each have an "Export…".
QList<PaletteEntry> WindowCommands::paletteEntries() const
{
    const auto refuse = [this](const QString& text) {
        m_frame.status().refuse(tr("“%1” is not possible now.").arg(text));
    };
    QList<PaletteEntry> entries;
    for (QAction* action : windowActions()) {
        const QString text = withoutMnemonic(*action);
        entries.append({.text = text,
                        .about = keysOf(*action),
                        .run = [=] { action->isEnabled() ? action->trigger() : refuse(text); },
                        .isPossible = action->isEnabled()});
    }
    PageDeck& deck = m_area.deck();
    const qsizetype afterMenus = entries.size();
    for (const PagePart& page : deck.destinations())
        entries.append({tr("Page %1").arg(page.name), page.shortcut.toString(QKeySequence::NativeText),
                        [this, id = page.id] { m_area.enterPage(id); }});
    for (const NodeRow& node : m_session.facts().nodes)
        entries.append({tr("Node %1").arg(node.name), stateWords(node), [this, name = node.name] {
                            m_area.showColumn();
                            m_session.select(SelectedNode{name});
                        }});
    entries += m_acts.paletteEntries();
    QSet<QString> ofWindow;
    for (const PaletteEntry& entry : std::as_const(entries))
        ofWindow.insert(entry.text);
    for (const PageDeck::Entry& page : deck.entries()) {
        QList<PaletteEntry> found = pageCommands(deck, page, refuse);
        found.removeIf([&](const PaletteEntry& entry) { return ofWindow.contains(entry.text); });
        const qsizetype at = page.page->isVisible() ? afterMenus : entries.size();
        entries = entries.first(at) + found + entries.sliced(at);
    }
    return entries;
}

} // namespace ringmaster
