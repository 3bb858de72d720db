// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/local_options.h"

#include "app/common/value_reader.h"
#include "app/common/written_path.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"

#include <QDir>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// With ~ for the home folder, so that the manual page is the same for every user.
QString defaultFolderText()
{
    const QString folder = defaultClusterFolder();
    const QString home = QDir::homePath() + u'/';
    if (folder.isEmpty())
        return u"none, because $HOME is not set"_s;
    return folder.startsWith(home) ? u"~/"_s + folder.mid(home.size()) : folder;
}

} // namespace

QCommandLineOption folderOption()
{
    return {u"dir"_s,
            u"The cluster's folder (default: %1), or the name of a cluster on servers."_s.arg(
                defaultFolderText()),
            u"DIR"_s};
}

Result<QString> folderFrom(const Invocation& in)
{
    const QString folder = in.isSet(u"dir"_s) || !in.folder.isEmpty() ? in.folder : defaultClusterFolder();
    if (!folder.isEmpty())
        return cli::checkFoldersAreUtf8(folder).transform([&folder] { return QString(folder); });
    return failure(
        ErrorCode::Malformed,
        in.isSet(u"dir"_s)
            ? u"--dir needs the name of a folder."_s
            : u"$HOME is not set, so there is no default folder for the cluster. Choose one with --dir."_s);
}

Result<std::unique_ptr<LocalCluster>> openExisting(const Invocation& in)
{
    const auto folder = folderFrom(in);
    if (!folder)
        return std::unexpected(folder.error());
    LocalClusterSpec spec;
    spec.folder = *folder;
    if (in.isSet(u"program"_s))
        spec.program = in.value(u"program"_s);
    const auto there = ClusterFile::read(spec.folder);
    if (!there)
        return std::unexpected(there.error());
    if (!*there)
        return failure(ErrorCode::Absent,
                       u"There is no cluster in %1. Choose its folder with --dir."_s.arg(spec.folder) +
                           hintOfClustersOnServers());
    return LocalCluster::open(spec);
}

Result<QString> changeLogSizeFrom(const Invocation& in)
{
    const QString name = u"change-log"_s;
    const cli::OptionValues given{{name, {in.value(name), u"--"_s + name}}};
    cli::ValueReader reader(given);
    reader.size(name, 0);
    if (reader.error())
        return std::unexpected(*reader.error());
    return in.value(name);
}

} // namespace ringmaster::ctl
