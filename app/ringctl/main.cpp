// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/program_arguments.h"
#include "app/common/standard_streams.h"
#include "app/common/utf8_locale.h"
#include "app/ringctl/command_line.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"
#include "nodecore/base/build.h"

#include <QCoreApplication>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstring>

namespace {

ringmaster::ctl::ExitCode run(int argc, char** argv)
{
    const auto arguments = ringmaster::cli::programArguments(argc, argv);
    if (arguments)
        return ringmaster::ctl::runCommandLine(*arguments);
    const bool json =
        std::any_of(argv, argv + argc, [](const char* word) { return std::strcmp(word, "--json") == 0; });
    return ringmaster::ctl::fail(
        ringmaster::ctl::ExitCode::Usage, QStringLiteral("usage"),
        arguments.error().message +
            QStringLiteral(" Pass such a key in base64 with --key-base64, a member or a field with --base64, "
                           "and a value on the standard input (VALUE -). Nothing was done."),
        json);
}

} // namespace

int main(int argc, char** argv)
{
    ringmaster::cli::occupyStandardStreams();
    ringmaster::cli::useUtf8Locale();
    // A closed connection is an error of that connection; SIGPIPE would end the program.
    std::signal(SIGPIPE, SIG_IGN);

    QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("ringctl"));
    QCoreApplication::setApplicationVersion(ringmaster::releaseVersion());
    return static_cast<int>(ringmaster::ctl::finishOutput(run(argc, argv)));
}
