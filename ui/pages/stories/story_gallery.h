// SPDX-License-Identifier: GPL-3.0-or-later
// The stories as a grid of pictures. A click, Return or Space opens the current one.
#pragma once

#include "nodecore/lab/scenario/script.h"
#include "ui/theme/theme.h"

#include <QListWidget>

namespace ringmaster {

class StoryGallery : public QListWidget {
    Q_OBJECT
public:
    // theme: must outlive the gallery.
    StoryGallery(const Theme& theme, QWidget* parent);

    // row: count() adds a story. name: of a built-in story, which finds its picture; otherwise empty. about:
    // stands below the title.
    void setStory(int row, const scenario::Script& script, const QString& name, const QString& about);
    // Shows how the story's last run has ended; nothing: it has not run to an end.
    void setPassed(int row, std::optional<bool> hasPassed);

Q_SIGNALS:
    void opened();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
};

} // namespace ringmaster
