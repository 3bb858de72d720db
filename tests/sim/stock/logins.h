// SPDX-License-Identifier: GPL-3.0-or-later
// Clients that keep logins. Each key has one owner, who sends SET, DEL, EXPIRE, PERSIST and GET one after the
// other, repeats what has failed, and goes on with the same key. In some runs a second client only renews.
#pragma once

#include "tests/sim/stock/login_judge.h"
#include "tests/sim/stock/sockets.h"
#include "tests/sim/stock/stock_clients.h"

#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace ringmaster::sim {

class Logins final : public StockClients {
public:
    explicit Logins(Sockets& sockets); // which must outlive this object

    void begin() override;
    std::vector<QByteArray> keys() const override;
    void audit() override;

private:
    struct Login {
        Key key;
        int commandsLeft = 0; // a key has few, because each one hides what went wrong before it
        std::vector<LoginCommand> commands = {};
        std::map<QByteArray, Dot> dots = {}; // of the values of acknowledged SETs
        bool isRewritten = false;            // a read has shown such a value with another dot
        bool hasFailed = false;              // one violation for each key is enough
    };
    struct Attempt {
        int client = 0;
        Login* login = nullptr;
        LoginCommand::Verb verb = LoginCommand::Verb::Set;
        Ttl ttl = noTtl;
        int repeatsLeft = 2;
    };

    void next(int client);
    Login& pickLogin(int owner);
    Ttl drawTtl();
    void read(int client, Login& login);
    void send(const Attempt& attempt);
    void execute(const Exchange& exchange, Login& login, size_t index);
    void renew(const Exchange& exchange, Login& login, size_t index, int readsLeft);
    void answered(Attempt attempt, size_t index, const StockReply& reply);
    std::optional<LoginState> stateOf(Login& login, const SiblingSet& siblings);
    std::optional<LoginState> readAfterHealing(Login& login);
    LoginVerdict judge(Login& login, const LoginState& state);
    void auditAfterExpiry(const std::map<size_t, LoginState>& before);
    void object(Login& login, const QString& what);
    WallTime wallNow() const { return m_sockets.cluster().clock(0).wallNow(); }

    Sockets& m_sockets;
    std::deque<Login> m_logins;
    std::vector<std::vector<Login*>> m_inUse; // by owner; the first is the one that it used last
    Duration m_clockSpread{0};
    int m_values = 0;
};

} // namespace ringmaster::sim
