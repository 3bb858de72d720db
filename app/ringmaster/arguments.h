// SPDX-License-Identifier: GPL-3.0-or-later
// The command line of ringmaster.
#pragma once

#include "nodecore/admin/launch/local/base_ports.h"
#include "nodecore/base/result.h"
#include "nodecore/lab/scenario/script.h"
#include "ui/replay/run_loader.h"
#include "ui/theme/theme.h"

#include <QSize>
#include <QStringList>
#include <QUrl>

#include <chrono>
#include <optional>

namespace ringmaster {

// A picture of one page, made without a display.
struct Screenshot {
    QString page;   // its id: live, keys, conflicts, ...
    QString file;   // .png
    QString select; // a key; on the page of requests, a trace id
    QSize size{1440, 900};
    std::chrono::seconds delay{0}; // the page watches the cluster for at least so long
    int frames = 0; // of a film, 15 a second, each with its number added to the name; 0: one picture
    bool inBothThemes = false; // writes two files, with -light and -dark added to the name

    // Return the name of the file with "-TAG" or "-001" before its suffix.
    QString fileWith(const QString& tag) const;
    QString fileOfFrame(int frame) const;
    QStringList files() const; // all that are written
};

struct Arguments {
    int nodes = 3;
    int basePort = usualBasePort;          // of a new local cluster; 0: any free ports
    QString folder;                        // of the local cluster
    std::optional<QUrl> attach;            // show this cluster instead of a local one
    bool namesCluster = false;             // otherwise the user chooses one on the start screen
    std::optional<ReplaySubject> replay;   // play this instead of showing a cluster
    std::optional<scenario::Script> story; // present this instead of showing a cluster
    bool presentsCluster = false;
    bool addsMenuEntry = false;           // do only that, and exit
    std::optional<ThemeMode> theme;       // nothing: the one that is remembered
    std::optional<Screenshot> screenshot; // write this picture and exit
    QString answer;                       // the text for --help or --version: print it and exit
};

// arguments: as QCoreApplication returns them, including the program's name. An error says what is wrong and
// which options exist.
[[nodiscard]] Result<Arguments> parseArguments(const QStringList& arguments);

} // namespace ringmaster
