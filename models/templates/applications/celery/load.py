"""Asks for the payments 101 to 160, ten each second. It repeats each request until the API accepts it."""

import time
from http.client import HTTPException
from urllib.request import urlopen

payment = 101
while payment <= 160:
    time.sleep(0.1)
    try:
        urlopen(f"http://api:3000/{payment}", data=b"", timeout=2).close()
        payment += 1
    except (OSError, HTTPException) as error:
        print(f"payment {payment}: {error}")
