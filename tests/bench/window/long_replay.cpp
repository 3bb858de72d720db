// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/window/long_replay.h"

#include "nodecore/lab/recording/recording_writer.h"
#include "tests/bench/window/measures.h"
#include "ui/replay/replay_window.h"

#include <QRandomGenerator>

namespace ringmaster::bench {

namespace {

constexpr size_t replayedEvents = 100'000;
constexpr int seeks = 300;

// Repeats a run until it is long enough.
recording::Recording lengthened(const recording::Run& run)
{
    recording::Recording longer = run.recording();
    while (longer.events.size() < replayedEvents) {
        recording::Event event = longer.events[longer.events.size() - run.recording().events.size()];
        event.at += run.duration();
        if (auto* message = std::get_if<recording::Message>(&event.detail))
            message->sent += run.duration();
        longer.events.push_back(event);
    }
    return longer;
}

} // namespace

void measureReplay()
{
    Theme theme(ThemeMode::Light);
    ReplayWindow window(theme);
    window.resize(1440, 900);
    window.show();
    const auto isOpen = [&window] { return window.playback() != nullptr; };
    window.open(SimulatedSeed{1});
    until(isOpen);
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("long.jsonl")));
    if (!file.open(QIODevice::WriteOnly) || file.write(fileOf(lengthened(window.playback()->run()))) < 0)
        qFatal("%s", qPrintable(file.errorString()));
    file.close();
    const double before = cpuSeconds();
    window.open(file.fileName());
    until(isOpen);
    print("a replay of 100 000 events: opening, processor time", 1000 * (cpuSeconds() - before), "ms", "");
    Playback& playback = *window.playback();
    QCoreApplication::processEvents();
    print("a replay of 100 000 events: a change of the filter",
          frame([&] { playback.setFilter({.showsBackground = true}); }), "ms", "");
    QRandomGenerator random(1);
    QList<double> frames;
    for (int i = 0; i < seeks; ++i) {
        const recording::Time time(random.bounded(qint64{playback.run().duration().count()}));
        frames.append(frame([&] { playback.goToTime(time); }));
    }
    print("a replay of 100 000 events: a seek, median", percentile(frames, 50), "ms", "");
    print("a replay of 100 000 events: the longest seek", std::ranges::max(frames), "ms", "200 ms");
}

} // namespace ringmaster::bench
