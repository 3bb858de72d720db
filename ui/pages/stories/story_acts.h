// SPDX-License-Identifier: GPL-3.0-or-later
// Presents the chosen story, and saves it or its picture. A presentation runs the story on a temporary
// cluster, and so does a saved story unless the page has played all steps. GUI thread.
#pragma once

#include "ui/flows/present/picture_files.h"
#include "ui/flows/present/story_teller.h"
#include "ui/pages/page.h"

#include <QPointer>

namespace ringmaster {

class StoryActs : public QObject {
    Q_OBJECT
public:
    // Adds the actions to the page, which becomes the parent. The other arguments must live as long as the
    // page. checkScript: brings `chosen` up to date, or shows its error and returns false.
    StoryActs(const PageContext& context, const scenario::Script& chosen, const SlideDeck& shown, Page& page,
              std::function<bool()> checkScript);

    QList<QAction*> saveActions() const { return {m_saveHtml, m_savePdf, m_savePicture}; }
    void present();
    // Returns true if a story is being saved, and then calls `saved` when its file is written.
    bool waitForSave(const std::function<void()>& saved);

private:
    void askAndSaveStory(PictureFormats format);
    void allowSavingStory(bool isAllowed);
    void saveStory(const QString& path);
    void savePicture();

    const PageContext& m_context;
    const scenario::Script& m_chosen;
    const SlideDeck& m_shown;
    Page& m_page;
    const std::function<bool()> m_checkScript;
    QAction* m_saveHtml;
    QAction* m_savePdf;
    QAction* m_savePicture;
    QPointer<QWidget> m_presentation;
    std::function<void()> m_whenSaved;
    SlideDeck m_recorded;
    std::unique_ptr<StoryRecording> m_recording;
};

} // namespace ringmaster
