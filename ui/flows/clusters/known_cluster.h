// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster on the start screen: what is known about it at one moment, and how that is said.
#pragma once

#include "nodecore/client/availability.h"
#include "ui/flows/clusters/ssh_launch.h"
#include "ui/session/cluster_mark.h"
#include "ui/theme/glyphs.h"

#include <QCoreApplication>
#include <QList>
#include <QUrl>

namespace ringmaster {

struct KnownCluster {
    enum class State {
        Asking,      // no answer yet
        Running,     // some node answers
        Starting,    // processes run on this machine, but none answers
        Stopped,     // on this machine, without a process
        Unreachable, // elsewhere, and no node answers: it may well be running
        Closed,      // the user must sign in first
        Unusable,    // its folder cannot be read; see problem
    };

    QString place; // the folder, or the URL of a node
    QString name;
    bool isLocal = false;
    QList<QUrl> urls; // of its nodes
    State state = State::Asking;
    QString problem;                 // for people
    ClusterSnapshot snapshot;        // the last answer
    Availability availability;       // at that time
    ClusterMark mark;                // its name is never empty
    std::optional<SshLaunch> launch; // how an earlier release has launched it
    QStringList servers;             // of a managed cluster on servers; empty for any other
    QString unfinished;              // the title of its unfinished job

    bool isOnServers() const { return !servers.isEmpty(); }
    friend bool operator==(const KnownCluster&, const KnownCluster&) = default;

    Q_DECLARE_TR_FUNCTIONS(KnownCluster)
};

// For example "Running, 2 of 3 nodes up".
QString headlineOf(const KnownCluster& cluster);
// One or two sentences below it: what is wrong and what it means, or the place of the data.
QString detailOf(const KnownCluster& cluster);
// For example "in /srv/demo · N 3 R 2 W 2".
QString whereWords(const KnownCluster& cluster);
Health healthOf(const KnownCluster& cluster);

} // namespace ringmaster
