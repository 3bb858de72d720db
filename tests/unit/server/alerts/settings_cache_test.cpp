// SPDX-License-Identifier: GPL-3.0-or-later
// Which answers of the replicas replace a node's copy of the settings.
#include "nodecore/server/alerts/settings_cache.h"
#include "tests/support/patience.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// One record that every read and write reaches. A test replaces it to play other replicas.
class OneRecord final : public KeyService {
public:
    void get(GetRequest, GetCallback done) override { done(GetResponse{.siblings = set, .quorum = {}}); }
    void put(PutRequest request, PutCallback done) override
    {
        const Dot dot = set.write(request.key, request.context, request.content, ActorId{++m_actors}, {});
        done(PutResponse{.dot = dot, .siblings = set, .quorum = {}});
    }
    void placement(const Key&, PlacementCallback) override {}
    void keys(const ListRequest&, KeysCallback) override {}
    void range(RangeRequest, RangeCallback) override {}
    const ClusterSecrets& secrets() const override { return m_secrets; }
    int mostReplicas() const override { return 3; }

    SiblingSet set;

private:
    ClusterSecrets m_secrets;
    quint64 m_actors = 0;
};

// Returns the name in the cache after the task. name: empty for a refresh.
QString nameAfter(AlertSettingsCache& cache, const QString& name = {})
{
    const AlertSettingsCache::Change rename = [name](AlertSettings& settings) -> Result<void> {
        settings.targets.name = name;
        return {};
    };
    cache.change(name.isEmpty() ? nullptr : rename, [](const Result<void>&) {});
    return QTest::qWaitFor([&cache] { return cache.isIdle(); }, patienceMs) ? cache.settings().targets.name
                                                                            : QString();
}

} // namespace

class SettingsCacheTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aMajorityThatHasMissedAChangeLearnsIt()
    {
        OneRecord record;
        AlertSettingsCache cache(record, [] { return 3; }, {});
        QCOMPARE(nameAfter(cache, u"old"_s), u"old"_s);
        const SiblingSet behind = record.set;
        QCOMPARE(nameAfter(cache, u"new"_s), u"new"_s);
        record.set = behind;
        QCOMPARE(nameAfter(cache), u"new"_s);
        AlertSettingsCache other(record, [] { return 3; }, {});
        QCOMPARE(nameAfter(other), u"new"_s);
    }

    void aRestoreBringsBackAnOlderRevision()
    {
        OneRecord record;
        AlertSettingsCache cache(record, [] { return 3; }, {});
        QCOMPARE(nameAfter(cache, u"old"_s), u"old"_s);
        const QByteArray saved = record.set.siblings().front().value;
        QCOMPARE(nameAfter(cache, u"new"_s), u"new"_s);
        record.put({.key = Key::fromBytes("alerts").value(),
                    .content = saved,
                    .context = record.set.context(),
                    .options = {}},
                   [](const auto&) {});
        QCOMPARE(nameAfter(cache), u"old"_s);
    }
};

QTEST_GUILESS_MAIN(SettingsCacheTest)
#include "settings_cache_test.moc"
