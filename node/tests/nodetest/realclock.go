package nodetest

import (
	"syscall"
	"time"
)

// realNow is the clock from which files get their times, also in virtual time.
func realNow() time.Time {
	var now syscall.Timeval
	_ = syscall.Gettimeofday(&now) // never fails
	return time.Unix(now.Unix())
}

// realPause lets the real clock go on for a moment. Virtual time stands still meanwhile.
func realPause() {
	pause := syscall.NsecToTimespec(int64(5 * time.Millisecond))
	_ = syscall.Nanosleep(&pause, nil) // a signal only shortens it
}
