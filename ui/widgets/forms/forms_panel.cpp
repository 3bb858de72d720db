// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/forms_panel.h"

#include "ui/session/session.h"
#include "ui/theme/tab_button.h"
#include "ui/widgets/clocks/copy_clocks.h"
#include "ui/widgets/forms/through_button.h"

#include <QBoxLayout>
#include <QFrame>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int leastFormWidth = 352;
constexpr int leastFormHeight = 288;
constexpr int leastInspectorHeight = 250;

} // namespace

FormsPanel::FormsPanel(KeyValuePort& port, const Theme& theme, QWidget* inspector, QWidget* parent)
    : QWidget(parent)
    , m_write(new WriteForm(port, theme, this))
    , m_read(new ReadForm(port, theme, this))
    , m_update(new UpdateForm(theme, this))
    , m_through(new ThroughButton(theme, this))
    , m_rule(new QFrame(this))
    , m_inspector(inspector)
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    m_rule->setProperty("rule", QStringLiteral("across"));
    m_inspector->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_inspector->setMinimumHeight(leastInspectorHeight);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeBar(theme));
    layout->addWidget(m_write);
    layout->addWidget(m_read);
    layout->addWidget(m_update);
    layout->addWidget(m_rule);
    layout->addWidget(m_inspector, 1);
    connectForms();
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

void FormsPanel::connectForms()
{
    connect(m_through, &ThroughButton::nodeAsked, this, &FormsPanel::throughAsked);
    connect(m_write, &WriteForm::answered, this, &FormsPanel::keyShown);
    connect(m_read, &ReadForm::answered, m_write, &WriteForm::takeRead);
    connect(m_read, &ReadForm::answered, this, &FormsPanel::keyShown);
    connect(m_update, &UpdateForm::answered, this, &FormsPanel::keyShown);
    for (RequestForm* form : std::initializer_list<RequestForm*>{m_write, m_read, m_update})
        connect(form, &RequestForm::missedQuorum, this, &FormsPanel::keyMissed);
    // Each form takes over the other one's key when a request is sent. When the answer arrives, the user may
    // already have typed something else.
    connect(m_write, &WriteForm::asked, m_read, &ReadForm::setKey);
    connect(m_read, &ReadForm::asked, m_write, &WriteForm::offerKey);
    connect(m_update, &UpdateForm::asked, this, &FormsPanel::offerKey);
    connect(m_write, &WriteForm::asked, m_update, &UpdateForm::offerKey);
    connect(m_read, &ReadForm::asked, m_update, &UpdateForm::offerKey);
    const auto useClock = [this](const KeyAnswer& answer, const SiblingClock& clock) {
        showTab(Tab::Write);
        m_write->useClock(answer, clock);
    };
    connect(m_read, &ReadForm::clockTaken, this, useClock);
    connect(m_update, &UpdateForm::clockTaken, this, useClock);
}

void FormsPanel::follow(Session& session)
{
    m_write->setSession(session);
    m_read->setSession(session);
    m_update->setSession(session);
    connect(m_write, &WriteForm::updateTraced, &session.port(), &UserPort::traced);
    connect(m_update, &UpdateForm::updateTraced, &session.port(), &UserPort::traced);
    connect(&session, &Session::selectionChanged, this, [this, &session] {
        const KeyProbe& answers = session.keyAnswers();
        if (answers.key() && answers.value())
            m_update->offerValue(*answers.key(), *answers.value());
        // What the sides of a split hold together has no context. A strict key has one value on all sides.
        if (answers.key() && answers.value() && !answers.value()->context.isEmpty() &&
            (session.facts().sides.size() <= 1 || answers.value()->isStrict()))
            m_write->offerValue(*answers.key(), *answers.value());
        else
            m_write->withdrawOffer();
        if (answers.key())
            m_write->acceptDrawnClocks(*answers.key(), probedClocks(answers, session.facts()));
        else
            m_write->dropOfferedKey();
    });
}

void FormsPanel::setFacts(const ClusterFacts& facts, const QString& through)
{
    m_write->setFacts(facts, through);
    m_read->setFacts(facts, through);
    m_update->setFacts(facts, through);
    m_through->setChoice(through, facts);
    if (const bool isSplit = facts.sides.size() > 1; std::exchange(m_isSplit, isSplit) != isSplit)
        arrange();
}

void FormsPanel::setKey(const QString& key)
{
    m_write->setKey(key);
    m_read->setKey(key);
    m_update->setKey(key);
}

void FormsPanel::beginChange(const QString& key)
{
    setKey(key);
    showTab(m_update->knowsKind() ? Tab::Update : Tab::Write);
    m_update->knowsKind() ? m_update->focusChange() : m_write->focusValue();
}

void FormsPanel::offerKey(const QString& key)
{
    m_write->offerKey(key);
    m_read->offerKey(key);
    m_update->offerKey(key);
}

void FormsPanel::showTab(Tab tab)
{
    if (tab != Tab::Inspector || isLow())
        m_tab = tab;
    arrange();
}

QSize FormsPanel::minimumSizeHint() const
{
    return {std::max({leastFormWidth, m_write->minimumSizeHint().width(),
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
    m_write->setRowsPinned(isLow());
    m_update->setRowsPinned(isLow());
    m_read->setRowsPinned(isLow() || m_isSplit);
    m_write->setVisible(m_tab == Tab::Write);
    m_read->setVisible(m_tab == Tab::Read);
    m_update->setVisible(m_tab == Tab::Update);
    m_rule->setVisible(!isLow());
    m_inspector->setVisible(!isLow() || m_tab == Tab::Inspector);
}

} // namespace ringmaster
