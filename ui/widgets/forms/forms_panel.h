// SPDX-License-Identifier: GPL-3.0-or-later
// The Write, Read and Update forms as tabs, with the choice of the node that takes their requests, above
// another widget such as the inspector. If the panel is too low for both, that widget becomes a tab too.
//
// Each client of the session has forms of its own, and those of the acting one are shown.
#pragma once

#include "ui/widgets/forms/read_form.h"
#include "ui/widgets/forms/update_form.h"
#include "ui/widgets/forms/write_form.h"

class QFrame;

namespace ringmaster {

class Session;
class TabButton;
class ThroughButton;

class FormsPanel : public QWidget {
    Q_OBJECT
public:
    enum class Tab { Write, Read, Update, Inspector };

    // port and theme: must outlive the panel. Takes ownership of `inspector`.
    FormsPanel(KeyValuePort& port, const Theme& theme, QWidget* inspector, QWidget* parent = nullptr);

    WriteForm* writeForm() const { return acting().write; }
    ReadForm* readForm() const { return acting().read; }
    UpdateForm* updateForm() const { return acting().update; }
    // through: the node that takes the requests of the port; empty for any node.
    void setFacts(const ClusterFacts& facts, const QString& through = {});
    // Gives the forms the session's facts and clients, the user's rights, and what the selected key holds.
    // session: must outlive the panel.
    void follow(Session& session);
    void setKey(const QString& key);
    // Shows the key in the form that suits its kind, with the cursor in the value.
    void beginChange(const QString& key);
    // Gives the key to each form that holds nothing that the user has typed and not sent.
    void offerKey(const QString& key);
    // Tab::Inspector does nothing while the inspector stands below the forms.
    void showTab(Tab tab);
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    // A request has returned the content of a key.
    void keyShown(const ringmaster::Key& key, const ringmaster::ClientValue& value);
    void keyMissed(const ringmaster::Key& key); // the cluster could not serve a request for it
    void throughAsked(const QString& node);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Forms {
        WriteForm* write;
        ReadForm* read;
        UpdateForm* update;

        QList<RequestForm*> all() const { return {write, read, update}; }
    };

    const Forms& acting() const { return m_forms.at(m_acting); }
    QWidget* makeBar(const Theme& theme);
    void addForms(KeyValuePort& port);
    void connectToClient(const Forms& forms, UserPort& client, Session& session);
    void showClients(Session& session);
    void showSelectedKey(const Session& session);
    bool isLow() const;
    void arrange();

    const Theme& m_theme;
    QList<Forms> m_forms; // of each client that has been present
    qsizetype m_acting = 0;
    bool m_isShowingClients = false;
    ThroughButton* m_through;
    QFrame* m_rule;
    QWidget* m_inspector;
    QList<TabButton*> m_tabs; // by Tab
    Tab m_tab = Tab::Write;
    bool m_isSplit = false;
};

} // namespace ringmaster
