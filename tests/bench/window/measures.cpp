// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/window/measures.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFile>
#include <QTimer>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <sys/resource.h>
#include <unistd.h>

namespace ringmaster::bench {

double cpuSeconds()
{
    rusage used{};
    ::getrusage(RUSAGE_SELF, &used);
    const auto seconds = [](const timeval& time) {
        return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
    };
    return seconds(used.ru_utime) + seconds(used.ru_stime);
}

double threadMilliseconds()
{
    timespec used{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return 1000 * static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e6;
}

double residentMegabytes()
{
    QFile file(QStringLiteral("/proc/self/statm"));
    if (!file.open(QIODevice::ReadOnly))
        return 0;
    return file.readAll().split(' ').value(1).toDouble() * static_cast<double>(::sysconf(_SC_PAGESIZE)) / 1e6;
}

double sinceProcessBegan()
{
    QFile stat(QStringLiteral("/proc/self/stat"));
    QFile uptime(QStringLiteral("/proc/uptime"));
    if (!stat.open(QIODevice::ReadOnly) || !uptime.open(QIODevice::ReadOnly))
        return 0;
    const QByteArray fields = stat.readAll();
    const double ticks = fields.mid(fields.lastIndexOf(')') + 2).split(' ').value(19).toDouble();
    const double now = uptime.readAll().split(' ').value(0).toDouble();
    return 1000 * (now - ticks / static_cast<double>(::sysconf(_SC_CLK_TCK)));
}

double frame(const std::function<void()>& act)
{
    const double began = threadMilliseconds();
    act();
    QCoreApplication::processEvents();
    return threadMilliseconds() - began;
}

double shareWhile(double seconds)
{
    const double before = cpuSeconds();
    QElapsedTimer time;
    time.start();
    QEventLoop loop;
    QTimer::singleShot(static_cast<int>(1000 * seconds), &loop, &QEventLoop::quit);
    loop.exec();
    return 100 * (cpuSeconds() - before) / (static_cast<double>(time.nsecsElapsed()) / 1e9);
}

double until(const std::function<bool()>& condition)
{
    constexpr qint64 patienceMs = 60'000;
    QElapsedTimer time;
    time.start();
    // processEvents() with a time limit never sleeps, and would take a core from the nodes.
    QTimer wakeUp;
    wakeUp.start(5);
    while (!condition()) {
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        if (time.elapsed() > patienceMs) {
            std::fputs("window_bench: gave up after 60 s.\n", stderr);
            std::exit(1);
        }
    }
    return static_cast<double>(time.nsecsElapsed()) / 1e6;
}

double percentile(QList<double> values, int n)
{
    std::sort(values.begin(), values.end());
    return values.isEmpty() ? 0 : values.at(std::min(values.size() - 1, values.size() * n / 100));
}

void print(const char* what, double value, const char* unit, const char* wanted)
{
    std::printf("| %s | %.1f %s | %s |\n", what, value, unit, wanted);
    std::fflush(stdout);
}

} // namespace ringmaster::bench
