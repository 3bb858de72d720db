// SPDX-License-Identifier: GPL-3.0-or-later
// A small link "ringctl" beside an act. It opens the command that does the same in a terminal, to be copied.
#pragma once

#include <QPushButton>

#include <functional>

namespace ringmaster {

class ClusterSource;

// Returns a line for a POSIX shell that runs ringctl with these arguments on the window's cluster, as the
// window's user. It contains no secret. arguments: for example {"user", "add", "ada"}; they may contain "--".
// With "--dir" among them the command is about a local folder, and gets no address.
QString ringctlLine(ClusterSource& source, const QStringList& arguments);
// Returns the last arguments of a command about one key: "--" if needed, the key, and `after`. A key that is
// no text becomes --key-base64.
QStringList keyArguments(const QByteArray& key, const QStringList& after = {});

class CommandLink : public QPushButton {
    Q_OBJECT
public:
    // Returns the arguments of ringctl for the act as it stands; empty if the act is not complete yet.
    using Arguments = std::function<QStringList()>;
    // For acts that take several commands, or a pipe: returns whole lines, made with ringctlLine().
    using Script = std::function<QString()>;

    // source: must outlive the link.
    CommandLink(ClusterSource& source, Arguments arguments, QWidget* parent = nullptr);
    explicit CommandLink(Script script, QWidget* parent = nullptr);

    QString command() const { return m_script(); }

private:
    void showCommand();

    Script m_script;
};

} // namespace ringmaster
