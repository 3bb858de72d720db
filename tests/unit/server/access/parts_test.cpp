// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of access control, without sockets.
#include "nodecore/server/access/access_control.h"
#include "nodecore/server/access/audit_file.h"
#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/access/client_login.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/patience.h"

#include <QTemporaryDir>

using namespace ringmaster;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

const QString ann = u"ann"_s;
constexpr AccessTokenId annsToken{7};

UserDirectory withAnn()
{
    UserDirectory directory;
    if (!directory.setUser(ann, {UserRole::Writer, "first"}) ||
        !directory.addToken(annsToken, {ann, directory.user(ann)->id, "hash", {}, {}, WallTime{1000}}))
        qFatal("The directory refuses its first user.");
    return directory;
}

// Also checks that the order does not matter for what a user may do.
UserDirectory mergedBothWays(const UserDirectory& a, const UserDirectory& b)
{
    UserDirectory ab = a;
    ab.merge(b);
    UserDirectory ba = b;
    ba.merge(a);
    if (ab.users() != ba.users() || ab.tokens() != ba.tokens())
        QTest::qFail("the order of siblings matters", __FILE__, __LINE__);
    return ab;
}

class SetClock final : public Clock {
public:
    MonoTime now() const override { return time; }
    WallTime wallNow() const override { return {}; }
    MonoTime time;
};

// Counts reads, and can cut the node off.
class WatchedKeys final : public KeyService {
public:
    explicit WatchedKeys(KeyService& real)
        : m_real(real)
    {}
    void get(GetRequest request, GetCallback done) override
    {
        ++reads;
        lastRead = request.options;
        if (isCut)
            return done(std::unexpected(RequestFailure{{ErrorCode::QuorumNotMet, u"Cut."_s}, {}, false}));
        m_real.get(std::move(request), std::move(done));
    }
    void put(PutRequest request, PutCallback done) override
    {
        m_real.put(std::move(request), std::move(done));
    }
    std::vector<LocalValue> getLocally(std::span<const Key> keys, const RequestOptions&) override
    {
        return std::vector<LocalValue>(keys.size());
    }
    void placement(const Key&, PlacementCallback) override {}
    void range(RangeRequest, RangeCallback) override {}
    void keys(const ListRequest&, KeysCallback) override {}
    const ClusterSecrets& secrets() const override { return m_real.secrets(); }
    int mostReplicas() const override { return 1; }

    int reads = 0;
    RequestOptions lastRead;
    bool isCut = false;

private:
    KeyService& m_real;
};

class CountingWorker final : public Worker {
public:
    void run(std::function<void()> work, std::function<void()> done) override
    {
        ++runs;
        work();
        done();
    }
    int runs = 0;
};

// A closed node's access control with the user ann, on a clock that stands still.
struct AccessBench {
    AccessBench()
    {
        if (!node.waitUntilServing())
            qFatal("The node does not serve.");
        const AccessOptions options{.isClosed = true, .refreshEvery = 1h, .passwordCost = {64, 1}};
        access = AccessControl::create(options, u"n1"_s, {keys, [] { return 1; }, clock, log},
                                       std::unique_ptr<Worker>(worker))
                     .value();
        const UserEdit edit{UserRole::Reader, hashPassword("right", options.passwordCost)};
        bool isStored = false;
        access->directory().change([&](UserDirectory& directory) { return directory.setUser(ann, edit); },
                                   [&](const Result<void>&) { isStored = true; });
        (void)QTest::qWaitFor([&] { return isStored; }, patienceMs);
    }

    // Presents all at once, each on its own connection. Returns the statuses.
    QList<int> logIn(const std::vector<PresentedCredentials>& attempts,
                     const QString& address = u"10.0.0.1"_s)
    {
        std::deque<ClientLogin> logins;
        int waiting = 0;
        for (const PresentedCredentials& attempt : attempts) {
            ClientLogin& login = logins.emplace_back(access.get(), "test", QHostAddress(address), [] {});
            waiting += login.present(attempt, [&waiting] { --waiting; }) ? 0 : 1;
        }
        (void)QTest::qWaitFor([&] { return waiting == 0; }, patienceMs);
        QList<int> statuses;
        for (ClientLogin& login : logins)
            statuses += login.identity() ? 200 : httpStatusOf(login.identity().error().word);
        return statuses;
    }

    HttpNodeFixture node;
    WatchedKeys keys{node.node().requests()};
    SetClock clock;
    NoLog log;
    CountingWorker* worker = new CountingWorker;
    std::unique_ptr<AccessControl> access;
};

PresentedCredentials password(const QByteArray& secret, const QString& user = ann)
{
    return {CredentialKind::Password, user, secret};
}

std::vector<PresentedCredentials> guesses(int count)
{
    std::vector<PresentedCredentials> all;
    for (int i = 0; i < count; ++i)
        all.push_back(password(QByteArray::number(i)));
    return all;
}

} // namespace

class AccessPartsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theShortWayEndsBeforeAKeyThatIsNotGranted()
    {
        HttpNodeFixture node;
        WatchedKeys service(node.node().requests());
        const std::vector asked{*Key::fromBytes("ann:1"), *Key::fromBytes("bob:1"),
                                *Key::fromBytes("\xFF"
                                                "ringmaster/users")};
        const auto answered = [&](const AccessRights& rights) {
            return ClientKeys(service)
                .forClient(std::make_shared<Principal>(Principal{.rights = rights}))
                .getLocally(asked)
                .size();
        };
        QCOMPARE(answered({UserRole::None}), size_t{0});
        QCOMPARE(answered({UserRole::None, {{"ann:", UserRole::Reader}}}), size_t{1});
        QCOMPARE(answered({UserRole::Admin}), size_t{2});
    }
    void deletionsAndRevocationsWinAMerge();
    void concurrentEditsKeepWhatBothAllow();
    void aLaterEditWinsOverItsAncestor();
    void anEditCanDependOnTheUsersExistence();
    void aFullDirectoryStillTakesRightsAway();
    void onlyWholeEncodingsAreDecoded();
    void passwordsAreCheckedOnceAndUnknownUsersToo();
    void aRememberedPasswordConfirmsNoGuesses();
    void guessesFromManyAddressesSpareFamiliarOnes();
    void wrongTokensShareOneRead();
    void theCopyIsUsedForTheGraceOnly();
    void anUnboundHandleRefusesEveryKey();
    void cursorsNameNoKeysOfOthers();
    void anOpenNodeKeepsReservedKeysToo();
    void theAuditFileSurvivesRotationAndFailure();
};

void AccessPartsTest::deletionsAndRevocationsWinAMerge()
{
    const UserDirectory base = withAnn();
    UserDirectory promoted = base;
    QVERIFY(promoted.setUser(ann, {UserRole::Admin}));
    QVERIFY(promoted.setUser(u"bob"_s, {}));

    UserDirectory revoked = base;
    revoked.revokeToken(annsToken);
    QVERIFY(!mergedBothWays(promoted, revoked).tokens().at(annsToken).isValidAt({}));

    UserDirectory deleted = base;
    QVERIFY(deleted.removeUser(ann));
    QVERIFY(!mergedBothWays(promoted, deleted).user(ann));
    QVERIFY(mergedBothWays(promoted, deleted).user(u"bob"_s));

    QVERIFY(deleted.setUser(ann, {UserRole::Reader}));
    const UserDirectory again = mergedBothWays(promoted, deleted);
    QCOMPARE(again.user(ann)->rights.role, UserRole::Reader);
    QVERIFY(again.wasDeleted(ann) && !again.wasDeleted(u"bob"_s));
    QVERIFY(again.tokens().empty() && again.user(ann)->passwordHash.isEmpty());
}

void AccessPartsTest::concurrentEditsKeepWhatBothAllow()
{
    UserDirectory a = withAnn();
    UserDirectory b = a;
    QVERIFY(a.setUser(ann, {UserRole::Reader, "second"}));
    QVERIFY(a.setGrants(ann, {{"cart/", UserRole::Writer}}));
    QVERIFY(b.setUser(ann, {UserRole::None}));
    QVERIFY(b.setGrants(ann, {{"cart/1", UserRole::Writer}, {"shop/", UserRole::Writer}}));
    const AccessRights expected{UserRole::None, {{"cart/1", UserRole::Writer}, {"shop/", UserRole::Reader}}};
    QVERIFY(mergedBothWays(a, b).user(ann)->rights == expected);
    QCOMPARE(mergedBothWays(a, b).user(ann)->passwordHash, "second");
    QVERIFY(b.setUser(ann, {.passwordHash = "third"}));
    QCOMPARE(mergedBothWays(a, b).user(ann)->passwordHash, "");
}

void AccessPartsTest::aLaterEditWinsOverItsAncestor()
{
    const UserDirectory base = withAnn();
    UserDirectory later = base;
    QVERIFY(later.setUser(ann, {UserRole::Admin}));
    QCOMPARE(mergedBothWays(base, later), later);
}

void AccessPartsTest::anEditCanDependOnTheUsersExistence()
{
    UserDirectory directory = withAnn();
    QCOMPARE(directory.setUser(ann, {.role = UserRole::Admin, .exists = false}).error().code,
             ErrorCode::Conflict);
    QVERIFY(directory.setUser(ann, {.role = UserRole::Admin, .exists = true}));
    QVERIFY(directory.removeUser(ann));
    QCOMPARE(directory.setUser(ann, {.role = UserRole::Admin, .exists = true}).error().code,
             ErrorCode::Absent);
    QCOMPARE(directory.addGrant(ann, {"cart/"}).error().code, ErrorCode::Absent);
    QVERIFY(directory.users().empty());
}

void AccessPartsTest::aFullDirectoryStillTakesRightsAway()
{
    UserDirectory directory = withAnn();
    std::vector<PrefixGrant> grants;
    for (size_t i = 0; i < UserDirectory::maxGrants; ++i)
        grants.push_back({QByteArray::number(i).leftJustified(UserDirectory::maxPrefixBytes)});
    Result<void> grown;
    for (int i = 0; grown; ++i) {
        const QString name = QString::number(i);
        grown = directory.setUser(name, {}).and_then([&] { return directory.setGrants(name, grants); });
    }
    QCOMPARE(grown.error().code, ErrorCode::Conflict);
    grants.pop_back();
    QVERIFY(directory.setGrants(u"0"_s, grants));
    QVERIFY(directory.setUser(ann, {UserRole::None, ""}));
    QVERIFY(directory.removeUser(ann));
}

void AccessPartsTest::onlyWholeEncodingsAreDecoded()
{
    UserDirectory directory = withAnn();
    QVERIFY(directory.setGrants(ann, {{"\xff", UserRole::Writer}}));
    QVERIFY(directory.setUser(u"bob"_s, {}) && directory.removeUser(u"bob"_s));
    const QByteArray bytes = directory.encoded();
    QCOMPARE(UserDirectory::decode(bytes).value(), directory);
    for (qsizetype size = 0; size < bytes.size(); ++size)
        QVERIFY(!UserDirectory::decode(bytes.first(size)));
    QCOMPARE(UserDirectory::decode("\x02").error().code, ErrorCode::Newer);
}

void AccessPartsTest::passwordsAreCheckedOnceAndUnknownUsersToo()
{
    AccessBench bench;
    QCOMPARE(bench.logIn(std::vector(100, password("right"))), QList<int>(100, 200));
    QCOMPARE(bench.logIn({password("right")}), QList<int>{200});
    QCOMPARE(bench.worker->runs, 1);
    QCOMPARE(bench.logIn({password("wrong"), password("right", u"nobody"_s)}), QList<int>(2, 401));
    QCOMPARE(bench.worker->runs, 3);
    QVERIFY(hashPassword("right", {}).startsWith("$argon2id$v=19$m=19456,t=2,p=1$"));
}

void AccessPartsTest::aRememberedPasswordConfirmsNoGuesses()
{
    AccessBench bench;
    QCOMPARE(bench.logIn({password("right")}), QList<int>{200});
    QCOMPARE(bench.logIn(guesses(15), u"2001:db8::1"_s), QList<int>(10, 401) + QList<int>(5, 429));
    QCOMPARE(bench.logIn({password("right")}, u"2001:db8::2"_s), QList<int>{429});
    bench.clock.time = bench.clock.time + 6s;
    QCOMPARE(bench.logIn({password("right")}, u"2001:db8::2"_s), QList<int>{200});
}

void AccessPartsTest::guessesFromManyAddressesSpareFamiliarOnes()
{
    AccessBench bench;
    QCOMPARE(bench.logIn({password("right")}), QList<int>{200});
    for (int i = 0; i < 10; ++i)
        QCOMPARE(bench.logIn(guesses(10), u"10.1.0.%1"_s.arg(i)), QList<int>(10, 401));
    QCOMPARE(bench.logIn(guesses(1), u"10.2.0.1"_s), QList<int>{429});
    QCOMPARE(bench.logIn({password("right")}), QList<int>{200});
}

void AccessPartsTest::wrongTokensShareOneRead()
{
    AccessBench bench;
    std::vector<PresentedCredentials> tokens;
    for (quint64 i = 1; i <= 500; ++i)
        tokens.push_back({.kind = CredentialKind::Token, .secret = newTokenText({i})});
    const int before = bench.keys.reads;
    QCOMPARE(bench.logIn(tokens), QList<int>(500, 401));
    QCOMPARE(bench.keys.reads, before + 1);
    QVERIFY(!bench.keys.lastRead.sloppy);
    QCOMPARE(bench.node.node().status().stats().gets, 0U);
}

void AccessPartsTest::theCopyIsUsedForTheGraceOnly()
{
    AccessBench bench;
    const std::vector<PresentedCredentials> all{
        password("right"), {CredentialKind::Certificate, ann}, {CredentialKind::Certificate, u"root"_s}};
    bench.keys.isCut = true;
    bench.clock.time = bench.clock.time + AccessOptions().grace;
    QCOMPARE(bench.logIn(all), (QList<int>{200, 200, 200}));
    bench.clock.time = bench.clock.time + 1ms;
    QCOMPARE(bench.logIn(all), (QList<int>{503, 503, 200}));
    bench.keys.isCut = false;
    QCOMPARE(bench.logIn(all), (QList<int>{200, 200, 200}));
}

void AccessPartsTest::anUnboundHandleRefusesEveryKey()
{
    HttpNodeFixture node;
    const ClientKeys keys(node.node().requests());
    QVERIFY(keys.refusalOf("a", UserRole::Reader));
    QVERIFY(!keys.forClient(openPrincipal()).refusalOf("a", UserRole::Writer));
}

void AccessPartsTest::cursorsNameNoKeysOfOthers()
{
    HttpNodeFixture node;
    QVERIFY(node.waitUntilServing());
    QByteArrayList own;
    int unwritten = 0;
    // More keys than a replica looks at for one page.
    for (int i = 0; i < 9000; ++i, ++unwritten) {
        const QByteArray key = (i % 100 == 0 ? "own/" : "secret/") + QByteArray::number(i);
        if (key.startsWith("own/"))
            own += key;
        node.node().requests().put({*Key::fromBytes(key), "v", {}, {.timeout = 60s}},
                                   [&](const auto&) { --unwritten; });
    }
    QTRY_COMPARE(unwritten, 0);
    const ClientKeys keys =
        ClientKeys(node.node().requests())
            .forClient(std::make_shared<const Principal>(Principal{ann, {UserRole::None, {{"own/"}}}}));
    const auto pageAt = [&keys](const ObjectCursor& from) {
        std::optional<RequestResult<PageOfKeys>> page;
        keys.keys({Partitioner::Md5, from, "own/", 1000}, [&page](auto result) { page = std::move(result); });
        (void)QTest::qWaitFor([&page] { return page.has_value(); }, patienceMs);
        return page.value();
    };
    QByteArrayList listed;
    int pages = 0;
    for (std::optional<ObjectCursor> next = ObjectCursor(); next; ++pages) {
        QVERIFY(!next->after || next->after->bytes().startsWith("own/"));
        const PageOfKeys page = pageAt(*next).value();
        for (const Key& key : page.keys)
            listed += key.bytes();
        next = page.next;
    }
    QVERIFY(pages > 2);
    QVERIFY(std::is_permutation(listed.begin(), listed.end(), own.begin(), own.end()));
    QVERIFY(!pageAt({Slot{1}, *Key::fromBytes("secret/5")}));
}

void AccessPartsTest::anOpenNodeKeepsReservedKeysToo()
{
    AccessBench bench;
    HttpApiClient client(bench.node.port());
    QCOMPARE(client.get("/api/v1/kv/%FFringmaster/users").value("error"_L1).toString(), u"forbidden"_s);
    client.get("/storage/" + userDirectoryKey().bytes().toBase64().toPercentEncoding());
    QCOMPARE(client.last.status, 403);
    QVERIFY(client.get("/api/v1/keys").value("keys"_L1).toArray().isEmpty());
    QCOMPARE(bench.node.store().totals().live, 1U);
}

void AccessPartsTest::theAuditFileSurvivesRotationAndFailure()
{
    const QTemporaryDir top;
    QDir folder(top.path());
    const QString path = folder.filePath(u"logs/audit"_s);
    const auto contentOf = [](const QString& name) {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    QVERIFY(!AuditFile::probe(path));
    std::atomic<int> warnings = 0;
    {
        AuditFile file(path, [&warnings](const QString&) { ++warnings; });
        QVERIFY(file.append("one\n", 4));
        QTRY_COMPARE(warnings.load(), 1);
        QVERIFY(!file.append("dropped\n", 4));
        QVERIFY(folder.mkdir(u"logs"_s));
        QTRY_COMPARE(contentOf(path), "one\n");
        QVERIFY(QFile::rename(path, path + u".1"_s));
        QVERIFY(file.append("two\n", 100));
    }
    QCOMPARE(contentOf(path), "two\n");
    QVERIFY(!(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther)));
}

QTEST_GUILESS_MAIN(AccessPartsTest)
#include "parts_test.moc"
