// SPDX-License-Identifier: GPL-3.0-or-later
// Packs the real programs, and runs them in a root that has only a shell and readlink.
#include "nodecore/admin/bundle/bundle.h"
#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/base/build.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/file_content.h"

#include <QCryptographicHash>
#include <QDir>
#include <QTemporaryDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

RingctlResult runScript(const QString& script, const QStringList& arguments)
{
    return runProgram(u"/bin/sh"_s, QStringList{u"-ec"_s, script, u"sh"_s} + arguments, {}, {});
}

QString problemOf(const Result<Bundle>& bundle)
{
    return bundle ? QString() : bundle.error().message;
}

// $1: the root, $2: the bundle, $3: the folder in the root. The shell's own C library lies outside the paths
// that a loader searches, so the bundle cannot use it.
const QString bareRootScript = uR"sh(
mkdir -p "$1/bin" "$1/dev" "$1/proc" "$1/host" "$1$3/a" "$1$3/b"
: >"$1/dev/null"
cp -L /bin/sh /bin/readlink "$1/bin"
for library in $(ldd /bin/sh /bin/readlink | grep -o '[[:space:]]/[^ ]*'); do
    case $library in */ld-*) cp -L --parents "$library" "$1" ;; *) cp -L "$library" "$1/host" ;; esac
done
tar -xzf "$2" -C "$1$3/a"
mkdir "$1/etc"
cp "$1$3/a/lib/libz.so.1" "$1/host/preloaded.so"
echo /host/preloaded.so >"$1/etc/ld.so.preload"
tar -xzf "$2" -C "$1$3/b"
ln -s a "$1$3/build"
)sh"_s;

// $1: the root; then the command.
const QString enteringScript = uR"sh(
mount --rbind /proc "$1/proc"
mount --bind /dev/null "$1/dev/null"
exec env -i PATH=/bin LD_LIBRARY_PATH=/host LANG=de_DE.UTF-8 /usr/sbin/chroot "$@"
)sh"_s;

} // namespace

class BundleTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void describesItself();
    void namesItsLibrariesAndTheirLicences();
    void comesFromTheCache();
    void findsTheProgramsInPath();
    void hasEqualBytesWhenPackedAgain();
    void servesTlsAndRestartsInABareRoot();
    void refusesOtherFiles_data();
    void refusesOtherFiles();
    void namesWhatCannotBePacked();
    void canBeStopped();

private:
    QTemporaryDir m_folder;
    Bundle m_bundle;
};

void BundleTest::initTestCase()
{
    qputenv("XDG_CACHE_HOME", QFile::encodeName(m_folder.filePath(u"cache"_s)));
    const Result<Bundle> bundle = makeBundle(programFolder());
    QCOMPARE(problemOf(bundle), QString());
    m_bundle = *bundle;
    qInfo("%lld bytes, %lld unpacked", m_bundle.bytes, m_bundle.unpackedBytes);
}

void BundleTest::describesItself()
{
    const QByteArray bytes = contentOf(m_bundle.file);
    QCOMPARE(m_bundle.bytes, bytes.size());
    QCOMPARE(m_bundle.checksum.toLatin1(),
             QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex());
    QCOMPARE(m_bundle.id, releaseVersion() + u'-' + m_bundle.checksum.left(12));
    QCOMPARE(runScript(u"uname -m"_s, {}).output.trimmed(), m_bundle.architecture.toLatin1());
    QCOMPARE(runScript(uR"(tar -xzOf "$1" | wc -c)"_s, {m_bundle.file}).output.trimmed().toLongLong(),
             m_bundle.unpackedBytes);
    QCOMPARE(QString::fromUtf8(runScript(uR"(tar -xzOf "$1" bundle.txt)"_s, {m_bundle.file}).output),
             u"version %1\ncommit %2\narchitecture %3\n"_s.arg(releaseVersion(), buildName(),
                                                               m_bundle.architecture));
}

void BundleTest::namesItsLibrariesAndTheirLicences()
{
    const QByteArray texts =
        runScript(uR"(tar -xzOf "$1" licences/libraries.txt licences/libc6.txt)"_s, {m_bundle.file}).output;
    QVERIFY(texts.contains("lib/libc.so.6: libc6 2."));
    QVERIFY(texts.contains("plugins/sqldrivers/libqsqlite.so: libqt6sql6-sqlite 6."));
    QVERIFY(texts.contains("Lesser General Public"));
}

void BundleTest::comesFromTheCache()
{
    const QString link = m_folder.filePath(u"link"_s);
    QCOMPARE(runScript(uR"(ln "$1" "$2")"_s, {m_bundle.file, link}).exitCode, 0);
    QCOMPARE(makeBundle(programFolder()).value_or(Bundle()).file, m_bundle.file);
    QCOMPARE(runScript(uR"([ "$1" -ef "$2" ])"_s, {m_bundle.file, link}).exitCode, 0);
}

void BundleTest::findsTheProgramsInPath()
{
    const QByteArray path = qgetenv("PATH");
    qputenv("PATH", QFile::encodeName(m_folder.path()));
    const QString problem = problemOf(makeBundle({}));
    qputenv("PATH", QFile::encodeName(programFolder()));
    const Result<Bundle> found = makeBundle({});
    qputenv("PATH", path);
    QVERIFY2(problem.contains("Install the package ringnode-core"_L1), qPrintable(problem));
    QCOMPARE(found.value_or(Bundle()).id, m_bundle.id);
}

// Also: a damaged file of the cache is replaced, and old ones are removed.
void BundleTest::hasEqualBytesWhenPackedAgain()
{
    const QDir cache = QFileInfo(m_bundle.file).dir();
    QCOMPARE(runScript(uR"(for n in 2 3 4 5; do touch -d "$n days ago" "$1/old$n"; done)"_s, {cache.path()})
                 .exitCode,
             0);
    QVERIFY(QFile::resize(m_bundle.file, m_bundle.bytes / 2));
    QCOMPARE(makeBundle(programFolder()).value_or(Bundle()).checksum, m_bundle.checksum);
    QCOMPARE(cache.entryList({u"old*"_s}), (QStringList{u"old2"_s, u"old3"_s}));
}

void BundleTest::servesTlsAndRestartsInABareRoot()
{
    const QString root = m_folder.filePath(u"root"_s);
    const QString folder = u"/it's \"my\" $HOME; ä/bin/x"_s;
    const RingctlResult made = runScript(bareRootScript, {root, m_bundle.file, folder});
    QCOMPARE(made.errors, "");
    const auto inRoot = [&](const QString& program, const QString& words) {
        return QStringList{u"--map-root-user"_s, u"--mount"_s, u"sh"_s, u"-ec"_s,
                           enteringScript,       u"sh"_s,      root,    folder + u"/build/bin/"_s + program} +
               words.split(u' ');
    };
    const auto control = [&](const QString& words) {
        const RingctlResult result = runProgram(u"unshare"_s, inRoot(u"ringctl"_s, words), {}, {});
        return result.exitCode == 0 ? result.output : "failed: " + result.errors;
    };
    QVERIFY(!control(u"pki init /pki"_s).startsWith("failed"));
    const QList<int> ports = freePorts(4);
    const auto nodeCommand = [&](int number, const QString& more) {
        control(u"pki issue /pki --node n%1 --host 127.0.0.1"_s.arg(number));
        const QString words = u"--name n%1 --data /data%1 --http 127.0.0.1:%2 --peer 127.0.0.1:%3 "
                              "--tls-cert /pki/n%1.crt --tls-key /pki/n%1.key --tls-ca /pki/ca.crt "_s;
        return inRoot(u"ringnode"_s,
                      words.arg(number).arg(ports.at(number - 1)).arg(ports.at(number + 1)) + more);
    };
    RingnodeProcess node(nodeCommand(1, u"--replicas 2 --read-quorum 1 --write-quorum 1"_s), u"unshare"_s);
    QVERIFY2(node.waitUntilServing(), qPrintable(node.log()));
    RingnodeProcess other(nodeCommand(2, u"--join 127.0.0.1:%1"_s.arg(ports.at(2))), u"unshare"_s);
    QVERIFY2(other.waitUntilServing(), qPrintable(other.log()));
    const QString login =
        u"--url https://127.0.0.1:%1 --ca /pki/ca.crt --cert /pki/root.crt "_s.arg(ports.at(0));
    const QByteArray put = control(login + u"put k v"_s);
    QVERIFY2(!put.startsWith("failed"), put.constData());

    QCOMPARE(runScript(uR"(ln -sfn b "$1/build"; rm -r "$1/a")"_s, {root + folder}).exitCode, 0);
    const QByteArray restart = control(login + u"cluster restart n1 --yes"_s);
    QVERIFY2(!restart.startsWith("failed"), restart.constData());
    QCOMPARE(node.log().count(" serving "_L1), 2);
    QVERIFY(node.isRunning());
    const QByteArray mapped = contentOf(u"/proc/%1/maps"_s.arg(node.pid()));
    QVERIFY(mapped.contains("/b/lib/libc.so.6") && !mapped.contains("/host/"));
    QCOMPARE(control(login + u"get k"_s).trimmed(), "v");
    QVERIFY2(!node.log().contains("locale"_L1, Qt::CaseInsensitive), qPrintable(node.log()));
}

void BundleTest::refusesOtherFiles_data()
{
    QTest::addColumn<QString>("script"); // makes the file "f" from the bundle $2
    QTest::addColumn<QString>("reason");
    const QString small = u"mkdir bin; touch bin/ringnode bin/ringctl; "_s;
    QTest::newRow("missing") << u"true"_s << u"no such file"_s;
    QTest::newRow("empty") << u": >f"_s << u"not a complete"_s;
    QTest::newRow("text") << u"seq 1000 | gzip >f"_s << u"not a complete"_s;
    QTest::newRow("cut") << uR"(head -c -4 "$2" >f)"_s << u"not a complete"_s;
    QTest::newRow("other archive") << small + u"tar -czf f bin"_s << u"no bundle.txt"_s;
    QTest::newRow("version as a path")
        << small + uR"(printf 'version ../x\narchitecture a\n' >bundle.txt; tar -czf f ./b*)"_s
        << u"no version"_s;
}

void BundleTest::refusesOtherFiles()
{
    QFETCH(QString, script);
    QFETCH(QString, reason);
    const QTemporaryDir folder;
    QCOMPARE(runScript(uR"(cd "$1"; )"_s + script, {folder.path(), m_bundle.file}).exitCode, 0);
    const Result<Bundle> bundle = readBundle(folder.filePath(u"f"_s));
    QVERIFY2(problemOf(bundle).contains(reason), qPrintable(problemOf(bundle)));
    QCOMPARE(bundle.error().code, ErrorCode::Malformed);
}

void BundleTest::namesWhatCannotBePacked()
{
    const QTemporaryDir folder;
    QVERIFY(problemOf(makeBundle(folder.path())).endsWith("has no program ringnode."_L1));
    QVERIFY(QFile::link(programPath("ringnode"), folder.filePath(u"ringnode"_s)));
    QVERIFY(problemOf(makeBundle(folder.path())).endsWith("has no program ringctl."_L1));
    QVERIFY(QFile::link(u"/bin/true"_s, folder.filePath(u"ringctl"_s)));
    QVERIFY(problemOf(makeBundle(folder.path())).endsWith("is not Ringmaster's ringctl."_L1));
    QCOMPARE(
        runScript(uR"(rm "$1"; echo '#!/bin/sh' >"$1"; chmod +x "$1")"_s, {folder.filePath(u"ringctl"_s)})
            .exitCode,
        0);
    QVERIFY(problemOf(makeBundle(folder.path())).contains("it is a script"_L1));
}

void BundleTest::canBeStopped()
{
    std::stop_source stop;
    stop.request_stop();
    QCOMPARE(problemOf(makeBundle(programFolder(), stop.get_token())),
             u"Packing the programs was interrupted."_s);
}

QTEST_GUILESS_MAIN(BundleTest)
#include "bundle_test.moc"
