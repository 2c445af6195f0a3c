"""Passes reads and writes to the member of etcd on this node. It never retries, so the route, the timeouts and the retries
are the workload's, as with the model. programs.json sets its variables."""

import os
import threading
import time
from typing import Any

import etcd3
import grpc
from adapter import MISSING, Reply, always, serve

store = etcd3.client("ipv4:" + os.environ["ADDRESS"], 2379, grpc_options=[
    ("grpc.initial_reconnect_backoff_ms", 100), ("grpc.max_reconnect_backoff_ms", 100)])
rpc = etcd3.etcdrpc
deadline = int(os.environ["DEADLINE_MS"]) / 1000
start = 1000 + int(os.environ["START_MS"]) / 1000  # the monotonic clock shows 1,000 s when the run begins
first_leader = os.environ["FIRST_LEADER"]


def call(method: Any, request: Any, seconds: float = deadline) -> Any:
    """As in etcd's own client, a request waits for the connection."""
    return method(request, seconds, wait_for_ready=True)


def read(key: int) -> Reply:
    found = call(store.kvstub.Range, rpc.RangeRequest(key=b"%d" % key, serializable=os.environ["READS"] == "stale")).kvs
    return {"value": int(found[0].value.strip())} if found else MISSING


def write(key: int, value: int) -> Reply:
    call(store.kvstub.Put, rpc.PutRequest(key=b"%d" % key, value=(b"%d" % value).ljust(int(os.environ["VALUE_BYTES"]))))
    return {}


def place_leader() -> None:
    """Until the load begins, a leader hands over to the node that leads first in the model."""
    leads = False
    while time.monotonic() < start:
        time.sleep(0.2)
        try:
            status = call(store.maintenancestub.Status, rpc.StatusRequest(), 1)
            leads = status.leader == status.header.member_id
            if leads and os.environ["HOST"] != first_leader:
                members = call(store.clusterstub.MemberList, rpc.MemberListRequest(), 1).members
                wanted, = (it.ID for it in members if f"//{first_leader}:" in it.peerURLs[0])
                if all(it.clientURLs for it in members):  # a move would drop a member's announcement, and delay it by 7 s
                    call(store.maintenancestub.MoveLeader, rpc.MoveLeaderRequest(targetID=wanted), 1)
        except grpc.RpcError:  # the member is still starting, or the other one has not taken over yet
            continue
    if os.environ["HOST"] == first_leader:
        always("the first leader is the model's", leads)


if time.monotonic() < start:
    threading.Thread(target=place_leader, daemon=True).start()
serve(read, write)
