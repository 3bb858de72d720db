// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/story_presentation.h"

#include <QAction>

namespace ringmaster {

StoryPresentation::StoryPresentation(scenario::Script script, const Theme& theme, QWidget* parent)
    : PresentWindow(theme, parent)
    , m_script(std::move(script))
    , m_savePdf(addAct(tr("Save PDF"), Qt::Key_P, [this] { saveStory(PictureFormats::Pdf); }))
    , m_saveHtml(addAct(tr("Save HTML"), Qt::Key_H, [this] { saveStory(PictureFormats::Html); }))
{
    addAct(tr("Reset"), Qt::Key_R, [this] { reset(); });
    reset();
    setWindowTitle(deck().current().title);
    connect(&deck(), &SlideDeck::changed, this, &StoryPresentation::showProgress);
}

void StoryPresentation::reset()
{
    m_recording = std::make_unique<StoryRecording>(m_script, deck());
    connect(m_recording.get(), &StoryRecording::finished, this, &StoryPresentation::showProgress);
    showProgress();
}

void StoryPresentation::saveStory(PictureFormats format)
{
    choosePictureFile(this, format, deck().current().title,
                      [this](const QString& path) { say(saveStoryAndTell(deck(), theme(), path)); });
}

void StoryPresentation::showProgress()
{
    m_savePdf->setEnabled(isRecorded());
    m_saveHtml->setEnabled(isRecorded());
    if (deck().slidesAhead() > 0)
        setNextWords(tr("Space: Next"));
    else
        setNextWords(isRecorded() ? tr("The end") : tr("The nodes are at work…"));
}

} // namespace ringmaster
