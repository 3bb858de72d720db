// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/story_acts.h"

#include "ui/flows/present/story_presentation.h"

#include <QAction>

namespace ringmaster {

StoryActs::StoryActs(const PageContext& context, const scenario::Script& chosen, const SlideDeck& shown,
                     Page& page, std::function<bool()> checkScript)
    : QObject(&page)
    , m_context(context)
    , m_chosen(chosen)
    , m_shown(shown)
    , m_page(page)
    , m_checkScript(std::move(checkScript))
    , m_saveHtml(page.addAction(tr("Save the story as HTML…"), this,
                                [this] { askAndSaveStory(PictureFormats::Html); }))
    , m_savePdf(page.addAction(tr("Save the story as PDF…"), this,
                               [this] { askAndSaveStory(PictureFormats::Pdf); }))
    , m_savePicture(
          page.addAction(tr("Save the story's picture as SVG or PNG…"), this, &StoryActs::savePicture))
{
    page.addAction(tr("Present the story"), QKeySequence(tr("F11")), this, &StoryActs::present);
    m_savePdf->setObjectName(QStringLiteral("saveStory"));
    m_saveHtml->setObjectName(QStringLiteral("saveStoryAsHtml"));
}

void StoryActs::askAndSaveStory(PictureFormats format)
{
    if (!m_checkScript())
        return;
    choosePictureFile(&m_page, format, m_shown.current().title,
                      [this](const QString& path) { saveStory(path); });
}

void StoryActs::allowSavingStory(bool isAllowed)
{
    m_saveHtml->setEnabled(isAllowed);
    m_savePdf->setEnabled(isAllowed);
}

void StoryActs::present()
{
    if (!m_checkScript())
        return;
    delete m_presentation;
    auto* window = new StoryPresentation(m_chosen, m_context.theme, &m_page);
    m_presentation = window;
    window->present();
}

void StoryActs::saveStory(const QString& path)
{
    if (m_shown.stepEnds().size() == m_chosen.steps.size())
        return m_context.say(saveStoryAndTell(m_shown, m_context.theme, path));
    allowSavingStory(false);
    m_context.say(tr("The story runs on a cluster of its own, and is saved when it has ended."));
    m_recording = std::make_unique<StoryRecording>(m_chosen, m_recorded);
    connect(m_recording.get(), &StoryRecording::finished, this, [this, path] {
        allowSavingStory(true);
        const QString& problem = m_recording->problem();
        const Result<QString> saved = problem.isEmpty() ? saveStoryFile(m_recorded, m_context.theme, path)
                                                        : failure(ErrorCode::Unavailable, problem);
        m_context.say(saved ? tr("The story is saved. %1").arg(*saved).trimmed()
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
