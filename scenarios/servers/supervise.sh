#!/bin/sh
# Runs a node, and starts it again after its removal, as an operator does. Any other exit ends the server, which fails
# the run. Exit code 1 has other causes too, so the node's log must say that it was removed.
while :; do
  log=$({
    # shellcheck disable=SC2086  # FOUNDER has several words, or none
    "$@" $FOUNDER 2>&1
    echo "exit code $?"
  } | tee /dev/stderr)
  case $log in
    *"was removed from the group"*"exit code 1") sleep 1 ;;
    *) exit "${log##* }" ;;
  esac
done
