package bench_test

import (
	"testing"
	"time"

	"serasi/node/server/bench"
)

// BenchmarkHotPaths runs `serasi bench ledger`, `cases` and `list` where go test can profile them.
func BenchmarkHotPaths(b *testing.B) {
	in := func(b *testing.B) bench.Bench {
		return bench.Bench{Dir: b.TempDir(), Each: 4 * time.Second, Out: func(f bench.Figure) {
			b.Logf("%s, %d at once: %.0f a second", f.Name, f.Workers, f.PerSec)
		}}
	}
	b.Run("ledger", func(b *testing.B) {
		if err := in(b).Ledger(b.Context(), []int{1, 16, 256}); err != nil {
			b.Fatal(err)
		}
	})
	b.Run("cases", func(b *testing.B) {
		if err := in(b).Cases(b.Context(), []int{1, 16}); err != nil {
			b.Fatal(err)
		}
	})
	b.Run("list", func(b *testing.B) {
		if err := in(b).List(b.Context(), 20_000, ""); err != nil {
			b.Fatal(err)
		}
	})
}
