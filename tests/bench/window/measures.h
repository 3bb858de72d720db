// SPDX-License-Identifier: GPL-3.0-or-later
// Times and memory of this process.
#pragma once

#include <QList>

#include <functional>

namespace ringmaster::bench {

double cpuSeconds();         // user and system, of all threads
double threadMilliseconds(); // of processor time, of this thread
double residentMegabytes();
double sinceProcessBegan(); // in milliseconds, to 10 ms

// Runs what is due, painting included, and returns the milliseconds of processor time, so that other programs
// on the machine do not count.
double frame(const std::function<void()>& act);
// Runs the event loop for so long, and returns the share of a core that this process used, in percent.
double shareWhile(double seconds);
// Runs the event loop until the condition holds, and returns the milliseconds. Ends the program after 60 s.
double until(const std::function<bool()>& condition);

// Of the n-th of 100 equal parts of the sorted values.
double percentile(QList<double> values, int n);

void print(const char* what, double value, const char* unit, const char* wanted);

} // namespace ringmaster::bench
