// SPDX-License-Identifier: GPL-3.0-or-later
// Reads keys and values that clients send as form fields, in the query or in the body.
//
// A route must declare the fields as parameters, or the router refuses them in the query.
#pragma once

#include "nodecore/server/http/query.h"
#include "nodecore/server/http/request.h"

namespace ringmaster {

struct FormEntry {
    Key key;
    QByteArray value;
};

// The fields of the query, then those of the body. Malformed if there is a body that is no form.
[[nodiscard]] Result<QueryReader> formFields(const HttpRequest& request);

// The only field, "key". Malformed if the key is missing, empty or not UTF-8, or if there are other fields.
[[nodiscard]] Result<Key> formKey(const HttpRequest& request);
// The field "key" and the field of the value, which may be empty but must be UTF-8, too.
[[nodiscard]] Result<FormEntry> formEntry(const HttpRequest& request, QByteArrayView valueName);
// The same, after the caller has read further fields of its own.
[[nodiscard]] Result<FormEntry> formEntry(QueryReader& fields, QByteArrayView valueName);

} // namespace ringmaster
