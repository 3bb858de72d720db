// SPDX-License-Identifier: GPL-3.0-or-later
// What a screen reader is told about the whole window, on real ringnode processes with a conflict selected.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/theme/accessibility.h"
#include "ui/theme/style_sheet.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QButtonGroup>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Includes hidden parts, which a page may show later.
QList<QAccessibleInterface*> treeOf(QObject* root)
{
    QList<QAccessibleInterface*> parts{QAccessible::queryAccessibleInterface(root)};
    for (qsizetype next = 0; next < parts.size(); ++next) {
        for (int index = 0; index < parts.at(next)->childCount(); ++index) {
            if (QAccessibleInterface* child = parts.at(next)->child(index))
                parts.append(child);
        }
    }
    return parts;
}

QString faultOf(const QAccessibleInterface& part)
{
    static const QRegularExpression markup(u"</[a-z]+>|<br|&(lt|gt|amp|quot);"_s);
    const QString name = part.text(QAccessible::Name);
    if (const QString said = name + part.text(QAccessible::Description); said.contains(markup))
        return u"has markup: "_s + said;
    const auto* widget = qobject_cast<QWidget*>(part.object());
    if (widget == nullptr || !widget->isVisible())
        return {};
    const bool takesTab = (widget->focusPolicy() & Qt::TabFocus) != 0 && widget->focusProxy() == nullptr;
    if (name.isEmpty() && (takesTab || part.role() == QAccessible::Chart))
        return u"has no name"_s;
    const auto* button = qobject_cast<const QAbstractButton*>(widget);
    const bool isChoice = button != nullptr && button->group() != nullptr && button->group()->exclusive();
    return isChoice && part.role() == QAccessible::CheckBox ? u"is no check box"_s : QString();
}

QString pathOf(const QAccessibleInterface* part)
{
    QStringList path;
    for (; part != nullptr && path.size() < 4; part = part->parent()) {
        if (const QObject* object = part->object())
            path.prepend(QLatin1String(object->metaObject()->className()) + u'#' + object->objectName());
    }
    return path.join(u'/');
}

} // namespace

class ScreenReaderTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(u"cluster"_s);
        spec.nodes = 3;
        spec.basePort = spec.peerBasePort = 0;
        spec.program = programPath("ringnode");
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 768);
        m_window->show();
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
        const Key key = *Key::fromBytes("cart");
        QObject calls;
        std::optional<ClientValue> read;
        int written = 0;
        for (const char* value : {R"({"milk":1})", R"({"milk":2})"})
            m_source->client().put(key, {.bytes = value}, {}, {}, &calls,
                                   [&](const auto& answer) { written += answer ? 1 : 0; });
        QTRY_COMPARE_WITH_TIMEOUT(written, 2, patienceMs);
        m_source->client().get(key, {}, &calls,
                               [&](const auto& answer) { read = answer.value_or(ClientValue()); });
        QTRY_VERIFY_WITH_TIMEOUT(read.has_value(), patienceMs);
        m_window->session().selectRead(key, *read);
    }

    void cleanupTestCase()
    {
        m_source->stopAll();
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
        m_window.reset();
    }

    void everyPartHasARoleANameAndPlainWords_data()
    {
        QTest::addColumn<QString>("page");
        for (const PageSpec& page : allPages())
            QTest::newRow(qPrintable(page.id)) << page.id;
    }

    void everyPartHasARoleANameAndPlainWords()
    {
        QFETCH(QString, page);
        QAccessibleInterface* tab =
            QAccessible::queryAccessibleInterface(m_window->findChild<QWidget*>(page + u"PageButton"_s));
        if (page == u"faults") { // it has no tab
            m_window->openPage(page);
            QVERIFY(tab->state().checked);
        } else {
            QCOMPARE(tab->role(), QAccessible::PageTab);
            tab->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
            QVERIFY(tab->state().selected && !tab->state().checkable);
        }
        QSignalSpy facts(&m_window->session(), &Session::factsChanged); // meanwhile the page fills
        QVERIFY(facts.wait(patienceMs));
        QStringList faults;
        for (const QAccessibleInterface* part : treeOf(m_window.get())) {
            if (const QString fault = faultOf(*part); !fault.isEmpty())
                faults.append(pathOf(part) + u' ' + fault);
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void theDashboardHasTwoSelectedTabsAndFourCharts()
    {
        m_window->openPage(u"dashboard"_s);
        QStringList names;
        for (const QAccessibleInterface* part : treeOf(m_window.get())) {
            const bool isOpenTab = part->role() == QAccessible::PageTab && part->state().selected;
            if ((isOpenTab || part->role() == QAccessible::Chart) && !part->state().invisible)
                names.append(part->text(QAccessible::Name));
        }
        QCOMPARE(names.join(u'|'), u"Health|Overview|Requests|Errors|Read latency|Write latency"_s);
    }

    void aToolTipDescribesAWidgetThatHasNoDescription()
    {
        QWidget widget;
        const auto said = [&] {
            return QAccessible::queryAccessibleInterface(&widget)->text(QAccessible::Description);
        };
        widget.setToolTip(plainToolTip(u"a < b\n\"c\""_s));
        QCOMPARE(said(), u"a < b\n\"c\""_s);
        setDescription(&widget, u"wrong"_s);
        widget.setToolTip(plainToolTip(u"later"_s));
        QCOMPARE(said(), u"wrong"_s);
        setDescription(&widget, {});
        QCOMPARE(said(), u"later"_s);
        widget.setToolTip({});
        QCOMPARE(said(), QString());
    }

private:
    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(ScreenReaderTest)
#include "screen_reader_test.moc"

#include <QSignalSpy>
