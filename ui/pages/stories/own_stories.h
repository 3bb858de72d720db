// SPDX-License-Identifier: GPL-3.0-or-later
// The user's own scripts: those in the folder of stories, and those that the editor has opened or saved
// elsewhere.
#pragma once

#include "nodecore/base/result.h"
#include "ui/session/session.h"

#include <QString>
#include <QStringList>

namespace ringmaster {

// Returns their paths, the latest change first.
QStringList ownStories();
void rememberOwnStory(const QString& path);
// Returns a path in the folder of stories that no file has, such as "name.ring" or "name 2.ring". Creates the
// folder.
QString newStoryPath(const QString& name);
// Saves the last minutes of the session in that folder, and returns the path. An error is a sentence for
// people.
[[nodiscard]] Result<QString> saveJournalAsStory(const Session& session);

} // namespace ringmaster
