// SPDX-License-Identifier: GPL-3.0-or-later
// A list below the find field. Before the user types, it shows the commands; then the commands, pages and
// nodes that match, and the keys that begin with the text. The field keeps the focus: Up and Down choose,
// Return takes the chosen entry, Escape closes the list.
#pragma once

#include "nodecore/base/key.h"
#include "ui/theme/theme.h"

#include <QListWidget>
#include <QTimer>

#include <functional>
#include <memory>

class QLineEdit;

namespace ringmaster {

class ClusterSource;

struct PaletteEntry {
    QString text;  // "Take n2 out of the ring…"
    QString about; // "Up", "Ctrl+E"
    std::function<void()> run;
    bool isPossible = true; // otherwise run() says so
};

// The entries that contain every typed word: first those that the text names, then the possible ones,
// and among these first those that begin with the text.
QList<PaletteEntry> matchingEntries(const QList<PaletteEntry>& entries, const QString& typed);

class CommandPalette : public QListWidget {
    Q_OBJECT
public:
    static constexpr qsizetype mostCommands = 60;
    static constexpr int mostKeys = 8;

    // commands: called at each letter. The palette is a child of the field's window. source and theme: must
    // outlive it.
    CommandPalette(QLineEdit* field, std::function<QList<PaletteEntry>()> commands, ClusterSource& source,
                   const Theme& theme);

    // Focuses the field and shows the list.
    void open();

Q_SIGNALS:
    void keyAsked(const ringmaster::Key& key);
    void prefixAsked(const QString& prefix);
    void manualAsked(const QString& words);
    // The user has left the field, or has taken an entry, which runs next.
    void left();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void offer();
    void append(const PaletteEntry& entry);
    PaletteEntry entryFor(const Key& key, const QString& about);
    void askIndex(const QString& cursor, int requestsLeft);
    void askForKeys(const QString& cursor, int requestsLeft);
    void appendKey(const Key& key);
    void place();
    bool takeKey(int key);
    void take(int row);

    QLineEdit* m_field;
    std::function<QList<PaletteEntry>()> m_commands;
    ClusterSource& m_source;
    QList<PaletteEntry> m_shown;
    QTimer m_pause;                   // in typing, after which the cluster is asked
    std::unique_ptr<QObject> m_asked; // deleting it cancels the request for keys
    int m_keysFound = 0;
};

} // namespace ringmaster
