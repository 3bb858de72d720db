// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/ssh_log.h"

#include <QRegularExpression>
#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int serviceAcceptPacket = 6; // the authentication begins
constexpr int authSuccessPacket = 52;
constexpr int authBannerPacket = 53;
constexpr int authInfoRequestPacket = 60;
constexpr int globalRequestPacket = 80; // a keep-alive is one

struct LoggedPacket {
    qint64 process = 0;
    int type = 0; // 0: the line is about something else
    bool isReceived = false;
};

// text: what follows the packet's line. isComplete: the line of another packet follows the text.
void takeLoggedText(SshLog& log, const LoggedPacket& packet, qint64 master, const QString& text,
                    bool isComplete)
{
    const bool isBanner = packet.isReceived && packet.type == authBannerPacket;
    const bool isInstruction = packet.isReceived && packet.type == authInfoRequestPacket;
    if ((isBanner || isInstruction) && !text.trimmed().isEmpty())
        log.banners.append({.text = QString(text).remove(u'\r').trimmed(),
                            .isOfJumpHost = packet.process != master,
                            .isComplete = isComplete});
    // A banner may contain the words of any error. But a real error may follow the last banner.
    if (!isBanner || !isComplete)
        log.messages += text;
}

} // namespace

QString sshPacketLogOption()
{
    return u"-oLogVerbose=packet.c:ssh_packet_read_poll2():*,packet.c:ssh_packet_send2_wrapped():*"_s;
}

SshLog SshLog::parse(const QString& text, qint64 master)
{
    // Such a line follows a banner at once, also if the banner does not end with a line feed.
    static const QRegularExpression packetLine(
        uR"(debug\d: packet\.c:\w+\(\):\d+(?: \(pid=(\d+)\))?: (?:(send|receive) packet: type (\d+))?[^\n]*\n)"_s);
    SshLog log;
    QSet<qint64> jumpHosts;
    QSet<qint64> authenticating;
    LoggedPacket packet;
    qsizetype end = 0;
    for (const QRegularExpressionMatch& line : packetLine.globalMatch(text)) {
        takeLoggedText(log, packet, master, text.mid(end, line.capturedStart() - end), true);
        end = line.capturedEnd();
        packet = {.process = line.hasCaptured(1) ? line.capturedView(1).toLongLong() : master,
                  .type = line.capturedView(3).toInt(),
                  .isReceived = line.capturedView(2) == u"receive"};
        const bool isOfServer = packet.process == master;
        if (!packet.isReceived) {
            log.unansweredKeepAlives += isOfServer && packet.type == globalRequestPacket ? 1 : 0;
            continue;
        }
        if (isOfServer) {
            log.hasReachedServer = true;
            log.unansweredKeepAlives = 0;
        } else {
            jumpHosts.insert(packet.process);
        }
        if (packet.type == serviceAcceptPacket)
            authenticating.insert(packet.process);
        if (packet.type == authSuccessPacket) {
            authenticating.remove(packet.process);
            log.passedJumpHosts += isOfServer ? 0 : 1;
        }
    }
    takeLoggedText(log, packet, master, text.mid(end), false);
    log.reachedJumpHosts = static_cast<int>(jumpHosts.size());
    log.isAuthenticating = !authenticating.isEmpty();
    return log;
}

} // namespace ringmaster
