// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/forms_panel.h"

#include "nodecore/base/utf8.h"
#include "ui/session/session.h"
#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/tab_button.h"
#include "ui/widgets/clocks/copy_clocks.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/through_button.h"

#include <QFrame>
#include <QScopedValueRollback>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int leastFormWidth = 352;
constexpr int leastFormHeight = 288;
constexpr int leastInspectorHeight = 250;

} // namespace

FormsPanel::FormsPanel(KeyValuePort& port, const Theme& theme, QWidget* inspector, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_through(new ThroughButton(theme, this))
    , m_rule(makeRule("across", this))
    , m_inspector(inspector)
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    m_inspector->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_inspector->setMinimumHeight(leastInspectorHeight);
    QVBoxLayout* layout = bareColumn(this, 0);
    layout->addWidget(makeBar(theme));
    layout->addWidget(m_rule);
    layout->addWidget(m_inspector, 1);
    addForms(port);
    connect(m_through, &ThroughButton::nodeAsked, this, &FormsPanel::throughAsked);
    arrange();
}

QWidget* FormsPanel::makeBar(const Theme& theme)
{
    auto* bar = new QWidget(this);
    bar->setFixedHeight(TabButton::rowHeight);
    auto* layout = new QHBoxLayout(bar);
    layout->setContentsMargins(12, 4, 12, 0);
    layout->setSpacing(0);
    const auto add = [&](Tab tab, const QString& text, const char* name, const QString& keys) {
        auto* button = new TabButton(text, theme, bar);
        button->setObjectName(QLatin1String(name));
        button->setToolTip(keys);
        button->dropRoomForBadge();
        connect(button, &QPushButton::clicked, this, [this, tab] { showTab(tab); });
        layout->addWidget(button);
        m_tabs.append(button);
    };
    add(Tab::Write, tr("Write"), "writeTab", tr("Ctrl+S"));
    add(Tab::Read, tr("Read"), "readTab", tr("Ctrl+R"));
    add(Tab::Update, tr("Update"), "updateTab", tr("A counter, a set or a map (Ctrl+Alt+U)"));
    add(Tab::Inspector, tr("Inspect"), "inspectorTab", {});
    layout->addStretch(1);
    layout->addWidget(m_through);
    return bar;
}

void FormsPanel::addForms(KeyValuePort& port)
{
    const Forms forms{new WriteForm(port, m_theme, this), new ReadForm(port, m_theme, this),
                      new UpdateForm(m_theme, this)};
    m_forms.append(forms);
    auto* column = static_cast<QVBoxLayout*>(layout());
    // Each form takes over the others' key when a request is sent. When the answer arrives, the user may
    // already have typed something else.
    connect(forms.write, &WriteForm::asked, forms.read, &ReadForm::setKey);
    connect(forms.read, &ReadForm::answered, forms.write, &WriteForm::takeRead);
    for (RequestForm* form : forms.all()) {
        column->insertWidget(column->indexOf(m_rule), form);
        connect(form, &RequestForm::answered, this, &FormsPanel::keyShown);
        connect(form, &RequestForm::missedQuorum, this, &FormsPanel::keyMissed);
        for (RequestForm* other : forms.all())
            connect(form, &RequestForm::asked, other, &RequestForm::offerKey);
    }
    const auto useClock = [this, forms](const KeyAnswer& answer, const SiblingClock& clock) {
        showTab(Tab::Write);
        forms.write->useClock(answer, clock);
    };
    connect(forms.read, &ReadForm::clockTaken, this, useClock);
    connect(forms.update, &UpdateForm::clockTaken, this, useClock);
}

void FormsPanel::connectToClient(const Forms& forms, UserPort& client, Session& session)
{
    connect(forms.write, &WriteForm::heldChanged, &client, &UserPort::setHeld);
    for (RequestForm* form : forms.all()) {
        form->setSession(session);
        connect(form, &RequestForm::updateTraced, &client, &UserPort::traced);
        connect(form, &RequestForm::ended, &client, &UserPort::setTold);
        connect(form, &RequestForm::keyTyped, &session, [&session](const QString& text) {
            const Result<Key> key = checkKey(text);
            session.typeKey(key ? std::optional(*key) : std::nullopt);
        });
    }
}

void FormsPanel::follow(Session& session)
{
    UserClients& clients = session.clients();
    connectToClient(m_forms.first(), *clients.all().first(), session);
    connect(this, &FormsPanel::throughAsked, &clients,
            [&clients](const QString& node) { clients.acting().setThrough(node); });
    connect(m_through, &ThroughButton::clientAsked, &clients, &UserClients::actAs);
    connect(m_through, &ThroughButton::secondClientDismissed, &clients, &UserClients::removeSecond);
    connect(&clients, &UserClients::changed, this, [this, &session] { showClients(session); });
    connect(&clients, &UserClients::picked, this,
            [this] { std::ranges::for_each(acting().all(), &RequestForm::chooseSide); });
    connect(&session, &Session::factsChanged, this, [this, &session] { showClients(session); });
    connect(&session, &Session::selectionChanged, this, [this, &session] { showSelectedKey(session); });
    showClients(session);
}

void FormsPanel::showClients(Session& session)
{
    if (m_isShowingClients) // a form that gets facts tells its client what it holds
        return;
    const QScopedValueRollback during(m_isShowingClients, true);
    const QList<UserPort*> clients = session.clients().all();
    QStringList names;
    for (qsizetype at = 0; at < clients.size(); ++at) {
        if (at == m_forms.size()) {
            addForms(*clients.at(at));
            connectToClient(m_forms.last(), *clients.at(at), session);
        }
        names.append(clients.at(at)->name());
        m_forms.at(at).write->setKeepsToOwnClocks(clients.size() > 1);
        for (RequestForm* form :
             clients.at(at) == &session.port() ? QList<RequestForm*>() : m_forms.at(at).all())
            form->setFacts(session.facts(), clients.at(at)->through());
    }
    const qsizetype before = std::exchange(m_acting, clients.indexOf(&session.port()));
    m_through->setClients(names, session.port().name());
    setFacts(session.facts(), session.port().through());
    if (before == m_acting)
        return;
    if (const std::optional<Key>& key = session.selectedKey();
        key && !writeForm()->hasKey() && isUtf8(key->bytes()))
        offerKey(textFromUtf8(key->bytes()));
    showSelectedKey(session);
    arrange();
}

void FormsPanel::showSelectedKey(const Session& session)
{
    const KeyProbe& answers = session.keyAnswers();
    for (const Forms& forms : std::as_const(m_forms)) {
        if (answers.key() && answers.value())
            forms.update->offerValue(*answers.key(), *answers.value());
        // What the sides of a split hold together has no context. A strict key has one value on all sides.
        if (answers.key() && answers.value() && !answers.value()->context.isEmpty() &&
            (session.facts().sides.size() <= 1 || answers.value()->isStrict()))
            forms.write->offerValue(*answers.key(), *answers.value());
        else
            forms.write->withdrawOffer();
        if (answers.key())
            forms.write->acceptDrawnClocks(*answers.key(), probedClocks(answers, session.facts()));
        else
            forms.write->dropOfferedKey();
    }
}

void FormsPanel::setFacts(const ClusterFacts& facts, const QString& through)
{
    for (RequestForm* form : acting().all())
        form->setFacts(facts, through);
    m_through->setChoice(through, facts);
    if (const bool isSplit = facts.sides.size() > 1; std::exchange(m_isSplit, isSplit) != isSplit)
        arrange();
}

void FormsPanel::setKey(const QString& key)
{
    for (RequestForm* form : acting().all())
        form->setKey(key);
}

void FormsPanel::beginChange(const QString& key)
{
    setKey(key);
    showTab(updateForm()->knowsKind() ? Tab::Update : Tab::Write);
    updateForm()->knowsKind() ? updateForm()->focusChange() : writeForm()->focusValue();
}

void FormsPanel::offerKey(const QString& key)
{
    for (RequestForm* form : acting().all())
        form->offerKey(key);
}

void FormsPanel::showTab(Tab tab)
{
    if (tab != Tab::Inspector || isLow())
        m_tab = tab;
    arrange();
}

QSize FormsPanel::minimumSizeHint() const
{
    return {std::max({leastFormWidth, writeForm()->minimumSizeHint().width(),
                      m_through->parentWidget()->minimumSizeHint().width()}),
            TabButton::rowHeight + leastFormHeight};
}

void FormsPanel::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    arrange();
}

bool FormsPanel::isLow() const
{
    return height() < TabButton::rowHeight + leastFormHeight + leastInspectorHeight;
}

void FormsPanel::arrange()
{
    if (m_tab == Tab::Inspector && !isLow())
        m_tab = Tab::Write;
    for (qsizetype at = 0; at < m_tabs.size(); ++at)
        m_tabs.at(at)->setChecked(static_cast<Tab>(at) == m_tab);
    m_tabs.last()->setVisible(isLow());
    m_through->setBrief(isLow());
    // The inspector shows the value, unless it is out of sight or combines the sides of a split.
    for (const Forms& forms : std::as_const(m_forms)) {
        const bool isActing = &forms == &acting();
        forms.write->setRowsPinned(isLow());
        forms.update->setRowsPinned(isLow());
        forms.read->setRowsPinned(isLow() || m_isSplit);
        forms.write->setVisible(isActing && m_tab == Tab::Write);
        forms.read->setVisible(isActing && m_tab == Tab::Read);
        forms.update->setVisible(isActing && m_tab == Tab::Update);
    }
    m_rule->setVisible(!isLow());
    m_inspector->setVisible(!isLow() || m_tab == Tab::Inspector);
}

} // namespace ringmaster
