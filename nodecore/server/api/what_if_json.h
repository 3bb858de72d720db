// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the effects of a loss of members as fields of the open object; see
// resources/manual/clients/http-api.md.
#pragma once

#include "nodecore/engine/ring/reach/what_if.h"
#include "nodecore/protocol/json_writer.h"

namespace ringmaster {

void writeForecast(JsonWriter& json, const LossForecast& forecast);

} // namespace ringmaster
