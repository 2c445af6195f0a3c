"""Runs designs as SQL, one after the other, when the first operation arrives. The argument is postgres or mysql.

The rows of `a` and `b` exist from the start, and count as empty until a step changes them. Those of `seats` do not exist,
but each lies between two others, so that it has a gap of its own. The requests are those of the model's run. Each design's
counts go to standard error.

On MariaDB, a design that inserts gets missing rows in `a` and `b` too, because an insert locks otherwise than an update."""

import json
import sys
import threading
import time
from collections import Counter
from pathlib import Path
from typing import Any, Dict, List

from adapter import Reply, hosts, serve

Json = Dict[str, Any]
CONNECTIONS = 80
EVEN_KEYS = range(0, 202, 2)
ABORTS = ("40001", "40P01", 1213)  # a serialization failure or a deadlock


class Rejected(Exception):
    """The step `return`."""


def connect() -> Any:
    if sys.argv[1] == "postgres":
        import psycopg2  # type: ignore
        return psycopg2.connect(host=hosts("db")[0], user="test", dbname="postgres", sslmode="disable", gssencmode="disable",
                                options="-c enable_seqscan=off -c enable_bitmapscan=off")
    import pymysql  # type: ignore
    return pymysql.connect(host=hosts("db")[0], user="root", database="test")


def seconds(text: str) -> float:
    return float(text[:-2]) / 1000 if text.endswith("ms") else float(text[:-1])


def run_on_seats(cursor: Any, step: Json, key: int, seen: Json) -> None:
    if "read" in step:
        cursor.execute(f"select version from seats where id = {2 * key + 1} for update")
        run_steps(cursor, step["if_found"] if cursor.fetchall() else [], key, seen)
        return
    conflict = "conflict (id) do update set" if sys.argv[1] == "postgres" else "duplicate key update"
    cursor.execute(f"insert into seats values ({2 * key + 1}, 1) on {conflict} version = seats.version + 1")


def run_steps(cursor: Any, steps: List[Json], key: int, seen: Json) -> None:
    for step in steps:
        kind, argument = next(iter(step.items()))
        table = argument.removeprefix("db.")
        if kind == "wait":
            time.sleep(seconds(argument))
        elif kind == "return":
            raise Rejected
        elif table == "seats":
            run_on_seats(cursor, step, key, seen)
        elif kind == "read":
            cursor.execute(f"select version from {table} where id = {key}")
            seen[table] = (cursor.fetchone() or [0])[0]
            run_steps(cursor, step.get("if_found" if seen[table] else "if_missing", []), key, seen)
        elif kind == "insert" and sys.argv[1] == "mysql":
            cursor.execute(f"insert ignore into {table} values ({key}, 1)")
            run_steps(cursor, step["if_exists"] if cursor.rowcount == 0 else [], key, seen)
        else:
            condition = " and version = 0" if kind == "insert" else ""
            cursor.execute(f"update {table} set version = version + 1 where id = {key}{condition}")
            if cursor.rowcount == 0:
                run_steps(cursor, step["if_exists"], key, seen)
            elif kind == "write" and table in seen:
                cursor.execute(f"select version from {table} where id = {key}")
                seen["is_lost"] = cursor.fetchone()[0] > seen[table] + 1


def request(link: Any, steps: List[Json], key: int) -> List[str]:
    """Returns the transaction's outcome."""
    seen: Json = {}
    try:
        run_steps(link.cursor(), steps, key, seen)
        link.commit()
        return ["committed", "lost"] if seen.get("is_lost") else ["committed"]
    except Rejected:
        link.rollback()
        return ["rejected"]
    except Exception as error:
        if (getattr(error, "pgcode", None) or error.args[0]) not in ABORTS:
            raise
        link.rollback()
        return ["aborted"]


def has_missing_rows(design: Json) -> bool:
    return sys.argv[1] == "mysql" and '"insert"' in json.dumps(design["systems"])


def prepare(links: List[Any], level: str, design: Json) -> None:
    is_postgres = sys.argv[1] == "postgres"
    rows = EVEN_KEYS if has_missing_rows(design) else range(100)
    for link in links:
        link.cursor().execute(f"set session {'characteristics as ' * is_postgres}transaction isolation level {level}")
        link.commit()
    for table, keys in [("a", rows), ("b", rows), ("seats", EVEN_KEYS)]:
        cursor = links[0].cursor()
        cursor.execute(f"drop table if exists {table}")
        cursor.execute(f"create table {table} (id int primary key, version int){' with (fillfactor = 10)' * is_postgres}")
        cursor.execute(f"insert into {table} values " + ", ".join(f"({key}, 0)" for key in keys))
    links[0].commit()


def run_design(links: List[Any], design: Json) -> Dict[str, int]:
    outcomes = []
    blocks = {name: steps[0]["do"] for name, steps in design["systems"]["api"]["endpoints"].items()}
    first, start = next(iter(blocks.values())), time.monotonic()

    def once(steps: List[Json], key: int) -> None:
        link = links.pop()
        outcomes.extend(["requests", *request(link, steps, key)])
        links.append(link)

    def again(length: float) -> None:
        while time.monotonic() < start + length:
            once(first, 0)

    threads, load = [], design.get("workload")
    if load is not None and "arrivals" not in load:
        for _ in range(load["clients"]):
            threads.append(threading.Thread(target=again, args=(seconds(load["until"]) - seconds(load["from"]),)))
            threads[-1].start()
    else:
        for at, endpoint, key in design["requests"]:
            time.sleep(max(start + at - time.monotonic(), 0))
            row = 2 * key + 1 if has_missing_rows(design) else key
            threads.append(threading.Thread(target=once, args=(blocks.get(endpoint, first), row)))
            threads[-1].start()
    for thread in threads:
        thread.join()
    cursor = links[0].cursor()
    cursor.execute("select count(*) from a join b using (id) where a.version > 0 and b.version > 0")
    both = cursor.fetchone()[0]
    cursor.execute("select coalesce(sum(version - 1), 0) from seats where version > 0")
    twice = int(cursor.fetchone()[0])
    links[0].commit()
    return {**Counter(outcomes), "both": both, "twice": twice}


def write(key: int, value: int) -> Reply:
    plan = json.loads(Path(__file__).with_name("plan.json").read_text())
    links = [connect() for _ in range(CONNECTIONS)]
    for name, design in plan["designs"].items():
        for level in plan["levels"]:
            prepare(links, level.replace("_", " "), design)
            print("counted", json.dumps([name, level, run_design(links, design)]), file=sys.stderr)
    return {}


serve(write)
