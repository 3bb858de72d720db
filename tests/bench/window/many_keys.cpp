// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/window/many_keys.h"

#include "tests/bench/window/measures.h"
#include "ui/session/local_source.h"
#include "ui/session/words.h"
#include "ui/shell/main_window.h"

#include <QAbstractEventDispatcher>
#include <QElapsedTimer>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QScrollBar>
#include <QTableView>
#include <QTemporaryDir>

namespace ringmaster::bench {
namespace {

using namespace Qt::StringLiterals;

constexpr int allKeys = 1'000'000;
constexpr int sampleKeys = 1000; // of these begin with "sample:"

// Measures the processor time of each turn of the event loop, painting included, and the memory.
class TurnWatch : public QObject {
public:
    TurnWatch()
    {
        connect(QAbstractEventDispatcher::instance(), &QAbstractEventDispatcher::awake, this, [this] {
            longestMs = std::max(longestMs, threadMilliseconds() - m_began);
            mostMegabytes = std::max(mostMegabytes, residentMegabytes());
            m_began = threadMilliseconds();
        });
    }
    double longestMs = 0;
    double mostMegabytes = 0;

private:
    double m_began = threadMilliseconds();
};

void importKeys(const QUrl& node)
{
    const QByteArrayList prefixes{"user:eu:", "user:us:", "cart:", "order:"};
    QProcess import;
    import.start(QStringLiteral(RINGMASTER_BIN_DIR "/ringctl"),
                 {u"import"_s, u"--format=tsv"_s, u"--url"_s, node.toString(), u"-"_s});
    for (int i = 0; i < allKeys; ++i) {
        const QByteArray prefix = i < sampleKeys ? QByteArray("sample:") : prefixes.at(i % prefixes.size());
        import.write(prefix + QByteArray::number(i).rightJustified(7, '0') + '\t' +
                     R"({"plan":"team","seats":4,"city":"Oslo"})" + '\n');
        if (i % sampleKeys == 0)
            until([&import] { return import.bytesToWrite() == 0; });
    }
    import.closeWriteChannel();
    until([&import] { return import.state() == QProcess::NotRunning; });
}

void measureListing(MainWindow& window)
{
    auto* table = window.findChild<QTableView*>(u"keyTable"_s);
    const auto* count = window.findChild<QLabel*>(u"keysCount"_s);
    const auto isComplete = [&](int keys) {
        return table->model()->rowCount() == keys && count->text() == counted(keys, u"key"_s, u"keys"_s);
    };
    TurnWatch turns;
    QElapsedTimer time;
    time.start();
    window.openPage(u"keys"_s);
    until([&] { return !table->model()->index(0, 1).data().toString().isEmpty(); });
    print("a million keys: first rows, with values", static_cast<double>(time.elapsed()), "ms", "200 ms");
    window.openPage(u"keys"_s, u"sample:"_s);
    print("a million keys: a prefix of 1 000, complete and sorted",
          until([&] { return isComplete(sampleKeys); }), "ms", "1 000 ms");
    window.findChild<QLineEdit*>(u"keyPrefix"_s)->clear();
    print("a million keys: all listed and sorted", until([&] { return isComplete(allKeys); }), "ms", "");
    print("a million keys, listing: the longest frame", turns.longestMs, "ms", "32 ms");
    constexpr int steps = 1000;
    QScrollBar* bar = table->verticalScrollBar();
    QList<double> frames;
    for (int step = 0; step < steps; ++step)
        frames.append(
            frame([&] { bar->setValue(step % 2 ? bar->value() + 90 : bar->maximum() / steps * step); }));
    print("a million keys, scrolling: a frame, median", percentile(frames, 50), "ms", "");
    print("a million keys, scrolling: the longest frame", percentile(frames, 100), "ms", "32 ms");
    print("a million keys, selecting all: the frame", frame([table] { table->selectAll(); }), "ms", "32 ms");
    print("a million keys: most memory of the window", turns.mostMegabytes, "MB", "300 MB");
}

} // namespace

void measureKeys()
{
    const QTemporaryDir temporary;
    LocalClusterSpec spec;
    spec.folder = qEnvironmentVariable("RINGMASTER_BENCH_CLUSTER", temporary.filePath(u"cluster"_s));
    spec.basePort = spec.peerBasePort = 0;
    spec.program = QStringLiteral(RINGMASTER_BIN_DIR "/ringnode");
    LocalSource source(spec);
    Theme theme(ThemeMode::Light);
    MainWindow window(source, theme);
    window.resize(1366, 768);
    window.show();
    until([&] { return source.phase() == ClusterSource::Phase::Running && source.snapshot().connected; });
    shareWhile(3); // the members report their counts
    if (source.snapshot().members.first().keys < allKeys)
        importKeys(source.client().nodes().first());
    shareWhile(10); // the nodes' work after a start or an import
    measureListing(window);
    source.stopAll();
    until([&] { return source.phase() == ClusterSource::Phase::Stopped; });
}

} // namespace ringmaster::bench
