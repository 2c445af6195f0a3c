"""Makes the payments: each entry of the list "paid" stands for money that was sent."""

import time

from celery import Celery
from redis import Redis

app = Celery(broker="redis://redis")
app.conf.broker_transport_options = {"socket_timeout": 5, "socket_connect_timeout": 5}
store = Redis("redis", socket_timeout=5)
# One atomic step closes the payment and makes it, so a task may run twice.
PAY = "if redis.call('smove', KEYS[1], KEYS[2], ARGV[1]) == 1 then redis.call('rpush', KEYS[3], ARGV[1]) end"


@app.task  # type: ignore
def pay(payment: int) -> None:
    print(f"begins payment {payment}")
    time.sleep(0.15)  # asks the bank
    store.eval(PAY, 3, "open", "closed", "paid", payment)
    print(f"paid payment {payment}")
