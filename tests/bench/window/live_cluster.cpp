// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/window/live_cluster.h"

#include "tests/bench/window/measures.h"
#include "tests/support/paths/paths.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/scene/scene_view.h"

#include <QEvent>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>

namespace ringmaster::bench {
namespace {

using namespace Qt::StringLiterals;

constexpr int liveNodes = 12;

// Times each of its frames.
class TimedWindow : public MainWindow {
public:
    using MainWindow::MainWindow;
    QList<double> frames;

protected:
    bool event(QEvent* event) override
    {
        const double began = threadMilliseconds();
        const bool isTaken = MainWindow::event(event);
        if (event->type() == QEvent::UpdateRequest)
            frames.append(threadMilliseconds() - began);
        return isTaken;
    }
};

struct LiveWindow {
    explicit LiveWindow(const QTemporaryDir& folder)
        : source(specIn(folder))
    {
        window.resize(1920, 1080);
        window.show();
        until([this] { return source.phase() == ClusterSource::Phase::Running && isWhole(); });
    }

    static LocalClusterSpec specIn(const QTemporaryDir& folder)
    {
        LocalClusterSpec spec;
        spec.folder = folder.filePath(u"cluster"_s);
        spec.nodes = liveNodes;
        spec.basePort = spec.peerBasePort = 0;
        spec.program = programPath("ringnode");
        return spec;
    }

    const ClusterScene& scene() const { return window.findChild<SceneView*>(u"livePicture"_s)->scene(); }
    bool isWhole() const
    {
        return scene().sides.isEmpty() &&
               std::ranges::count(scene().nodes, NodeState::Up, &ShownNode::state) == liveNodes;
    }

    QString urls()
    {
        QStringList all;
        for (const QUrl& url : source.client().nodes())
            all.append(url.toString());
        return all.join(u',');
    }

    // Waits until the observer's own list of members says so.
    void untilSees(const QString& observer, const QString& member, bool isReachable)
    {
        for (std::optional<bool> seen; seen != isReachable;) {
            bool isAnswered = false;
            askForMembers(source.clientOf(observer), &window, [&](const ClientResult<ClusterSnapshot>& view) {
                isAnswered = true;
                if (const MemberSnapshot* found = view ? findMember(view->members, member) : nullptr)
                    seen = found->reachable;
            });
            until([&] { return isAnswered; });
        }
    }

    void stopNodes()
    {
        source.stopAll();
        until([this] { return source.phase() == ClusterSource::Phase::Stopped; });
    }

    Theme theme{ThemeMode::Light};
    LocalSource source;
    TimedWindow window{source, theme};
};

class Load {
public:
    // rate: 0 for as much as possible.
    Load(const QString& urls, int seconds, int rate)
    {
        QStringList arguments{u"bench"_s,
                              u"--json"_s,
                              u"--keep"_s,
                              u"--keys=2000"_s,
                              u"--read-ratio=0.8"_s,
                              u"--url"_s,
                              urls,
                              u"--seconds=%1"_s.arg(seconds)};
        if (rate > 0)
            arguments.append(u"--rate=%1"_s.arg(rate));
        m_process.start(programPath("ringctl"), arguments);
    }

    // Waits for the end, and returns the requests of a second.
    double rate()
    {
        until([this] { return m_process.state() == QProcess::NotRunning; });
        return QJsonDocument::fromJson(m_process.readAllStandardOutput())[u"all"_s][u"per_second"_s]
            .toDouble();
    }

private:
    QProcess m_process;
};

void measureFrames(LiveWindow& live)
{
    shareWhile(5);
    print("12 nodes, idle", shareWhile(15), "% of a core", "1 %");
    Load load(live.urls(), 20, 5000);
    live.window.session().select(*Key::fromBytes("cart:4711"));
    shareWhile(4);
    live.window.frames.clear();
    const double share = shareWhile(14);
    const QList<double> frames = live.window.frames;
    print("12 nodes under load: requests", load.rate(), "a second", "5 000");
    print("under load: frames", static_cast<double>(frames.size()) / 14, "a second", "");
    print("under load: a frame at 1920 x 1080, median", percentile(frames, 50), "ms", "8 ms");
    print("under load: a frame at 1920 x 1080, p99", percentile(frames, 99), "ms", "16 ms");
    print("under load: the window", share, "% of a core", "35 %");
}

void measureTruth(LiveWindow& live)
{
    QList<double> kills;
    QList<double> restarts;
    QList<double> cuts;
    for (const QString& node : {u"n2"_s, u"n5"_s, u"n9"_s}) {
        live.source.act(node, NodeAct::Kill);
        kills.append(until([&] { return !live.scene().node(node)->isRunning(); }));
        live.untilSees(u"n1"_s, node, false);
        live.source.act(node, NodeAct::Restart);
        live.untilSees(u"n1"_s, node, true);
        restarts.append(until([&] { return live.isWhole(); }));
        live.window.session().faults().split({node});
        for (const ShownNode& other : QList(live.scene().nodes)) {
            if (other.name != node)
                live.untilSees(other.name, node, false);
        }
        cuts.append(until([&] { return live.scene().sides.size() == 2; }));
        live.window.session().faults().healCuts();
        until([&] { return live.isWhole() && live.scene().cutLinks.isEmpty(); });
    }
    print("the picture is true after a kill, longest of 3", percentile(kills, 100), "ms", "300 ms");
    print("after the nodes know of a restart, longest of 3", percentile(restarts, 100), "ms", "1 500 ms");
    print("after the nodes know of a cut, longest of 3", percentile(cuts, 100), "ms", "1 500 ms");
}

// The window and the load share the cores with the nodes, so this includes the window's own work.
void measureCost(const QTemporaryDir& folder, const QString& urls)
{
    QList<double> ratios;
    for (int round = 0; round < 5; ++round) {
        const double alone = Load(urls, 4, 0).rate();
        const LiveWindow live(folder);
        ratios.append(Load(urls, 4, 0).rate() / alone);
    }
    print("full load: the rate with a window, median of 5", 100 * percentile(ratios, 50), "% of that without",
          "95 %");
    print("full load: the rate with a window, lowest of 5", 100 * percentile(ratios, 0), "% of that without",
          "");
}

} // namespace

void measureLive()
{
    const QTemporaryDir folder;
    QString urls;
    {
        LiveWindow live(folder);
        urls = live.urls();
        measureFrames(live);
        measureTruth(live);
    }
    measureCost(folder, urls);
    LiveWindow(folder).stopNodes();
}

void measureMemory()
{
    constexpr int looks = 6;
    const int minutes = qEnvironmentVariableIsSet("WINDOW_BENCH_MINUTES")
                            ? qEnvironmentVariableIntValue("WINDOW_BENCH_MINUTES")
                            : 60;
    const QTemporaryDir folder;
    LiveWindow live(folder);
    Load load(live.urls(), 60 * minutes, 100);
    for (int look = 1; look <= looks; ++look) {
        shareWhile(60.0 * minutes / looks);
        live.window.frames = {};
        print(qPrintable(u"memory after %1 minutes of traffic"_s.arg(look * minutes / looks)),
              residentMegabytes(), "MB", "200 MB, flat");
    }
    print("that traffic", load.rate(), "requests a second", "");
    live.stopNodes();
}

} // namespace ringmaster::bench
