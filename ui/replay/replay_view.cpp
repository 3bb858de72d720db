// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/replay_view.h"

#include "ui/replay/lane_view.h"
#include "ui/replay/objection_card.h"
#include "ui/replay/replay_words.h"
#include "ui/replay/run_table.h"
#include "ui/replay/state_panel.h"
#include "ui/replay/transport_bar.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollArea>

namespace ringmaster {

namespace {

constexpr int keyFieldWidth = 190;
constexpr int sentenceHeight = 34; // two lines, so that nothing moves from step to step
constexpr double roomyLaneHeight = 56;
constexpr int mostLanesWithoutScrolling = 5;

} // namespace

ReplayView::ReplayView(Playback& playback, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_playback(playback)
    , m_theme(theme)
{
    auto* columns = new QHBoxLayout;
    columns->addLayout(makeMiddle(), 1);
    columns->addWidget(makeRule("down", this));
    columns->addWidget(new StatePanel(playback, theme, this));
    QVBoxLayout* layout = bareColumn(this, 0);
    layout->addLayout(columns, 1);
    layout->addWidget(makeRule("across", this));
    layout->addWidget(new TransportBar(playback, theme, this));
    addKeys();
    forwardFocus(this, m_steps);
    connect(&playback, &Playback::filterChanged, this, &ReplayView::showFilter);
    connect(&playback, &Playback::moved, this, &ReplayView::showStep);
    showStep();
}

QLayout* ReplayView::makeMiddle()
{
    const recording::Recording& recording = m_playback.run().recording();
    auto* middle = new QVBoxLayout;
    middle->setContentsMargins(24, 10, 16, 6);
    middle->setSpacing(6);
    QLabel* remarks =
        makeParagraph(visibleText(recording.remarks.join(QLatin1Char(' ')).left(recording::maxTextLength)),
                      QStringLiteral("secondary"), this, "replayRemarks");
    middle->addWidget(remarks);
    if (recording.source == recording::Source::Simulator || !m_playback.run().objections().empty())
        middle->addWidget(new ObjectionCard(m_playback, this));
    middle->addLayout(makeFilters());
    middle->addWidget(makeLanes(), 3);
    m_sentence = makeParagraph({}, QStringLiteral("body"), this, "replaySentence");
    m_sentence->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_sentence->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_sentence->setFixedHeight(sentenceHeight);
    middle->addWidget(m_sentence);
    m_steps = new RunTable(m_playback, m_theme, this);
    middle->addWidget(m_steps, 2);
    return middle;
}

QLayout* ReplayView::makeFilters()
{
    m_key = new QLineEdit(this);
    m_key->setObjectName(QStringLiteral("replayKey"));
    m_key->setPlaceholderText(tr("Only one key…"));
    m_key->setAccessibleName(tr("Show only this key"));
    m_key->setToolTip(tr("Type a key (Ctrl+F), or take the key of the current event (K)"));
    m_key->setClearButtonEnabled(true);
    m_key->setFixedWidth(keyFieldWidth);
    connect(m_key, &QLineEdit::textEdited, this, &ReplayView::takeTypedKey);
    connect(m_key, &QLineEdit::returnPressed, this, [this] { m_steps->setFocus(); });
    m_background = new QPushButton(tr("Background"), this);
    m_background->setProperty("kind", QStringLiteral("choice"));
    m_background->setCheckable(true);
    m_background->setFocusPolicy(Qt::NoFocus);
    m_background->setToolTip(tr("Show probes, gossip, listings and the nodes’ logs as well (B)"));
    m_background->setVisible(
        std::ranges::any_of(m_playback.run().recording().events, &recording::Event::isBackground));
    connect(m_background, &QPushButton::toggled, this, [this](bool shows) {
        m_playback.setFilter({m_playback.filter().key, shows});
    });
    m_count = new ElidedLabel(QStringLiteral("secondary"), this);
    m_count->setObjectName(QStringLiteral("replayCount"));
    m_count->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_key);
    row->addWidget(m_background);
    row->addWidget(m_count, 1);
    return row;
}

QWidget* ReplayView::makeLanes()
{
    auto* lanes = new LaneView(m_playback, m_theme);
    const int count = lanes->geometryNow().lanes;
    auto* scroll = new QScrollArea(this);
    scroll->setWidget(lanes);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(count > mostLanesWithoutScrolling ? Qt::TabFocus : Qt::NoFocus);
    scroll->setMinimumHeight(qRound(
        LaneGeometry::heightFor(std::min(count, mostLanesWithoutScrolling), LaneGeometry::leastLaneHeight)));
    scroll->setMaximumHeight(qRound(LaneGeometry::heightFor(count, roomyLaneHeight)));
    return scroll;
}

void ReplayView::addKeys()
{
    addAction(tr("Type a key to show"), QKeySequence::Find, this, [this] {
        m_key->setFocus();
        m_key->selectAll();
    });
    addAction(tr("Show only the key of this event"), Qt::Key_K, this, [this] { setKey(m_playback.key()); });
    addAction(tr("Show all keys"), Qt::Key_Escape, this, [this] {
        m_key->clear();
        takeTypedKey();
        m_steps->setFocus();
    });
    addAction(tr("Show or hide the background"), Qt::Key_B, m_background, &QPushButton::toggle);
}

void ReplayView::setKey(const QString& key)
{
    m_playback.setFilter({key, m_playback.filter().showsBackground});
}

// While the text is no key of the run, all keys are shown.
void ReplayView::takeTypedKey()
{
    const QString typed = m_key->text();
    const bool isKnown = m_playback.run().hasKey(typed);
    setKey(isKnown ? typed : QString());
    if (m_key->text() != typed)
        m_key->setText(typed);
    showStep();
}

void ReplayView::showFilter()
{
    if (m_key->text() != m_playback.filter().key)
        m_key->setText(m_playback.filter().key);
    m_background->setChecked(m_playback.filter().showsBackground);
}

void ReplayView::showStep()
{
    const recording::Run& run = m_playback.run();
    const int hidden = run.size() - m_playback.stepCount();
    const QString place =
        tr("Event %1 of %2").arg(grouped(m_playback.step() + 1), grouped(m_playback.stepCount()));
    const bool isWrong = m_key->text() != m_playback.filter().key;
    setLook(m_key, "wrong", isWrong ? QStringLiteral("true") : QStringLiteral("false"));
    m_count->setWhole(isWrong      ? tr("The run has no such key")
                      : hidden > 0 ? tr("%1; %2 hidden").arg(place, grouped(hidden))
                                   : place);
    m_sentence->setText(m_playback.current() ? ReplayWords::sentence(*m_playback.current())
                        : hidden > 0         ? tr("The filter hides all events.")
                                             : tr("The recording has no events."));
}

} // namespace ringmaster
