"""Each accepted payment is made once. The API has accepted all that load.py asked for."""

import json
import sys
import time
from http.client import HTTPException
from urllib.request import urlopen

paid: list[int] = []
for _ in range(120):  # until no payment is open
    time.sleep(1)
    try:
        state = json.load(urlopen("http://api:3000/", timeout=2))
    except (OSError, HTTPException, ValueError):
        continue
    paid = state["paid"]
    if state["open"] == 0:
        break

wrong = [payment for payment in range(101, 161) if paid.count(payment) != 1]
for payment in wrong:
    print(f"payment {payment} was made {paid.count(payment)} times")
sys.exit(1 if wrong else 0)
