package national

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"
)

// These tests play a reader who knows the rules. They go through all small balai, sort them by what
// leaves, and ask of each count of one to four which other values it has in balai that look the same.

// A toy is a balai in which the tables are tied as tightly as can be: everybody gets the first service,
// and everybody has a bed.
type toy struct {
	rows    [3]int // the people at the end, by cluster
	in, out int
	therapy int
}

func (b toy) counts() counts {
	closing := b.rows[0] + b.rows[1] + b.rows[2]
	opening := closing - b.in + b.out
	return counts{
		Opening: opening, In: b.in, Out: b.out, Closing: closing, "k1": opening + b.in, "k4": b.therapy, Beds: 90, Free: 90 - closing,
		"cluster.a": b.rows[0], "cluster.b": b.rows[1], "cluster.c": b.rows[2], Moved: b.out, "to.MGL": b.out,
	}
}

func (b toy) exists() bool {
	c := b.counts()
	return min(c[Opening], b.in, b.out, b.therapy, slices.Min(b.rows[:])) >= 0
}

// veil is for a month that has no neighbour.
var veil = neighbours{}.veil

// doubt is, by what left and by figure, the true values behind it.
type doubt map[string]map[string]map[int]bool

func (d doubt) note(seen, version string, c counts) {
	if d[seen] == nil {
		d[seen] = map[string]map[int]bool{}
	}
	for code, n := range c {
		if d[seen][version+code] == nil {
			d[seen][version+code] = map[int]bool{}
		}
		d[seen][version+code][n] = true
	}
}

// check wants that many values for each small count.
func (d doubt) check(t *testing.T, want func(seen, code string) int) {
	t.Helper()
	found := 0
	for seen, figures := range d {
		for code, values := range figures {
			all := slices.Sorted(maps.Keys(values))
			if !slices.ContainsFunc(all, small) {
				continue
			}
			if found++; len(all) < want(seen, code) {
				t.Fatalf("%s is one of %v, for whoever reads %s", code, all, seen)
			}
		}
	}
	if found < 20 {
		t.Errorf("only %d small counts were tried", found)
	}
}

func written(f Figures) string {
	var text []byte
	for _, code := range withPrefix(f, "") {
		text = strconv.AppendInt(append(append(text, code...), '='), int64(f[code].N), 10)
		if f[code].Least {
			text = append(text, '+')
		}
		text = append(text, ' ')
	}
	return string(text)
}

func TestNoHiddenClusterFollowsFromTheOthers(t *testing.T) {
	t.Parallel()
	d, whole := doubt{}, map[string]bool{}
	const total = 30 // a balai that looks the same has as many people, so none is cut off
	for a := range total {
		for b := range total - a {
			for c := range total - a - b {
				for _, flow := range []int{5, 2} {
					truth := toy{rows: [3]int{a, b, c}, in: flow, out: flow}.counts()
					f := veil(truth, nil, nil)
					seen := written(f)
					whole[seen] = f["cluster.a"].Hidden() && f["cluster.b"].Hidden() && f["cluster.c"].Hidden()
					d.note(seen, "", counts{"a": a, "b": b, "c": c})
				}
			}
		}
	}
	d.check(t, func(seen, _ string) int {
		if whole[seen] { // a balai of a dozen people, of which nothing is told but how many they are
			return 2
		}
		return 4
	})
}

// The month before and the month after tell Opening and Closing again, so the reader is given those too.
func TestNoHiddenFlowFollowsFromTheMarginsOrAnotherTable(t *testing.T) {
	t.Parallel()
	d := doubt{}
	for opening := range 16 {
		for closing := range 16 {
			for in := range 21 {
				b := toy{rows: [3]int{closing}, in: in, out: opening + in - closing}
				if !b.exists() {
					continue
				}
				truth := b.counts()
				seen := written(veil(truth, nil, nil)) + fmt.Sprint(max(opening, few-1)*min(opening, 1), max(closing, few-1)*min(closing, 1))
				delete(truth, Beds)
				d.note(seen, "", truth)
			}
		}
	}
	d.check(t, func(string, string) int { return 4 })
}

// The reader knows that there are only three other balai, and that whoever moved has left.
func TestNoHiddenRouteFollowsFromTheTotal(t *testing.T) {
	t.Parallel()
	d := doubt{}
	for out := range 18 {
		for a := range out + 1 {
			for b := range out + 1 - a {
				for c := range out + 1 - a - b {
					routes := counts{"to.AAA": a, "to.BBB": b, "to.CCC": c}
					truth := counts{Opening: 40, In: out, Out: out, Closing: 40, Moved: a + b + c}
					maps.Copy(truth, routes.withoutZeros())
					d.note(written(veil(truth, nil, nil)), "", routes)
				}
			}
		}
	}
	d.check(t, func(string, string) int { return 2 })
}

// The reader has two months, of which either may have left first, and takes nobody to change clusters. The node
// may have lost the counts behind the first.
func TestNoHiddenClusterFollowsFromTheNeighbouringMonth(t *testing.T) {
	t.Parallel()
	d, told := doubt{}, 0
	for was := range 12 {
		for is := range 12 {
			for _, change := range [][2]int{{0, 0}, {4, 3}, {-4, -6}} { // of the third row, and of all
				one := toy{rows: [3]int{was, 45 - was, 15}, in: 10, out: 10}
				other := toy{rows: [3]int{is, 45 + change[1] - change[0] - is, 15 + change[0]}}
				for i, n := range other.rows {
					other.in += max(0, n-one.rows[i])
				}
				for ; other.in <= 20; other.in++ {
					other.out = other.in - change[1]
					a, b, small := one.counts(), other.counts(), counts{"earlier": was, "later": is}
					fa, fb := veil(a, nil, nil), veil(b, nil, nil)
					for name, truth := range map[string][2]counts{"kept": {a, b}, "lost": {}} {
						later := neighbours{earlier: neighbour{fa, fa, truth[0]}}.veil(b, nil, nil)
						earlier := neighbours{later: neighbour{fb, fb, truth[1]}}.veil(a, nil, nil)
						d.note(name+" "+written(fa)+"\nthen "+written(later), "", small)
						d.note(name+" "+written(fb)+"\nthen the month before, "+written(earlier), "", small)
						if !later[In].Least && later["cluster.a"].Hidden() {
							told++
						}
					}
				}
			}
		}
	}
	d.check(t, func(string, string) int { return 4 })
	if told < 1000 {
		t.Errorf("only %d months with a small cluster tell their flow", told)
	}
}

// Between two signatures one person's record was changed, so that a month does not begin where the last one ended.
func TestNoHiddenStockFollowsFromTheNeighbouringMonth(t *testing.T) {
	t.Parallel()
	d := doubt{}
	for closing := range 14 {
		for opening := max(0, closing-1); opening <= closing+1; opening++ {
			for far := 20; far < 25; far++ {
				a, b := counts{Opening: far, Out: far - closing, In: 0, Closing: closing}, counts{Opening: opening, In: far - opening, Out: 0, Closing: far}
				fa, fb, stocks := veil(a, nil, nil), veil(b, nil, nil), counts{Closing: closing, Opening: opening}
				d.note(written(fa)+"then "+written(neighbours{earlier: neighbour{fa, fa, a}}.veil(b, nil, nil)), "", stocks)
				d.note(written(fb)+"before "+written(neighbours{later: neighbour{fb, fb, b}}.veil(a, nil, nil)), "", stocks)
			}
		}
	}
	d.check(t, func(string, string) int { return 2 })
}

// edits are the ways in which one person's record is corrected.
func (b toy) edits() (all []toy) {
	for row := range b.rows {
		for _, step := range []int{1, -1} {
			for _, flow := range [][2]int{{0, 0}, {step, 0}, {0, -step}} { // here all month; came; had left
				for _, therapy := range []int{0, step} {
					e := b
					e.rows[row], e.in, e.out, e.therapy = e.rows[row]+step, e.in+flow[0], e.out+flow[1], e.therapy+therapy
					all = append(all, e)
				}
			}
		}
		for _, to := range []int{(row + 1) % 3, (row + 2) % 3} { // belongs in another cluster
			e := b
			e.rows[row], e.rows[to] = e.rows[row]-1, e.rows[to]+1
			all = append(all, e)
		}
	}
	for _, step := range []int{1, -1} {
		all = append(all,
			toy{b.rows, b.in + step, b.out + step, b.therapy}, // came and left
			toy{b.rows, b.in, b.out + step, b.therapy},        // was here at first, and left
			toy{b.rows, b.in + step, b.out, b.therapy},        // came in this month, not in the last
			toy{b.rows, b.in, b.out, b.therapy + step})
	}
	return slices.DeleteFunc(all, func(e toy) bool { return !e.exists() })
}

// The reader knows that the correction is about one person. A count that goes from five to four, or from
// none to one, is the hard case: the first statement has told it.
func TestNoCorrectionGivesAwayAHiddenCell(t *testing.T) {
	t.Parallel()
	var balai []toy
	edges := []int{0, 1, 2, 3, 4, 5, 6, 9, 10, 11}
	for _, a := range edges {
		balai = append(balai, toy{[3]int{20, 20, 20}, 20, 20, a})
		for _, b := range edges {
			balai = append(balai, toy{[3]int{a, b, 60 - a - b}, 20, 20, 20}, toy{[3]int{20, 20, 20}, a, b, 20})
			for _, both := range []int{0, 1, 4} { // a tiny balai that goes from a to b
				balai = append(balai, toy{[3]int{b}, both + max(b-a, 0), both + max(a-b, 0), 0})
			}
		}
	}
	d := doubt{}
	for _, b := range balai {
		was := b.counts()
		first := veil(was, nil, nil)
		for _, e := range b.edits() {
			now := e.counts()
			seen := written(first) + "\nthen " + written(veil(now, first, was))
			d.note(seen, "first ", was)
			d.note(seen, "corrected ", now)
		}
	}
	d.check(t, func(string, string) int { return 2 })
}

func anyCounts(t *rapid.T) counts {
	n := func(name string) int { return rapid.OneOf(rapid.IntRange(0, 11), rapid.IntRange(0, 80)).Draw(t, name) }
	c := counts{Out: n("out"), Waiting: n("waiting"), "k1": n("k1"), "k7": n("k7"), "to.MGL": n("MGL"), "to.GWA": n("GWA")}
	for _, d := range clusterColumns("2026-11") {
		c[d.code] = n(d.code)
		c[Closing] += c[d.code]
	}
	c[In] = min(n("in"), c[Closing]+c[Out])
	c[Opening], c[Moved] = c[Closing]+c[Out]-c[In], c["to.MGL"]+c["to.GWA"]+n("elsewhere")
	if rapid.Bool().Draw(t, "has beds") {
		c[Free] = n("free")
		c[Beds] = c[Free] + n("taken")
	}
	return c
}

func TestWhatLeavesIsTrueAndNeverSmall(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		var before Figures
		var was counts
		for range 4 {
			truth := anyCounts(t)
			if rapid.Bool().Draw(t, "the node was restored") {
				was = nil
			}
			f := veil(truth, before, was)
			for code, c := range f {
				switch people := code != Beds && code != Free; {
				case c.N > truth[code], !c.Least && c.N != truth[code]:
					t.Fatalf("%s is %d, and leaves as %+v", code, truth[code], c)
				case people && small(c.N), code == Free && !c.Least && small(truth[Beds]-c.N):
					t.Fatalf("%s leaves as %+v", code, c)
				case before[code].Least && !c.Least && !slices.Contains(Services, code), before[code].Hidden() && !c.Least:
					t.Fatalf("%s was hidden, and leaves as %+v", code, c)
				}
			}
			if flaw := f.flaw(); flaw != "" {
				t.Fatalf("%s seems not to add up: %s", written(f), flaw)
			}
			before, was = f, truth
		}
	})
}

func TestNothingIsHiddenWithoutNeed(t *testing.T) {
	t.Parallel()
	for want, b := range map[string]toy{
		"":                     {[3]int{40, 0, 5}, 7, 5, 0},
		"cluster.a cluster.c ": {[3]int{40, 12, 3}, 7, 5, 9},
		"k4 ":                  {[3]int{40, 12, 8}, 7, 5, 4},
	} {
		got := ""
		for f, code := veil(b.counts(), nil, nil), 0; code < len(f); code++ {
			if name := withPrefix(f, "")[code]; f[name].Least {
				got += name + " "
			}
		}
		if got != want {
			t.Errorf("%+v hides %q, want %q", b, got, want)
		}
	}
}
