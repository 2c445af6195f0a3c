"""POST /NUMBER accepts a payment, and queues a task for it. GET / says what has been paid."""

import json
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from tasks import pay, store

OPEN = "if redis.call('sismember', KEYS[2], ARGV[1]) == 0 then redis.call('sadd', KEYS[1], ARGV[1]) end"


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        payment = int(self.path[1:])
        store.eval(OPEN, 2, "open", "closed", payment)
        pay.delay(payment)
        self.answer({"accepted": payment})

    def do_GET(self) -> None:
        self.answer({"open": store.scard("open"), "paid": [int(entry) for entry in store.lrange("paid", 0, -1)]})

    def answer(self, body: object) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


# The mistake: each task is sent only once, but Celery forgets it as soon as a worker begins it.
ThreadingHTTPServer(("", 3000), Handler).serve_forever()
