package disk

import (
	"errors"
	"fmt"
	"runtime/debug"
	"syscall"
)

// The faults of a disk. Package replication exports and explains them.
var (
	ErrDamaged = errors.New("replication: the ledger's file is damaged")
	ErrStalled = errors.New("replication: storage stalled")
	ErrDisk    = errors.New("replication: storage failed")
)

// TrapFaults turns a read beyond the end of a mapped file into a panic, and returns the earlier setting.
func TrapFaults() bool { return debug.SetPanicOnFault(true) }

// RecoverDamage turns a panic into an error, because bbolt and the ledger report damage that way. Defer it.
func RecoverDamage(err *error, trapped bool) {
	debug.SetPanicOnFault(trapped)
	if p := recover(); p != nil {
		*err = fmt.Errorf("%w: %v", ErrDamaged, p)
	}
}

// IsDamage tells a file that is wrong, missing or unreadable from a machine that is out of space, rights or memory.
func IsDamage(err error) bool {
	var errno syscall.Errno
	return !errors.As(err, &errno) || errno == syscall.ENOENT || errno == syscall.EIO
}

// Ignore returns err unless it is the harmless one.
func Ignore(err, harmless error) error {
	if errors.Is(err, harmless) {
		return nil
	}
	return err
}
