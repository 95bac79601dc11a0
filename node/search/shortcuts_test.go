package search_test

import (
	"reflect"
	"slices"
	"testing"

	"serasi/node/casework"
	"serasi/node/search"
)

// An index that has answered while it grew says what a new one says, and Doubles leaves out nobody
// whom Find shows and Score accepts.
func TestShortcutsChangeNoAnswer(t *testing.T) {
	people := slices.DeleteFunc(slices.Collect(search.Invented(3, 1500)), func(e search.Entry) bool { return len(e.Names) != 1 })
	grown, fresh, byID := search.New(), search.New(), map[casework.CaseID]search.Candidate{}
	for _, e := range people {
		if grown.Add(e) != nil || fresh.Add(e) != nil {
			t.Fatal("an invented person is refused")
		}
		grown.Find(search.Query{Text: e.Names[0]})
		byID[e.ID] = search.Candidate{Names: e.Names, Born: e.Born, Sex: e.Sex, Mother: e.Mother, Region: e.Region}
	}
	for i, e := range people[:300] {
		c := byID[e.ID]
		c.Born.First = c.Born.First.AddDate(i%11, 0, 0)
		c.Born.Last, c.Sex = c.Born.First, []string{"L", "P", ""}[i%3]
		c.Mother = []string{c.Mother, ""}[i%2]
		q := search.Query{Text: c.Names[0] + c.Born.First.Format(" 2006 "), Limit: search.MaxPage}
		hits, doubles := grown.Find(q), grown.Doubles(c, nil, search.MaxPage)
		if !reflect.DeepEqual(hits, fresh.Find(q)) {
			t.Errorf("%q is answered from an older dictionary", q.Text)
		}
		for _, h := range hits {
			band, _ := grown.Score(c, byID[h.ID])
			if slices.ContainsFunc(doubles, func(d search.Double) bool { return d.ID == h.ID }) != (band != search.No) {
				t.Errorf("%v and %v score %v, and Doubles disagrees", c, byID[h.ID], band)
			}
		}
	}
}
