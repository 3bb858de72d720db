// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringmaster/screenshot.h"

#include "nodecore/io/files/durable_file.h"
#include "ui/flows/manual/manual_window.h"
#include "ui/pages/check/check_page.h"
#include "ui/pages/live/live_page.h"
#include "ui/replay/replay_window.h"
#include "ui/session/access/cluster_access.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/scene/scene_view.h"

#include <QApplication>
#include <QBuffer>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QImage>
#include <QPixmap>
#include <QTimer>

#include <cstdio>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds lookEvery{1100}; // live figures change every second
constexpr qint64 deadlineMs = 60'000;
constexpr int mostLooks = 12; // a page that shows live figures never comes to rest

int failed(const QString& why)
{
    std::fprintf(stderr, "ringmaster: %s\n", qPrintable(why));
    return 1;
}

QString signInFirst(const ClusterAccess& access)
{
    return QStringLiteral("sign in first, with the window: ringmaster --attach %1\n%2")
        .arg(access.place(), access.problem())
        .trimmed();
}

// On other pages the subject is a request, a plan or a story.
bool selectsKey(const QString& page)
{
    return page == u"live" || page == u"ring" || page == u"keys" || page == u"conflicts" || page == u"events";
}

// quality: as for QPixmap::save().
int saveAs(QWidget& window, const QString& file, int quality = -1)
{
    QBuffer bytes;
    if (!window.grab().save(&bytes, qPrintable(QFileInfo(file).suffix()), quality))
        return failed(QStringLiteral("%1 was not written: its name must end with .png.").arg(file));
    const Result<void> saved = writeDurably(file, bytes.data(), Readers::OwnerOnly);
    return saved ? 0 : failed(saved.error().message);
}

// Returns the exit code.
int save(QWidget& window, Theme& theme, const Screenshot& wanted)
{
    QCoreApplication::sendPostedEvents(); // a new layout
    if (!wanted.inBothThemes)
        return saveAs(window, wanted.file);
    if (const int code = saveAs(window, wanted.fileWith(QStringLiteral("light"))); code != 0)
        return code;
    theme.setMode(ThemeMode::Dark);
    QCoreApplication::sendPostedEvents();
    return saveAs(window, wanted.fileWith(QStringLiteral("dark")));
}

// The manual has a window of its own.
QWidget& pictured(MainWindow& window)
{
    QWidget* manual = window.findChild<ManualWindow*>();
    return manual != nullptr ? *manual : window;
}

// --select may have started the tour, a check or a measurement, which must clean up first.
void exitAfterCheck(const MainWindow& window, int code)
{
    const auto endChecks = [&window, code] {
        window.findChild<CheckPage*>()->endRuns([code](const QString& leftovers) {
            if (!leftovers.isEmpty())
                qWarning("%s", qPrintable(leftovers));
            QApplication::exit(code);
        });
    };
    window.findChild<LivePage*>()->endActs([endChecks](const QString& leftovers) {
        if (!leftovers.isEmpty())
            qWarning("%s", qPrintable(leftovers));
        endChecks();
    });
}

// A picture in which a request has just come to its end says more than one at rest.
bool showsWholeRequest(const MainWindow& window)
{
    constexpr int beforeFadingMs = 400;
    const QList<SceneView*> views = window.findChildren<SceneView*>();
    const auto view = std::ranges::find_if(views, &QWidget::isVisible);
    return view != views.end() && std::ranges::any_of((*view)->player().playing(), [](const Playing& each) {
               return each.play->weight == ScenePlay::Weight::Whole && each.ms > each.play->lastFlightMs() &&
                      each.ms < each.play->lengthMs() - beforeFadingMs;
           });
}

// Ends the program after the last frame, when the page has cleaned up.
void film(MainWindow& window, const Screenshot& wanted)
{
    constexpr int framesASecond = 15;
    constexpr int quickQuality = 85; // of a PNG: little compression
    auto* timer = new QTimer(&window);
    timer->setTimerType(Qt::PreciseTimer);
    QObject::connect(timer, &QTimer::timeout, &window, [&window, wanted, timer, frame = 0]() mutable {
        const int code = saveAs(pictured(window), wanted.fileOfFrame(++frame), quickQuality);
        if (code == 0 && frame < wanted.frames)
            return;
        timer->stop();
        exitAfterCheck(window, code);
    });
    timer->start(1000 / framesASecond);
}

void goToWhatMatters(Playback& playback, const QString& key)
{
    constexpr int stepsAfterMark = 12;
    playback.goToObjection(PlayDirection::Forward);
    if (!key.isEmpty())
        playback.setFilter({key});
    if (playback.objection() != recording::noEvent)
        return;
    playback.goToMark(PlayDirection::Forward);
    playback.goToStep(playback.step() + stepsAfterMark);
}

} // namespace

int takeScreenshot(MainWindow& window, ClusterSource& source, Theme& theme, const Screenshot& wanted)
{
    window.resize(wanted.size);
    if (!window.hasPage(wanted.page))
        return failed(QStringLiteral("there is no page \"%1\".").arg(wanted.page));
    QElapsedTimer since;
    since.start();
    QImage last;
    int looks = 0;
    bool isOpen = false;
    QTimer timer;
    QObject::connect(&timer, &QTimer::timeout, &window, [&] {
        const ClusterAccess* access = source.access();
        if (!isOpen && access != nullptr && access->state() == ClusterAccess::State::Asking)
            return QApplication::exit(failed(signInFirst(*access)));
        const bool isStarting = source.phase() == ClusterSource::Phase::Starting && !isOpen;
        const bool isReady =
            !isStarting && source.snapshot().connected && !window.session().facts().ring.hashRing().isEmpty();
        if (!isReady) {
            if (since.elapsed() > deadlineMs)
                QApplication::exit(
                    failed(QStringLiteral("the cluster did not answer: ") + source.snapshot().problem));
            return;
        }
        if (!std::exchange(isOpen, true)) {
            window.openPage(wanted.page, wanted.select);
            pictured(window).resize(wanted.size);
            const Result<Key> key = Key::fromBytes(wanted.select.toUtf8());
            if (key && selectsKey(wanted.page) && wanted.select != u":failover")
                window.session().select(*key);
            if (wanted.frames > 0) {
                timer.stop();
                film(window, wanted);
            }
            return;
        }
        if (std::chrono::milliseconds(since.elapsed()) < wanted.delay)
            return;
        const QImage now = pictured(window).grab().toImage();
        if (now != last && !showsWholeRequest(window) && ++looks < mostLooks) {
            last = now;
            return;
        }
        timer.stop();
        exitAfterCheck(window, save(pictured(window), theme, wanted));
    });
    timer.start(lookEvery);
    return QApplication::exec();
}

int takeScreenshot(ReplayWindow& window, Theme& theme, const Screenshot& wanted)
{
    window.resize(wanted.size);
    theme.setMotionReduced(true); // the picture has no time for a message to travel
    const auto shoot = [&] {
        if (!wanted.select.isEmpty() && !window.playback()->run().hasKey(wanted.select))
            return failed(QStringLiteral("the run has no key \"%1\".").arg(wanted.select));
        goToWhatMatters(*window.playback(), wanted.select);
        return save(window, theme, wanted);
    };
    QObject::connect(&window, &ReplayWindow::failed,
                     [](const QString& why) { QApplication::exit(failed(why)); });
    QObject::connect(
        &window, &ReplayWindow::opened, &window, [&] { QApplication::exit(shoot()); }, Qt::QueuedConnection);
    return QApplication::exec();
}

} // namespace ringmaster
