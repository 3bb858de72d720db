// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/known_clusters.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/base/json_document.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/os/process_table.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLockFile>

#include <algorithm>
#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxRemembered = 50;
constexpr qint64 maxListBytes = 1024 * 1024;
constexpr std::chrono::milliseconds lockTimeout{1000};

// Empty if there is no home directory.
QString folderListFile()
{
    const QString folder = defaultClusterFolder();
    return folder.isEmpty() ? folder : QFileInfo(folder).dir().filePath(u"clusters.json"_s);
}

QString absolute(const QString& folder)
{
    return QDir::cleanPath(QDir(folder).absolutePath());
}

bool holdsCluster(const QString& folder)
{
    return QFileInfo::exists(ClusterFile::pathIn(folder));
}

QByteArray contentOf(const QString& path, qint64 maxBytes)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.read(maxBytes) : QByteArray();
}

// The value in "--name n1" or "--name=n1".
QString optionIn(const QStringList& arguments, const QString& name)
{
    const QString option = u"--"_s + name;
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        if (arguments.at(i) == option)
            return arguments.value(i + 1);
        if (arguments.at(i).startsWith(option + u'='))
            return arguments.at(i).mid(option.size() + 1);
    }
    return {};
}

// Reads the options of a running node in ringnode's order: command line, environment (RINGNODE_HTTP for
// "http"), default. Configuration files are not read, so a node with one has no defaults here.
class ProcessSettings {
public:
    explicit ProcessSettings(const ListedProcess& process)
        : m_arguments(process.arguments)
        , m_environment(process.environment)
    {}

    QString value(const QString& name, const QString& defaultValue = {}) const
    {
        const QString found = given(name);
        return found.isEmpty() && given(u"config"_s).isEmpty() ? defaultValue : found;
    }

private:
    QString given(const QString& name) const
    {
        if (const QString option = optionIn(m_arguments, name); !option.isEmpty())
            return option;
        const QByteArray variable = "RINGNODE_" + name.toUpper().toLatin1() + '=';
        for (const QByteArray& entry : m_environment) {
            if (entry.startsWith(variable))
                return QFile::decodeName(entry.mid(variable.size()));
        }
        return {};
    }

    QStringList m_arguments;
    QByteArrayList m_environment;
};

} // namespace

std::optional<QString> RunningNode::clusterFolder() const
{
    QDir folder(dataFolder); // DIR/n1/data
    if (dataFolder.isEmpty() || !folder.cdUp() || folder.dirName() != name || !folder.cdUp() ||
        !holdsCluster(folder.path()))
        return std::nullopt;
    return folder.path();
}

QList<RunningNode> runningNodes()
{
    QList<RunningNode> nodes;
    for (const ListedProcess& process : processesNamed("ringnode")) {
        const ProcessSettings settings(process);
        QString data = settings.value(u"data"_s);
        if (!data.isEmpty())
            data = QDir::cleanPath(QDir(process.workingFolder).absoluteFilePath(data));
        nodes.append({process.pid, settings.value(u"name"_s), settings.value(u"cluster"_s, u"ringmaster"_s),
                      settings.value(u"http"_s, u"127.0.0.1:8101"_s), data,
                      settings.value(u"peer"_s, u"127.0.0.1:7101"_s)});
    }
    std::sort(nodes.begin(), nodes.end(),
              [](const RunningNode& a, const RunningNode& b) { return a.pid < b.pid; });
    return nodes;
}

QStringList rememberedClusterFolders()
{
    QStringList folders;
    const QString path = folderListFile();
    if (path.isEmpty())
        return folders;
    const QJsonObject memory = documentFrom(contentOf(path, maxListBytes)).object();
    for (const QJsonValue& folder : memory.value("folders"_L1).toArray()) {
        if (!folder.toString().isEmpty())
            folders.append(folder.toString());
    }
    return folders;
}

void rememberClusterFolder(const QString& folder)
{
    const QString path = folderListFile();
    if (path.isEmpty() || !QDir().mkpath(QFileInfo(path).path()))
        return;
    QLockFile lock(path + u".lock"_s); // two programs may start clusters at once
    if (!lock.tryLock(lockTimeout))
        return;
    QStringList folders = rememberedClusterFolders();
    folders.removeAll(absolute(folder));
    folders.prepend(absolute(folder));
    // Drop folders without a cluster first. They are not dropped earlier, because their disk may only be
    // unmounted.
    if (folders.size() > maxRemembered)
        std::stable_partition(folders.begin(), folders.end(), holdsCluster);
    const QJsonObject memory{{u"program"_s, u"ringmaster"_s},
                             {u"folders"_s, QJsonArray::fromStringList(folders.mid(0, maxRemembered))}};
    std::ignore = writeDurably(path, QJsonDocument(memory).toJson());
}

QStringList knownClusterFolders(const QList<RunningNode>& running)
{
    QStringList folders;
    if (const QString folder = defaultClusterFolder(); !folder.isEmpty())
        folders.append(folder);
    folders += rememberedClusterFolders();
    if (!defaultClusterFolder().isEmpty()) {
        const QDir servers(serversFolder());
        for (const QFileInfo& entry : servers.entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot))
            folders.append(entry.filePath());
    }
    for (const RunningNode& node : running) {
        if (const auto folder = node.clusterFolder(); folder && QFileInfo(*folder).ownerId() == ::geteuid())
            folders.append(*folder);
    }
    std::transform(folders.begin(), folders.end(), folders.begin(), absolute);
    folders.removeDuplicates();
    folders.removeIf([](const QString& folder) { return !holdsCluster(folder); });
    return folders;
}

} // namespace ringmaster
