package node

import (
	"os"
	"runtime/debug"

	"serasi/node/folder"
)

// KeepWithinMemory has the garbage collector work harder before the process reaches the memory limit
// of its container, service or machine. It holds for the whole process, so the program calls it and
// no node does. GOMEMLIMIT takes precedence.
func KeepWithinMemory() {
	if _, total := folder.MemoryUnder("/"); total > 0 && os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(int64(total / 10 * 9))
	}
}
