// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringpack/portable_files.h"

#include "nodecore/admin/bundle/bundle_licences.h"
#include "nodecore/admin/bundle/node_files.h"

#include <QDirIterator>
#include <QSet>

namespace ringmaster::pack {

using namespace Qt::StringLiterals;

namespace {

QList<BundleVariable> windowVariables()
{
    // Qt 6.4 draws a title bar under Wayland only with an EGL driver, which belongs to the system and cannot
    // be loaded. So X11 comes first, unless the user has chosen.
    const QString platforms = u"${QT_QPA_PLATFORM:+$QT_QPA_PLATFORM;}${DISPLAY:+xcb;}wayland"_s;
    return commonBundleVariables() +
           QList<BundleVariable>{
               {u"QT_QPA_PLATFORM"_s, platforms},
               {u"QT_QPA_PLATFORM_PLUGIN_PATH"_s, {}},
               {u"QT_QPA_GENERIC_PLUGINS"_s, {}},
               {u"QT_STYLE_OVERRIDE"_s, {}},
               {u"QT_WAYLAND_SHELL_INTEGRATION"_s, {}},
               {u"FONTCONFIG_FILE"_s, bundleFolderWord + u"/share/fonts.conf"_s},
               {u"FONTCONFIG_SYSROOT"_s, {}},
               {u"DBUS_FATAL_WARNINGS"_s, u"0"_s}, // IBus would abort on a system without a machine id
               {u"XKB_CONFIG_ROOT"_s, bundleFolderWord + u"/share/xkb"_s},
               {u"XLOCALEDIR"_s, bundleFolderWord + u"/share/compose"_s}};
}

void addWindowPlugins(BundleContent& content)
{
    for (const QString& name :
         {u"platforms/libqxcb.so"_s, u"platforms/libqoffscreen.so"_s, u"imageformats/libqgif.so"_s,
          u"imageformats/libqico.so"_s, u"imageformats/libqjpeg.so"_s,
          u"platforminputcontexts/libcomposeplatforminputcontextplugin.so"_s,
          u"platforminputcontexts/libibusplatforminputcontextplugin.so"_s})
        content.addPlugin(name, u"qt6-qpa-plugins"_s);
    // Qt 6.10 has renamed this plugin.
    content.addPlugin(u"platforms/libqwayland-generic.so"_s, {});
    content.addPlugin(u"platforms/libqwayland.so"_s, {});
    content.addPlugin(u"wayland-shell-integration/libxdg-shell.so"_s, u"qt6-wayland"_s);
    // Qt and QtKeychain open these at run time, and would find the system's.
    content.addLibrary(u"libXcursor.so.1"_s, u"libxcursor1"_s);
    content.addLibrary(u"libsecret-1.so.0"_s, u"libsecret-1-0"_s);
}

void addFontsAndKeyboards(BundleContent& content)
{
    for (const QString& style : {u"Regular"_s, u"Italic"_s, u"Medium"_s, u"SemiBold"_s, u"Bold"_s}) {
        const QString file = u"Inter-%1.otf"_s.arg(style);
        content.addCopy(u"share/fonts/"_s + file, u"/usr/share/fonts/opentype/inter/"_s + file,
                        u"fonts-inter"_s);
    }
    for (const QString& file : {u"DejaVuSans.ttf"_s, u"DejaVuSansMono.ttf"_s, u"DejaVuSansMono-Bold.ttf"_s})
        content.addCopy(u"share/fonts/"_s + file, u"/usr/share/fonts/truetype/dejavu/"_s + file,
                        u"fonts-dejavu-core"_s);
    for (const QString& part : {u"compat"_s, u"keycodes"_s, u"rules/evdev"_s, u"symbols"_s, u"types"_s})
        content.addCopy(u"share/xkb/"_s + part, u"/usr/share/X11/xkb/"_s + part, u"xkb-data"_s);
    for (const QString& part : {u"compose.dir"_s, u"locale.alias"_s, u"en_US.UTF-8/Compose"_s})
        content.addCopy(u"share/compose/"_s + part, u"/usr/share/X11/locale/"_s + part, u"libx11-data"_s);
}

QList<BundleFile> filesBelow(const QString& folder)
{
    QList<BundleFile> files;
    for (QDirIterator each(folder, QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
        const QFileInfo file = each.nextFileInfo();
        files.append({.name = QDir(folder).relativeFilePath(file.filePath()),
                      .source = file.filePath(),
                      .kind = file.isExecutable() ? BundleFile::Kind::Executable : BundleFile::Kind::Data});
    }
    std::ranges::sort(files, {}, &BundleFile::name);
    return files;
}

QList<BundleFile> withoutNamesOf(QList<BundleFile> files, const QList<BundleFile>& others)
{
    QSet<QString> names;
    for (const BundleFile& other : others)
        names.insert(other.name);
    files.removeIf([&names](const BundleFile& file) { return names.contains(file.name); });
    return files;
}

} // namespace

Result<QList<BundleFile>> portableFiles(const BundleContent& node, const QString& window,
                                        const QString& extraFolder)
{
    const Result<QList<BundleFile>> forServers = completeNodeFiles(node);
    if (!forServers)
        return forServers;
    BundleContent content = node;
    content.addProgram(u"ringmaster"_s, window, windowVariables());
    addWindowPlugins(content);
    addFontsAndKeyboards(content);
    return content.files().transform([&](const QList<BundleFile>& all) {
        const QList<BundleFile> added = withoutNamesOf(all, *forServers);
        const QList<BundleFile> licences =
            licencesOfBundle(u"window-libraries.txt"_s, added, content.root(), {});
        return *forServers + added + withoutNamesOf(licences, *forServers) + filesBelow(extraFolder);
    });
}

} // namespace ringmaster::pack
