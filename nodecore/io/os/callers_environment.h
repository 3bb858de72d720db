// SPDX-License-Identifier: GPL-3.0-or-later
// Some variables of a program's environment are meant only for that program: a bundle points its libraries at
// its own files, and main() chooses a locale. A child process must get what the caller had instead.
//
// Whoever changes the variable NAME first notes its value in RINGMASTER_HELD_NAME: "=" and the value, or
// nothing if NAME was not set. The start script of a bundle does so too.
#pragma once

#include <QByteArrayList>
#include <QProcess>
#include <QProcessEnvironment>

namespace ringmaster {

inline constexpr QLatin1StringView heldVariablePrefix{"RINGMASTER_HELD_"};

// Sets a variable for this process alone. Call it before any thread starts.
void setOwnVariable(const QByteArray& name, const QByteArray& value);

// The environment for a child, as entries "NAME=VALUE" with their exact bytes.
QByteArrayList callersVariables();
QProcessEnvironment callersEnvironment();

// A QProcess with the caller's environment.
class Subprocess : public QProcess {
public:
    explicit Subprocess(QObject* parent = nullptr)
        : QProcess(parent)
    {
        setProcessEnvironment(callersEnvironment());
    }
};

} // namespace ringmaster
