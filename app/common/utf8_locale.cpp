// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/utf8_locale.h"

#include "nodecore/io/os/callers_environment.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QLocale>

#include <clocale>
#include <cstring>
#include <langinfo.h>

namespace ringmaster::cli {

namespace {

void leaveUsersLocale()
{
    std::setlocale(LC_ALL, "C");
    std::setlocale(LC_CTYPE, "C.UTF-8");
    // Validators must not accept "1,000", because QString::toInt() takes it for no number.
    QLocale plain = QLocale::c();
    plain.setNumberOptions(QLocale::OmitGroupSeparator | QLocale::RejectGroupSeparator);
    QLocale::setDefault(plain);
}

} // namespace

void useUtf8Locale()
{
    // Qt would do the same, but with a warning on standard error.
    if (std::setlocale(LC_ALL, "") == nullptr || std::strcmp(nl_langinfo(CODESET), "UTF-8") != 0)
        setOwnVariable("LC_ALL", "C.UTF-8");
    // The constructor of an application enters the user's locale, and so may its platform theme. It calls
    // this routine after both.
    qAddPreRoutine(leaveUsersLocale);
}

} // namespace ringmaster::cli
