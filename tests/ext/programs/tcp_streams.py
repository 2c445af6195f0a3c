"""Streams over links with delay, loss or little bandwidth, for server_tcp. As a script, it measures them on the real kernel:

usage: unshare --net python3 tcp_streams.py [NAME...]

That needs root and iproute2. Packets cross a TUN device, which this script serves. It prints the figures of three runs."""

import collections
import fcntl
import os
import random
import select
import socket
import struct
import subprocess
import sys
import time

# `count` messages of `size` bytes, one every `gap` seconds. `delay` is for one way, in seconds; `speed` is in bit/s.
Stream = collections.namedtuple("Stream", "count size gap delay loss speed", defaults=[0, 0])
STREAMS = {
    "narrow": Stream(1, 2_000_000, 0, 0.0005, speed=2e6),
    "far": Stream(1, 20_000_000, 0, 0.05),
    "far-limited": Stream(1, 20_000_000, 0, 0.05, speed=5e7),
    "first": Stream(1, 100_000, 0, 0.05),
    "idle": Stream(3, 100_000, 3, 0.05),
    "steady": Stream(140, 131_072, 1 / 28, 0.044),
    "lossy": Stream(2000, 100, 0.005, 0.0005, loss=0.05),
    "lossy-far": Stream(500, 100, 0.02, 0.04, loss=0.05),
    "lossy-bulk": Stream(1, 4_000_000, 0, 0.01, loss=0.01),
}

# Node 2 sends. Node 1 prints the median, the 90th and the 99th percentile of the messages' delays.
SOURCE = """
import os, socket, time
if os.environ["NODE"] == "1":
    stream = socket.create_server(("", PORT)).accept()[0].makefile("rb")
    delays = sorted(-float(stream.read(SIZE)[:24]) + time.time() for _ in range(COUNT))
    print("delays", *("%.4f" % delays[COUNT * share // 100] for share in (50, 90, 99)), flush=True)
else:
    time.sleep(0.5)
    link = socket.create_connection((PEER, PORT))
    link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    for _ in range(COUNT):
        link.sendall((b"%f" % time.time()).ljust(SIZE))
        time.sleep(GAP)
    time.sleep(100)
"""


def source(stream, peer, port):
    return f"COUNT, SIZE, GAP, PEER, PORT = {(stream.count, stream.size, stream.gap, peer, port)}{SOURCE}"


def reflect(device, stream, port, output):
    """What goes to 10.9.0.2 comes back from there, until the receiver has printed its line."""
    queues, free_at, ends_at = (collections.deque(), collections.deque()), [0, 0], time.monotonic() + 60
    while time.monotonic() < ends_at:
        due = min([ends_at, *(queue[0][0] for queue in queues if queue)])
        ready = select.select([device, output], [], [], max(0, due - time.monotonic()))[0]
        if output in ready:
            return output.readline().strip()
        if ready and (packet := os.read(device, 2000))[0] >> 4 == 4 and random.random() >= stream.loss:
            way = packet[22:24] == struct.pack(">H", port)
            free_at[way] = max(free_at[way], time.monotonic()) + (8 * len(packet) / stream.speed if stream.speed else 0)
            queues[way].append((free_at[way] + stream.delay, packet[:12] + packet[16:20] + packet[12:16] + packet[20:]))
        for queue in queues:
            if queue and queue[0][0] <= time.monotonic():
                os.write(device, queue.popleft()[1])
    return "no result"


def main():
    if len(socket.if_nameindex()) > 1:  # this is no empty namespace
        sys.exit(__doc__)
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, 0x400454CA, struct.pack("16sH", b"tun0", 0x1001))  # TUNSETIFF, without a header
    subprocess.run("ip addr add 10.9.0.1/32 dev tun0 && ip link set tun0 up txqueuelen 10000 && tc qdisc replace dev tun0 root pfifo && "
                   "ip route add 10.9.0.2 dev tun0 congctl cubic && echo 1 >/proc/sys/net/ipv4/tcp_no_metrics_save", shell=True, check=True)
    for port, name in enumerate(sorted(3 * (sys.argv[1:] or list(STREAMS))), 9000):
        nodes = [subprocess.Popen([sys.executable, "-c", source(STREAMS[name], "10.9.0.2", port)], env={"NODE": node},
                                  stdout=subprocess.PIPE, text=True) for node in "12"]
        print(name, reflect(device, STREAMS[name], port, nodes[0].stdout), flush=True)
        for node in nodes:
            node.kill()
            node.wait()


if __name__ == "__main__":
    main()
