# in_memory runs a command with its temporary folder in memory, if 4 GiB are free there: test nodes call fsync very often.
# The crash tests stay on the disk, in DISK_TMPDIR.
in_memory() {
  if findmnt -bno AVAIL,OPTIONS /dev/shm 2>/dev/null | awk 'END { exit !($1 > 4 * 2^30 && $2 ~ /^rw/ && $2 !~ /noexec/) }'; then
    DISK_TMPDIR=${DISK_TMPDIR-${TMPDIR:-/tmp}} TMPDIR=/dev/shm "$@"
  else
    "$@"
  fi
}
