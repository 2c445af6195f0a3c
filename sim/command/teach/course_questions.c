#include "sim/command/teach/course_questions.h"

#include <stddef.h>

/* Question 3: different versions running at the same time. */
static const struct course_table version_tables[] = {
    {.title = "A new version fails one request in fifty",
     .seeds = 20,
     .rows = {{"server by server", "balancer/upgrade-rolling.json"},
              {"a canary first", "balancer/upgrade-canary.json"},
              {"blue-green", "balancer/upgrade-blue-green.json"}},
     .columns = {{"failed requests", "balancer.upgrade.failures.count", NULL},
                 {"time to notice", "balancer.upgrade.notice.time.mean", NULL},
                 {"time to repair", "balancer.upgrade.repair.time.mean", NULL},
                 {"servers", "balancer.upgrade.servers.max", NULL}}},
    {.title = "A new application needs a new version of the database",
     .rows = {{"both, server by server", "balancer/incompatible-at-once.json"},
              {"both, blue-green", "balancer/incompatible-blue-green.json"},
              {"expand, change, contract", "balancer/incompatible-expand.json"}},
     .columns = {{"successful", "request.availability", NULL},
                 {"during the upgrade", "request.availability", "upgrade"}}},
    {.title = NULL}};

const struct course_question course_questions[] = {
    {.number = 1,
     .question = "Scale up or scale out?",
     .answer =
         "One big machine answers faster while it is up, because none of its cores is idle while a request waits. But "
         "you cannot buy a bigger one when the load doubles, and when it fails, no request is served. Many small "
         "machines "
         "keep working in both cases. If they keep sessions, however, requests take four times as long.",
     .rows = {{"one machine, 16 cores", "balancer/scale-up.json"},
              {"  twice the load", "balancer/scale-up-ceiling.json"},
              {"16 machines behind a balancer", "balancer/scale-out.json"},
              {"  32, twice the load", "balancer/scale-out-more.json"},
              {"  16, with sessions", "balancer/scale-out-sessions.json"}},
     .columns = {{"served", "request.throughput", "healthy"},
                 {"mean", "request.latency.mean", "healthy"},
                 {"p99", "request.latency.p99", "healthy"},
                 {"when one crashes", "request.availability", "dead"}}},
    {.number = 2,
     .question = "Is \"up\" the same as \"works\"?",
     .answer = "No. Both servers are up 98.3% of the time, but one serves 100% of its users' requests and the other "
               "98.6%. Retries bridge short outages, not long ones.",
     .rows = {{"down for 5 s, often", "station/often-briefly.json"},
              {"down for a minute, once", "station/seldom-long.json"}},
     .columns = {{"time up", "availability", NULL},
                 {"successful requests", "request.availability", NULL},
                 {"time between outages", "mtbf", NULL},
                 {"time to repair", "mttr", NULL}}},
    {.number = 3,
     .question = "What does a deployment cost?",
     .answer = "Every server you take down loses three seconds of its requests, until health checks notice. A rolling "
               "upgrade has that cost for every server; a bad version that is halted after the first server has it "
               "only once. "
               "A configuration error that reaches all servers at the same moment fails every request until it is "
               "rolled back, however quickly you notice. There are three ways to roll out a bad version. A canary "
               "fails the fewest requests and takes the longest. Blue-green rolls back instantly, but only after "
               "every user has met the bug, and it needs twice the servers. And if two systems change the protocol "
               "between them, deploy an intermediate version that speaks both.",
     .rows = {{"a rolling upgrade", "balancer/rolling-upgrade.json"},
              {"a bad version on one of five servers", "balancer/bad-version.json"},
              {"a configuration error", "balancer/configuration-error.json"}},
     .columns = {{"successful", "request.availability", NULL},
                 {"time to notice", "balancer.notice.time.mean", NULL},
                 {"time to repair", "balancer.repair.time.mean", NULL}},
     .more = version_tables},
    {.number = 4,
     .question = "CAP: what do you lose during a partition?",
     .answer = "Either availability or consistency. etcd rejects requests on the side without a majority. Dynamo "
               "serves both sides, but every second read is stale.",
     .rows = {{"etcd: consistent", "pacelc/etcd.json"}, {"Dynamo: available", "pacelc/dynamo.json"}},
     .columns = {{"reads served", "read.availability", "partition"},
                 {"writes served", "write.availability", "partition"},
                 {"stale reads", "read.stale.share", "partition"},
                 {"writes lost", "write.lost", NULL}}},
    {.number = 5,
     .question = "PACELC: what do you lose without a partition?",
     .answer = "Either latency or consistency. A system that never returns stale data has to contact distant regions. "
               "Here that takes four times as long as a reply from nearby, where one read in 140 is stale.",
     .rows = {{"etcd", "pacelc/etcd.json"},
              {"MongoDB, majority", "pacelc/mongodb-majority.json"},
              {"MongoDB", "pacelc/mongodb.json"},
              {"PNUTS", "pacelc/pnuts.json"},
              {"Cassandra", "pacelc/cassandra.json"},
              {"Dynamo", "pacelc/dynamo.json"}},
     .columns = {{"read", "read.latency.p50", "connected"},
                 {"write", "write.latency.p50", "connected"},
                 {"stale reads", "read.stale.share", "connected"}}},
    {.number = 6,
     .question = "How do machines agree?",
     .answer = "In Raft, Paxos and ZooKeeper alike, a majority has to accept each value. A write takes one round of "
               "messages; replacing a failed leader takes a timeout and another round or two. Clients that had just "
               "asked the old leader notice only when their own timeout ends. A minority cannot decide anything, so it "
               "serves no requests. ZooKeeper's clients read from the nearest server, which is faster but "
               "may return stale data.",
     .rows = {{"Raft: the leader crashes", "raft/leader-crash.json"},
              {"Paxos", "paxos/leader-crash.json"},
              {"ZooKeeper", "zab/leader-crash.json"},
              {"Raft: the leader is partitioned", "raft/leader-partition.json"},
              {"Paxos", "paxos/leader-partition.json"},
              {"ZooKeeper", "zab/leader-partition.json"}},
     .columns = {{"read, p50", "read.latency.p50", NULL},
                 {"write, p50", "write.latency.p50", NULL},
                 {"time to a new leader", "election.time.p50", NULL},
                 {"writes served", "write.availability", NULL},
                 {"messages", "messages_per_op", NULL}}},
    {.number = 7,
     .question = "SQL, or which NoSQL?",
     .answer = "The one that stores together what a page shows together. Tables answer any query in one request, even "
               "one that nobody planned for. A document, or a table per query, reads fewer storage pages for the query "
               "it was designed for, and needs more requests for others. With a key-value store, the application does "
               "the joins. A graph database needs memory for all its links. Adding a mandatory field locks a table, "
               "whereas documents get the field one at a time.",
     .rows = {{"relational", "storage/relational.json"},
              {"key-value", "storage/key-value.json"},
              {"document", "storage/document.json"},
              {"wide-column", "storage/wide-column.json"},
              {"graph", "storage/graph.json"}},
     .columns = {{"order, pages", "application.order.pages.mean", "usual"},
                 {"timeline, p99", "timeline.latency.p99", "usual"},
                 {"requests", "application.timeline.requests.mean", "usual"},
                 {"friends, p99", "friends.latency.p99", "usual"},
                 {"pages", "application.friends.pages.mean", "usual"},
                 {"new field", "timeline.latency.max", "field"}}},
    {.number = 8,
     .question = "How do you shard the data?",
     .answer =
         "Store data together if it is read together. A hash spreads the load evenly, but then a page of up to twenty "
         "rows "
         "queries five of eight shards, and more machines hardly help. Under any scheme, data can move while clients "
         "write: copy it first, and lock it only for the last few writes. No scheme helps a hot key: move it, and the "
         "next shard becomes the slow one. Move its neighbours away instead, or serve it from replicas and caches.",
     .rows = {{"ranges: a fifth shard is added", "shards/add-range.json"},
              {"hash modulo shards", "shards/add-modulo.json"},
              {"a directory", "shards/add-directory.json"},
              {"big slots move: locked", "shards/move-closed.json"},
              {"  copied first", "shards/move-catch-up.json"},
              {"  written to both shards", "shards/move-dual-write.json"},
              {"a hot key", "shards/hot-key.json"},
              {"  it moves", "shards/hot-key-hottest.json"},
              {"  all others move", "shards/hot-key-split.json"},
              {"a join on one machine", "shards/join-one-shard.json"},
              {"  over eight shards", "shards/join-eight-shards.json"},
              {"  twice as many pages", "shards/join-eight-shards-more.json"}},
     .columns = {{"busiest shard", "shards.load.share.max", "noon"},
                 {"served", "read.availability", "noon"},
                 {"read, p50", "read.latency.p50", "noon"},
                 {"p99", "read.latency.p99", "noon"},
                 {"messages", "messages_per_op", NULL}}},
    {.number = 9,
     .question = "Why consistent hashing?",
     .answer = "Because with \"hash modulo N\", adding or removing the fifth shard moves four keys in five. On a ring, "
               "only the new shard's share moves: one fifth. With one point per shard, a single shard can end up with "
               "most of the ring by chance; a hundred points each (virtual nodes) even that out. Rendezvous and jump "
               "hashing move just as little, without a ring.",
     .rows = {{"modulo: a fifth shard is added", "shards/add-modulo.json"},
              {"  the fifth is removed", "shards/leave-modulo.json"},
              {"a ring: a fifth shard is added", "shards/add-ring.json"},
              {"  the fifth is removed", "shards/leave-ring.json"},
              {"  without virtual nodes", "shards/add-ring-one-point.json"},
              {"rendezvous: a fifth is added", "shards/add-rendezvous.json"},
              {"jump: a fifth is added", "shards/add-jump.json"}},
     .columns = {{"keys moved", "shards.moving.share.mean", NULL},
                 {"fullest shard then", "shards.slots.share.max", COURSE_LAST},
                 {"write, p99", "write.latency.p99", "noon"},
                 {"p99.9", "write.latency.p999", "noon"}}},
    {.number = 10,
     .question = "One leader, many, or none?",
     .answer = "A single leader is slow for distant clients. It also loses acknowledged writes if another node takes "
               "over before the replicas have them all. Many leaders, or none, reply from nearby and lose nothing "
               "here. All three return stale data during the partition.",
     .rows = {{"one leader", "pacelc/mongodb.json"},
              {"a leader in each region", "pacelc/multileader.json"},
              {"none", "pacelc/dynamo.json"}},
     .columns = {{"write, p50", "write.latency.p50", "connected"},
                 {"write, p99", "write.latency.p99", "connected"},
                 {"stale", "read.stale.share", "connected"},
                 {"partition: served", "write.availability", "partition"},
                 {"partition: stale", "read.stale.share", "partition"},
                 {"writes lost", "write.lost", NULL}}},
    {.number = 11,
     .question = "REST, gRPC or GraphQL?",
     .answer = "On a phone's network, round trips matter, and so do bytes that the page never shows. REST takes two "
               "round trips and 20 KiB, gRPC one and 14 KiB, GraphQL one and 7 KiB; the median page takes 0.54, 0.35 "
               "and 0.21 s. Over fibre, nobody notices. gRPC also streams in both directions. With GraphQL, clients "
               "write the queries, so the server has to batch its lookups and limit what a query may cost. REST is the "
               "one that every client can call.",
     .rows = {{"REST, over 3G", "rpc/3g-rest.json"},
              {"gRPC", "rpc/3g-grpc.json"},
              {"GraphQL", "rpc/3g-graphql.json"},
              {"REST, over wifi", "rpc/wifi-rest.json"},
              {"gRPC", "rpc/wifi-grpc.json"},
              {"GraphQL", "rpc/wifi-graphql.json"},
              {"REST, over fibre", "rpc/fibre-rest.json"},
              {"gRPC", "rpc/fibre-grpc.json"},
              {"GraphQL", "rpc/fibre-graphql.json"}},
     .columns = {{"round trips", "rpc.page.rounds.p50", NULL},
                 {"bytes", "rpc.page.down.bytes.mean", NULL},
                 {"not shown", "rpc.page.unused.bytes.mean", NULL},
                 {"queries", "rpc.page.queries.mean", NULL},
                 {"p50", "home.latency.p50", NULL},
                 {"p99", "home.latency.p99", NULL}}},
    {.number = 12,
     .question = "Queue or log?",
     .answer =
         "A queue hands each message to one worker and forgets it. A log keeps it, for every consumer group and for "
         "later. Neither loses a message if producers wait for the replicas and consumers acknowledge after the work, "
         "but then a crash causes some messages to be processed twice. Acknowledging before the work avoids duplicates "
         "and loses messages instead. A log offers a third option if the results go to a log too: the result and the "
         "acknowledgement commit together, or not at all. Everywhere else, make processing idempotent.",
     .rows = {{"queue, the leader is cut off", "queue/confirmed.json"},
              {"  without confirmations", "queue/unconfirmed.json"},
              {"log, leaders lose power, acks=all", "log/acks-all.json"},
              {"  acks=1", "log/acks-leader.json"},
              {"log, consumers crash", "log/consumers-crash.json"},
              {"  and commit before the work", "log/commit-before-work.json"},
              {"log to log", "log/not-exactly-once.json"},
              {"  in transactions", "log/exactly-once.json"}},
     .columns = {{"messages", "messages.sent", NULL},
                 {"lost", "messages.lost", NULL},
                 {"twice", "messages.doubled", NULL},
                 {"delivery, p50", "messages.delivery.p50", NULL},
                 {"p99", "messages.delivery.p99", NULL}}},
    {.number = 13,
     .question = "A hot cache entry expires: what reaches the database?",
     .answer = "Without protection, the database gets 387 queries in 30 s, up to 198 of them at the same time. With a "
               "lock, it gets 3. If the "
               "value is refreshed before it expires, nobody even waits.",
     .rows = {{"no protection", "cache/hot-key.json"},
              {"a lock per key", "cache/hot-key-lock.json"},
              {"renewed early, at random", "cache/hot-key-early.json"},
              {"renewed in the background", "cache/hot-key-refresh.json"},
              {"old value during the renewal", "cache/hot-key-revalidate.json"}},
     .columns = {{"queries", "cache.loads.count", NULL},
                 {"at the same time", "cache.stampede.max", NULL},
                 {"p99 of reads", "read.latency.p99", NULL}}},
    {.number = 14,
     .question = "Can two clients hold the same lock?",
     .answer = "Now and then, yes. Locks expire, because a crashed holder would otherwise keep them forever. But a "
               "holder that is paused or partitioned does not notice, and keeps working. No expiry time is long "
               "enough. Fencing tokens help: the store rejects writes from a holder that has been replaced.",
     .rows = {{"a lease, and a paused holder", "lock/pause.json"},
              {"  with a fencing token", "lock/pause-fenced.json"},
              {"a lease, and a partition", "lock/partition.json"},
              {"Redlock, and clocks that jump", "lock/redlock-clock.json"}},
     .columns = {{"updates lost", "write.lost", NULL},
                 {"successful", "increment.availability", NULL},
                 {"update, p50", "increment.latency.p50", NULL},
                 {"messages", "messages_per_op", NULL}}},
    {.number = 15,
     .question = "A client retries an order: is it done twice?",
     .answer =
         "Yes, unless every system on the way recognises the retry. A unique constraint keeps out the second "
         "order, but the charge can still get lost. An idempotency key in the shop records which server is "
         "working on an order. If the payment provider does not reply, only the provider knows whether it "
         "charged the card. If the provider supports the key too, retrying is safe. If not, you have to choose between "
         "charging twice and leaving orders stuck.",
     .rows = {{"no protection", "payments/nothing.json"},
              {"a unique constraint", "payments/constraint.json"},
              {"keys, and unclear orders are left", "payments/keys-left.json"},
              {"keys, and the shop retries", "payments/keys-repeated.json"},
              {"  the provider knows the keys", "payments/keys-known.json"},
              {"  but only for five seconds", "payments/keys-expire.json"}},
     .columns = {{"paid twice", "orders.doubled", NULL},
                 {"never paid", "orders.lost", NULL},
                 {"stuck, of 1 M", "orders.stuck", NULL},
                 {"order, p50", "order.latency.p50", NULL},
                 {"p99", "order.latency.p99", NULL},
                 {"messages", "messages_per_op", NULL}}},
    {.number = 16,
     .question = "How do you get to five minutes of downtime a year?",
     .answer =
         "Not with more machines in one place. One server is down for fourteen hours a year. A second zone removes "
         "that downtime, but does not help when the whole region fails: an hour a year on average. So you need two "
         "regions, and then the downtime depends on failover: how soon the name service notices, and how long clients "
         "keep the "
         "old address. Deploy to one region first, and share nothing between the two: a shared dependency takes "
         "both down.",
     .note = "This is a single simulated year, so luck plays a part. For the mean of many years, with its confidence "
             "interval: "
             "spacelike rare SCENARIO",
     .rows = {{"one server", "availability/region-one-server.json"},
              {"a standby zone", "availability/region-standby.json"},
              {"two active zones", "availability/region-two-zones.json"},
              {"a standby region", "availability/regions-standby.json"},
              {"two active regions", "availability/regions-both.json"}},
     .columns = {{"served", "request.availability", NULL},
                 {"outages", "outage.count", NULL},
                 {"in total", "outage.total", NULL},
                 {"longest", "outage.longest", NULL},
                 {"cost per hour", "cost.per_hour", NULL}}},
    {.number = 17,
     .question = "You write to the database and send a message: what if the server crashes in between?",
     .answer = "Either the write or the message is lost for good, whichever you do first. Write the message to the "
               "database instead, "
               "in the same transaction, and let a relay send it: nothing is lost, and the client waits for one write "
               "instead of two. The relay may send a message twice, so the receiver needs an inbox that recognises "
               "duplicates. Polling costs latency; change data capture costs messages.",
     .rows = {{"write, then send", "outbox/write-first.json"},
              {"send, then write", "outbox/event-first.json"},
              {"outbox, polled", "outbox/polled.json"},
              {"outbox, captured", "outbox/captured.json"},
              {"  without an inbox", "outbox/no-inbox.json"}},
     .columns = {{"lost", "orders.lost", NULL},
                 {"doubled", "orders.doubled", NULL},
                 {"stuck, of 1 M", "orders.stuck", NULL},
                 {"order, p50", "order.latency.p50", NULL},
                 {"time to shipping", "outbox.delivery.time.p50", NULL},
                 {"messages", "messages_per_op", NULL}}},
    {.number = 18,
     .question = "How do you limit rates across all servers?",
     .answer = "A fixed window is simple, but admits twice the limit where two windows meet. A sliding counter nearly "
               "corrects that, and stores only two numbers. If all servers ask one store, decide what happens when the "
               "store is down: "
               "admit everybody, or nobody.",
     .rows = {{"a window, at its edge", "ratelimit/window-edge.json"},
              {"a sliding counter", "ratelimit/sliding-counter.json"},
              {"the store is down", "ratelimit/store-away.json"}},
     .columns = {{"largest burst", "limit.burst", NULL},
                 {"wrongly admitted", "limit.over.share", NULL},
                 {"wrongly rejected", "limit.refused.share", NULL},
                 {"p99", "request.latency.p99", NULL}}},
    {.number = 19,
     .question = "How do you generate unique ids at scale?",
     .answer =
         "A Snowflake id takes 8 bytes, needs no coordination and sorts by time, as long as no two workers share a "
         "number and no clock goes back. Both happen. So lease the worker numbers, and store the last timestamp where "
         "a restart finds it. Random ids avoid all that, but take 16 bytes that land anywhere in an index.",
     .rows = {{"snowflake, a clock goes back", "ids/restart.json"},
              {"  the last timestamp is saved", "ids/restart-noted.json"},
              {"snowflake, a worker pauses", "ids/paused-worker.json"},
              {"random ids", "ids/index.json"}},
     .columns = {{"issued twice", "ids.doubled", NULL},
                 {"out of order by", "ids.late.max", NULL},
                 {"far from the last", "ids.far.share", NULL},
                 {"bytes", "ids.bytes", NULL},
                 {"p99", "id.latency.p99", NULL}}},
    {.number = 20,
     .question = "A news feed: who pays for the fan-out?",
     .answer = "With fan-out on write, authors pay, and celebrities cause nearly all of the work. With fan-out on "
               "read, readers pay, every time. Push the posts that few will read, and let readers fetch the rest: that "
               "takes less than half the work of pushing everything.",
     .rows = {{"push", "feed/push.json"}, {"pull", "feed/pull.json"}, {"hybrid", "feed/hybrid.json"}},
     .columns = {{"writes per post", "feed.writes.mean", NULL},
                 {"reads per page", "feed.reads.mean", NULL},
                 {"work", "feed.work.sum", NULL},
                 {"page, p99", "load.latency.p99", NULL}}},
    {.number = 21,
     .question = "Load balancing at layer 4 or layer 7?",
     .answer = "Layer 4 forwards whole connections, so a new server gets nothing from those that are already open. "
               "Layer 7 picks a server for each request and uses the new one immediately, unless cookies pin clients "
               "to the others. But it has to decrypt a request to read it, and that takes time.",
     .rows = {{"L4: connections stay open", "balancer/l4-new-server.json"},
              {"L4: closed after 10 s", "balancer/l4-connection-age.json"},
              {"L7: request by request", "balancer/l7-new-server.json"},
              {"L7: with cookies", "balancer/l7-cookies.json"},
              {"L7: where TLS ends", "balancer/l7-tls.json"}},
     .columns = {{"new server gets", "balancer.server.share.min", "five"},
                 {"mean", "request.latency.mean", "five"},
                 {"p99", "request.latency.p99", "five"},
                 {"balancer busy", "front/queue.utilisation", NULL}}},
    {.number = 22,
     .question = "JSON or binary?",
     .answer = "Over a slow network, a page in Protocol Buffers or Avro is a third smaller than in JSON, and arrives "
               "slightly sooner. Compression does more: JSON with zstd is smaller than any uncompressed binary format, "
               "and then the format hardly matters on the wire. It still matters to the processor, which takes ten "
               "times as long for JSON (spacelike explain formats), and to readers with another version of the schema "
               "(spacelike explain schemas).",
     .rows = {{"JSON, over 3G", "rpc/3g-rest.json"},
              {"Protocol Buffers", "rpc/format-protobuf.json"},
              {"Avro", "rpc/format-avro.json"},
              {"JSON, zstd", "rpc/format-json-zstd.json"},
              {"Protocol Buffers, zstd", "rpc/format-protobuf-zstd.json"}},
     .columns = {{"bytes", "rpc.page.down.bytes.mean", NULL},
                 {"p50", "home.latency.p50", NULL},
                 {"p99", "home.latency.p99", NULL}}},
    {.number = 23,
     .question = "One server has a bad cable: would you have noticed?",
     .answer =
         "The server loses a fifth of what it sends to the database. Traces of slow requests show that within a third "
         "of "
         "a second and name both ends of the cable; a sample of 1% of all traces takes a quarter of a minute. "
         "The log names the server within a second, but not the cause. Metrics name the server at the next scrape if "
         "each of the ten servers has its own p99. The p99 of all requests takes one scrape more, and the mean "
         "of the servers' p99s never crosses its threshold. All machines are up and idle.",
     .rows = {{"a bad cable", "observability/one-bad-link.json"}},
     .slow = "100ms"},
    {.number = 24,
     .question = "The cache restarts, and is empty: does the database survive?",
     .answer =
         "If one of several nodes restarts, yes: its popular keys are back within moments. If all restart at once, "
         "perhaps never. The database gets more queries than it can serve and replies too late, so the cache never "
         "stores the values, and the next readers ask again. The way out is to stop working for readers that have "
         "given up: let the cache cancel its queries.",
     .rows = {{"one of three nodes", "cache/cold.json"},
              {"all of them", "cache/cold-all.json"},
              {"  and queries are cancelled", "cache/cold-all-cancel.json"}},
     .columns = {{"reads served", "read.availability", NULL},
                 {"in the end", "read.availability", COURSE_LAST},
                 {"read, p50", "read.latency.p50", COURSE_LAST},
                 {"queries", "cache.loads.count", NULL}}},
    {.number = 0}};
