"""Wrong answers that the relations find, and that are not fixed yet. This list may only shrink.

Each has a sample in tests/data/generator/known-faults, and fails its test once the sample passes. A row has the relation that
judges the sample, a pattern for the alarm, and a pattern for the text of the scenarios that can have this fault."""

KNOWN_FAULTS = {
    # The gateways of "homes" get no defaults, but in the saved scenario they are an ordinary system, and get them.
    "saved-gateways-get-defaults": ("saved", r"saved: trace_hash", r'"homes": \{("survive"|\})'),
    # `survive` raises the load to 100 requests per second, which a small pool cannot send.
    "probes-overload-the-design": ("survival", r"survival: never recovers", r'"pool"'),
    # Writes that fail just as often without the loss make the RTO "never".
    "usual-failures-mean-never": ("survival", r"survival: never recovers", r'"decrees": "single"'),
    # So do failures of a few requests in a hundred, and whether they occur in time depends on chance.
    "rare-failures-mean-never": ("survival", r"(survival: never recovers|\w+: rto).* [0-4](\.\d+)?% of the .* even 120 s later", r'"survive"'),
}
