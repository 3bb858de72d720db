// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/repo/tidy/rules.h"

#include "tests/repo/tidy/house.h"

#include <QRegularExpression>

namespace ringmaster::tidy {

namespace {

struct Forbidden {
    QRegularExpression pattern;
    QString instead;
};

Forbidden forbid(const char* pattern, const char* instead)
{
    return {QRegularExpression(QLatin1String(pattern)), QLatin1String(instead)};
}

Findings matches(const SourceFile& file, const QStringList& lines, const QList<Forbidden>& all)
{
    Findings findings;
    for (int i = 0; i < lines.size(); ++i) {
        for (const Forbidden& forbidden : all) {
            const auto match = forbidden.pattern.match(lines.at(i));
            if (match.hasMatch()) {
                findings.append(
                    {file.path, i + 1,
                     QStringLiteral("%1: %2").arg(match.captured().trimmed(), forbidden.instead)});
            }
        }
    }
    return findings;
}

int indentOf(const QString& line)
{
    int indent = 0;
    while (indent < line.size() && line.at(indent) == QLatin1Char(' ')) {
        ++indent;
    }
    return indent;
}

// The line that closes the brace which stands alone at lines[open]; the last one where nothing does.
int closingLine(const QStringList& lines, int open)
{
    const QString close = QString(indentOf(lines.at(open)), QLatin1Char(' ')) + QLatin1Char('}');
    for (int i = open + 1; i < lines.size(); ++i) {
        if (lines.at(i).startsWith(close)) {
            return i;
        }
    }
    return static_cast<int>(lines.size()) - 1;
}

// Readers of Qt that the product calls in one file only.
QList<Forbidden> readersForbiddenIn(const SourceFile& file)
{
    static const Forbidden json =
        forbid(R"(\bQJson(Document|Value)::fromJson\b)",
               "it drops a leading U+FEFF; use documentFrom() of base/json_document.h");
    static const Forbidden pictures =
        forbid(R"(\bQImageReader\b|\bQImage::fromData\b|\bloadFromData\b|\bQSvgRenderer\b)",
               "an SVG picture can open local files; use ui/widgets/values/raster_reader.h");
    QList<Forbidden> readers;
    if (file.path.startsWith(QLatin1String("tests/"))) {
        return readers;
    }
    if (file.path != QLatin1String("nodecore/base/json_document.h")) {
        readers.append(json);
    }
    if (!file.path.startsWith(QLatin1String("ui/widgets/values/raster_reader."))) {
        readers.append(pictures);
    }
    return readers;
}

QList<Forbidden> environmentCallsForbiddenIn(const SourceFile& file)
{
    static const QList<Forbidden> calls{
        forbid(R"(\bnew\s+QProcess\b|\bQProcess\s+\w+\s*[;({]|\bQProcess::(startDetached|execute)\b)"
               R"(|\bQDesktopServices\b|(?<!\w)(std)?::(execl|execlp|execv|execvp|popen|system)\s*\()",
               "the child would get a bundle's variables; use io/os/callers_environment.h"),
        forbid(R"(\b(qputenv|qunsetenv|setenv|unsetenv|putenv)\s*\()",
               "children would inherit the change; use setOwnVariable() of io/os/callers_environment.h")};
    const bool isExempt = file.path.startsWith(QLatin1String("tests/")) ||
                          file.path.startsWith(QLatin1String("nodecore/io/os/callers_environment."));
    return isExempt ? QList<Forbidden>() : calls;
}

} // namespace

Findings checkPurity(const SourceFile& file)
{
    const auto room = roomOf(file.path);
    if (!file.isCpp() || !room || room->floor > lastPureFloor) {
        return {};
    }
    static const QList<Forbidden> outside{
        forbid(R"(\b(system|steady|high_resolution|utc|tai|file)_clock\b|\bQ(Date)?Time::current\w*)"
               R"(|\bQDate::currentDate|\bQElapsedTimer\b|\bQDeadlineTimer\b)",
               "time comes in by env/clock.h"),
        forbid(
            R"(\bstd::time\s*\(|(?<![\w.>:])time\s*\(\s*(nullptr|NULL|0|&)|\bclock_gettime\b|\bgettimeofday\b)",
            "time comes in by env/clock.h"),
        forbid(R"(\bQRandomGenerator(64)?::(global|system|securelySeeded)\b|\brandom_device\b)"
               R"(|(?<![\w.>:])s?rand\s*\(|\bQUuid::createUuid\w*)",
               "chance comes in by env/random.h"),
        forbid(
            R"(\bQThread(Pool)?\b|\bstd::j?thread\b|\bstd::async\b|\bQtConcurrent\b|\bQ(Recursive)?Mutex\b)"
            R"(|\bstd::(recursive_|shared_|timed_)*mutex\b|\bQReadWriteLock\b|\bQSemaphore\b|\bQWaitCondition\b)"
            R"(|\bstd::condition_variable\b|\bQ(Future|Promise)\b)",
            "one thread owns everything on floors 0 to 4"),
        forbid(R"(\bQ(Tcp|Udp|Local|Ssl|Web|Abstract)Socket\b|\bQ(Tcp|Local|Http|WebSocket)Server\b)"
               R"(|\bQNetwork\w+|\bQHostAddress\b|<sys/socket\.h>)",
               "messages go out by env/transport.h"),
        forbid(R"(\bQ(Save|Temporary)?File\b|\bstd::[io]?fstream\b|\bfopen\s*\(|\bQSql\w+|\bQProcess\b)",
               "bytes are kept by storage/store.h"),
        forbid(R"(\bQObject\b|\bQ_OBJECT\b|\bQTimer\b|\bQ(Core)?Application\b|\bQEventLoop\b)",
               "floors 0 to 4 are plain values and classes; env/timers.h has timers"),
    };
    return matches(file, file.codeLines(), outside);
}

Findings checkLinuxCalls(const SourceFile& file)
{
    if (!file.isCpp() || file.path.startsWith(QLatin1String("tests/"))) {
        return {};
    }
    if (file.path.startsWith(QLatin1String("nodecore/io/os/"))) {
        static const QList<Forbidden> includes{
            forbid(R"(#\s*include\s*"(?!nodecore/(base|io/os)/)[^"]*")", "io/os includes only base"),
        };
        return matches(file, file.linesWithoutComments(), includes);
    }
    const char* const instead = "only Linux has this; call a function of nodecore/io/os";
    static const QList<Forbidden> code{
        forbid(
            R"((?<![\w.>])(?<!\w::)((epoll|eventfd|timerfd|pidfd|inotify|memfd|malloc)_\w+|eventfd|signalfd)"
            R"(|prctl|syscall|statx|statfs|fallocate|renameat2|syncfs|sync_file_range|copy_file_range|sendfile)"
            R"(|splice|accept4|pipe2|dup3|ppoll|close_range|(send|recv)mmsg|getrandom|getauxval|gettid|sysinfo)"
            R"(|prlimit|mremap|mallopt|mallinfo2?|sched_[gs]etaffinity|sched_getcpu|pthread_\w+_np)\s*\()",
            instead),
        forbid(R"((?<![\w.>])(?<!\w::)(nice|setpriority)\s*\()",
               "only Linux applies this to one thread; see nodecore/io/os/this_process.h"),
        forbid(
            R"(\b(O_(TMPFILE|DIRECT|PATH|NOATIME)|F_OFD_\w+|F_[GS]ETPIPE_SZ|MSG_MORE|POLLRDHUP|SIOC(IN|OUT)Q)"
            R"(|TCP_(USER_TIMEOUT|CORK|QUICKACK|DEFER_ACCEPT|INFO|KEEPIDLE)|SO_(PEERCRED|BINDTODEVICE))"
            R"(|CLOCK_(BOOTTIME|MONOTONIC_RAW|\w+_COARSE)|RUSAGE_THREAD|MAP_POPULATE|MADV_\w*HUGEPAGE)\b)",
            instead),
        forbid(
            R"(<(linux/[\w/]+|malloc|elf|link|sys/(epoll|eventfd|signalfd|timerfd|inotify|prctl|syscall|auxv|sendfile)"
            R"(|sysinfo|vfs))\.h>)",
            instead),
    };
    static const QList<Forbidden> paths{forbid(R"((?<![\w./])/(proc|sys)(/|"))", instead)};
    return matches(file, file.codeLines(), code) + matches(file, file.linesWithoutComments(), paths);
}

Findings checkWaits(const SourceFile& file)
{
    // patience.h pauses between two evaluations of the condition of a QTRY_ macro.
    if (!file.isCpp() || file.path == QLatin1String("tests/bench/slow_pread/slow_pread.cpp") ||
        file.path == QLatin1String("tests/support/patience.h")) {
        return {};
    }
    static const QList<Forbidden> waits{
        forbid(R"(\bQTest::qWait\s*\(|\bqSleep\b|\bsleep_(for|until)\b|\bQThread::[mu]?sleep\b)"
               R"(|(?<![\w.>:])(u|nano)?sleep\s*\()",
               "wait for a condition with a deadline (QTRY_VERIFY, QSignalSpy, QTest::qWaitFor)"),
    };
    return matches(file, file.codeLines(), waits);
}

Findings checkQtTraps(const SourceFile& file)
{
    if (!file.isCpp() || file.path == QLatin1String("app/common/utf8_locale.cpp")) {
        return {};
    }
    static const QList<Forbidden> traps{
        forbid(R"(\bQSaveFile\b)", "it replaces a file by a part of the new one where the disk is full; "
                                   "io/files/durable_file.h does not"),
        forbid(R"(\bQt::UTC\b(?!;))", "a newer Qt warns of it; use utcZone of base/utc.h"),
        forbid(R"(\bsetFocusProxy\b)", "Tab would skip controls; use forwardFocus() of ui/theme/focus.h"),
        forbid(R"(\b(set|use)locale\b|\bQLocale::(system|setDefault)\b|\bQCollator\b|\blocaleAwareCompare\b)",
               "nothing may depend on the user's locale; see app/common/utf8_locale.h"),
    };
    return matches(file, file.codeLines(),
                   traps + readersForbiddenIn(file) + environmentCallsForbiddenIn(file));
}

Findings checkWindowWrites(const SourceFile& file)
{
    // The writer and the ports below it; the Write form, whose port is the session's; and the samples, which
    // write only keys of their own.
    static const QRegularExpression writers(QStringLiteral(
        R"(^ui/(session/(writes/|key_value_port\.)|widgets/forms/write_form\.|flows/samples/))"));
    if (!file.isCpp() || !file.path.startsWith(QLatin1String("ui/")) || writers.match(file.path).hasMatch()) {
        return {};
    }
    static const QRegularExpression write(QStringLiteral(
        R"re([cC]lient\w*(\((?:[^()]++|(?1))*\))?\s*(\.|->)(put|remove|update|increment|batch)\()re"
        R"re(|(?<![sS]ession\.)(?<![sS]ession\(\)\.)\b(m_)?(\w*Port|port)(\(\))?\s*(\.|->)write\()re"
        R"re(|\b(saveKeyEdit|writeUndo|rewrite)\()re"));
    // A job on many keys has its own requests, and must be permitted in the file that makes it.
    static const QRegularExpression job(
        QStringLiteral(R"re((new |make_unique<)(DeleteJob|ImportJob|ResolveJob|KeyRemover|Importer)\b)re"));
    const QString code = file.codeLines().join(QLatin1Char('\n'));
    Findings findings;
    const auto find = [&](const QRegularExpression& pattern) {
        for (const QRegularExpressionMatch& match : pattern.globalMatch(code)) {
            findings.append(
                {file.path, static_cast<int>(code.first(match.capturedEnd()).count(u'\n')) + 1,
                 QStringLiteral("this write ignores the production mark; use Session::writer()")});
        }
    };
    find(write);
    if (!code.contains(QLatin1String("permitJob("))) {
        find(job);
    }
    return findings;
}

Findings checkDialogs(const SourceFile& file)
{
    static const QRegularExpression dialog(QStringLiteral(R"(: QDialog\(|\bnew QDialog\b)"));
    const QString code = file.codeLines().join(QLatin1Char('\n'));
    if (!file.isCpp() || !file.path.startsWith(QLatin1String("ui/")) || !code.contains(dialog)) {
        return {};
    }
    static const QList<Forbidden> ownButtons{
        forbid(R"re("kind", .*"(primary|good|danger)")re", "use addMain() of ui/theme/dialog_buttons.h"),
        forbid(R"(\bclicked, \w+, &\w+::reject\b)", "use the Cancel of ui/theme/dialog_buttons.h"),
    };
    Findings findings = matches(file, file.linesWithoutComments(), ownButtons);
    if (!code.contains(QLatin1String("new DialogButtons("))) {
        findings.append({file.path, 1, QStringLiteral("a dialog ends with ui/theme/dialog_buttons.h")});
    }
    return findings;
}

Findings checkHeading(const SourceFile& file)
{
    // The clients become part of other people's programs. resources/examples has symbolic links to them.
    static const QRegularExpression client(
        QStringLiteral(R"(^resources/(clients/|examples/ring_(client|watch)\.))"));
    const QString licence = client.match(file.path).hasMatch()
                                ? QStringLiteral("SPDX-License-Identifier: MIT")
                                : QStringLiteral("SPDX-License-Identifier: GPL-3.0-or-later");
    const QStringList lines = file.lines();
    Findings findings;
    if (file.isCpp() && lines.first() != QStringLiteral("// ") + licence) {
        findings.append({file.path, 1, QStringLiteral("the first line must be: // %1").arg(licence)});
    }
    if (file.isScript() && !lines.mid(0, 2).join(QLatin1Char('\n')).contains(licence)) {
        findings.append({file.path, 1, QStringLiteral("the first or second line must say: %1").arg(licence)});
    }
    if (file.isHeader() && !lines.contains(QStringLiteral("#pragma once"))) {
        findings.append({file.path, 0, QStringLiteral("a header needs: #pragma once")});
    }
    return findings;
}

Findings checkWords(const SourceFile& file)
{
    // The rules and their tests spell out what they forbid.
    if (file.path.startsWith(QLatin1String("tests/repo/tidy/"))) {
        return {};
    }
    static const QList<Forbidden> words{
        forbid(R"(\b(TODO|FIXME|XXX)\b)", "do it now, or say in the folder's README.md what is missing"),
        forbid(R"((?<![\w.}~])/(work|home|root)/)", "a path of one machine"),
    };
    return matches(file, file.lines(), words);
}

Findings checkLength(const SourceFile& file)
{
    if (!file.isCpp()) {
        return {};
    }
    Findings findings;
    const QStringList lines = file.codeLines();
    if (lines.size() > mostLinesInAFile + 1) {
        findings.append({file.path, 0,
                         QStringLiteral("%1 lines, more than %2: it wants to be two files")
                             .arg(lines.size() - 1)
                             .arg(mostLinesInAFile)});
    }
    for (int i = 0; i < lines.size(); ++i) {
        if (lines.at(i).trimmed() != QLatin1String("{")) {
            continue;
        }
        const int body = closingLine(lines, i) - i - 1;
        if (body > mostLinesInAFunction) {
            findings.append({file.path, i + 1,
                             QStringLiteral("a function of %1 lines, more than %2: it wants to be two")
                                 .arg(body)
                                 .arg(mostLinesInAFunction)});
        }
    }
    return findings;
}

Findings checkName(const SourceFile& file)
{
    static const QRegularExpression snakeCase(QStringLiteral(R"(^([a-z0-9_]+/)*[a-z0-9_]+\.(h|cpp)$)"));
    if (!file.isCpp() || snakeCase.match(file.path).hasMatch()) {
        return {};
    }
    return {{file.path, 0, QStringLiteral("names of files and folders are snake_case")}};
}

} // namespace ringmaster::tidy
