// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/own_stories.h"

#include "nodecore/io/files/durable_file.h"
#include "ui/flows/scenarios/journal_story.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QSettings>
#include <QStandardPaths>

#include <algorithm>
#include <functional>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct OwnStoryText {
    Q_DECLARE_TR_FUNCTIONS(OwnStories)
};

QDir storyFolder()
{
    return {QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + u"/ringmaster/stories"_s};
}

QSettings storiesElsewhere()
{
    return {storyFolder().filePath(u"elsewhere.ini"_s), QSettings::IniFormat};
}

} // namespace

QStringList ownStories()
{
    QStringList paths = storiesElsewhere().value(u"paths"_s).toStringList();
    for (const QFileInfo& file : storyFolder().entryInfoList({u"*.ring"_s}, QDir::Files))
        paths.append(file.absoluteFilePath());
    paths.removeDuplicates();
    paths.removeIf([](const QString& path) { return !QFileInfo(path).isFile(); });
    std::ranges::stable_sort(paths, std::greater(),
                             [](const QString& path) { return QFileInfo(path).lastModified(); });
    return paths;
}

void rememberOwnStory(const QString& path)
{
    if (ownStories().contains(path))
        return;
    QSettings elsewhere = storiesElsewhere();
    elsewhere.setValue(u"paths"_s, elsewhere.value(u"paths"_s).toStringList() << path);
}

QString newStoryPath(const QString& name)
{
    const QDir folder = storyFolder();
    folder.mkpath(u"."_s);
    QString file = name + u".ring"_s;
    for (int number = 2; folder.exists(file); ++number)
        file = u"%1 %2.ring"_s.arg(name, QString::number(number));
    return folder.absoluteFilePath(file);
}

Result<QString> saveJournalAsStory(const Session& session)
{
    const QDateTime now = QDateTime::currentDateTime();
    const QString title = OwnStoryText::tr("My story of %1").arg(now.toString(u"yyyy-MM-dd HH:mm"));
    const QString text = storyOfJournal(session.journal().recent(), session.facts(), title);
    if (text.isEmpty())
        return failure(
            ErrorCode::Absent,
            OwnStoryText::tr("There is nothing to tell yet. Read or write a key, or break something."));
    const QString path = newStoryPath(now.toString(u"yyyy-MM-dd HH.mm"));
    if (const Result<void> saved = writeDurably(path, text.toUtf8(), Readers::OwnerOnly); !saved)
        return failure(saved.error().code,
                       OwnStoryText::tr("The story was not saved. %1").arg(saved.error().message));
    return path;
}

} // namespace ringmaster
