package national

import "slices"

// A neighbour is the month before or after, as far as it has left. It is empty if it has not.
type neighbour struct {
	first, last Figures // of its revisions that have any
	truth       counts  // behind the last, if this node has them
}

// neighbours bound a month: one ends where the next begins, and no cluster changes by more than came and left.
type neighbours struct{ earlier, later neighbour }

// letsTell reports whether a stock of n people may be told beside the neighbour's figure of the same night.
// If they differ, records were changed between the two, and that is a correction. A zero is not told again, or
// one that is hidden beside a zero would be a one.
func (m neighbour) letsTell(code string, n int) bool {
	return m.last == nil || n >= steady || n > 0 && m.last[code] == Count{N: n}
}

// rows returns the twin of the neighbour's clusters, or none if it counts none.
func (m neighbour) rows() twin {
	if m.truth != nil {
		return twinOf(m.truth)
	}
	t := twin{rows: counts{}}
	for _, code := range withPrefix(m.first, clusterPrefix) {
		if t.rows[code] = m.first[code].N; m.first[code].Hidden() {
			t.rows[code], t.small = few-1, append(t.small, code)
		}
	}
	return t
}

// isTight reports whether so few came that a small cluster of either month could not have had each of its values:
// eight people, of whom four leave, are four. It looks only at the twins, so it tells nothing of that value itself.
func isTight(from, to twin, came int) bool {
	if len(from.rows) == 0 || len(to.rows) == 0 {
		return false
	}
	for code, n := range to.rows {
		came -= max(0, n-from.rows[code])
	}
	return came < few-1
}

// A twin has the clusters of another balai: one in which every small row has four people, taken one by one from
// whichever row is the largest. It is the same whether a small row has one, two, three or four.
type twin struct {
	rows         counts
	small, large []string
}

func twinOf(truth counts) twin {
	t, owed := twin{rows: counts{}}, 0
	for _, code := range withPrefix(truth, clusterPrefix) {
		switch n := truth[code]; {
		case small(n):
			t.rows[code], t.small, owed = few-1, append(t.small, code), owed+few-1-n
		case n > 0:
			t.rows[code], t.large = n, append(t.large, code)
		default:
			t.rows[code] = 0
		}
	}
	for ; owed > 0 && len(t.large) > 0; owed-- {
		t.rows[slices.MaxFunc(t.large, t.bySize)]--
	}
	return t
}

func (t twin) bySize(a, b string) int { return t.rows[a] - t.rows[b] }
