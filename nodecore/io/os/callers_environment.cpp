// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/callers_environment.h"

#include <unistd.h>

namespace ringmaster {

namespace {

QByteArray holderOfVariable(const QByteArray& name)
{
    return heldVariablePrefix.data() + name;
}

} // namespace

void setOwnVariable(const QByteArray& name, const QByteArray& value)
{
    if (const QByteArray holder = holderOfVariable(name); !qEnvironmentVariableIsSet(holder))
        qputenv(holder, qEnvironmentVariableIsSet(name) ? '=' + qgetenv(name) : QByteArray(""));
    qputenv(name, value);
}

QByteArrayList callersVariables()
{
    QByteArrayList variables;
    for (char** each = environ; *each != nullptr; ++each) {
        const QByteArray entry(*each);
        const QByteArray name = entry.left(entry.indexOf('='));
        if (name.startsWith(heldVariablePrefix.data())) {
            if (const QByteArray held = entry.mid(name.size() + 1); held.startsWith('='))
                variables.append(name.mid(heldVariablePrefix.size()) + held);
        } else if (!qEnvironmentVariableIsSet(holderOfVariable(name))) {
            variables.append(entry);
        }
    }
    return variables;
}

// QProcessEnvironment keeps the bytes of a value only while nobody changes it, so this begins with a copy.
QProcessEnvironment callersEnvironment()
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString& holder : environment.keys()) {
        if (!holder.startsWith(heldVariablePrefix))
            continue;
        const QString name = holder.mid(heldVariablePrefix.size());
        const QString held = environment.value(holder);
        environment.remove(holder);
        if (held.startsWith(u'='))
            environment.insert(name, held.mid(1));
        else
            environment.remove(name);
    }
    return environment;
}

} // namespace ringmaster
