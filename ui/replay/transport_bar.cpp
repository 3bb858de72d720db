// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/transport_bar.h"

#include "ui/replay/replay_words.h"
#include "ui/replay/run_scrubber.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

TransportBar::TransportBar(Playback& playback, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_playback(playback)
    , m_speed(makeLabel({}, QStringLiteral("secondary"), this))
    , m_time(makeLabel({}, QStringLiteral("mono"), this))
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    QAction* back = addAction(tr("One event back"), Qt::Key_Left, this,
                              [this] { m_playback.goToStep(m_playback.step() - 1); });
    QAction* play = addAction(tr("Play or pause"), Qt::Key_Space, this,
                              [this] { m_playback.setPlaying(!m_playback.isPlaying()); });
    QAction* forward = addAction(tr("One event forward"), Qt::Key_Right, this,
                                 [this] { m_playback.goToStep(m_playback.step() + 1); });
    QAction* slower = addAction(tr("Slower"), Qt::Key_Minus, this,
                                [this] { m_playback.setStepsPerSecond(m_playback.stepsPerSecond() / 2); });
    QAction* faster = addAction(tr("Faster"), this,
                                [this] { m_playback.setStepsPerSecond(m_playback.stepsPerSecond() * 2); });
    faster->setShortcuts({QKeySequence(Qt::Key_Plus), QKeySequence(Qt::Key_Equal)});
    addKeys();
    m_play = makeButton({}, play);
    m_play->setMinimumWidth(72);
    m_speed->setAlignment(Qt::AlignCenter);
    m_speed->setMinimumWidth(96);
    m_time->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_time->setMinimumWidth(96);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(24, 6, 16, 6);
    row->setSpacing(4);
    row->addWidget(makeButton(QStringLiteral("←"), back));
    row->addWidget(m_play);
    row->addWidget(makeButton(QStringLiteral("→"), forward));
    row->addSpacing(12);
    row->addWidget(makeButton(QStringLiteral("−"), slower));
    row->addWidget(m_speed);
    row->addWidget(makeButton(QStringLiteral("+"), faster));
    row->addSpacing(8);
    row->addWidget(new RunScrubber(playback, theme, this), 1);
    row->addWidget(m_time);
    connect(&playback, &Playback::moved, this, &TransportBar::follow);
    connect(&playback, &Playback::playingChanged, this, &TransportBar::follow);
    follow();
}

void TransportBar::addKeys()
{
    addAction(tr("To the beginning"), Qt::Key_Home, this, [this] { m_playback.goToStep(0); });
    addAction(tr("To the end"), Qt::Key_End, this, [this] { m_playback.goToStep(m_playback.stepCount()); });
    addAction(tr("To the previous mark"), Qt::SHIFT | Qt::Key_Left, this,
              [this] { m_playback.goToMark(PlayDirection::Back); });
    addAction(tr("To the next mark"), Qt::SHIFT | Qt::Key_Right, this,
              [this] { m_playback.goToMark(PlayDirection::Forward); });
    addAction(tr("To the previous objection"), Qt::SHIFT | Qt::Key_J, this,
              [this] { m_playback.goToObjection(PlayDirection::Back); });
    addAction(tr("To the next request of the objection"), Qt::Key_R, &m_playback,
              &Playback::goToAccusedRequest);
    addAction(tr("To the objection, or the next one"), Qt::Key_J, this,
              [this] { m_playback.goToObjection(PlayDirection::Forward); });
}

// The button takes no focus, because Space plays and pauses.
QPushButton* TransportBar::makeButton(const QString& text, QAction* action)
{
    auto* button = new QPushButton(text, this);
    button->setFocusPolicy(Qt::NoFocus);
    button->setAccessibleName(action->text());
    button->setToolTip(
        tr("%1 (%2)").arg(action->text(), action->shortcut().toString(QKeySequence::NativeText)));
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return button;
}

void TransportBar::follow()
{
    m_play->setText(m_playback.isPlaying() ? tr("Pause") : tr("Play"));
    m_speed->setText(counted(m_playback.stepsPerSecond(), tr("event/s"), tr("events/s")));
    m_time->setText(m_playback.current() ? ReplayWords::time(m_playback.current()->at) : QString());
}

} // namespace ringmaster
