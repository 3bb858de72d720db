// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/avro/datum.h"

#include <avro.h>

namespace ringmaster {

namespace {

// Encodes value, and frees it.
void append(QByteArray& to, avro_value_t value)
{
    size_t size = 0;
    avro_value_sizeof(&value, &size);
    const qsizetype before = to.size();
    to.resize(before + static_cast<qsizetype>(size));
    const avro_writer_t writer = avro_writer_memory(to.data() + before, static_cast<int64_t>(size));
    avro_value_write(writer, &value);
    avro_writer_free(writer);
    avro_value_decref(&value);
}

} // namespace

AvroReader::AvroReader(QByteArrayView bytes)
    : m_reader(avro_reader_memory(bytes.data(), bytes.size()))
    , m_size(bytes.size())
{}

AvroReader::~AvroReader()
{
    avro_reader_free(m_reader);
}

qint64 AvroReader::number()
{
    avro_value_t value;
    avro_generic_long_new(&value, 0);
    int64_t number = 0;
    m_failed = m_failed || avro_value_read(m_reader, &value) != 0;
    avro_value_get_long(&value, &number);
    avro_value_decref(&value);
    return m_failed ? 0 : number;
}

// Not by avro_value_read(): libavro 1.11.1 allocates whatever a length says before it looks whether so many
// bytes are there, and does not free it where they are not.
QByteArray AvroReader::string()
{
    const qint64 length = number();
    if (length < 0 || length > m_size)
        m_failed = true;
    return m_failed ? QByteArray() : fixed(length);
}

QByteArray AvroReader::fixed(qsizetype size)
{
    QByteArray bytes(size, Qt::Uninitialized);
    m_failed = m_failed || avro_read(m_reader, bytes.data(), size) != 0;
    return m_failed ? QByteArray() : bytes;
}

void AvroReader::skipMap()
{
    static const avro_schema_t map = avro_schema_map(avro_schema_bytes());
    m_failed = m_failed || avro_skip_data(m_reader, map) != 0; // allocates nothing
}

void AvroWriter::number(qint64 value)
{
    avro_value_t number;
    avro_generic_long_new(&number, value);
    append(m_bytes, number);
}

void AvroWriter::string(QByteArrayView value)
{
    avro_value_t string;
    avro_generic_bytes_new(&string, const_cast<char*>(value.data()), static_cast<size_t>(value.size()));
    append(m_bytes, string);
}

void AvroWriter::boolean(bool value)
{
    avro_value_t boolean;
    avro_generic_boolean_new(&boolean, value ? 1 : 0);
    append(m_bytes, boolean);
}

} // namespace ringmaster
