// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_area.h"

#include "nodecore/base/utf8.h"
#include "ui/flows/manual/manual_window.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/flows/servers/ask_job.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_deck.h"
#include "ui/shell/section_rail.h"
#include "ui/shell/status_line.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/inspector/inspector_panel.h"

#include <QSplitter>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

PageArea::PageArea(Session& session, const Theme& theme, NodeActs& acts, StatusLine& status,
                   const QList<PageSpec>& pages, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_theme(theme)
    , m_status(status)
{
    build();
    m_inspector->offerNodeActions(acts.buttonActions());
    m_inspector->offerNodeRemedy(acts.remedyAction());
    addPages(pages, acts);
    connectInspector();
    connectForms();
    connect(&acts, &NodeActs::pageAsked, this, &PageArea::openPage);
    connect(&acts, &NodeActs::jobAsked, this, &PageArea::openJob);
    connect(&session.jobs(), &JobKeeper::started, this, [this] { enterPage(u"servers"_s); });
    connect(&session, &Session::selectionChanged, this, &PageArea::showSelection);
}

// A page may change the session while ~QWidget deletes the page.
PageArea::~PageArea()
{
    m_session.disconnect(this);
    m_session.disconnect(m_forms);
    m_session.clients().disconnect(m_forms);
}

void PageArea::build()
{
    auto* rail = new SectionRail(m_theme, this);
    m_deck = new PageDeck(*rail, this);
    m_inspector = new InspectorPanel(m_session, m_theme, this);
    m_forms = new FormsPanel(m_session.port(), m_theme, m_inspector, this);
    m_across = new QSplitter(Qt::Horizontal, this);
    m_across->addWidget(m_deck);
    m_across->addWidget(m_forms);
    m_across->setStretchFactor(0, 1);
    m_across->setHandleWidth(1);
    m_across->setChildrenCollapsible(false);
    connect(m_across, &QSplitter::splitterMoved, this, [this] { m_columnWidth = m_forms->width(); });
    QFrame* rule = makeRule("down", this);
    QHBoxLayout* columns = bareRow(this, 0);
    columns->addWidget(rail);
    columns->addWidget(rule);
    columns->addWidget(m_across, 1);
}

void PageArea::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    const int whole = window()->width();
    const int wanted = m_columnWidth > 0 ? m_columnWidth : std::min(whole * 293 / 1000, 480);
    const int column = std::max(std::min(wanted, whole / 2), m_forms->minimumSizeHint().width());
    m_across->setSizes({std::max(1, m_across->width() - column - 1), column});
}

void PageArea::addPages(const QList<PageSpec>& pages, NodeActs& acts)
{
    const PageContext context{
        .theme = m_theme,
        .session = m_session,
        .openPage = [this](const QString& id, const QString& subject) { enterPage(id, subject); },
        .writeKey =
            [this](const Key& key) {
                showColumn();
                m_forms->beginChange(textFromUtf8(key.bytes()));
            },
        .say = [this](const QString& message) { m_status.say(message); },
        .commandNode = [&acts](NodeAct act, const QString& node) { acts.command(act, node); },
        .showNodeMenu = [&acts](const QString& node, QPoint at) { acts.showMenu(node, at); },
        .askJob = [this](const JobRequest& request) { openJob(request); },
        .useSelectedKey = [this](bool reads) { useSelectedKey(reads); },
        .applyRemedy = [&acts](const QString& node) { acts.applyRemedy(node); },
        .startAll = [&acts] { acts.startAll(); },
        .restartAll = [&acts] { acts.restartAll(); },
    };
    connect(m_deck, &PageDeck::opened, this,
            [this] { m_forms->setVisible(m_deck->current().spec.width == PageWidth::BesideInspector); });
    for (const PageSpec& spec : pages)
        m_deck->addPage(spec, context);
    openPage(pages.first().id);
}

void PageArea::connectInspector()
{
    connect(m_inspector, &InspectorPanel::said, &m_status, &StatusLine::say);
    connect(m_inspector, &InspectorPanel::logAsked, this,
            [this](const QString& node) { openPage(u"logs"_s, node); });
    connect(m_inspector, &InspectorPanel::conflictAsked, this,
            [this](const QString& key) { enterPage(u"conflicts"_s, key); });
    connect(m_inspector, &InspectorPanel::replicasAsked, this,
            [this](const QString& subject) { enterPage(u"replicas"_s, subject); });
}

void PageArea::connectForms()
{
    m_forms->follow(m_session);
    connect(m_forms, &FormsPanel::keyShown, this, [this](const Key& key, const ClientValue& value) {
        m_selection = key; // the form stays in front
        m_session.selectRead(key, value);
    });
    connect(m_forms, &FormsPanel::keyMissed, this, [this](const Key& key) {
        m_selection = key;
        m_session.select(key);
    });
}

void PageArea::showSelection()
{
    if (std::exchange(m_selection, m_session.selection()) == m_session.selection())
        return;
    const Key* key = std::get_if<Key>(&m_selection);
    if (key != nullptr && isUtf8(key->bytes()) && !key->bytes().startsWith(storyKeyPrefix))
        m_forms->offerKey(textFromUtf8(key->bytes()));
    if (!std::holds_alternative<std::monostate>(m_selection))
        m_forms->showTab(FormsPanel::Tab::Inspector);
}

void PageArea::openPage(const QString& id, const QString& subject)
{
    if (id != ManualWindow::pageId)
        return m_deck->open(id, subject);
    if (m_manual == nullptr)
        m_manual = new ManualWindow(m_theme, this);
    m_manual->open(subject);
}

void PageArea::enterForm(FormsPanel::Tab form)
{
    showColumn();
    m_forms->showTab(form);
    if (form == FormsPanel::Tab::Write)
        m_forms->writeForm()->focusKey();
    else if (form == FormsPanel::Tab::Read)
        m_forms->readForm()->focusKey();
    else
        m_forms->updateForm()->focusKey();
}

void PageArea::useSelectedKey(bool reads)
{
    const std::optional<Key> key = m_session.typedKey() ? m_session.typedKey() : m_session.selectedKey();
    if (!key || !isUtf8(key->bytes()))
        return enterForm(reads ? FormsPanel::Tab::Read : FormsPanel::Tab::Write);
    showColumn();
    if (!reads)
        return m_forms->beginChange(textFromUtf8(key->bytes()));
    m_forms->showTab(FormsPanel::Tab::Read);
    m_forms->readForm()->setKey(textFromUtf8(key->bytes()));
    m_forms->readForm()->submit();
}

void PageArea::enterPage(const QString& id, const QString& subject)
{
    openPage(id, subject);
    m_deck->current().page->setFocus(Qt::ShortcutFocusReason);
}

void PageArea::showColumn()
{
    if (m_deck->current().spec.width == PageWidth::Whole)
        enterPage(m_deck->entries().first().spec.id);
}

void PageArea::showKey(const Key& key)
{
    enterPage(u"live"_s);
    if (isUtf8(key.bytes()))
        m_forms->setKey(textFromUtf8(key.bytes()));
    m_session.select(key);
}

void PageArea::openJob(const JobRequest& request)
{
    if (const Result<void> opened = askJob(request, m_session, m_theme, window()); !opened)
        m_status.refuse(opened.error().message);
}

} // namespace ringmaster
