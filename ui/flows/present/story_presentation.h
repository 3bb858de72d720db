// SPDX-License-Identifier: GPL-3.0-or-later
// Presents a story, on a temporary cluster of its own.
#pragma once

#include "ui/flows/present/picture_files.h"
#include "ui/flows/present/present_window.h"
#include "ui/flows/present/story_teller.h"

namespace ringmaster {

class StoryPresentation : public PresentWindow {
    Q_OBJECT
public:
    StoryPresentation(scenario::Script script, const Theme& theme, QWidget* parent = nullptr);

    bool isRecorded() const { return m_recording->isFinished(); }

private:
    void reset();
    void saveStory(PictureFormats format);
    void showProgress();

    const scenario::Script m_script;
    QAction* m_savePdf;
    QAction* m_saveHtml;
    std::unique_ptr<StoryRecording> m_recording;
};

} // namespace ringmaster
