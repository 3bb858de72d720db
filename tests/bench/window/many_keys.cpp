// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/window/many_keys.h"

#include "nodecore/client/listing/range_calls.h"
#include "tests/bench/window/measures.h"
#include "tests/support/answer_to.h"
#include "tests/support/paths/paths.h"
#include "ui/session/local_source.h"
#include "ui/session/words.h"
#include "ui/shell/main_window.h"

#include <QAbstractEventDispatcher>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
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

void indexAllKeys(NodeClient& client)
{
    until([&client] {
        shareWhile(0.2);
        const auto indexes = answerTo<QList<ClientIndex>>([&client](QObject* context, IndexesCallback done) {
            addIndex(client, {}, context, std::move(done));
        });
        return indexes && std::ranges::all_of(*indexes, &ClientIndex::isComplete);
    });
}

// True if the table begins with a screen of the least keys that importKeys() writes.
bool showsLeastKeys(const QAbstractItemModel& rows)
{
    constexpr int screenRows = 30;
    for (int row = 0; row < screenRows; ++row) {
        if (rows.index(row, 0).data().toString() != u"cart:000%1"_s.arg(sampleKeys + 2 + 4 * row))
            return false;
    }
    return true;
}

void importKeys(const QUrl& node)
{
    const QByteArrayList prefixes{"user:eu:", "user:us:", "cart:", "order:"};
    QProcess import;
    import.start(programPath("ringctl"),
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
    until([table] { return showsLeastKeys(*table->model()); });
    table->viewport()->repaint();
    print("a million keys: first sorted rows", static_cast<double>(time.elapsed()), "ms", "100 ms");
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

void press(QWidget* widget, Qt::Key key, const QString& text, Qt::KeyboardModifiers modifiers = {})
{
    QKeyEvent event(QEvent::KeyPress, key, modifiers, text);
    QCoreApplication::sendEvent(widget, &event);
}

// REQUIRES: the editor shows a 4 of the value, after which further digits keep the value valid.
void measureEditing(MainWindow& window, const QByteArray& form, const QByteArray& value)
{
    const Key key = Key::fromBytes("large:" + form).value();
    NodeClient& client = window.session().source().client();
    auto* text = window.findChild<QPlainTextEdit*>(u"editorValue"_s);
    const auto measure = [&form](const char* what, const std::function<void()>& act) {
        const TurnWatch turns;
        act();
        shareWhile(1); // the work that waits for a pause
        const QByteArray title = "1 MiB of " + form + ", " + what + ": the longest frame";
        print(title.constData(), turns.longestMs, "ms", "");
    };
    window.session().clearSelection();
    bool isDone = false;
    client.put(key, {.bytes = value}, {}, {}, &window, [&isDone](const auto&) { isDone = true; });
    until([&isDone] { return isDone; });
    measure("opening", [&] {
        window.session().select(key);
        until([text] { return !text->document()->isEmpty(); });
    });
    text->find(u"4"_s);
    text->moveCursor(QTextCursor::Right);
    measure("typing", [text] {
        for (int i = 0; i < 20; ++i)
            frame([text] { press(text, Qt::Key_1, u"1"_s); });
    });
    measure("scrolling", [bar = text->verticalScrollBar()] {
        for (int percent = 0; percent < 100; ++percent)
            frame([&] { bar->setValue(bar->maximum() / 100 * percent); });
    });
    const auto stored = [&window] { return window.session().keyAnswers().value().value_or(ClientValue()); };
    measure("saving", [&] {
        press(text, Qt::Key_S, {}, Qt::ControlModifier);
        until([&] { return stored().siblings.value(0).value.size() > value.size(); });
    });
}

// Opens a window on three nodes in this folder, and stops them afterwards.
void withWindow(const QString& folder, const std::function<void(MainWindow&)>& measure)
{
    LocalClusterSpec spec;
    spec.folder = folder;
    spec.basePort = spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    LocalSource source(spec);
    Theme theme(ThemeMode::Light);
    MainWindow window(source, theme);
    window.resize(1366, 768);
    window.show();
    until([&] { return source.phase() == ClusterSource::Phase::Running && source.snapshot().connected; });
    shareWhile(3); // the members report their counts
    measure(window);
    source.stopAll();
    until([&] { return source.phase() == ClusterSource::Phase::Stopped; });
}

} // namespace

void measureKeys()
{
    const QTemporaryDir temporary;
    const QString folder = qEnvironmentVariable("RINGMASTER_BENCH_CLUSTER", temporary.filePath(u"cluster"_s));
    withWindow(folder, [](MainWindow& window) {
        ClusterSource& source = window.session().source();
        indexAllKeys(source.client());
        if (source.snapshot().members.first().keys < allKeys)
            importKeys(source.client().nodes().first());
        shareWhile(10); // the nodes' work after a start or an import
        measureListing(window);
    });
}

void measureLargeValues()
{
    const QTemporaryDir temporary;
    withWindow(temporary.filePath(u"cluster"_s), [](MainWindow& window) {
        constexpr int bytes = 1024 * 1024 - 100; // leaves room for the typing
        const auto filledWith = [](const QByteArray& piece) { return piece.repeated(bytes / piece.size()); };
        window.openPage(u"keys"_s);
        measureEditing(window, "JSON",
                       '[' + filledWith(R"({"plan":"team","seats":4,"city":"Oslo"},)") + "0]");
        measureEditing(window, "text", filledWith("4 words on one line "));
        measureEditing(window, "hex", filledWith("\x04\xff"));
    });
}

} // namespace ringmaster::bench
