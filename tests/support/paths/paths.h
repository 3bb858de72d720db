// SPDX-License-Identifier: GPL-3.0-or-later
// Where tests and benchmarks find the sources and the programs of their build. All paths are absolute.
//
// Only paths.cpp is compiled with these folders, so ccache can reuse every other object in another clone.
#pragma once

#include <QString>

namespace ringmaster {

QString sourceFolder();
// sourcePath("packaging/run")
QString sourcePath(const char* relativePath);

QString programFolder();
// programPath("ringctl")
QString programPath(const char* name);

} // namespace ringmaster
