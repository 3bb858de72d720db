// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/file_drops.h"

#include "nodecore/base/json_document.h"
#include "nodecore/lab/recording/line_fields.h"

#include <QDropEvent>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMimeData>
#include <QWidget>
#include <QWindow>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr qint64 longestRecordingHeader = 256 * 1024;

bool isRecordingFile(const QString& path)
{
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return false;
    const QJsonObject header = documentFrom(file.readLine(longestRecordingHeader)).object();
    return header.value(u"format") == QLatin1StringView(recording::formatName);
}

} // namespace

FileDrops::FileDrops(QWidget* window)
    : QObject(window)
    , m_window(window)
{
    window->setAcceptDrops(true);
    window->installEventFilter(this);
}

// The QWindow sees a drag before the widget below the pointer does.
bool FileDrops::eventFilter(QObject* watched, QEvent* event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::Show && watched == m_window && m_window->windowHandle() != nullptr)
        m_window->windowHandle()->installEventFilter(this);
    if (type != QEvent::DragEnter && type != QEvent::DragMove && type != QEvent::Drop)
        return false;
    auto* drop = static_cast<QDropEvent*>(event);
    const QList<QUrl> urls = drop->mimeData()->urls();
    if (std::ranges::none_of(urls, &QUrl::isLocalFile))
        return false;
    drop->setDropAction(Qt::CopyAction); // after a move, the file manager would delete the file
    drop->accept();
    if (type == QEvent::Drop)
        QMetaObject::invokeMethod(
            this, [this, urls] { take(urls); }, Qt::QueuedConnection);
    return true;
}

void FileDrops::take(const QList<QUrl>& urls)
{
    const QString path = urls.first().toLocalFile();
    if (urls.size() > 1)
        Q_EMIT refused(tr("Nothing was imported. Drop one file at a time."));
    else if (isRecordingFile(path))
        Q_EMIT recordingDropped(path);
    else
        Q_EMIT recordsDropped(path);
}

} // namespace ringmaster
