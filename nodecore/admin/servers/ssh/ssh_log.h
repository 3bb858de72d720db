// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the standard error of one login, which the ssh of a jump host shares. Pure.
//
// ssh has one limit for a silent server, ServerAliveInterval times ServerAliveCountMax, and applies it during
// the login too. But a login may wait minutes for a person, and a lost connection must be noticed in seconds.
// So that limit is long, and ssh logs the type of each packet that carries no data (RFC 4250, section 4.1.2).
// The types tell what ssh waits for. An older ssh logs none, and gets a limit of one minute for both.
#pragma once

#include <QStringList>

namespace ringmaster {

// Makes ssh log the types of its packets.
QString sshPacketLogOption();

struct SshLog {
    // What a host shows to the user: its banner, or the instructions of a question.
    struct Banner {
        QString text;
        bool isOfJumpHost = false;
        bool isComplete = false; // otherwise ssh may still be writing it
        friend bool operator==(const Banner&, const Banner&) = default;
    };

    // master: the process of the ssh that logs in to the server.
    static SshLog parse(const QString& text, qint64 master);

    QString messages = {}; // of ssh itself
    QList<Banner> banners = {};
    bool hasReachedServer = false;
    int reachedJumpHosts = 0;
    int passedJumpHosts = 0;       // that have accepted their login
    bool isAuthenticating = false; // some host has yet to decide on its login
    int unansweredKeepAlives = 0;  // since the server's last packet

    // `messages` then ends with that banner, because an error may follow it.
    bool endsInBanner() const { return !banners.isEmpty() && !banners.last().isComplete; }
};

} // namespace ringmaster
