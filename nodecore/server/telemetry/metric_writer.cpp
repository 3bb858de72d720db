// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/telemetry/metric_writer.h"

#include <QLocale>

namespace ringmaster {

namespace {

QByteArray sampleValueText(double value)
{
    return QByteArray::number(value, 'g', QLocale::FloatingPointShortest);
}

} // namespace

void PrometheusWriter::begin(QByteArrayView name, MetricKind kind, QByteArrayView help)
{
    const char* const type = kind == MetricKind::Counter ? "counter"
                             : kind == MetricKind::Gauge ? "gauge"
                                                         : "histogram";
    m_text += "# HELP ringmaster_" + name.toByteArray() + ' ' + help.toByteArray() + '\n';
    m_text += "# TYPE ringmaster_" + name.toByteArray() + ' ' + type + '\n';
}

void PrometheusWriter::sample(QByteArrayView name, const QByteArray& labels, double value)
{
    m_text += "ringmaster_" + name.toByteArray();
    if (!labels.isEmpty())
        m_text += '{' + labels + '}';
    m_text += ' ' + sampleValueText(value) + '\n';
}

QByteArray GraphiteWriter::pathPartOf(QByteArrayView text)
{
    QByteArray part;
    for (const char c : text.startsWith('/') ? text.sliced(1) : text) {
        const bool isPlain =
            (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-';
        if (c != '{' && c != '}')
            part += isPlain ? c : '_';
    }
    return part.isEmpty() ? QByteArray("_") : part;
}

void GraphiteWriter::sample(QByteArrayView name, const QByteArray& labels, double value)
{
    if (name.endsWith("_bucket"))
        return;
    QByteArray path = m_prefix + '.' + name.toByteArray();
    const QByteArrayList parts = labels.split('"'); // names and values in turn
    for (qsizetype i = 1; i < parts.size(); i += 2)
        path += '.' + pathPartOf(parts[i]);
    m_lines.append(path + ' ' + sampleValueText(value) + ' ' + m_time + '\n');
}

} // namespace ringmaster
