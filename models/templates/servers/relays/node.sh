#!/bin/sh
# usage: node.sh PYTHON RELAY SERVER_SCRIPT
# Starts a server, and beside it the relay that passes it the workload's operations. So each fault hits both.
exec 3<&0
"$1" "$2" <&3 &
exec sh "$3" </dev/null >&2 3<&-
