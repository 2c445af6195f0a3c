#include "viz/session/usual_scenario.h"

#include "sim/scenario/edit/edit.h"
#include "viz/session/recording.h"

#include <string.h>

#define USUAL_TITLE "Two designs, the same users"

const char usual_scenario[] =
    "{\n"
    "  \"title\": \"" USUAL_TITLE "\",\n"
    "  \"seed\": 9,\n" /* the first election after a cut of Virginia then has no split vote */
    "  \"duration\": \"30s\",\n"
    "  \"workload\": {\n"
    "    \"kind\": \"kv\",\n"
    "    \"clients\": {\"us-east-1\": 4, \"eu-central-1\": 3, \"ap-northeast-1\": 3},\n"
    "    \"arrivals\": {\"poisson\": \"150/s\"},\n"
    "    \"mix\": {\"read\": 0.8, \"write\": 0.2},\n"
    "    \"keys\": {\"uniform\": {\"count\": 20}}\n"
    "  },\n"
    "  \"designs\": {\n"
    "    \"Raft\": {\"model\": \"raft\"},\n"
    "    \"Quorums of one\": {\"model\": \"quorum\", \"params\": {\"r\": 1, \"w\": 1}},\n"
    "    \"Majority quorums\": {\"model\": \"quorum\"},\n"
    "    \"Paxos\": {\"model\": \"paxos\"},\n"
    "    \"One leader\": {\"model\": \"leader\", \"params\": {\"replication\": \"async\", \"reads\": \"any\"}}\n"
    "  }\n"
    "}\n";

const struct usual_design usual_designs[] = {
    {"Raft", "{\"model\": \"raft\"}", false},
    {"Quorums of one", "{\"model\": \"quorum\", \"params\": {\"r\": 1, \"w\": 1}}", false},
    {"Majority quorums", "{\"model\": \"quorum\"}", false},
    {"Paxos", "{\"model\": \"paxos\"}", false},
    {"One leader", "{\"model\": \"leader\", \"params\": {\"replication\": \"async\", \"reads\": \"any\"}}", false},
    {"Push", "{\"model\": \"feed\", \"params\": {\"fanout\": \"push\"}}", true},
    {"Pull", "{\"model\": \"feed\", \"params\": {\"fanout\": \"pull\"}}", true},
    {"Hybrid", "{\"model\": \"feed\", \"params\": {\"fanout\": \"hybrid\"}}", true},
    {NULL, NULL, false}};

bool usual_is_made_by_hand(const struct scenario *scenario) {
    bool is_by_hand = recording_has_requests(scenario) || phrase_ends_with(scenario->title, USUAL_TITLE);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        is_by_hand = is_by_hand || strstr(scenario->faults[i].name, EDIT_BY_HAND) != NULL;
    }
    return is_by_hand;
}
