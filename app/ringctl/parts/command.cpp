// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/command.h"

#include "nodecore/admin/servers/ssh/shell_words.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

template <class T>
Result<T> inRange(const QString& name, const QString& text, T value, bool number, T least, T most)
{
    if (number && value >= least && value <= most)
        return value;
    return failure(
        ErrorCode::Malformed,
        u"--%1 must be a number from %2 to %3, not \"%4\"."_s.arg(name).arg(least).arg(most).arg(text));
}

} // namespace

QCommandLineOption yesOption(const QString& help)
{
    return {{u"y"_s, u"yes"_s}, help};
}

QString Invocation::value(const QString& name) const
{
    return options->value(name);
}

QString Invocation::nextCommand(const QString& words) const
{
    return u"ringctl "_s + words + clusterOptions();
}

QString Invocation::clusterOptions() const
{
    QString words;
    for (const QString& name : {u"url"_s, u"dir"_s, u"ca"_s, u"cert"_s, u"key"_s, u"user"_s}) {
        if (isSet(name))
            words += u" --%1 %2"_s.arg(name, shellQuoted(options->value(name)));
    }
    return words;
}

Result<int> Invocation::intValue(const QString& name, int least, int most) const
{
    bool number = false;
    const int parsed = value(name).toInt(&number);
    return inRange(name, value(name), parsed, number, least, most);
}

Result<double> Invocation::realValue(const QString& name, double least, double most) const
{
    bool number = false;
    const double parsed = value(name).toDouble(&number);
    return inRange(name, value(name), parsed, number, least, most);
}

} // namespace ringmaster::ctl
