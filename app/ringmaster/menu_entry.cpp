// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringmaster/menu_entry.h"

#include "app/common/written_path.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/os/own_programs.h"

#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>

#include <cerrno>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// See "Possible value types" in the Desktop Entry Specification.
QString desktopValueOf(QString text)
{
    return text.replace(u'\\', u"\\\\"_s)
        .replace(u'\n', u"\\n"_s)
        .replace(u'\t', u"\\t"_s)
        .replace(u'\r', u"\\r"_s);
}

// See "The Exec key". GLib looks for the first word before it has undone "%%", so env starts such a path.
QString desktopCommandOf(QString path)
{
    static const QRegularExpression special(uR"((["`$\\]))"_s);
    path.replace(special, uR"(\\1)"_s);
    const QString start = path.contains(u'%') ? u"/usr/bin/env "_s : QString();
    return desktopValueOf(start + u'"' + path.replace(u'%', u"%%"_s) + u'"');
}

QByteArray bytesOfResource(const QString& name)
{
    QFile file(u":/ringmaster/"_s + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

Result<void> writeWithFolder(const QString& path, const QByteArray& bytes)
{
    return cli::checkFoldersAreUtf8(path).and_then([&]() -> Result<void> {
        const QDir folder = QFileInfo(path).dir();
        if (!folder.mkpath(u"."_s))
            return failure(ErrorCode::Unavailable,
                           u"Cannot make the folder %1: %2."_s.arg(folder.path(), qt_error_string(errno)));
        return writeDurably(path, bytes);
    });
}

} // namespace

Result<QString> addMenuEntry()
{
    const QDir data(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation));
    const QString entry = data.filePath(u"applications/ringmaster.desktop"_s);
    const QString program = ownProgramPath();
    const QString text =
        QString::fromUtf8(bytesOfResource(u"ringmaster.desktop"_s))
            .replace("\nExec=ringmaster\n"_L1,
                     u"\nExec=%1\nTryExec=%2\n"_s.arg(desktopCommandOf(program), desktopValueOf(program)));
    return writeWithFolder(data.filePath(u"icons/hicolor/256x256/apps/ringmaster.png"_s),
                           bytesOfResource(u"icon.png"_s))
        .and_then([&] { return writeWithFolder(entry, text.toUtf8()); })
        .transform([&entry] { return QString(entry); });
}

} // namespace ringmaster
