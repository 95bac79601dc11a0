package demo

import (
	"os/exec"
	"runtime"
	"time"

	"golang.org/x/sys/unix"
)

// startWithSlack starts a program whose timers may be that much late, so that it wakes less often.
func startWithSlack(cmd *exec.Cmd, slack time.Duration) error {
	if slack > 0 { // a child has that of the thread that starts it
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		if unix.Prctl(unix.PR_SET_TIMERSLACK, uintptr(slack), 0, 0, 0) == nil {
			defer func() { _ = unix.Prctl(unix.PR_SET_TIMERSLACK, 0, 0, 0, 0) }() // 0 is the usual one
		}
	}
	return cmd.Start()
}
