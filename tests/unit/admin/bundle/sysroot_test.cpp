// SPDX-License-Identifier: GPL-3.0-or-later
// Packs from a sysroot whose programs and libraries are headers for arm64, which nothing can run.
#include "nodecore/admin/bundle/bundle_archive.h"
#include "nodecore/admin/bundle/bundle_content.h"
#include "nodecore/admin/bundle/published_bundles.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <link.h>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

template <class T>
QByteArray bytesOfElfRecord(const T& record)
{
    return {reinterpret_cast<const char*>(&record), sizeof(T)};
}

QByteArray elfFileThatNeeds(const QByteArrayList& libraries, ElfW(Half) machine = EM_AARCH64)
{
    constexpr size_t stringsAt = sizeof(ElfW(Ehdr)) + (3 * sizeof(ElfW(Phdr)));
    QByteArray strings =
        QByteArray("/lib/ld.so") + '\0' + "@(#)Ringmaster 9.1.0 0123abcd" + '\0' + "@(#)ringnode" + '\0';
    QByteArray entries = bytesOfElfRecord(ElfW(Dyn){DT_STRTAB, {stringsAt}});
    for (const QByteArray& library : libraries) {
        entries += bytesOfElfRecord(ElfW(Dyn){DT_NEEDED, {static_cast<size_t>(strings.size())}});
        strings += library + '\0';
    }
    ElfW(Ehdr) header{};
    std::ranges::copy(QByteArrayView(ELFMAG), static_cast<unsigned char*>(header.e_ident));
    header.e_machine = machine;
    header.e_phoff = sizeof(header);
    header.e_phentsize = sizeof(ElfW(Phdr));
    header.e_phnum = 3;
    const auto segment = [](ElfW(Word) type, size_t offset, size_t size) {
        ElfW(Phdr) record{};
        record.p_type = type;
        record.p_offset = offset;
        record.p_filesz = size;
        return bytesOfElfRecord(record);
    };
    const size_t entriesAt = stringsAt + strings.size();
    return bytesOfElfRecord(header) + segment(PT_LOAD, 0, entriesAt) + segment(PT_INTERP, stringsAt, 0) +
           segment(PT_DYNAMIC, entriesAt, entries.size()) + strings + entries;
}

} // namespace

class SysrootTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void takesWhatTheLoaderWouldAndNeverLeavesTheRoot();
    void namesAMissingLibrary();
    void survivesEveryCutOfAProgram();
    void findsThePublishedBundleOfTheSameBuild();

private:
    void put(const QString& path, const QByteArray& content) const;
    Result<QList<BundleFile>> filesOfProgram() const;

    std::optional<QTemporaryDir> m_root;
};

void SysrootTest::init()
{
    m_root.emplace();
    put(u"lib/ld.so"_s, "loader");
    put(u"program"_s, elfFileThatNeeds({"libz.so.1"}));
}

void SysrootTest::put(const QString& path, const QByteArray& content) const
{
    QFile file(m_root->filePath(path));
    QVERIFY(QFileInfo(file).dir().mkpath(u"."_s) && file.open(QIODevice::WriteOnly));
    file.write(content);
}

Result<QList<BundleFile>> SysrootTest::filesOfProgram() const
{
    BundleContent content(SystemRoot(m_root->path()), {});
    content.addProgram(u"ringnode"_s, m_root->filePath(u"program"_s), {});
    return content.files();
}

void SysrootTest::takesWhatTheLoaderWouldAndNeverLeavesTheRoot()
{
    put(u"etc/ld.so.conf"_s, "include ld.so.conf.d/*.conf\n");
    put(u"etc/ld.so.conf.d/a.conf"_s, "# two folders\n/x86\n/opt/lib\n");
    put(u"x86/libz.so.1"_s, elfFileThatNeeds({}, EM_X86_64));
    put(u"opt/lib/other"_s, {});
    put(u"bin/sh"_s, elfFileThatNeeds({"libc.so.6", "ld.so"}));
    put(u"usr/lib/aarch64-linux-gnu/libc.so.6"_s, elfFileThatNeeds({"libz.so.1"}));
    QVERIFY(QFile::link(u"/../bin/sh"_s, m_root->filePath(u"opt/lib/libz.so.1"_s)));

    QMap<QString, QString> libraries;
    for (const BundleFile& file : filesOfProgram().value_or(QList<BundleFile>())) {
        if (file.name.startsWith("lib/"_L1))
            libraries.insert(file.name, QDir(m_root->path()).relativeFilePath(file.source));
    }
    QCOMPARE(libraries,
             (QMap<QString, QString>{{u"lib/libz.so.1"_s, u"bin/sh"_s},
                                     {u"lib/libc.so.6"_s, u"usr/lib/aarch64-linux-gnu/libc.so.6"_s}}));
}

void SysrootTest::namesAMissingLibrary()
{
    QVERIFY(QFile::link(u"libz.so.1"_s, m_root->filePath(u"lib/libz.so.1"_s))); // to itself
    const Result<QList<BundleFile>> files = filesOfProgram();
    QVERIFY(!files);
    QVERIFY(files.error().message.endsWith("its library libz.so.1 is not installed."_L1));
}

void SysrootTest::survivesEveryCutOfAProgram()
{
    const QByteArray program = elfFileThatNeeds({"libz.so.1"});
    for (qsizetype size = 0; size <= program.size(); ++size) {
        put(u"program"_s, program.first(size));
        const ElfFacts facts = elfFactsOf(m_root->filePath(u"program"_s)).value_or(ElfFacts());
        QCOMPARE(facts.needed, size == program.size() ? QStringList{u"libz.so.1"_s} : QStringList());
    }
}

void SysrootTest::findsThePublishedBundleOfTheSameBuild()
{
    qputenv("XDG_DATA_HOME", QFile::encodeName(m_root->path()));
    const QString path = m_root->filePath(u"ringmaster/bundles/ringmaster-node-9.1.0-linux-aarch64.tar.gz"_s);
    const auto find = [](const QString& commit) {
        Bundle own;
        own.version = u"9.1.0"_s;
        own.commit = commit;
        const Result<Bundle> found = findSisterBundle(own, u"aarch64"_s);
        return found ? found->file : found.error().message;
    };
    QVERIFY(find(buildName())
                .startsWith(u"Put %1 of this build into %2, "_s.arg(QFileInfo(path).fileName(),
                                                                    QFileInfo(path).path())));
    QVERIFY(find(u"aaaa"_s).startsWith("Make a bundle on a machine of that kind"_L1));

    QVERIFY(QFileInfo(path).dir().mkpath(u"."_s));
    const QList<BundleFile> files{
        {.name = bundleDescriptionName, .content = "version 9.1.0\ncommit aaaa\narchitecture aarch64\n"},
        {.name = u"bin/ringnode"_s},
        {.name = u"bin/ringctl"_s}};
    QVERIFY(writeBundleArchive(path, files, Compression::QuickGzip));
    QCOMPARE(find(u"aaaa"_s), path);
    QVERIFY(
        find(u"bbbb"_s).contains("is the build aaaa for aarch64, and this machine has the build bbbb"_L1));
    for (const QString& shared : {path, QFileInfo(path).path()}) {
        const QFile::Permissions before = QFile::permissions(shared);
        QVERIFY(QFile::setPermissions(shared, before | QFile::WriteOther));
        QVERIFY(find(u"aaaa"_s).startsWith("Another user can change "_L1));
        QVERIFY(QFile::setPermissions(shared, before));
    }
    QVERIFY(QFile::resize(path, QFileInfo(path).size() - 1));
    QVERIFY(find(u"aaaa"_s).contains("is not a bundle"_L1));
}

QTEST_GUILESS_MAIN(SysrootTest)
#include "nodecore/base/build.h"
#include "sysroot_test.moc"
