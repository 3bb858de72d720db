// SPDX-License-Identifier: GPL-3.0-or-later
// MainWindow: the menus, and the commands of the palette.
#include "nodecore/admin/servers/job_request.h"
#include "ui/flows/bulk/bulk_acts.h"
#include "ui/flows/bulk/file_drops.h"
#include "ui/session/writes/key_writer.h"
#include "ui/shell/help_sheets.h"
#include "ui/shell/main_window.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_deck.h"
#include "ui/shell/status_line.h"
#include "ui/shell/theme_button.h"
#include "ui/shell/top_bar.h"
#include "ui/widgets/confirm/draft_guard.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/inspector/inspector_panel.h"

#include <QAction>
#include <QMenuBar>
#include <QStackedWidget>

namespace ringmaster {
namespace {

QString withoutMnemonic(const QAction& action)
{
    return action.text().remove(QLatin1Char('&'));
}

QString keysOf(const QAction& action)
{
    return action.shortcut().toString(QKeySequence::NativeText);
}

} // namespace

// The actions of m_body work only while the pages are shown.
void MainWindow::takeDrops()
{
    auto* drops = new FileDrops(this);
    connect(drops, &FileDrops::recordingDropped, this, &MainWindow::recordingDropped);
    connect(drops, &FileDrops::refused, this, [this](const QString& why) { m_status->refuse(why); });
    connect(drops, &FileDrops::recordsDropped, this, [this](const QString& path) {
        auto* bulk = findChild<BulkActs*>();
        if (bulk == nullptr || m_whole->currentWidget() != m_body)
            return m_status->refuse(tr("Nothing was imported: the cluster is not open."));
        openPage(QStringLiteral("keys"));
        bulk->askImport(path);
    });
}

void MainWindow::addMenus()
{
    QMenuBar& bar = *m_top->menus();
    QMenu& file = *bar.addMenu(tr("&File"));
    QMenu& view = *bar.addMenu(tr("&View"));
    QMenu& cluster = *bar.addMenu(tr("&Cluster"));
    QMenu& node = *bar.addMenu(tr("&Node"));
    QMenu& help = *bar.addMenu(tr("&Help"));
    addAction(act(file, tr("Show all &clusters"), tr("Ctrl+O"), [this] { askForClusters(); }));
    addAction(act(file, tr("Open a &recording…"), tr("Ctrl+Shift+O"), [this] { Q_EMIT recordingAsked(); }));
    file.addSeparator();
    addAction(act(file, tr("Close the &window"), tr("Ctrl+Q"), [this] { close(); }));
    fillViewMenu(view);
    fillClusterMenu(cluster);
    fillNodeMenu(node);
    m_pageActions += {cluster.menuAction(), node.menuAction()};
    m_pageActions += act(help, tr("&Manual"), {}, [this] { enterPage(QStringLiteral("manual")); });
    addAction(act(help, tr("&Keyboard shortcuts"), tr("?"), [this] { showKeys(); }));
    help.addSeparator();
    addAction(act(help, tr("&About Ringmaster"), {}, [this] { showAbout(this); }));
}

void MainWindow::fillViewMenu(QMenu& menu)
{
    m_find = act(menu, tr("&Find a key, a node or a command"), tr("Ctrl+K"), [this] { m_palette->open(); });
    QMenu* pages = menu.addMenu(tr("&Go to"));
    m_pageActions += {m_find, pages->menuAction()};
    PageSection section = PageSection::Cluster;
    for (const PageDeck::Entry& entry : m_deck->entries()) {
        if (std::exchange(section, entry.spec.section) != entry.spec.section)
            pages->addSeparator();
        m_pageActions += act(*pages, entry.spec.name, entry.spec.shortcut.toString(),
                             [this, id = entry.spec.id] { enterPage(id); });
    }
    menu.addSeparator();
    menu.addActions(themeChoices(m_theme, &menu));
    addAction(act(menu, tr("&Switch between light and dark"), tr("Ctrl+T"), [this] { m_theme.toggle(); }));
    menu.addSeparator();
    QAction* motion =
        act(menu, tr("Reduce &motion"), {}, [this] { m_theme.setMotionReduced(!m_theme.isMotionReduced()); });
    motion->setObjectName(QStringLiteral("reduceMotion"));
    motion->setCheckable(true);
    motion->setChecked(m_theme.isMotionReduced());
    connect(&m_theme, &Theme::changed, motion,
            [this, motion] { motion->setChecked(m_theme.isMotionReduced()); });
    addAction(motion);
}

void MainWindow::fillClusterMenu(QMenu& menu)
{
    menu.setObjectName(QStringLiteral("clusterMenu"));
    act(menu, tr("&Write a key"), tr("Ctrl+S"), [this] {
        if (DraftGuard::saveVisible(*this))
            return;
        showForms();
        m_forms->showTab(FormsPanel::Tab::Write);
        m_forms->writeForm()->focusKey();
    });
    act(menu, tr("&Read a key"), tr("Ctrl+R"), [this] {
        showForms();
        m_forms->showTab(FormsPanel::Tab::Read);
        m_forms->readForm()->focusKey();
    });
    act(menu, tr("Update a counter, a set or a map"), tr("Ctrl+Alt+U"), [this] {
        showForms();
        m_forms->showTab(FormsPanel::Tab::Update);
        m_forms->updateForm()->focusKey();
    });
    act(menu, tr("Undo the last write"), tr("Ctrl+Alt+Z"), [this] { m_session.writer().undo(); });
    act(menu, tr("History of the selected key, and &undo…"), tr("Ctrl+Shift+H"),
        [this] { m_inspector->openHistory(); });
    menu.addSeparator();
    for (const PageDeck::Entry& entry : m_deck->entries()) {
        for (QAction* action : entry.page->actions()) {
            if (action->property("clusterMenu").toBool())
                menu.addAction(action);
        }
    }
    menu.addSeparator();
    if (m_source.isOnServers())
        act(menu, tr("&Add a server…"), tr("Ctrl+N"), [this] { openJob({.kind = JobKind::Add}); });
    else
        act(menu, tr("&Add a node…"), tr("Ctrl+N"),
            [this] { openPage(QStringLiteral("plan"), QStringLiteral("join")); });
    menu.addActions(m_acts->clusterActions());
    addReset(menu);
    menu.addSeparator();
    act(menu, tr("Change this cluster's &name, colour and production mark…"), {}, [this] { changeMark(); });
    m_body->addActions(menu.actions());
}

void MainWindow::fillNodeMenu(QMenu& menu)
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
    m_acts->fillMenu(menu);
}

QAction* MainWindow::act(QMenu& menu, const QString& text, const QString& keys,
                         const std::function<void()>& run)
{
    auto* action = new QAction(text, this);
    action->setShortcut(QKeySequence(keys));
    connect(action, &QAction::triggered, this, run);
    menu.addAction(action);
    return action;
}

QList<QAction*> MainWindow::commands() const
{
    QList<QAction*> all;
    for (QAction* action : m_body->actions() + m_deck->current().page->actions() + actions()) {
        if (action != nullptr && !action->text().isEmpty() && !all.contains(action))
            all.append(action);
    }
    return all;
}

void MainWindow::showKeys()
{
    QMap<QString, QString> keys{{withoutMnemonic(*m_find), keysOf(*m_find)}};
    for (const QAction* action : commands()) {
        if (!action->shortcut().isEmpty())
            keys.insert(withoutMnemonic(*action), keysOf(*action));
    }
    for (const QAction* action : m_acts->actions()) {
        if (!action->shortcut().isEmpty())
            keys.insert(tr("Selected node: %1").arg(action->text()), keysOf(*action));
    }
    for (const PageDeck::Entry& entry : m_deck->entries())
        keys.insert(tr("Page %1").arg(entry.spec.name),
                    entry.spec.shortcut.toString(QKeySequence::NativeText));
    showShortcuts(keys, this);
}

QList<PaletteEntry> MainWindow::paletteEntries()
{
    QList<PaletteEntry> entries;
    for (QAction* action : commands()) {
        const QString text = withoutMnemonic(*action);
        if (action->isEnabled())
            entries.append({text, keysOf(*action), [action] { action->trigger(); }});
        else
            entries.append(
                {.text = text,
                 .about = tr("not possible now"),
                 .run = [this, text] { m_status->refuse(tr("“%1” is not possible now.").arg(text)); },
                 .isPossible = false});
    }
    for (const PageDeck::Entry& entry : m_deck->entries())
        entries.append({tr("Page %1").arg(entry.spec.name),
                        entry.spec.shortcut.toString(QKeySequence::NativeText),
                        [this, id = entry.spec.id] { enterPage(id); }});
    for (const NodeRow& node : m_session.facts().nodes)
        entries.append({tr("Node %1").arg(node.name), stateWords(node), [this, name = node.name] {
                            showForms();
                            m_session.select(SelectedNode{name});
                        }});
    return entries + m_acts->paletteEntries();
}

} // namespace ringmaster
