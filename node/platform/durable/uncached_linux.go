package durable

import (
	"os"

	"golang.org/x/sys/unix"
)

// OpenUncached opens a file for a check. It first drops the file from the page cache, so that reads reach the device.
func OpenUncached(path string) (*os.File, error) {
	f, err := os.Open(path)
	if err == nil {
		_ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED) // it is only advice
	}
	return f, err
}
