// SPDX-License-Identifier: GPL-3.0-or-later
// What the window says on real nodes while a fifth node joins, and while two of the five are down.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/theme/elided_label.h"
#include "ui/widgets/scene/scene_view.h"

#include <QLabel>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class OutageOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(u"cluster"_s);
        spec.nodes = 4;
        spec.basePort = spec.peerBasePort = 0;
        spec.program = programPath("ringnode");
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 768);
        m_window->show();
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
        for (int i = 0; i < 300; ++i)
            m_source->client().send("PUT", u"/api/v1/kv/k%1?w=3"_s.arg(i), {}, this,
                                    [this](const auto& answer) { m_written += answer ? 1 : 0; });
        QTRY_COMPARE_WITH_TIMEOUT(m_written, 300, patienceMs);
    }

    void cleanupTestCase()
    {
        m_source->stopAll();
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
        m_window.reset();
    }

    void aJoinIsToldAsAJoin()
    {
        m_window->openPage(u"live"_s);
        ScenePlayer& player = m_window->findChild<SceneView*>(u"livePicture"_s)->player();
        QStringList said;
        const auto hasJoined = [&] {
            const RingPicture& ring = player.history().sceneAt(player.nowMs()).ring;
            said.append(ring.headline);
            for (const RingLine& line : ring.lines)
                said.append(line.text);
            for (const SceneMark& mark : player.history().marks())
                said.append(mark.sentence.text);
            said.removeDuplicates();
            return !said.filter(u"n5 has joined the ring, and serves its ranges."_s).isEmpty() &&
                   ring.headline == u"All 5 nodes are up"_s;
        };
        m_source->startNewNode({});
        QTRY_VERIFY2_WITH_TIMEOUT(hasJoined(), qPrintable(said.join(u'\n')), patienceMs);
        const QString all = said.join(u'\n');
        QVERIFY2(!all.contains(u"down"_s) && !all.contains(u"Anti-entropy"_s), qPrintable(all));
    }

    void theKeysPageGoesOnWithoutTwoNodes()
    {
        for (const QString& node : {u"n4"_s, u"n5"_s})
            m_source->act(node, NodeAct::Kill);
        QTRY_COMPARE_WITH_TIMEOUT(m_window->session().facts().availability.membersUp, 3, patienceMs);
        m_window->openPage(u"keys"_s);
        const auto* count = m_window->findChild<QLabel*>(u"keysCount"_s);
        const auto* foot = m_window->findChild<ElidedLabel*>(u"keysFoot"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count->text(), u"300 keys or more"_s, patienceMs);
        QVERIFY2(foot->whole().startsWith(u"Keys may be missing"_s) &&
                     foot->whole().endsWith(u"n4 and n5."_s),
                 qPrintable(foot->whole()));
        keepScreenshot(*m_window, u"keys-with-gaps"_s);
        m_source->act(u"n4"_s, NodeAct::Restart);
        QTRY_COMPARE_WITH_TIMEOUT(count->text(), u"300 keys"_s, patienceMs);
        QVERIFY2(!foot->whole().contains(u"missing"_s), qPrintable(foot->whole()));
    }

private:
    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
    int m_written = 0;
};

QTEST_MAIN(OutageOnNodesTest)
#include "outage_on_nodes_test.moc"
