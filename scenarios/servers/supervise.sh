#!/bin/sh
# Runs a node, and starts it again after exit code 1, as an operator does after its removal.
while :; do
  # shellcheck disable=SC2086  # FOUNDER has several words, or none
  "$@" $FOUNDER
  code=$?
  [ $code = 1 ] || exit $code
  sleep 1
done
