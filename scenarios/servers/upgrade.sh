#!/bin/sh
# usage: upgrade.sh NUMBER OLD NEW ARGUMENT...
# Runs OLD at the first start of any node but the first, and NEW otherwise.
program=$2
if [ "$1" = 1 ] || [ -e data ]; then program=$3; fi
shift 3
exec "$program" "$@"
