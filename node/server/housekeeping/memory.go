package housekeeping

import (
	"context"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"serasi/node/platform/loop"
)

// freeMemoryWhenQuiet returns to the system what the start took and does not need again. Several checks pass
// over all cases after the indexes are loaded, so it waits until little is allocated, but at most five minutes.
func freeMemoryWhenQuiet(ctx context.Context) {
	const interval, longest, quietBytes = 3 * time.Second, 5 * time.Minute, 1 << 20
	for range longest / interval {
		before := allocatedBytes()
		if !loop.Pause(ctx, interval, nil) {
			return
		}
		if allocatedBytes()-before < quietBytes {
			break
		}
	}
	debug.FreeOSMemory()
}

func allocatedBytes() uint64 {
	sample := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}
