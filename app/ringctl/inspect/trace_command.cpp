// SPDX-License-Identifier: GPL-3.0-or-later
// trace: shows the steps of one request.
#include "app/ringctl/inspect/timeline_svg.h"
#include "app/ringctl/inspect/trace_lookup.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/version_text.h"
#include "nodecore/client/timeline/shiviz_log.h"

#include <QRegularExpression>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

ExitCode trace(const Invocation& in)
{
    static const QRegularExpression id(u"^[0-9a-f]{16}$"_s);
    if (!id.match(in.arguments.at(0)).hasMatch())
        return fail(
            ExitCode::Usage, u"usage"_s,
            u"\"%1\" is not a trace id: it needs 16 hexadecimal digits, as --trace prints them."_s.arg(
                shown(in.arguments.at(0).toUtf8())),
            in.json);
    const QString format = in.value(u"format"_s);
    if (!QStringList{u"text"_s, u"shiviz"_s, u"svg"_s}.contains(format))
        return fail(ExitCode::Usage, u"usage"_s, u"--format must be text, shiviz or svg."_s, in.json);
    const auto members = membersToAsk(in);
    if (!members)
        return fail(members.error(), in.json);
    const auto timeline = lookUpTrace(*members, in.arguments.at(0));
    if (!timeline)
        return fail(timeline.error(), in.json);
    if (in.json)
        printJson(timelineJson(*timeline));
    else if (format == u"text"_s)
        print(withNamedDots(in, timelineText(*timeline)));
    else
        printRaw(format == u"svg"_s ? timelineSvg(*timeline) : shivizLog(*timeline));
    return ExitCode::Ok;
}

} // namespace

QList<Command> traceCommands()
{
    return {
        {u"trace"_s,
         u"ID"_s,
         1,
         u"Show the steps of a request."_s,
         u"\"put\", \"get\" and \"delete\" print the ID with --trace, and with --trace --json as \"id\" in "
         "\"trace\". Each node keeps its last 1000 traces in memory. Under load, not every request gets one. "
         "Exit code 3 if no node "
         "has the trace."_s,
         {{u"format"_s,
           u"text (default), svg: a drawing, or shiviz: a log for https://bestchai.bitbucket.io/shiviz"_s,
           u"FORMAT"_s, u"text"_s}},
         trace}};
}

} // namespace ringmaster::ctl
