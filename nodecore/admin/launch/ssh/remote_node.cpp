// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/ssh/remote_node.h"

#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/io/os/shell_probes.h"
#include "nodecore/io/stream/address.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr auto lineMarker = "ringmaster: "_L1; // the login shell may print lines of its own

QString fileIn(const RemoteNode& node, const QString& name)
{
    return node.folder + u'/' + name;
}

// Sets $pid to the node's process; empty if it does not run. A pid alone could be another process by now.
QString findProcess(const RemoteNode& node)
{
    return uR"sh(pid=$(cat %1 2>/dev/null)
%3 | grep -Fxq -e %2 || pid=
)sh"_s.arg(shellQuoted(fileIn(node, u"node.pid"_s)), shellQuoted(fileIn(node, u"data"_s)),
           shellArgumentsOfPid);
}

// A quoted here-document reaches cat as its input, and unchanged. No line of PEM is "PEM".
QString writeTlsFile(const RemoteNode& node, const QString& name, const QString& text)
{
    return u"cat >%1 <<'PEM'\n%2\nPEM\n"_s.arg(shellQuoted(fileIn(node, u"tls/"_s + name)), text.trimmed());
}

QString hexPort(int port)
{
    return QString::number(port, 16).toUpper().rightJustified(4, u'0');
}

void takeFinding(RemoteFindings& found, const QString& key, const QString& value)
{
    if (key == "address"_L1)
        found.address = value;
    else if (key == "version"_L1)
        found.version = value;
    else if (key == "missing"_L1)
        found.isMissing = true;
    else if (key == "broken"_L1)
        found.programProblem = value;
    else if (key == "path"_L1)
        found.searchPath = value;
    else if (key == "cluster"_L1)
        found.cluster = value;
    else if (key == "authority"_L1)
        found.authority = value;
    else if (key == "data"_L1)
        found.holdsData = true;
    else if (key == "neighbour"_L1)
        found.neighbours.append(value);
    else if (key == "other"_L1)
        found.holdsOther = true;
    else if (key == "unwritable"_L1)
        found.unwritable = value;
    else if (key == "port"_L1)
        found.portsInUse.append(value.toInt());
    else if (key == "pid"_L1)
        found.pid = value.toLongLong();
    else if (key == "served"_L1)
        found.hasServed = true;
    else if (key == "log"_L1)
        found.log.append(value);
}

} // namespace

QString RemoteNode::httpAddress() const
{
    return HostPort{address, static_cast<quint16>(httpPort)}.toString();
}

QString RemoteNode::peerAddress() const
{
    return HostPort{address, static_cast<quint16>(peerPort)}.toString();
}

QStringList RemoteNode::command() const
{
    QStringList words{program,
                      u"--name"_s,
                      name,
                      u"--cluster"_s,
                      cluster,
                      u"--data"_s,
                      fileIn(*this, u"data"_s),
                      u"--tls-cert"_s,
                      fileIn(*this, u"tls/node.crt"_s),
                      u"--tls-key"_s,
                      fileIn(*this, u"tls/node.key"_s),
                      u"--tls-ca"_s,
                      fileIn(*this, u"tls/ca.crt"_s),
                      u"--http"_s,
                      httpAddress(),
                      u"--peer"_s,
                      peerAddress()};
    if (!join.isEmpty())
        words << u"--join"_s << join.join(u',');
    return words + arguments;
}

// Each script is filled in one pass, so that no value can be taken for the place of another one.
QString lookScript(const RemoteNode& node)
{
    const QString look =
        uR"sh(tell() { printf 'ringmaster: %s %s\n' "$1" "$(printf '%s' "$2" | tr '\n' ' ')"; }
program=%1
folder=%2
tell address "$(printf '%s' "$SSH_CONNECTION" | cut -d ' ' -f 3)"
tell path "$PATH"
command -v "$program" >/dev/null || tell missing
if version=$("$program" --version 2>&1 </dev/null); then tell version "$version"; else tell broken "$version"; fi
if [ -e "$folder/data" ]; then
    tell data
    tell cluster "$(cat "$folder/cluster.name" 2>/dev/null)"
elif [ -n "$(ls -A "$folder" 2>/dev/null)" ] && [ ! -e "$folder/cluster.name" ]; then
    tell other
fi
[ -r "$folder/tls/ca.crt" ] && tell authority "$(sha256sum <"$folder/tls/ca.crt" | cut -c 1-64)"
for name in "$(dirname "$folder")"/*/cluster.name; do
    [ -e "$name" ] && tell neighbour "$(basename "$(dirname "$name")") $(cat "$name")"
done
parent=$folder
until [ -e "$parent" ]; do parent=$(dirname "$parent"); done
[ -d "$parent" ] && [ -w "$parent" ] || tell unwritable "$parent"
listens() { %7; }
listens %3 && tell port %4
listens %5 && tell port %6
)sh"_s.arg(shellQuoted(node.program), shellQuoted(node.folder), hexPort(node.httpPort),
           QString::number(node.httpPort), hexPort(node.peerPort), QString::number(node.peerPort),
           shellListensOnPort);
    const QString follow = uR"sh([ -z "$pid" ] || tell pid "$pid"
grep -Fq -e %1 "$folder/node.log" 2>/dev/null && tell served
tail -n 5 "$folder/node.log" 2>/dev/null | while IFS= read -r line; do tell log "$line"; done
tell end
)sh"_s.arg(shellQuoted(u" info %1 serving"_s.arg(node.name)));
    return look + findProcess(node) + follow;
}

Result<RemoteFindings> findingsFrom(const QString& output)
{
    RemoteFindings found;
    bool isWhole = false;
    for (const QString& line : output.split(u'\n')) {
        if (!line.startsWith(lineMarker))
            continue;
        const QString text = line.mid(lineMarker.size());
        const QString key = text.section(u' ', 0, 0);
        isWhole = key == "end"_L1;
        takeFinding(found, key, text.section(u' ', 1).trimmed());
    }
    if (!isWhole)
        return failure(ErrorCode::Malformed,
                       u"The server's answer is incomplete. The account needs a POSIX shell at /bin/sh."_s);
    return found;
}

namespace {

QString programObstacle(const RemoteNode& node, const RemoteFindings& found)
{
    if (!found.isMissing)
        return u"%1 on %2 cannot be run as ringnode. It says: %3"_s.arg(node.program, node.server,
                                                                        found.version + found.programProblem);
    const QString tried =
        node.program.contains(u'/')
            ? u"There is no %1."_s.arg(node.program)
            : u"%1 is in no folder of the PATH there (%2)."_s.arg(node.program, found.searchPath);
    return u"ringnode was not found on %1. %2 Install Ringmaster there, or give the whole path of its "
           u"ringnode as "
           "the program."_s.arg(node.server, tried);
}

} // namespace

std::optional<QString> obstacle(const RemoteNode& node, const RemoteFindings& found)
{
    if (found.holdsData && found.cluster != node.cluster)
        return found.cluster.isEmpty()
                   ? u"%1 on %2 holds a node that was not started from here. Choose another folder."_s.arg(
                         node.folder, node.server)
                   : u"%1 on %2 holds a node of the cluster %3. Choose another folder, or use that cluster's name."_s
                         .arg(node.folder, node.server, found.cluster);
    if (found.pid != 0)
        return std::nullopt;
    if (!found.version.startsWith("ringnode "_L1))
        return programObstacle(node, found);
    if (found.holdsOther)
        return u"%1 on %2 holds other files. Choose an empty or a new folder."_s.arg(node.folder,
                                                                                     node.server);
    if (!found.unwritable.isEmpty())
        return u"%1 on %2 cannot be written by this account. Choose another folder, or change its owner."_s
            .arg(found.unwritable, node.server);
    if (!found.portsInUse.isEmpty())
        return u"Port %1 on %2 is in use by another program. Choose other ports."_s
            .arg(found.portsInUse.first())
            .arg(node.server);
    return std::nullopt;
}

QString startScript(const RemoteNode& node, const NodeCertificates& certificates)
{
    const QString prepare = uR"sh(set -e
mkdir -p %1
printf '%s\n' %2 >%3
umask 077
mkdir -p %4
)sh"_s.arg(shellQuoted(node.folder), shellQuoted(node.cluster), shellQuoted(fileIn(node, u"cluster.name"_s)),
           shellQuoted(fileIn(node, u"tls"_s)));
    const QString launch = uR"sh([ ! -e %1 ] || mv -f %1 %2
setsid %3 </dev/null >%1 2>&1 &
echo $! >%4
)sh"_s.arg(shellQuoted(fileIn(node, u"node.log"_s)), shellQuoted(fileIn(node, u"node.log.old"_s)),
           shellCommand(node.command()), shellQuoted(fileIn(node, u"node.pid"_s)));
    return prepare + writeTlsFile(node, u"ca.crt"_s, certificates.authority) +
           writeTlsFile(node, u"node.crt"_s, certificates.certificate) +
           writeTlsFile(node, u"node.key"_s, certificates.key) + launch;
}

QString stopScript(const RemoteNode& node)
{
    return findProcess(node) + u"[ -z \"$pid\" ] || kill \"$pid\"\n"_s;
}

} // namespace ringmaster
