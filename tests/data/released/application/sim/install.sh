#!/bin/sh
# Installs what the programs need, on Debian or Ubuntu.
set -e
cd "$(dirname "$0")"
missing=
for package in python3 python3-venv; do
    dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q 'ok installed' && continue
    case $package in nodejs | npm) command -v npm >/dev/null && continue ;; esac
    missing="$missing $package"
done
if [ -n "$missing" ]; then
    [ "$(id -u)" = 0 ] && sudo= || sudo=sudo
    $sudo sh -c "apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y$missing"
fi
python3 -m venv --system-site-packages venv && echo '*' >venv/.gitignore
