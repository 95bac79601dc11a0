package national

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"serasi/node/domain/band"
)

// These tests give the reader of veil_test.go the answers to questions too.

func marginsFor(truth counts, isPeriod bool) Margins {
	return marginsOf([]toldMonth{{truth: truth, figures: veil(truth, nil, nil)}}, isPeriod)
}

// readClusters sorts all small balai by their report and by their answer to "how many are in care, by client group".
func readClusters(t *testing.T, bandOf func(m Margins, n int, clusters []string) band.Range) (doubt, map[string]bool) {
	t.Helper()
	d, hidesAll := doubt{}, map[string]bool{}
	const total = 26
	for rows := range total * total * total {
		a, b, c := rows%total, rows/total%total, rows/total/total
		for _, flow := range []int{5, 2} {
			if a+b+c >= total {
				break
			}
			truth := toy{rows: [3]int{a, b, c}, in: flow, out: flow}.counts()
			m := marginsFor(truth, false)
			seen := written(m.figures)
			for _, clusters := range [][]string{{"a"}, {"b"}, {"c"}, {"a", "b"}, {"b", "c"}} {
				n := 0
				for _, code := range clusters {
					n += truth[clusterPrefix+code]
				}
				answer := bandOf(m, n, clusters)
				if !answer.Has(n) {
					t.Fatalf("%v of %v has %d people, and is answered with %v", clusters, truth, n, answer)
				}
				seen += " " + answer.String()
			}
			hidesAll[seen] = m.figures["cluster.a"].Hidden() && m.figures["cluster.b"].Hidden() && m.figures["cluster.c"].Hidden()
			d.note(seen, "", counts{"a": a, "b": b, "c": c})
		}
	}
	return d, hidesAll
}

func TestNoHiddenClusterFollowsFromAnAnswer(t *testing.T) {
	t.Parallel()
	d, hidesAll := readClusters(t, Margins.Band)
	d.check(t, func(seen, _ string) int {
		if hidesAll[seen] {
			return 2
		}
		return 4
	})
}

func TestPlainBandsWouldRevealAHiddenCluster(t *testing.T) {
	t.Parallel()
	d, _ := readClusters(t, func(_ Margins, n int, _ []string) band.Range { return band.Of(n) })
	for _, figures := range d {
		if values := slices.Collect(maps.Keys(figures["a"])); len(values) == 1 && small(values[0]) {
			return
		}
	}
	t.Error("the reader finds nothing without margins either")
}

func TestNoHiddenFlowFollowsFromAnAnswerAboutTheMonth(t *testing.T) {
	t.Parallel()
	const mostWhoCame = 45
	d, isCutOff := doubt{}, map[string]bool{} // more balai than those tried here give the same figures
	for opening := range 16 {
		for closing := range 16 {
			for in := range mostWhoCame + 1 {
				b := toy{rows: [3]int{closing}, in: in, out: opening + in - closing}
				if !b.exists() {
					continue
				}
				truth := b.counts()
				m := marginsFor(truth, true)
				seen := fmt.Sprint(written(m.figures), m.Band(opening+in, nil), marginsFor(truth, false).Band(closing, nil))
				isCutOff[seen] = isCutOff[seen] || in == mostWhoCame
				d.note(seen, "", counts{Opening: opening, In: in, Out: b.out, Closing: closing})
			}
		}
	}
	d.check(t, func(seen, _ string) int {
		if isCutOff[seen] {
			return 0
		}
		return 4
	})
}

func TestACorrectedMonthHidesCountsBelowTenInAnswersToo(t *testing.T) {
	before, after := toy{rows: [3]int{40}, in: 12, out: 12, therapy: 5}.counts(), toy{rows: [3]int{40}, in: 12, out: 12, therapy: 4}.counts()
	m := marginsOf([]toldMonth{{after, veil(after, veil(before, nil, nil), before), true}}, true)
	if four, six := m.Band(4, nil), m.Band(6, nil); four != six {
		t.Errorf("four people leave as %v, and six as %v", four, six)
	}
}

func TestABalaiThatHidesNothingAnswersInBandsOfFive(t *testing.T) {
	m := marginsFor(toy{rows: [3]int{20, 31, 17}, in: 8, out: 6, therapy: 9}.counts(), true)
	if got := m.Band(31, []string{"b"}); got != band.Of(31) {
		t.Errorf("31 people leave as %v", got)
	}
	if got := m.Few([]string{"b"}); got != band.Of(0) {
		t.Errorf("few people leave as %v", got)
	}
}
