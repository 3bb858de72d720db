// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/story_controls.h"

#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QButtonGroup>
#include <QCheckBox>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

StoryControls::StoryControls(QWidget* page)
    : QWidget(page)
    , m_play(makeControl(u"playStory"_s, tr("Play or pause the story"), tr("F5"), &StoryControls::playAsked))
    , m_step(makeControl(u"stepStory"_s, tr("Run the next step of the story"), tr("F10"),
                         &StoryControls::stepAsked))
    , m_stop(makeControl(u"stopStory"_s, tr("Stop the story and heal"), tr("Shift+F5"),
                         &StoryControls::stopAsked))
    , m_repeat(new QCheckBox(tr("Repeat"), this))
{
    using namespace std::chrono_literals;
    m_play->setProperty("kind", u"primary"_s);
    m_step->setText(tr("Step"));
    m_stop->setText(tr("Stop"));
    QHBoxLayout* row = bareRow(this, 4);
    for (QPushButton* button : {m_play, m_step, m_stop})
        row->addWidget(button);
    row->addStretch(1);
    auto* speeds = new QButtonGroup(this);
    for (const auto& [name, pace] :
         {std::pair(tr("Slow"), 8000ms), std::pair(tr("Normal"), normalPace), std::pair(tr("Fast"), 300ms)}) {
        auto* button = new QPushButton(name, this);
        button->setObjectName(u"storySpeed%1"_s.arg(speeds->buttons().size()));
        button->setAccessibleName(tr("Speed: %1").arg(name));
        button->setProperty("kind", u"choice"_s);
        button->setCheckable(true);
        connect(button, &QPushButton::toggled, this, [this, time = pace](bool isChosen) {
            if (isChosen)
                Q_EMIT paceAsked(time);
        });
        speeds->addButton(button);
        row->addWidget(button);
    }
    speeds->buttons().at(1)->setChecked(true);
    m_repeat->setObjectName(u"repeatStory"_s);
    m_repeat->setToolTip(plainToolTip(tr("Plays the story again and again, until it fails or you stop it.")));
    row->addWidget(m_repeat);
}

QPushButton* StoryControls::makeControl(const QString& name, const QString& description,
                                        const QKeySequence& shortcut, void (StoryControls::*asked)())
{
    parentWidget()->addAction(description, shortcut, this, asked);
    auto* button = new QPushButton(this);
    button->setObjectName(name);
    button->setToolTip(
        plainToolTip(tr("%1 (%2)").arg(description, shortcut.toString(QKeySequence::NativeText))));
    connect(button, &QPushButton::clicked, this, asked);
    return button;
}

} // namespace ringmaster
