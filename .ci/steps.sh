# timed FILE NAME COMMAND... runs a command in a subshell. It then adds a line to FILE, which `make times` prints:
# the processor seconds of all that the command has run, the seconds of waiting, and NAME.
timed() (
  steps_file=$1 step_name=$2 step_began=$SECONDS
  trap note_step EXIT
  "${@:3}"
)

note_step() {
  local stat
  read -ra stat </proc/$BASHPID/stat
  echo "$(((stat[15] + stat[16]) / 100)) $((SECONDS - step_began)) $step_name" >>"$steps_file" # cutime and cstime
}
