// SPDX-License-Identifier: GPL-3.0-or-later
// What a bundle needs to know of a program's file: see elf(5). Only programs of this machine's word size and
// byte order count as programs.
#pragma once

#include <QByteArray>
#include <QString>

namespace ringmaster {

// The path of the dynamic loader that the program names; empty if the bytes are no such program. The first
// 64 KiB of the file suffice.
QString loaderOfElf(const QByteArray& program);

// Only what the loader reads, so no symbols and no debug information. Returns other bytes unchanged.
QByteArray withoutElfSections(const QByteArray& program);

} // namespace ringmaster
