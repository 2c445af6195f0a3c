"""Wrong answers that the relations find, and that are not fixed yet. This list may only shrink.

Each has a sample in tests/data/generator/known-faults, and fails its test once the sample passes. A row has the relation that
judges the sample, a pattern for the alarm, and a pattern for the text of the scenarios that can have this fault."""

KNOWN_FAULTS = {
    # Values that expire after `duration`, but before the nodes' data is read, count as lost writes.
    "expired-values-are-lost": ("healthy", r"(healthy|tolerates): writes-lost|survival: loses writes", r'"lifetime"'),
    # Messages that wait at a paused node count as a backlog that grows.
    "paused-node-is-a-backlog": ("tolerates", r"tolerates: backlog-grows", r'"pause"'),
    # Clients without a region are next to every node, but the saved scenario spreads them over the nodes' regions.
    "second-workload-is-nowhere": ("saved", r"saved: trace_hash", r'"workloads"'),
    # The gateways of "homes" get no defaults, but in the saved scenario they are an ordinary system, and get them.
    "saved-gateways-get-defaults": ("saved", r"saved: trace_hash", r'"homes": \{("survive"|\})'),
    # A run grows until its load meets each fault. The saved scenario grows again, for a fault that now ends within the run.
    "saved-run-grows": ("saved", r"saved: simulated_s", r'"for"'),
    # `survive` raises the load to 100 requests per second, which a small pool cannot send.
    "probes-overload-the-design": ("survival", r"survival: never recovers", r'"pool"'),
    # Writes that fail just as often without the loss make the RTO "never".
    "usual-failures-mean-never": ("survival", r"survival: never recovers", r'"decrees": "single"'),
    # So do failures of a few requests in a hundred, and whether they occur in time depends on chance.
    "rare-failures-mean-never": ("survival", r"(survival: never recovers|\w+: rto).* [0-4](\.\d+)?% of the .* even 120 s later", r'"survive"'),
}
