// SPDX-License-Identifier: GPL-3.0-or-later
// Real etcd, ZooKeeper and Consul on free ports, and the stub of Consul. The destructors end them. What they
// hold is read without the code under test.
#pragma once

#include "nodecore/io/stream/reserved_port.h"
#include "tests/cluster/discovery/consul_stub.h"
#include "tests/cluster/telemetry_receivers.h"
#include "tests/support/http_raw_client.h"

#include <QStandardPaths>

namespace ringmaster {

// Reserved until the object ends, also while no server listens.
class FreePort {
public:
    quint16 number() const { return m_port.port(); }
    QString text() const { return QString::number(number()); }
    QString address() const { return u"127.0.0.1:"_s + text(); }

private:
    ReservedPort m_port = ReservedPort::on(QHostAddress::LocalHost).value();
};

// Returns the whole answer to a request that ends the connection; empty if nobody listens.
inline QByteArray answerUntilClose(quint16 port, const QByteArray& request)
{
    HttpRawClient client(port);
    client.send(request);
    client.waitForEnd();
    return client.rest();
}

class TestRegistry {
public:
    virtual ~TestRegistry() { TestRegistry::stop(); }

    // Starts with no data, each time on the same port. Returns before the registry answers.
    virtual void startEmpty() = 0;
    virtual void stop()
    {
        if (m_process.state() == QProcess::NotRunning && m_process.exitStatus() == QProcess::NormalExit &&
            m_process.exitCode() != 0)
            qWarning("%s has ended by itself with code %d", qPrintable(m_process.program()),
                     m_process.exitCode());
        m_process.kill();
        m_process.waitForFinished();
    }
    virtual QString source() const = 0;              // for --discover
    virtual QByteArray secret() const { return {}; } // for --discover-secret
    // The sorted names of the living nodes of the cluster "shop", separated by spaces.
    virtual QString names() const = 0;

protected:
    // Replaces @DIR@ in the arguments by a new folder.
    void run(const QString& program, QStringList arguments)
    {
        m_folder.emplace();
        m_process.setStandardOutputFile(QProcess::nullDevice());
        m_process.setStandardErrorFile(QProcess::nullDevice());
        m_process.start(program, arguments.replaceInStrings(u"@DIR@"_s, m_folder->path()));
        if (!m_process.waitForStarted())
            qWarning("cannot start %s: see packaging/debian-packages.txt", qPrintable(program));
    }

    static QString joined(QStringList names)
    {
        names.sort();
        return names.join(u' ');
    }

    FreePort m_port;

private:
    std::optional<QTemporaryDir> m_folder;
    QProcess m_process;
};

class RealEtcd : public TestRegistry {
public:
    // tls: the server's files; it then requires a certificate of its clients.
    explicit RealEtcd(std::optional<TlsFiles> tls = {})
        : m_tls(std::move(tls))
    {}

    void startEmpty() override
    {
        QStringList arguments{u"--data-dir=@DIR@"_s,
                              u"--listen-client-urls="_s + url(),
                              u"--advertise-client-urls="_s + url(),
                              u"--listen-peer-urls=http://"_s + m_peerPort.address(),
                              u"--heartbeat-interval=20"_s,
                              u"--election-timeout=200"_s,
                              u"--bcrypt-cost=4"_s};
        if (m_tls)
            arguments += {u"--cert-file="_s + m_tls->certificate, u"--key-file="_s + m_tls->key,
                          u"--trusted-ca-file="_s + m_tls->authority, u"--client-cert-auth"_s};
        run(u"etcd"_s, arguments);
    }
    QString source() const override { return u"etcd:%1/test"_s.arg(url()); }
    QString names() const override
    {
        const QByteArray range = R"({"key":")" + "/test/shop/nodes/"_ba.toBase64() + R"(","range_end":")" +
                                 "/test/shop/nodes0"_ba.toBase64() + "\"}";
        QStringList names;
        for (const QJsonValue pair : post("kv/range", range).value(u"kvs").toArray())
            names += QString::fromUtf8(QByteArray::fromBase64(pair[u"key"].toString().toLatin1()))
                         .section(u'/', -1);
        return joined(names);
    }

    QString url() const { return (m_tls ? u"https://"_s : u"http://"_s) + m_port.address(); }
    QJsonObject post(const QByteArray& path, const QByteArray& body) const
    {
        const QByteArray answer =
            answerUntilClose(m_port.number(), "POST /v3/" + path + " HTTP/1.0\r\nContent-Length: " +
                                                  QByteArray::number(body.size()) + "\r\n\r\n" + body);
        return QJsonDocument::fromJson(answer.mid(answer.indexOf("\r\n\r\n"))).object();
    }

private:
    std::optional<TlsFiles> m_tls;
    FreePort m_peerPort;
};

class RealZooKeeper : public TestRegistry {
public:
    void startEmpty() override
    {
        const QString configuration =
            u"clientPortAddress=127.0.0.1\nclientPort=%1\ntickTime=500\ndataDir=%2\n"
            u"admin.enableServer=false\n4lw.commands.whitelist=dump\nforceSync=no\n"_s.arg(
                m_port.text(), m_data.emplace().path());
        run(u"java"_s, javaArguments() << u"org.apache.zookeeper.server.ZooKeeperServerMain"_s
                                       << writtenTo(m_data->filePath(u"zoo.cfg"_s), configuration.toUtf8()));
    }
    ~RealZooKeeper() override { stop(); } // before its data

    QString source() const override { return u"zookeeper:"_s + m_port.address(); }
    QByteArray secret() const override { return "shop:hunter2"; }
    QString names() const override { return ephemeralsIn("/ringmaster/shop/nodes/"); }

    QString ephemeralsIn(const QByteArray& folder) const
    {
        QStringList names;
        for (const QByteArray& line : answerUntilClose(m_port.number(), "dump").split('\n')) {
            if (line.startsWith('\t' + folder))
                names += QString::fromUtf8(line.mid(1 + folder.size()));
        }
        return joined(names);
    }
    // Returns the lines that ZooKeeper's Java client prints for the znode's data. It has no password.
    QStringList readByJavaClient(const QString& path) const
    {
        QProcess client;
        client.start(u"java"_s, javaArguments() << u"org.apache.zookeeper.ZooKeeperMain"_s << u"-server"_s
                                                << m_port.address() << u"get"_s << path);
        client.waitForFinished();
        return QString::fromUtf8(client.readAllStandardOutput()).split(u'\n');
    }

private:
    static QStringList javaArguments()
    {
        return {u"-Xmx128m"_s,
                u"-XX:TieredStopAtLevel=1"_s,
                u"-XX:+UseSerialGC"_s,
                u"-XX:-UsePerfData"_s,
                u"-Dzookeeper.jmx.log4j.disable=true"_s,
                u"-cp"_s,
                u"/usr/share/java/zookeeper.jar"_s};
    }

    std::optional<QTemporaryDir> m_data;
};

// What the real Consul and its stub share.
class AnyConsul : public TestRegistry {
public:
    QString source() const override { return u"consul:http://%1/dynamo"_s.arg(m_port.address()); }
    QByteArray secret() const override { return "hunter2"; }
    QString names() const override
    {
        QStringList names;
        for (const QJsonValue instance : get("health/service/dynamo?passing=true"))
            names += instance[u"Service"][u"ID"].toString().section(u':', -1);
        return joined(names);
    }

    QJsonArray get(const QByteArray& target) const
    {
        const QByteArray request =
            "GET /v1/" + target + " HTTP/1.0\r\nX-Consul-Token: " + secret() + "\r\n\r\n";
        const QByteArray answer = answerUntilClose(m_port.number(), request);
        return QJsonDocument::fromJson(answer.mid(answer.indexOf("\r\n\r\n"))).array();
    }
};

class StubbedConsul : public AnyConsul {
public:
    void startEmpty() override { stub.emplace(m_port.number(), secret()); }
    void stop() override { stub.reset(); }

    std::optional<ConsulStub> stub;
};

class RealConsul : public AnyConsul {
public:
    // Empty if there is none.
    static QString program()
    {
        return qEnvironmentVariable("RINGMASTER_CONSUL", QStandardPaths::findExecutable(u"consul"_s));
    }

    void startEmpty() override
    {
        const QString settings =
            u"disable_update_check = true\nprimary_datacenter = \"dc1\"\n"
            u"connect { enabled = false }\n"
            u"acl { enabled = true default_policy = \"deny\" "
            u"tokens { master = \"%1\" agent = \"%1\" } }"_s.arg(QLatin1StringView(secret()));
        run(program(),
            {u"agent"_s, u"-dev"_s, u"-bind=127.0.0.1"_s, u"-http-port="_s + m_port.text(),
             u"-server-port="_s + m_serverPort.text(), u"-serf-lan-port="_s + m_gossipPort.text(),
             u"-serf-wan-port=-1"_s, u"-dns-port=-1"_s, u"-grpc-port=-1"_s, u"-hcl="_s + settings});
    }

private:
    FreePort m_serverPort;
    FreePort m_gossipPort;
};

} // namespace ringmaster
