// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bundle/start_script.h"

#include "nodecore/io/os/callers_environment.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString holdingLineOf(const QString& name)
{
    return uR"(export %1%2="${%2+=$%2}")"_s.arg(heldVariablePrefix, name);
}

} // namespace

QList<BundleVariable> commonBundleVariables()
{
    const QString nowhere = u"/dev/null"_s;
    return {{u"LD_PRELOAD"_s, {}},
            {u"LD_AUDIT"_s, {}},
            {u"QT_PLUGIN_PATH"_s, {}},
            {u"LC_ALL"_s, u"C.UTF-8"_s},
            {u"LOCPATH"_s, bundleFolderWord + u"/locale"_s},
            {u"GCONV_PATH"_s, bundleFolderWord + u"/gconv"_s},
            {u"OPENSSL_CONF"_s, nowhere},
            {u"OPENSSL_MODULES"_s, nowhere},
            {u"SASL_PATH"_s, nowhere},
            {u"GIO_MODULE_DIR"_s, nowhere},
            {u"GIO_EXTRA_MODULES"_s, {}},
            {u"PX_MODULE_PATH"_s, nowhere}};
}

// The loader expands $ORIGIN after it has split its list, so the folder may have a space or a semicolon in
// its name. The other lists are split at each colon, so a folder with a colon is named by a descriptor.
QByteArray bundleStartScript(const QString& program, const QList<BundleVariable>& variables)
{
    QString settings;
    for (const auto& [name, value] : variables)
        settings += holdingLineOf(name) +
                    (value.isEmpty() ? u"; unset %1\n"_s.arg(name) : u" %1=\"%2\"\n"_s.arg(name, value));
    return uR"(#!/bin/sh
# Starts %1 with the loader and the libraries of this bundle.
RINGMASTER_SCRIPT=$(readlink -f -- "$0") || exit
RINGMASTER_BUNDLE=${RINGMASTER_SCRIPT%/bin/*}
RINGMASTER_START=$RINGMASTER_BUNDLE/libexec/%1
case $RINGMASTER_BUNDLE in
*\$ORIGIN* | *\$LIB* | *\$PLATFORM* | *\${*)
    echo "%1: The loader would expand the \$ in $RINGMASTER_BUNDLE. Rename that folder." >&2
    exit 2 ;;
*:*)
    for RINGMASTER_FD in 9 8 7 6 5 4 3; do [ -e /dev/fd/$RINGMASTER_FD ] || break; done
    eval "exec $RINGMASTER_FD<\"\$RINGMASTER_BUNDLE\"" && RINGMASTER_BUNDLE=/dev/fd/$RINGMASTER_FD ;;
esac
%2exec "$RINGMASTER_START/%1" --inhibit-cache --library-path '$ORIGIN/../../lib' --argv0 "$0" \
    "$RINGMASTER_START/program" "$@"
)"_s.arg(program, settings)
        .toUtf8();
}

} // namespace ringmaster
