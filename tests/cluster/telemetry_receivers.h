// SPDX-License-Identifier: GPL-3.0-or-later
// The real rsyslog and carbon, each on a free port and in a folder of its own. The destructors end them.
#pragma once

#include "nodecore/io/stream/reserved_port.h"
#include "nodecore/io/tls/files.h"
#include "tests/support/file_content.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>

namespace ringmaster {

inline QString writtenTo(const QString& path, const QByteArray& content)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(content) != content.size())
        qFatal("cannot write %s", qPrintable(path));
    return path;
}

class TelemetryReceiver {
public:
    ~TelemetryReceiver()
    {
        m_process.kill();
        m_process.waitForFinished();
    }

    QString port() const { return QString::number(m_port.port()); }
    // For the message of a failure.
    QByteArray output() { return m_process.errorString().toUtf8() + '\n' + m_process.readAll(); }

protected:
    explicit TelemetryReceiver(const char* host = "127.0.0.1")
        : m_port(ReservedPort::on(QHostAddress(QLatin1String(host))).value())
    {
        m_process.setProcessChannelMode(QProcess::MergedChannels);
    }

    // Writes a file into the folder, with @DIR@ and @PORT@ replaced, and returns its path.
    QString configured(const char* name, QByteArray text) const
    {
        text.replace("@DIR@", m_folder.path().toUtf8()).replace("@PORT@", port().toUtf8());
        return writtenTo(m_folder.filePath(QLatin1String(name)), text);
    }

    QTemporaryDir m_folder;
    QProcess m_process;
    ReservedPort m_port;
};

class Rsyslog : public TelemetryReceiver {
public:
    // protocol: "udp", "tcp" or "tls"; the last needs a certificate.
    explicit Rsyslog(const QString& protocol, const TlsFiles& tls = {}, const char* host = "127.0.0.1")
        : TelemetryReceiver(host)
    {
        QByteArray text = "global(workDirectory=\"@DIR@\")\n";
        if (protocol == u"tls") {
            text += QStringLiteral(R"(global(defaultNetstreamDriverCAFile="%1"
                    defaultNetstreamDriverCertFile="%2" defaultNetstreamDriverKeyFile="%3")
                module(load="imtcp" streamDriver.name="ossl" streamDriver.mode="1" streamDriver.authMode="anon")
                )")
                        .arg(tls.authority, tls.certificate, tls.key)
                        .toUtf8();
        }
        const QByteArray input = protocol == u"udp" ? "imudp" : "imtcp";
        if (protocol != u"tls")
            text += "module(load=\"" + input + "\")\n";
        text += "input(type=\"" + input + R"(" address="@HOST@" port="@PORT@" ruleset="nodes")
            module(load="mmpstrucdata")
            template(name="parsed" type="string" string="%jsonmesg%\n")
            ruleset(name="nodes") {
                action(type="mmpstrucdata")
                action(type="omfile" file="@DIR@/messages" template="parsed")
            }
            )";
        m_configuration = configured("rsyslog.conf", text.replace("@HOST@", host));
    }

    void start()
    {
        m_process.start(QStringLiteral("/usr/sbin/rsyslogd"), {QStringLiteral("-n"), QStringLiteral("-iNONE"),
                                                               QStringLiteral("-f"), m_configuration});
    }
    // The properties that rsyslog has parsed from each message so far.
    QList<QJsonObject> messages() const
    {
        QList<QJsonObject> all;
        for (const QByteArray& line : contentOf(m_folder.filePath(QStringLiteral("messages"))).split('\n')) {
            if (const QJsonDocument parsed = QJsonDocument::fromJson(line); parsed.isObject())
                all.append(parsed.object());
        }
        return all;
    }
    // Empty if no message has this MSGID.
    QJsonObject message(const char* id) const
    {
        for (const QJsonObject& each : messages()) {
            if (each[u"msgid"] == QLatin1String(id))
                return each;
        }
        return {};
    }

private:
    QString m_configuration;
};

class Carbon : public TelemetryReceiver {
public:
    void start()
    {
        configured("storage-schemas.conf", "[all]\npattern = .*\nretentions = 1s:10m\n");
        const QString configuration = configured("carbon.conf", "[cache]\n"
                                                                "STORAGE_DIR = @DIR@\n"
                                                                "LOCAL_DATA_DIR = @DIR@/whisper\n"
                                                                "CONF_DIR = @DIR@\n"
                                                                "LOG_DIR = @DIR@\n"
                                                                "PID_DIR = @DIR@\n"
                                                                "LINE_RECEIVER_INTERFACE = 127.0.0.1\n"
                                                                "LINE_RECEIVER_PORT = @PORT@\n"
                                                                "PICKLE_RECEIVER_PORT = 0\n"
                                                                "CACHE_QUERY_INTERFACE = 127.0.0.1\n"
                                                                "CACHE_QUERY_PORT = 0\n"
                                                                "ENABLE_TAGS = False\n"
                                                                "LOG_CREATES = False\n"
                                                                "LOG_UPDATES = False\n");
        m_process.setWorkingDirectory(m_folder.path());
        m_process.start(
            QStringLiteral("carbon-cache"),
            {QStringLiteral("--debug"), QStringLiteral("--config"), configuration, QStringLiteral("start")});
    }

    bool has(const QString& path) const { return QFile::exists(fileOf(path)); }
    // The values that carbon has stored, by their time in seconds since 1970.
    QMap<qint64, double> valuesOf(const QString& path) const
    {
        QProcess fetch;
        fetch.start(QStringLiteral("whisper-fetch"), {fileOf(path)});
        fetch.waitForFinished();
        QMap<qint64, double> values;
        for (const QByteArray& line : fetch.readAllStandardOutput().split('\n')) {
            const QByteArrayList words = line.split('\t');
            if (words.size() == 2 && words[1] != "None")
                values.insert(words[0].toLongLong(), words[1].toDouble());
        }
        return values;
    }

private:
    QString fileOf(QString path) const
    {
        return m_folder.filePath(QStringLiteral("whisper/%1.wsp").arg(path.replace(u'.', u'/')));
    }
};

} // namespace ringmaster
