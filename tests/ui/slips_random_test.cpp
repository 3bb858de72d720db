// SPDX-License-Identifier: GPL-3.0-or-later
// Presses random keys and buttons in every editor of a production cluster, and declines each question.
// Nothing may be removed or expired, and no draft may be lost.
//
// RINGMASTER_SEED and RINGMASTER_ACTS choose another run. The window also reads on timers, so two runs with
// one seed may part; a failure prints the acts that led to it.
#include "nodecore/engine/version/crdt/json.h"
#include "tests/support/test_seed.h"
#include "tests/ui/clumsy_user.h"
#include "tests/ui/production_window.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class SlipsRandomTest : public QObject {
    Q_OBJECT

    static int setting(const char* name, int usual)
    {
        return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : usual;
    }

    // A save may edit a plain value, and an update may add to a counter or change a field.
    static bool survives(const WholeValue& stored, const ClientSibling& present, bool mayBeEdited)
    {
        const std::optional<crdt::Type> kind = crdt::typeOfContent(stored.contentType);
        if (present.deleted || present.ttl.count() > 0 || present.value.isEmpty())
            return false;
        if (!kind)
            return mayBeEdited || present.value == stored.bytes;
        const Result<crdt::Value> before = crdt::valueFromJson(*kind, stored.bytes);
        const Result<crdt::Value> now = crdt::valueFromJson(*kind, present.value);
        const auto isThere = [&now](const crdt::Item& item) {
            return std::ranges::count(now->items, item.name, &crdt::Item::name) == 1;
        };
        return present.crdtType() == kind && now && std::ranges::all_of(before->items, isThere);
    }

    QString problemOfKey(const QByteArray& key, const QList<WholeValue>& stored, bool mayBeEdited)
    {
        const QList<ClientSibling> present = m_shop->read(key).siblings;
        for (const WholeValue& value : stored) {
            const auto isIt = [&](const ClientSibling& each) { return survives(value, each, mayBeEdited); };
            if (std::ranges::none_of(present, isIt))
                return u"%1 has become “%2” with a TTL of %3 s."_s
                    .arg(QString::fromUtf8(value.bytes), QString::fromUtf8(present.value(0).value))
                    .arg(present.value(0).ttl.count());
        }
        return {};
    }

    bool isStored(const QString& draft)
    {
        return std::ranges::any_of(m_shop->allKeys(), [&](const QByteArray& key) {
            return std::ranges::any_of(m_shop->read(key).siblings, [&](const ClientSibling& each) {
                return each.value.contains(draft.toUtf8());
            });
        });
    }

    QString problemOfDrafts(ClumsyUser& user)
    {
        for (const QString& draft : user.drafts()) {
            if (isStored(draft))
                user.forget(draft);
            else if (!m_shop->window().isVisible() || (!user.finds(draft) && !isStored(draft)))
                return u"The draft %1 is lost."_s.arg(draft);
        }
        return {};
    }

    // Does something that makes the editor show other data, or that ends the editor.
    QString leave(ClumsyUser& user, const QString& page)
    {
        MainWindow& window = m_shop->window();
        const int dice = user.below(3);
        if (dice == 0 && !user.drafts().isEmpty()) {
            window.close();
            return u"closes the window"_s;
        }
        if (dice == 1 && page == u"conflicts") {
            window.openPage(page, u"other"_s);
            return u"opens another conflict"_s;
        }
        if (dice == 1) {
            window.session().select(ProductionWindow::keyOf("other"));
            return u"selects another key"_s;
        }
        window.openPage(u"events"_s);
        return u"opens another page"_s;
    }

    // Returns to the key if the user has got away from it, and waits for the key's value.
    QWidget* enter(const QString& page, const QString& editor, const QByteArray& key)
    {
        MainWindow& window = m_shop->window();
        window.openPage(page, page == u"conflicts" ? QString::fromUtf8(key) : QString());
        if (page == u"conflicts") {
            comesTrue([this] { return m_shop->part<QWidget>("mergeView")->isVisible(); });
            return m_shop->part<QWidget>("conflictList")->parentWidget()->parentWidget();
        }
        window.session().select(ProductionWindow::keyOf(key));
        comesTrue([&] { return !window.session().selectedKey() || window.session().keyAnswers().value(); });
        if (page == u"keys")
            return m_shop->part<QWidget>("keyEditor");
        auto* forms = window.findChild<FormsPanel*>();
        forms->showTab(editor == u"write" ? FormsPanel::Tab::Write : FormsPanel::Tab::Update);
        forms->setKey(QString::fromUtf8(key));
        return editor == u"write" ? static_cast<QWidget*>(forms->writeForm()) : forms->updateForm();
    }

    std::unique_ptr<ProductionWindow> m_shop;

private Q_SLOTS:
    void initTestCase() { m_shop = std::make_unique<ProductionWindow>(); }
    void cleanupTestCase() { m_shop.reset(); }

    void nothingIsLostUnasked_data()
    {
        using Values = QList<WholeValue>;
        const Values text{{"milk"}};
        const Values counter{{"7", crdt::contentTypeOf(crdt::Type::Counter)}};
        const Values set{ProductionWindow::setOf(R"(["jam","tea"])")};
        const Values map{ProductionWindow::mapOf(R"({"city":"Rome","visits":3})")};
        QTest::addColumn<QString>("page");
        QTest::addColumn<QString>("form");
        QTest::addColumn<Values>("stored");
        QTest::newRow("text") << "keys"
                              << "" << text;
        QTest::newRow("counter") << "keys"
                                 << "" << counter;
        QTest::newRow("set") << "keys"
                             << "" << set;
        QTest::newRow("map") << "keys"
                             << "" << map;
        QTest::newRow("fields") << "conflicts"
                                << "" << Values{{R"({"a":1,"b":2})"}, {R"({"a":3,"b":4})"}};
        QTest::newRow("lines") << "conflicts"
                               << "" << Values{{"1\na\n3"}, {"1\nb\n3"}};
        QTest::newRow("wholes") << "conflicts"
                                << "" << Values{{"one"}, {"two"}};
        QTest::newRow("write-text") << "live"
                                    << "write" << text;
        QTest::newRow("write-map") << "live"
                                   << "write" << map;
        QTest::newRow("update-set") << "live"
                                    << "update" << set;
        QTest::newRow("update-map") << "live"
                                    << "update" << map;
    }

    void nothingIsLostUnasked()
    {
        QFETCH(QString, page);
        QFETCH(QString, form);
        QFETCH(QList<WholeValue>, stored);
        const QByteArray key = QTest::currentDataTag();
        QVERIFY(m_shop->open(true));
        QVERIFY(m_shop->store(key, stored) && m_shop->store("other", {{"this"}, {"that"}}));
        ClumsyUser user(m_shop->window(), testSeed() * 1000U + qChecksum(key));
        QStringList acts;
        while (acts.size() < setting("RINGMASTER_ACTS", 60)) {
            QWidget* editor = user.dialog() != nullptr ? user.dialog() : enter(page, form, key);
            user.declineQuestions();
            const bool leaves = user.dialog() == nullptr && user.below(6) == 0;
            acts += leaves ? leave(user, page) : user.act(*editor);
            QString problem;
            for (int round = 0; round < 3 && problem.isEmpty(); ++round) // a save takes several requests
                problem = problemOfKey(key, stored, page == u"keys");
            user.declineQuestions();
            problem += problemOfDrafts(user);
            QVERIFY2(problem.isEmpty(),
                     qPrintable(problem + u"\n  "_s + acts.mid(acts.size() - 8).join(u"\n  ")));
        }
        QVERIFY(user.questions() > 0);
    }
};

QTEST_MAIN(SlipsRandomTest)
#include "slips_random_test.moc"
