#include "sim/ext/services/measure/request_start.h"

#include "sim/ext/services/design/journal.h"
#include "sim/measure/internal.h"

sim_time requests_start(const struct measures *measures, uint64_t id) {
    const struct service_design *design = journal_of(measures->cluster)->design;
    const struct history *history = measures->evidence.history;
    if (id_kind_of(id) == ID_TICK && id_ticker(id) < design->ticker_count) {
        return (sim_time)id_tick(id) * design->tickers[id_ticker(id)].every;
    }
    uint32_t index = id_kind_of(id) == ID_REQUEST ? history_find(history, id) : history->count;
    return index < history->count ? history->operations[index].invoked : SIM_NEVER;
}
