"""Registers in Redis through redis.asyncio. As in a web server, a request that takes more than 0.5 s is cancelled."""

import asyncio
import json
import sys
from typing import Any, Dict, Set

from redis.asyncio import Redis

Message = Dict[str, Any]


async def perform(redis: Any, body: Message) -> Message:
    if body["type"] == "write":
        await redis.set(body["key"], body["value"])
    elif body["type"] == "read":
        value = await redis.get(body["key"])
        if value is None:
            return {"type": "error", "code": 20}
        return {"value": int(value) if value.isdigit() else -1}  # no client writes -1
    return {}


async def answer(redis: Any, request: Message) -> None:
    body = request["body"]
    try:
        reply = await asyncio.wait_for(perform(redis, body), 0.5)
    except Exception as error:
        print(body, repr(error), file=sys.stderr)
        reply = {"type": "error", "code": 13}
    reply = {"type": body["type"] + "_ok", **reply, "in_reply_to": body["msg_id"]}
    print(json.dumps({"src": request["dest"], "dest": request["src"], "body": reply}), flush=True)


async def main() -> None:
    redis, lines = Redis(host="db-1"), asyncio.StreamReader()
    tasks: Set["asyncio.Task[None]"] = set()
    await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    async for line in lines:
        tasks.add(task := asyncio.create_task(answer(redis, json.loads(line))))
        task.add_done_callback(tasks.discard)


asyncio.run(main())
