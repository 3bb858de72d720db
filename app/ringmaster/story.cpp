// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringmaster/story.h"

#include "app/common/interrupt.h"
#include "ui/flows/present/picture_files.h"
#include "ui/flows/present/story_presentation.h"

#include <QApplication>

#include <cstdio>

namespace ringmaster {
namespace {

Result<void> saveFrames(const SlideDeck& deck, const Theme& theme, const Screenshot& wanted)
{
    Result<void> saved;
    for (int i = 0; saved && i < wanted.frames && i < deck.slides().size(); ++i)
        saved = savePictures(pagesOf({deck.slides().at(i)}, theme), wanted.fileOfFrame(i + 1));
    return saved;
}

Result<void> saveSteps(const SlideDeck& deck, Theme& theme, const Screenshot& wanted)
{
    const auto saveAs = [&](const QString& file) -> Result<void> {
        if (!wanted.select.isEmpty())
            return savePictures(pagesOf(deck.stepEnds().mid(wanted.select.toInt() - 1, 1), theme), file);
        return saveStoryFile(deck, theme, file).transform([](const QString& note) {
            if (!note.isEmpty())
                std::fprintf(stderr, "ringmaster: %s\n", qPrintable(note));
        });
    };
    if (!wanted.inBothThemes)
        return saveAs(wanted.file);
    return saveAs(wanted.fileWith(QStringLiteral("light"))).and_then([&] {
        theme.setMode(ThemeMode::Dark);
        return saveAs(wanted.fileWith(QStringLiteral("dark")));
    });
}

int storyNotSaved(const QString& why)
{
    std::fprintf(stderr, "ringmaster: %s\n", qPrintable(why));
    return 1;
}

} // namespace

int presentStory(const scenario::Script& story, const Theme& theme)
{
    const cli::Interrupt interrupt;
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, [] { QApplication::exit(); });
    StoryPresentation window(story, theme);
    window.setAttribute(Qt::WA_DeleteOnClose, false);
    window.present();
    return QApplication::exec();
}

int saveStory(const scenario::Script& story, Theme& theme, const Screenshot& wanted)
{
    const bool isHtml = isHtmlName(wanted.file);
    if (isHtml && (wanted.frames > 0 || !wanted.select.isEmpty()))
        return storyNotSaved(
            QStringLiteral("an HTML file holds the whole story. Leave out --select and --frames."));
    if (const Result<void> named = validatePictureName(wanted.file); !named && !isHtml)
        return storyNotSaved(named.error().message);
    const cli::Interrupt interrupt;
    SlideDeck deck;
    StoryRecording recording(story, deck);
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &QApplication::quit);
    QObject::connect(&recording, &StoryRecording::finished, &QApplication::quit);
    QApplication::exec();
    if (!recording.isFinished())
        return storyNotSaved(QStringLiteral("interrupted; the story was not saved."));
    if (!recording.problem().isEmpty())
        return storyNotSaved(QStringLiteral("the story was not saved. ") + recording.problem());
    const Result<void> saved =
        wanted.frames > 0 ? saveFrames(deck, theme, wanted) : saveSteps(deck, theme, wanted);
    return saved ? 0 : storyNotSaved(saved.error().message);
}

} // namespace ringmaster
