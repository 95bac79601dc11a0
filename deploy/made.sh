#!/bin/sh
# Prints when the program of this commit counts as made: the latest time in its whole history, so
# that no commit is older than one before it, whatever the committers' clocks said.
TZ=UTC git log --date=format-local:%Y-%m-%dT%H:%M:%SZ --format=%cd 2>/dev/null | LC_ALL=C sort | tail -1
