// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/access/login_store.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QPointer>
#include <QSettings>
#include <QStandardPaths>
#include <QUrl>
#include <QUuid>
#include <qt6keychain/keychain.h>

namespace ringmaster::login_store {
namespace {

using namespace Qt::StringLiterals;

constexpr qint64 maxTokenFileBytes = 4096;

class Logins : public QSettings {
public:
    explicit Logins(const QString& place)
        : QSettings(QSettings::IniFormat, QSettings::UserScope, u"ringmaster"_s, u"logins"_s)
    {
        beginGroup(QString::fromLatin1(QUrl::toPercentEncoding(place)));
    }
};

void writeSettings(const QString& place, const Login& login)
{
    Logins logins(place);
    logins.setValue("authority", login.files.authority);
    logins.setValue("certificate", login.files.certificate);
    logins.setValue("key", login.files.key);
    logins.setValue("user", login.user);
    logins.setValue("tokenId", login.tokenId);
    logins.setValue("storage", static_cast<int>(login.storage));
    logins.setValue("entry", login.entry);
}

// The job deletes itself.
template <class Job>
Job* keyStoreJob(const Login& login)
{
    auto* job = new Job(u"Ringmaster"_s);
    job->setKey(login.entry);
    return job;
}

bool writeTokenFile(const Login& login, const QString& token)
{
    QFile file(tokenFile(login));
    return QDir().mkpath(QFileInfo(file).path()) &&
           file.open(QIODevice::WriteOnly | QIODevice::NewOnly, QFile::ReadOwner | QFile::WriteOwner) &&
           file.write(token.toLatin1()) == token.size() && file.flush();
}

QString readTokenFile(const Login& login)
{
    QFile file(tokenFile(login));
    return file.open(QIODevice::ReadOnly) ? QString::fromLatin1(file.read(maxTokenFileBytes)) : QString();
}

void eraseToken(const Login& login)
{
    if (login.storage == TokenStorage::File)
        QFile::remove(tokenFile(login));
    else if (login.storage == TokenStorage::KeyStore)
        keyStoreJob<QKeychain::DeletePasswordJob>(login)->start();
}

TokenStorage storageAfter(QKeychain::Error error, const Login& login, const QString& token)
{
    if (error == QKeychain::NoError)
        return TokenStorage::KeyStore;
    // A user who has refused the key store does not want a file instead.
    const bool isInFile = error != QKeychain::AccessDeniedByUser && writeTokenFile(login, token);
    return isInFile ? TokenStorage::File : TokenStorage::None;
}

} // namespace

Login find(const QString& place)
{
    const Logins logins(place);
    const auto text = [&logins](const char* name) { return logins.value(name).toString(); };
    return {.files = {text("authority"), text("certificate"), text("key")},
            .user = text("user"),
            .tokenId = text("tokenId"),
            .storage = static_cast<TokenStorage>(
                qBound(0, logins.value("storage").toInt(), static_cast<int>(TokenStorage::File))),
            .entry = QUuid::fromString(text("entry")).toString(QUuid::WithoutBraces)};
}

void loadCredentials(const Login& login, QObject* context,
                     std::function<void(const Result<SharedCredentials>&)> done)
{
    const auto finish = [files = login.files, done = std::move(done)](const QString& token) {
        done(Credentials::load(files, bearerAuthorization(token).value_or(QByteArray())));
    };
    if (login.storage == TokenStorage::KeyStore) {
        auto* job = keyStoreJob<QKeychain::ReadPasswordJob>(login);
        QObject::connect(job, &QKeychain::Job::finished, context, [job, finish] { finish(job->textData()); });
        return job->start();
    }
    const QString token = login.storage == TokenStorage::File ? readTokenFile(login) : QString();
    QMetaObject::invokeMethod(
        context, [finish, token] { finish(token); }, Qt::QueuedConnection);
}

void save(const QString& place, const Login& login, const QString& token, QObject* context,
          std::function<void()> done)
{
    eraseToken(find(place));
    Login saved = login;
    saved.storage = TokenStorage::None;
    saved.entry = QUuid::createUuid().toString(QUuid::WithoutBraces);
    writeSettings(place, saved);
    if (token.isEmpty())
        return;
    auto* job = keyStoreJob<QKeychain::WritePasswordJob>(saved);
    job->setTextData(token);
    QObject::connect(job, &QKeychain::Job::finished, job, [=, receiver = QPointer(context)]() mutable {
        saved.storage = storageAfter(job->error(), saved, token);
        if (find(place).entry != saved.entry) // replaced while the key store was busy
            return eraseToken(saved);
        writeSettings(place, saved);
        if (receiver && done)
            done();
    });
    job->start();
}

void forget(const QString& place)
{
    eraseToken(find(place));
    Logins(place).remove(QString());
}

QString tokenFile(const Login& login)
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) +
           u"/ringmaster/tokens/"_s + login.entry;
}

} // namespace ringmaster::login_store
