// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/time_bar.h"

#include "ui/pages/live/time_slider.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QActionGroup>
#include <QBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QResizeEvent>

namespace ringmaster {
namespace {

constexpr int sentenceHeight = 34;      // two lines
constexpr qint64 currentForMs = 10'000; // then a sentence says how old it is
constexpr qint64 shownForMs = 120'000;

} // namespace

TimeBar::TimeBar(ScenePlayer& player, const Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_player(player)
    , m_theme(theme)
    , m_sentence(makeParagraph({}, QStringLiteral("body"), this, "liveSentence"))
    , m_next(makeButton(tr("Next"), this, "nextInTour"))
    , m_offer(makeButton({}, this, "liveOffer"))
    , m_pause(makeButton({}, this, "pausePicture"))
    , m_live(makeLink(tr("Go live"), this, "goLive"))
{
    setProperty("card", QStringLiteral("panel"));
    m_sentence->setFixedHeight(sentenceHeight);
    m_sentence->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_sentence->installEventFilter(this);
    m_next->setProperty("kind", QStringLiteral("primary"));
    m_next->hide();
    m_offer->hide();
    m_pause->setProperty("kind", QStringLiteral("bar"));
    QSizePolicy keepsPlace = m_live->sizePolicy();
    keepsPlace.setRetainSizeWhenHidden(true);
    m_live->setSizePolicy(keepsPlace);
    for (QPushButton* vanishing : {m_offer, m_live}) // after a click, the keys still go to the picture
        vanishing->setFocusPolicy(Qt::TabFocus);

    auto* words = new QHBoxLayout;
    words->setContentsMargins(8, 0, 0, 0);
    words->addWidget(m_sentence, 1);
    words->addWidget(m_next);
    words->addWidget(m_offer);
    auto* controls = new QHBoxLayout;
    controls->addWidget(m_pause, 0, Qt::AlignTop);
    controls->addWidget(makeSpeed(), 0, Qt::AlignTop);
    controls->addWidget(new TimeSlider(player, theme, this), 1);
    controls->addWidget(m_live, 0, Qt::AlignTop);
    QPushButton* story = makeLink(tr("Save as a story"), this, "saveAsStory");
    story->setToolTip(tr("Turns your requests and faults of the last ten minutes into a script that plays"));
    connect(story, &QPushButton::clicked, this, &TimeBar::storyAsked);
    controls->addWidget(story, 0, Qt::AlignTop);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(8, 4, 8, 0);
    layout->setSpacing(2);
    for (QHBoxLayout* row : {words, controls}) {
        row->setSpacing(8);
        layout->addLayout(row);
    }

    QAction* pause = addAction(tr("Pause the picture, or go on"), QKeySequence(tr("Ctrl+P")), this,
                               [this] { m_player.setPaused(!m_player.isPaused()); });
    QAction* live =
        addAction(tr("Go live"), QKeySequence(tr("Ctrl+Shift+L")), &m_player, &ScenePlayer::goLive);
    connect(m_pause, &QPushButton::clicked, pause, &QAction::trigger);
    connect(m_live, &QPushButton::clicked, live, &QAction::trigger);
    connect(m_next, &QPushButton::clicked, this, &TimeBar::nextAsked);
    connect(m_offer, &QPushButton::clicked, this, &TimeBar::offerTaken);
    connect(&player, &ScenePlayer::moved, this, &TimeBar::follow);
    connect(&theme, &Theme::changed, this, &TimeBar::showPause);
    showPause();
    follow();
}

QPushButton* TimeBar::makeSpeed()
{
    QPushButton* button = makeButton({}, this, "pictureSpeed");
    button->setToolTip(tr("A request of a few milliseconds is stretched so that you can follow it"));
    button->setMenu(new QMenu(button));
    auto* group = new QActionGroup(button);
    int widest = 0;
    for (const auto& [name, speed] :
         {std::pair(tr("Slowed"), 1.0), std::pair(tr("Slower"), 0.4), std::pair(tr("Slowest"), 0.15)}) {
        QAction* choice = button->menu()->addAction(name, this, [this, button, text = name, factor = speed] {
            button->setText(text);
            m_player.setSpeed(factor);
        });
        choice->setCheckable(true);
        group->addAction(choice);
        widest = std::max(widest, fontMetrics().horizontalAdvance(name));
    }
    button->setMinimumWidth(widest + 44);
    group->actions().first()->trigger();
    return button;
}

void TimeBar::setInvitation(const QString& sentence)
{
    m_invitation = sentence;
    follow();
}

void TimeBar::setNarration(const QString& sentence)
{
    m_narration = sentence;
    follow();
}

void TimeBar::setOffer(const QString& text)
{
    m_offer->setText(text);
    m_offer->setVisible(!text.isEmpty());
}

void TimeBar::setNext(Next next)
{
    if (next != Next::Enabled && m_next->hasFocus())
        setFocus(); // otherwise the next Space would stop the tour
    const bool beginsToWait = next == Next::Enabled && !m_next->isEnabled();
    m_next->setVisible(next != Next::Hidden);
    m_next->setEnabled(next == Next::Enabled);
    if (beginsToWait && parentWidget()->isAncestorOf(window()->focusWidget()))
        m_next->setFocus();
}

bool TimeBar::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange)
        fitSentence();
    return QFrame::eventFilter(watched, event);
}

void TimeBar::resizeEvent(QResizeEvent* event)
{
    if (event->size().width() != event->oldSize().width())
        m_sentence->setFixedHeight(sentenceHeight);
    fitSentence();
}

void TimeBar::fitSentence()
{
    const int needed = m_sentence->heightForWidth(m_sentence->width());
    if (needed > m_sentence->minimumHeight())
        m_sentence->setFixedHeight(needed);
}

void TimeBar::follow()
{
    const SceneMark* mark = m_player.history().markAt(m_player.shownMs());
    const qint64 ageMs = mark ? m_player.shownMs() - mark->atMs : shownForMs;
    const bool isNarrated = !m_narration.isEmpty() && m_player.isLive();
    const bool isCurrent = isNarrated || ageMs < currentForMs;
    QString text = m_invitation;
    if (isNarrated)
        text = m_narration;
    else if (isCurrent)
        text = mark->sentence.text;
    else if (ageMs < shownForMs)
        text = tr("%1 ago: %2").arg(durationWords(ageMs / currentForMs * currentForMs), mark->sentence.text);
    if (const qint64 behindMs = m_player.nowMs() - m_player.shownMs(); !m_player.isLive())
        text = tr("%1 behind · %2").arg(durationWords(std::max<qint64>(behindMs, 1000)), text);
    if (text != m_sentence->text()) {
        m_sentence->setText(text);
        fitSentence();
    }
    setLook(m_sentence, "role", isCurrent ? QStringLiteral("body") : QStringLiteral("secondary"));
    m_live->setVisible(!m_player.isLive());
    if (std::exchange(m_showsPaused, m_player.isPaused()) != m_showsPaused)
        showPause();
}

void TimeBar::showPause()
{
    m_pause->setIcon(drawnIcon(16, devicePixelRatioF(), [this](QPainter& painter, const QRectF&) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.palette().text);
        if (m_showsPaused)
            return painter.drawPolygon(QPolygonF{{3, 1.5}, {14, 8}, {3, 14.5}});
        painter.drawRoundedRect(QRectF(3, 2, 3.5, 12), 1, 1);
        painter.drawRoundedRect(QRectF(9.5, 2, 3.5, 12), 1, 1);
    }));
    m_pause->setAccessibleName(m_showsPaused ? tr("Go on") : tr("Pause the picture"));
    m_pause->setToolTip(tr("%1 (Ctrl+P). The cluster keeps running.").arg(m_pause->accessibleName()));
}

} // namespace ringmaster
