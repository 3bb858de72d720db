// SPDX-License-Identifier: GPL-3.0-or-later
// bin/NAME of a bundle. The system's plugins and settings are made for the system's libraries, so the script
// points the bundled libraries away from them. The program's children get the caller's variables back: see
// io/os/callers_environment.h.
#pragma once

#include <QList>
#include <QString>

namespace ringmaster {

struct BundleVariable {
    QString name;
    QString value; // a word of the shell within double quotes; empty: the variable is removed
};

// In a value, this stands for the bundle's folder.
inline constexpr QLatin1StringView bundleFolderWord{"$RINGMASTER_BUNDLE"};

// What the libraries of ringnode and ringctl need.
QList<BundleVariable> commonBundleVariables();

QByteArray bundleStartScript(const QString& program, const QList<BundleVariable>& variables);

} // namespace ringmaster
