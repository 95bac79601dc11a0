package documents

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/domain"
)

func scansOf(count int, size int64) []domain.Document {
	return slices.Repeat([]domain.Document{{Size: size}}, count)
}

func TestBundlesGrowOnAQuickConnectionAndEndAfterAFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var w window
		var counts []int
		fetch := func(takes time.Duration, how outcome) {
			turn, err := w.acquire(t.Context(), scansOf(50, 100_000), 0)
			if err != nil {
				t.Fatal(err)
			}
			<-time.After(takes)
			w.release(turn, how)
			counts = append(counts, len(turn.docs))
		}
		for range 7 {
			fetch(time.Second, arrived)
		}
		fetch(time.Second, interrupted)
		fetch(time.Minute, arrived)
		fetch(time.Minute, arrived)
		if want := []int{1, 1, 2, 4, 8, 10, 10, 10, 1, 1}; !slices.Equal(counts, want) {
			t.Errorf("the downloads had %v documents, want %v", counts, want)
		}
	})
}

func TestOnlyAsManyDocumentsTravelAtOnceAsTheWindowHolds(t *testing.T) {
	for size, want := range map[int64]int{0: 1, 250_000: 2, largestWindow: downloadsAtOnce} {
		synctest.Test(t, func(t *testing.T) {
			w := window{size: size}
			granted := make(chan struct{}, 50)
			for range cap(granted) {
				go func() {
					if _, err := w.acquire(t.Context(), scansOf(1, 100_000), 0); err == nil {
						granted <- struct{}{}
					}
				}()
			}
			synctest.Wait()
			if len(granted) != want {
				t.Errorf("in a window of %d bytes, %d travel at once, want %d", size, len(granted), want)
			}
		})
	}
}

// Other releases must ask for these names, and derive the keys from these addresses.
func TestTheNamesAndAddressesOfDownloadsStay(t *testing.T) {
	h, a, b := strings.Repeat("0", 32), strings.Repeat("a", 32), strings.Repeat("b", 32)
	one, two := download{domain.DocumentID(a)}, download{domain.DocumentID(a), domain.DocumentID(b)}
	got := []string{one.name(domain.HandoffID(h)), one.address(), two.name(domain.HandoffID(h)), two.address()}
	if want := []string{h + "05" + a, "document " + a, h + "08" + a + b, "documents " + a + b}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
