// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/bundle/elf_program.h"

#include <QFile>
#include <QList>

#include <cstring>
#include <link.h>
#include <optional>

namespace ringmaster {

namespace {

using ElfHeader = ElfW(Ehdr);
using ElfSegment = ElfW(Phdr);

template <class T>
std::optional<T> elfRecordAt(const QByteArray& bytes, quint64 offset)
{
    const auto size = static_cast<quint64>(bytes.size());
    if (offset > size || size - offset < sizeof(T))
        return std::nullopt;
    T record{};
    std::memcpy(&record, bytes.constData() + offset, sizeof(T));
    return record;
}

// Empty if the bytes are no program.
QList<ElfSegment> segmentsOfElf(const QByteArray& program)
{
    const std::optional<ElfHeader> header = elfRecordAt<ElfHeader>(program, 0);
    if (!header || !program.startsWith(ELFMAG) || header->e_phentsize != sizeof(ElfSegment))
        return {};
    QList<ElfSegment> segments;
    for (quint64 index = 0; index < header->e_phnum; ++index) {
        const auto segment = elfRecordAt<ElfSegment>(program, header->e_phoff + (index * sizeof(ElfSegment)));
        if (!segment)
            return {};
        segments.append(*segment);
    }
    return segments;
}

} // namespace

QString loaderOfElf(const QByteArray& program)
{
    for (const ElfSegment& segment : segmentsOfElf(program)) {
        // A QByteArray ends with a zero byte.
        if (segment.p_type == PT_INTERP && segment.p_offset < static_cast<quint64>(program.size()))
            return QFile::decodeName(program.constData() + segment.p_offset);
    }
    return {};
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

} // namespace ringmaster
