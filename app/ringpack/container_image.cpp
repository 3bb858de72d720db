// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringpack/container_image.h"

#include "nodecore/admin/bundle/bundle_archive.h"
#include "nodecore/admin/bundle/node_files.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

namespace ringmaster::pack {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView imageHome{"/opt/ringmaster"};
constexpr QLatin1StringView authoritiesInBundle{"authorities/"};

// The system's own list could contain authorities of the machine that makes the image.
void addPublicAuthorities(BundleContent& content)
{
    content.addCopy(authoritiesInBundle.chopped(1), u"/usr/share/ca-certificates/mozilla"_s,
                    u"ca-certificates"_s);
}

QByteArray joinedAuthorities(const QList<BundleFile>& bundle)
{
    QByteArray joined;
    for (const BundleFile& file : bundle) {
        if (QFile source(file.source);
            file.name.startsWith(authoritiesInBundle) && source.open(QIODevice::ReadOnly))
            joined += source.readAll().trimmed() + '\n';
    }
    return joined;
}

// A program takes the place of its start script, and the loader goes where the programs look for it.
QList<BundleFile> layerFiles(const QList<BundleFile>& bundle, const QString& loader)
{
    const QString home = imageHome.sliced(1) + u'/';
    QList<BundleFile> files{
        {.name = u"data"_s, .kind = BundleFile::Kind::SharedFolder},
        {.name = u"tmp"_s, .kind = BundleFile::Kind::SharedFolder},
        {.name = u"etc/passwd"_s, .content = "root:x:0:0::/:\nringmaster:x:10001:10001::/data:\n"},
        {.name = u"etc/group"_s, .content = "root:x:0:\nringmaster:x:10001:\n"},
        {.name = u"etc/nsswitch.conf"_s, .content = "passwd: files\ngroup: files\nhosts: files dns\n"},
        {.name = u"etc/host.conf"_s, .content = "multi on\n"},
        {.name = home + u"bin/qt.conf"_s, .content = "[Paths]\nPrefix=..\nPlugins=plugins\n"}};
    files.append({.name = u"etc/ssl/certs/ca-certificates.crt"_s, .content = joinedAuthorities(bundle)});
    for (BundleFile file : bundle) {
        if (file.kind == BundleFile::Kind::Program)
            file.name = home + u"bin/"_s + file.name.section(u'/', 1, 1);
        else if (file.name == "libexec/ringnode/ringnode"_L1)
            file.name = loader.mid(1);
        else if (file.name.startsWith(authoritiesInBundle) || file.name.startsWith("bin/"_L1) ||
                 file.name.startsWith("libexec/"_L1) || file.name == bundleIndexName)
            continue;
        else
            file.name.prepend(home);
        files.append(file);
    }
    return files;
}

QJsonArray imageVariables()
{
    QJsonArray variables{u"PATH=%1/bin"_s.arg(imageHome), u"LD_LIBRARY_PATH=%1/lib"_s.arg(imageHome)};
    for (BundleVariable variable : commonBundleVariables()) {
        if (!variable.value.isEmpty())
            variables.append(
                QString(variable.name + u'=' + variable.value.replace(bundleFolderWord, imageHome)));
    }
    return variables;
}

QJsonObject containerSettings(const ProgramMark& mark)
{
    constexpr qint64 second = 1'000'000'000;
    // Docker's extension of the format. New nodes may wait half a minute for each other.
    const QJsonObject healthCheck{{u"Test"_s, QJsonArray{u"CMD"_s, u"ringctl"_s, u"health"_s, u"--local"_s}},
                                  {u"Interval"_s, 10 * second},
                                  {u"Timeout"_s, 10 * second},
                                  {u"StartPeriod"_s, 60 * second},
                                  {u"Retries"_s, 3}};
    const QJsonObject none;
    return {
        {u"User"_s, u"10001:10001"_s},
        {u"Entrypoint"_s, QJsonArray{QString(imageHome + u"/bin/ringnode"_s)}},
        {u"Env"_s, imageVariables()},
        {u"WorkingDir"_s, u"/data"_s},
        {u"Volumes"_s, QJsonObject{{u"/data"_s, none}}},
        {u"ExposedPorts"_s, QJsonObject{{u"8101/tcp"_s, none}, {u"7101/tcp"_s, none}, {u"7101/udp"_s, none}}},
        {u"Healthcheck"_s, healthCheck},
        {u"Labels"_s, QJsonObject{{u"org.opencontainers.image.title"_s, u"Ringmaster"_s},
                                  {u"org.opencontainers.image.version"_s, mark.version},
                                  {u"org.opencontainers.image.revision"_s, mark.commit},
                                  {u"org.opencontainers.image.licenses"_s, u"GPL-3.0-or-later"_s}}}};
}

// The format has the names of the language Go.
QString imageArchitectureOf(const QString& machine)
{
    return QMap<QString, QString>{{u"x86_64"_s, u"amd64"_s}, {u"aarch64"_s, u"arm64"_s}}.value(machine,
                                                                                               machine);
}

QByteArray compactJson(const QJsonObject& object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

// A file of the image that is named by its digest.
class Blob {
public:
    Blob(const QString& type, QByteArray bytes)
        : m_type(u"application/vnd.oci.image."_s + type)
        , m_bytes(std::move(bytes))
        , m_digest(QString::fromLatin1(QCryptographicHash::hash(m_bytes, QCryptographicHash::Sha256).toHex()))
    {}

    BundleFile file() const { return {.name = u"blobs/sha256/"_s + m_digest, .content = m_bytes}; }
    QJsonObject descriptor() const
    {
        return {{u"mediaType"_s, m_type},
                {u"digest"_s, QString(u"sha256:"_s + m_digest)},
                {u"size"_s, m_bytes.size()}};
    }

private:
    QString m_type;
    QByteArray m_bytes;
    QString m_digest;
};

struct Layer {
    QByteArray packed;
    QString digestOfTar;
};

Result<Layer> packLayer(const QList<BundleFile>& files)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    const auto addToHash = [&hash](QByteArrayView bytes) {
        hash.addData(bytes);
        return true;
    };
    const QTemporaryDir folder;
    if (!folder.isValid())
        return failure(ErrorCode::Unavailable,
                       u"No temporary folder can be made: %1."_s.arg(folder.errorString()));
    QFile packed(folder.filePath(u"layer"_s));
    return writeTar(files, addToHash)
        .and_then([&] { return writeBundleArchive(packed.fileName(), files, Compression::SmallGzip); })
        .and_then([&]() -> Result<Layer> {
            if (!packed.open(QIODevice::ReadOnly))
                return failure(ErrorCode::Unavailable,
                               u"The layer cannot be read: %1."_s.arg(packed.errorString()));
            return Layer{packed.readAll(), u"sha256:"_s + QString::fromLatin1(hash.result().toHex())};
        });
}

QList<BundleFile> imageFiles(const Layer& layer, const BundleContent& content)
{
    const QString name = u"localhost/ringmaster:"_s + content.mark().version;
    const Blob files(u"layer.v1.tar+gzip"_s, layer.packed);
    const Blob config(
        u"config.v1+json"_s,
        compactJson({{u"architecture"_s, imageArchitectureOf(content.firstProgram().architecture)},
                     {u"os"_s, u"linux"_s},
                     {u"config"_s, containerSettings(content.mark())},
                     {u"rootfs"_s, QJsonObject{{u"type"_s, u"layers"_s},
                                               {u"diff_ids"_s, QJsonArray{layer.digestOfTar}}}}}));
    const Blob manifest(u"manifest.v1+json"_s,
                        compactJson({{u"schemaVersion"_s, 2},
                                     {u"mediaType"_s, u"application/vnd.oci.image.manifest.v1+json"_s},
                                     {u"config"_s, config.descriptor()},
                                     {u"layers"_s, QJsonArray{files.descriptor()}}}));
    QJsonObject listed = manifest.descriptor();
    listed.insert(u"annotations"_s, QJsonObject{{u"org.opencontainers.image.ref.name"_s, name},
                                                {u"io.containerd.image.name"_s, name}});
    // "docker load" reads this file instead of the index.
    const QJsonObject forDocker{{u"Config"_s, config.file().name},
                                {u"RepoTags"_s, QJsonArray{name}},
                                {u"Layers"_s, QJsonArray{files.file().name}}};
    return {{.name = u"oci-layout"_s, .content = compactJson({{u"imageLayoutVersion"_s, u"1.0.0"_s}})},
            {.name = u"index.json"_s,
             .content = compactJson({{u"schemaVersion"_s, 2}, {u"manifests"_s, QJsonArray{listed}}})},
            {.name = u"manifest.json"_s, .content = '[' + compactJson(forDocker) + ']'},
            manifest.file(),
            config.file(),
            files.file()};
}

} // namespace

Result<void> writeContainerImage(const QString& path, const BundleContent& node)
{
    BundleContent content = node;
    addPublicAuthorities(content);
    return completeNodeFiles(content)
        .and_then([&](const QList<BundleFile>& bundle) {
            return packLayer(layerFiles(bundle, content.firstProgram().loader));
        })
        .and_then([&](const Layer& layer) {
            return writeBundleArchive(path, imageFiles(layer, content), Compression::None);
        });
}

} // namespace ringmaster::pack
