package search_test

import (
	"encoding/csv"
	"fmt"
	"os"
	"sync"
	"testing"

	"serasi/node/cases/search"
)

// A pair is two names and whether one person may bear both, model-labelled from
// the rules of Indonesian names and by nothing else.
type pair struct {
	same       bool
	rule, a, b string
}

func pairs(t testing.TB, table string) (all []pair) {
	t.Helper()
	f, err := os.Open("../../../testdata/names/" + table + ".csv")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	r := csv.NewReader(f)
	r.Comment = '#'
	rows, err := r.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rows[1:] {
		all = append(all, pair{r[0] == "yes", r[1], r[2], r[3]})
	}
	return all
}

// A tally counts how often matching and the table agree.
type tally struct {
	hits, falseHits, misses, passes int
	oneWay                          int // the answer differs the other way round
	wrong                           []string
}

func (c *tally) count(x *search.Index, p pair) {
	band, _ := x.Score(search.Candidate{Names: []string{p.a}}, search.Candidate{Names: []string{p.b}})
	if back, _ := x.Score(search.Candidate{Names: []string{p.b}}, search.Candidate{Names: []string{p.a}}); back != band {
		c.oneWay++
		c.wrong = append(c.wrong, fmt.Sprintf("%s: %s and %s are %v one way, %v the other", p.rule, p.a, p.b, band, back))
	}
	switch said := band != search.No; {
	case said && p.same:
		c.hits++
	case said:
		c.falseHits++
		c.wrong = append(c.wrong, fmt.Sprintf("%s: %s is not %s", p.rule, p.a, p.b))
	case p.same:
		c.misses++
		c.wrong = append(c.wrong, fmt.Sprintf("%s: %s may be %s", p.rule, p.a, p.b))
	default:
		c.passes++
	}
}

func (c *tally) precision() float64 { return float64(c.hits) / float64(max(c.hits+c.falseHits, 1)) }
func (c *tally) recall() float64    { return float64(c.hits) / float64(max(c.hits+c.misses, 1)) }
func (c *tally) right() float64 {
	return float64(c.hits+c.passes) / float64(max(c.hits+c.passes+c.misses+c.falseHits, 1))
}

// crowd is an index of as many people as a large balai has had.
var crowd = sync.OnceValue(func() *search.Index {
	x := search.New()
	if err := x.Load(search.Invented(1, 20_000)); err != nil {
		panic(err)
	}
	return x
})

// TestPairs holds name matching to the published tables, by names alone: birth,
// mother and NIK only make it surer. What many people bear weighs less where
// many are registered, so it must hold there too. Every third pair of
// lookalikes was not looked at while the rules were made.
func TestPairs(t *testing.T) {
	for table, all := range map[string][]pair{"pairs": pairs(t, "pairs"), "lookalikes": pairs(t, "lookalikes")} {
		for place, x := range map[string]*search.Index{"an empty index": search.New(), "20,000 people": crowd()} {
			c, unseen := tally{}, tally{}
			for i, p := range all {
				c.count(x, p)
				if table == "lookalikes" && i%3 == 2 {
					unseen.count(x, p)
				}
			}
			t.Logf("%s with %s: %.3f right, of the unseen %.3f", table, place, c.right(), unseen.right())
			if len(all) < 200 || c.right() < 0.97 || c.falseHits > 0 || c.oneWay > 0 {
				t.Errorf("%s with %s: %.3f right, %d false alarms, %d that depend on who is asked first; want 0.97 and none. Wrong: %q",
					table, place, c.right(), c.falseHits, c.oneWay, c.wrong)
			}
		}
	}
}

// BenchmarkPairs prints how well names match, and what one comparison costs.
func BenchmarkPairs(b *testing.B) {
	x, all := search.New(), pairs(b, "pairs")
	c := tally{}
	for _, p := range all {
		c.count(x, p)
	}
	for i := range b.N {
		p := all[i%len(all)]
		x.Score(search.Candidate{Names: []string{p.a}}, search.Candidate{Names: []string{p.b}})
	}
	b.ReportMetric(c.precision(), "precision")
	b.ReportMetric(c.recall(), "recall")
	b.ReportMetric(float64(len(all)), "pairs")
	for _, w := range c.wrong {
		b.Log(w)
	}
}

func FuzzScore(f *testing.F) {
	for _, p := range pairs(f, "lookalikes") {
		f.Add(p.a, p.b)
	}
	x := search.New()
	f.Fuzz(func(t *testing.T, a, b string) {
		p, q := search.Candidate{Names: []string{a}}, search.Candidate{Names: []string{b}}
		there, _ := x.Score(p, q)
		if back, _ := x.Score(q, p); there != back {
			t.Errorf("%q and %q: %v one way, %v the other", a, b, there, back)
		}
	})
}
