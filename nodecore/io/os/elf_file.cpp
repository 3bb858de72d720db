// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/elf_file.h"

#include <QFile>
#include <QList>

#include <cstring>
#include <link.h>
#include <sys/utsname.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using ElfHeader = ElfW(Ehdr);
using ElfSegment = ElfW(Phdr);
using ElfDynamicEntry = ElfW(Dyn);

template <class T>
std::optional<T> elfRecordAt(QByteArrayView bytes, quint64 offset)
{
    const auto size = static_cast<quint64>(bytes.size());
    if (offset > size || size - offset < sizeof(T))
        return std::nullopt;
    T record{};
    std::memcpy(&record, bytes.constData() + offset, sizeof(T));
    return record;
}

QString elfTextAt(QByteArrayView bytes, quint64 offset)
{
    if (offset >= static_cast<quint64>(bytes.size()))
        return {};
    const QByteArrayView rest = bytes.sliced(static_cast<qsizetype>(offset));
    return QFile::decodeName(rest.first(std::max<qsizetype>(0, rest.indexOf('\0'))).toByteArray());
}

// Empty if the bytes are no program and no library.
QList<ElfSegment> segmentsOfElf(QByteArrayView bytes)
{
    const std::optional<ElfHeader> header = elfRecordAt<ElfHeader>(bytes, 0);
    if (!header || !bytes.startsWith(ELFMAG) || header->e_phentsize != sizeof(ElfSegment))
        return {};
    QList<ElfSegment> segments;
    for (quint64 index = 0; index < header->e_phnum; ++index) {
        const auto segment = elfRecordAt<ElfSegment>(bytes, header->e_phoff + (index * sizeof(ElfSegment)));
        if (!segment)
            return {};
        segments.append(*segment);
    }
    return segments;
}

QList<ElfDynamicEntry> dynamicEntriesOfElf(QByteArrayView bytes, const QList<ElfSegment>& segments)
{
    QList<ElfDynamicEntry> entries;
    const auto dynamic = std::ranges::find(segments, PT_DYNAMIC, &ElfSegment::p_type);
    if (dynamic == segments.end())
        return entries;
    for (quint64 offset = dynamic->p_offset;; offset += sizeof(ElfDynamicEntry)) {
        const auto entry = elfRecordAt<ElfDynamicEntry>(bytes, offset);
        if (!entry || entry->d_tag == DT_NULL)
            return entries;
        entries.append(*entry);
    }
}

// The dynamic entries name their strings by an address in memory. Returns its offset in the file.
std::optional<quint64> stringTableOfElf(const QList<ElfDynamicEntry>& entries,
                                        const QList<ElfSegment>& segments)
{
    const auto table = std::ranges::find(entries, DT_STRTAB, &ElfDynamicEntry::d_tag);
    if (table == entries.end())
        return std::nullopt;
    const quint64 address = table->d_un.d_ptr;
    for (const ElfSegment& segment : segments) {
        if (segment.p_type == PT_LOAD && address >= segment.p_vaddr &&
            address - segment.p_vaddr < segment.p_filesz)
            return segment.p_offset + (address - segment.p_vaddr);
    }
    return std::nullopt;
}

// Programs for other processors than these two are packed only on a machine of their own kind.
QString architectureOfElf(const ElfHeader& header)
{
    if (header.e_machine == EM_X86_64)
        return u"x86_64"_s;
    if (header.e_machine == EM_AARCH64)
        return u"aarch64"_s;
    QFile own(u"/proc/self/exe"_s);
    const auto ownHeader =
        elfRecordAt<ElfHeader>(own.open(QIODevice::ReadOnly) ? own.read(sizeof(ElfHeader)) : QByteArray(), 0);
    utsname system{};
    if (!ownHeader || ownHeader->e_machine != header.e_machine || ::uname(&system) != 0)
        return {};
    return QString::fromLatin1(static_cast<const char*>(system.machine));
}

} // namespace

std::optional<ElfFacts> elfFactsOf(const QString& path)
{
    QFile file(path);
    const uchar* mapped = file.open(QIODevice::ReadOnly) ? file.map(0, file.size()) : nullptr;
    const QByteArrayView bytes(mapped, mapped != nullptr ? file.size() : 0);
    const std::optional<ElfHeader> header = elfRecordAt<ElfHeader>(bytes, 0);
    const QList<ElfSegment> segments = segmentsOfElf(bytes);
    if (!header || segments.isEmpty())
        return std::nullopt;

    ElfFacts facts;
    facts.architecture = architectureOfElf(*header);
    if (facts.architecture.isEmpty())
        return std::nullopt;
    if (const auto loader = std::ranges::find(segments, PT_INTERP, &ElfSegment::p_type);
        loader != segments.end())
        facts.loader = elfTextAt(bytes, loader->p_offset);
    const QList<ElfDynamicEntry> entries = dynamicEntriesOfElf(bytes, segments);
    const std::optional<quint64> strings = stringTableOfElf(entries, segments);
    if (!strings)
        return facts;
    for (const ElfDynamicEntry& entry : entries) {
        const auto text = [&] { return elfTextAt(bytes, *strings + entry.d_un.d_val); };
        if (entry.d_tag == DT_NEEDED)
            facts.needed.append(text());
        else if (entry.d_tag == DT_RPATH)
            facts.rpath = text().split(u':', Qt::SkipEmptyParts);
        else if (entry.d_tag == DT_RUNPATH)
            facts.runpath = text().split(u':', Qt::SkipEmptyParts);
    }
    return facts;
}

QByteArray withoutElfSections(const QByteArray& program)
{
    quint64 end = 0;
    for (const ElfSegment& segment : segmentsOfElf(program))
        end = std::max<quint64>(end, segment.p_offset + segment.p_filesz);
    std::optional<ElfHeader> header = elfRecordAt<ElfHeader>(program, 0);
    if (!header || end < sizeof(ElfHeader) || end > static_cast<quint64>(program.size()))
        return program;
    header->e_shoff = 0;
    header->e_shnum = 0;
    header->e_shstrndx = SHN_UNDEF;
    QByteArray loaded = program.first(static_cast<qsizetype>(end));
    std::memcpy(loaded.data(), &*header, sizeof(ElfHeader));
    return loaded;
}

// The loader has no option for this. Nothing can exist below /dev/null, and the two paths have one length.
QByteArray withoutPreloadList(QByteArray loader)
{
    return loader.replace("/etc/ld.so.preload", "/dev/null/.preload");
}

} // namespace ringmaster
