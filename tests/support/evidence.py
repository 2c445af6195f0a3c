"""Formats the summary of a run (spacelike run --json) as text, one detail per line, for comparison with a stored
one."""


def _words(value):
    """A value of the summary, without its empty or unknown parts."""
    if isinstance(value, dict):
        parts = [f"{name} {_words(part)}" for name, part in value.items() if _words(part)]
        return f"({', '.join(parts)})" if parts else ""
    if isinstance(value, list):
        return " ".join(_words(part) for part in value)
    return "" if value is None else str(value)


def verdicts(summary):
    """The trace hash, and each violated check with its time and text. Checks that hold share a line, with the amount of
    data they checked."""
    lines = [f"trace {summary['trace_hash']}, {summary['events']} events, {summary['simulated_s']} s: {summary['verdict']}"]
    held = []
    for check in summary["checks"]:
        if check["verdict"] == "holds" and check["detail"] == "":
            held.append(f"{check['name']} {check['looked_at']}")
        else:
            at = "" if check["at_s"] is None else f" at {check['at_s']} s"
            lines.append(f"{check['verdict']} {check['name']}{at}, looked at {check['looked_at']}: {check['detail']}")
    lines += [f"holds: {', '.join(held)}"] if held else []
    return "\n".join(lines) + "\n"


def metrics(summary):
    """Faults, metrics in each of their windows, PACELC, and all other measurements."""
    lines = [f"fault {_words(fault)}" for fault in summary["faults"]]
    lines += [f"use {_words(use)}" for use in summary["uses"]]
    lines += [f"{name} {_words(values)}" for name, values in summary["metrics"].items() if _words(values)]
    lines += [f"without a value: {' '.join(name for name, values in summary['metrics'].items() if not _words(values))}"]
    lines += [f"where {_words(wait)}" for wait in summary.get("where", [])]
    lines += [f"pacelc {name} {_words(value)}" for name, value in summary["pacelc"].items() if _words(value)]
    return "\n".join(lines) + "\n"


def state(told):
    """The state of a run at a given time (run --at): its nodes, and the upcoming events."""
    lines = [f"at {told['at_s']} s: trace {told['trace_hash']}, {told['operations']} operations, {told['under_way']} under way"]
    lines += [_words(node) for node in told["nodes"]]
    lines += [f"{event['at_s']} {event['what']}" for event in told["on_the_network"] + told["waiting"]]
    return "\n".join(lines) + "\n"
