// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/window/large_merge.h"
#include "tests/bench/window/live_cluster.h"
#include "tests/bench/window/long_replay.h"
#include "tests/bench/window/many_keys.h"
#include "tests/bench/window/measures.h"
#include "tests/support/paths/paths.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/ring/ring_widget.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QListView>
#include <QMouseEvent>
#include <QTemporaryDir>

#include <cstdio>

using namespace ringmaster;
using namespace ringmaster::bench;

namespace {

constexpr int framesWatched = 1200;
constexpr int framesASnapshot = 30; // twice a second at 60 frames a second, as from a real cluster

struct Opened {
    explicit Opened(ClusterSource& source)
        : window(source, theme)
    {
        window.resize(1440, 900);
        window.show();
        QCoreApplication::processEvents();
    }
    Theme theme{ThemeMode::Light};
    MainWindow window;
};

void measureStart()
{
    FakeSource source;
    source.nowSnapshot = sample::snapshot();
    const Opened opened(source);
    print("process to usable window", sinceProcessBegan(), "ms", "500 ms");
}

void measureRing()
{
    FakeSource source;
    source.nowSnapshot = sample::snapshot(1000, 64);
    const Opened opened(source);
    auto* ring = opened.window.findChild<RingWidget*>(QStringLiteral("livePicture"));
    const RingGeometry shape = ring->geometryNow();
    QList<double> frames;
    for (int step = 0; step < framesWatched; ++step) {
        const QPointF at = shape.at(double(step) / framesWatched, (shape.inner + shape.outer) / 2);
        frames.append(frame([&] {
            QMouseEvent move(QEvent::MouseMove, at, ring->mapToGlobal(at), Qt::NoButton, Qt::NoButton, {});
            QCoreApplication::sendEvent(ring, &move);
            if (step % framesASnapshot != 0)
                return;
            source.nowSnapshot.members[step % 1000].requestsPerSecond += 1;
            source.tell();
        }));
    }
    print("1 000 nodes, hovering: a frame, median", percentile(frames, 50), "ms", "16 ms");
    print("1 000 nodes, hovering: a frame, p99", percentile(frames, 99), "ms", "33 ms");
    print("1 000 nodes, idle", shareWhile(5), "% of a core", "");
}

// Turns the wheel from the whole ring to the largest zoom and back, and drags between the notches, so that
// every frame paints the ring anew.
void measureZoom()
{
    constexpr int framesOneWay = 150;
    constexpr int wheelStep = QWheelEvent::DefaultDeltasPerStep / 2;
    FakeSource source;
    source.nowSnapshot = sample::snapshot(1000, 64);
    Opened opened(source);
    opened.window.session().select(SelectedNode{QStringLiteral("n7")});
    auto* ring = opened.window.findChild<RingWidget*>(QStringLiteral("livePicture"));
    const RingGeometry shape = ring->geometryNow();
    const auto send = [ring](QEvent::Type type, QPointF at) {
        QMouseEvent event(type, at, ring->mapToGlobal(at), Qt::LeftButton, Qt::LeftButton, {});
        QCoreApplication::sendEvent(ring, &event);
    };
    send(QEvent::MouseButtonPress, shape.at(0, shape.inner));
    QList<double> frames;
    for (int step = 0; step < framesWatched; ++step) {
        const QPointF at = shape.at(step / 100.0, shape.inner);
        const QPoint turned(0, step / framesOneWay % 2 == 0 ? wheelStep : -wheelStep);
        frames.append(frame([&] {
            QWheelEvent wheel(at, ring->mapToGlobal(at), {}, turned, {}, {}, Qt::NoScrollPhase, false);
            if (step % 2 == 0)
                QCoreApplication::sendEvent(ring, &wheel);
            else
                send(QEvent::MouseMove, at);
            if (step % framesASnapshot != 0)
                return;
            source.nowSnapshot.members[step % 1000].requestsPerSecond += 1;
            source.tell();
        }));
    }
    print("1 000 nodes, zooming and panning: a frame, median", percentile(frames, 50), "ms", "16 ms");
    print("1 000 nodes, zooming and panning: a frame, p99", percentile(frames, 99), "ms", "33 ms");
}

void measureEvents()
{
    constexpr int perTick = 20;
    constexpr std::chrono::milliseconds tick{10};
    FakeSource source;
    source.nowSnapshot = sample::snapshot();
    Opened opened(source);
    opened.window.openPage(QStringLiteral("events"));
    const auto* list = opened.window.findChild<QListView*>(QStringLiteral("logList"));
    QElapsedTimer time;
    time.start();
    QList<qint64> sentAt;
    double longest = 0;
    QTimer timer;
    timer.setTimerType(Qt::PreciseTimer);
    QObject::connect(&timer, &QTimer::timeout, &timer, [&] {
        // "A GET of k41 failed."
        const QString latest = list->model()->index(list->model()->rowCount() - 1, 0).data().toString();
        const int next = latest.section(QLatin1Char(' '), 3, 3).mid(1).toInt() + 1;
        if (next < sentAt.size())
            longest = std::max(longest, static_cast<double>(time.elapsed() - sentAt.at(next)));
        for (int i = 0; i < perTick; ++i) {
            Q_EMIT source.eventReceived({{QStringLiteral("type"), QStringLiteral("request")},
                                         {QStringLiteral("op"), QStringLiteral("get")},
                                         {QStringLiteral("ok"), false},
                                         {QStringLiteral("key"), QStringLiteral("k%1").arg(sentAt.size())}});
            sentAt.append(time.elapsed());
        }
    });
    timer.start(tick);
    const double share = shareWhile(10);
    timer.stop();
    print("events sent", static_cast<double>(sentAt.size()) / 10, "a second", "2 000");
    print("2 000 events a second: the list is behind by at most", longest, "ms", "250 ms");
    print("2 000 events a second", share, "% of a core", "15 %");
}

void measureRealNodes()
{
    const QTemporaryDir folder;
    LocalClusterSpec spec;
    spec.folder = folder.filePath(QStringLiteral("cluster"));
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    LocalSource source(spec);
    QElapsedTimer time;
    time.start();
    Opened opened(source);
    const auto areUp = [&] {
        const QList<NodeRow>& nodes = opened.window.session().facts().nodes;
        return nodes.size() == 3 && std::all_of(nodes.begin(), nodes.end(), [](const NodeRow& node) {
                   return node.state == NodeState::Up;
               });
    };
    until(areUp);
    print("three fresh nodes are shown as up", static_cast<double>(time.elapsed()), "ms", "1 500 ms");
    shareWhile(2);
    print("three nodes, idle", shareWhile(10), "% of a core", "1 %");
    source.stopAll();
    until([&] { return source.phase() == ClusterSource::Phase::Stopped; });
}

} // namespace

int main(int argc, char* argv[])
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    const QStringList wanted = QCoreApplication::arguments().mid(1);
    const QList<std::pair<QString, void (*)()>> all{
        {QStringLiteral("start"), measureStart},        {QStringLiteral("nodes"), measureRealNodes},
        {QStringLiteral("ring"), measureRing},          {QStringLiteral("zoom"), measureZoom},
        {QStringLiteral("keys"), measureKeys},          {QStringLiteral("events"), measureEvents},
        {QStringLiteral("replay"), measureReplay},      {QStringLiteral("live"), measureLive},
        {QStringLiteral("editor"), measureLargeValues}, {QStringLiteral("merge"), measureMerge}};
    std::puts("| what | measured | wanted |\n|---|--:|--:|");
    for (const auto& [name, measure] : all) {
        if (wanted.isEmpty() || wanted.contains(name))
            measure();
    }
    if (wanted.contains(QStringLiteral("memory"))) // takes an hour
        measureMemory();
    return 0;
}
