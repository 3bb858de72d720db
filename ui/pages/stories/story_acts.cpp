// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/story_acts.h"

#include "ui/flows/present/picture_files.h"
#include "ui/flows/present/story_presentation.h"

#include <QAction>

namespace ringmaster {

StoryActs::StoryActs(const PageContext& context, const scenario::Script& chosen, const SlideDeck& shown,
                     Page& page)
    : QObject(&page)
    , m_context(context)
    , m_chosen(chosen)
    , m_shown(shown)
    , m_page(page)
    , m_saveStory(page.addAction(tr("Save the story as PDF…")))
    , m_savePicture(
          page.addAction(tr("Save the story's picture as SVG or PNG…"), this, &StoryActs::savePicture))
{
    page.addAction(tr("Present the story"), QKeySequence(tr("F11")), this, &StoryActs::present);
    m_saveStory->setObjectName(QStringLiteral("saveStory"));
    connect(m_saveStory, &QAction::triggered, this, [this] {
        choosePictureFile(&m_page, PictureFormats::Pdf, m_shown.current().title,
                          [this](const QString& path) { saveStory(path); });
    });
}

void StoryActs::present()
{
    delete m_presentation;
    auto* window = new StoryPresentation(m_chosen, m_context.theme, &m_page);
    m_presentation = window;
    window->present();
}

void StoryActs::saveStory(const QString& path)
{
    if (const QList<Slide> shown = m_shown.stepEnds(); shown.size() == m_chosen.steps.size())
        return m_context.say(saveAndTell(pagesOf(shown, m_context.theme), path));
    m_saveStory->setEnabled(false);
    m_context.say(tr("The story runs on a cluster of its own, and is saved when it has ended."));
    m_recording = std::make_unique<StoryRecording>(m_chosen, m_recorded);
    connect(m_recording.get(), &StoryRecording::finished, this, [this, path] {
        m_saveStory->setEnabled(true);
        const QString& problem = m_recording->problem();
        const Result<void> saved = problem.isEmpty()
                                       ? savePictures(pagesOf(m_recorded.stepEnds(), m_context.theme), path)
                                       : failure(ErrorCode::Unavailable, problem);
        m_context.say(saved ? tr("The story is saved.")
                            : tr("The story was not saved. %1").arg(saved.error().message));
        if (const auto proceed = std::exchange(m_whenSaved, nullptr); proceed && saved)
            proceed();
    });
}

bool StoryActs::waitForSave(const std::function<void()>& saved)
{
    if (!m_recording || m_recording->isFinished())
        return false;
    m_whenSaved = saved;
    return true;
}

void StoryActs::savePicture()
{
    const PicturePages picture = pagesOf({m_shown.current()}, m_context.theme);
    choosePictureFile(&m_page, PictureFormats::SvgOrPng, picture.title,
                      [this, picture](const QString& path) { m_context.say(saveAndTell(picture, path)); });
}

} // namespace ringmaster
