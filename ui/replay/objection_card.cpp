// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/objection_card.h"

#include "ui/replay/replay_words.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr qsizetype longestStory = 300; // the list of events has the rest

} // namespace

ObjectionCard::ObjectionCard(Playback& playback, QWidget* parent)
    : QFrame(parent)
    , m_playback(playback)
    , m_rule(makeParagraph({}, QStringLiteral("strong"), this, "objectionRule"))
    , m_story(makeParagraph({}, QStringLiteral("secondary"), this, "objectionStory"))
    , m_go(makeButton({}, this, "objectionButton"))
    , m_requests(makeLink(tr("Its requests"), this))
{
    const bool hasObjections = !playback.run().objections().empty();
    setProperty("card", hasObjections ? QStringLiteral("production") : QStringLiteral("panel"));
    m_story->setVisible(hasObjections);
    m_go->setProperty("kind", QStringLiteral("primary"));
    m_go->setFocusPolicy(Qt::NoFocus);
    m_go->setToolTip(tr("Go to the objection, and show only its key (J)"));
    m_go->setVisible(hasObjections);
    m_requests->setFocusPolicy(Qt::NoFocus);
    m_requests->setToolTip(tr("Go to the next request that the objection names (R)"));
    m_requests->hide();
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(12, 8, 12, 8);
    grid->setHorizontalSpacing(12);
    grid->setVerticalSpacing(2);
    grid->addWidget(m_rule, 0, 0);
    grid->addWidget(m_story, 1, 0);
    auto* buttons = new QVBoxLayout;
    buttons->setSpacing(2);
    buttons->addWidget(m_go);
    buttons->addWidget(m_requests);
    grid->addLayout(buttons, 0, 1, 2, 1, Qt::AlignVCenter);
    connect(m_requests, &QPushButton::clicked, &playback, &Playback::goToAccusedRequest);
    grid->setColumnStretch(0, 1);
    connect(m_go, &QPushButton::clicked, this, [this] { m_playback.goToObjection(PlayDirection::Forward); });
    connect(&playback, &Playback::moved, this, &ObjectionCard::follow);
    follow();
}

void ObjectionCard::follow()
{
    const recording::EventIndex index = m_playback.objection();
    if (index == recording::noEvent)
        return m_rule->setText(m_playback.run().recording().isCutShort
                                   ? tr("No checker objects to this part of the run.")
                                   : tr("No checker objects to this run."));
    const std::vector<recording::EventIndex>& all = m_playback.run().objections();
    const recording::Event& event = m_playback.run().at(index);
    const recording::Objection& objection = *event.as<recording::Objection>();
    const QString story = visibleText(event.text);
    m_rule->setText(
        tr("Rule %1 is broken: “%2”")
            .arg(QString::number(objection.rule), visibleText(objection.promise).left(longestStory)));
    m_story->setText(
        tr("Objection %1 of %2, at %3. %4")
            .arg(grouped(std::ranges::lower_bound(all, index) - all.begin() + 1), grouped(std::ssize(all)),
                 ReplayWords::time(event.at),
                 story.size() > longestStory ? story.left(longestStory) + QChar(0x2026) : story));
    m_requests->setVisible(!objection.requests.isEmpty());
    m_go->setText(index != m_playback.index() || all.size() == 1 ? tr("Go there") : tr("Next"));
}

} // namespace ringmaster
