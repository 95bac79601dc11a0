package search_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"serasi/node/cases/search"
	"serasi/node/domain"
)

// An index that has answered while it grew says what a new one says, and Doubles leaves out nobody
// whom Find shows and Score accepts.
func TestShortcutsChangeNoAnswer(t *testing.T) {
	people := slices.DeleteFunc(slices.Collect(search.Invented(3, 1500)), func(e domain.Entry) bool { return len(e.Names) != 1 })
	grown, fresh, byID := search.New(), search.New(), map[domain.CaseID]search.Candidate{}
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

// Doubles compares only whom its sieve lets pass. That must be everybody whom Score accepts.
func TestDoublesLeavesOutNobodyWhomScoreAccepts(t *testing.T) {
	var names [][2]string
	for _, p := range append(pairs(t, "pairs"), pairs(t, "lookalikes")...) {
		names = append(names, [2]string{p.a, p.b}, [2]string{p.b, p.a})
	}
	for e := range search.Invented(5, 3000) {
		names = append(names, [2]string{e.Names[0], search.Misspell(e.Names[0], uint64(len(names)))})
	}
	births := []string{"1974-08-17", "1974-08-17", "1974", "1975", "1974-01-01", "1934-08-17", "1970..1978", "1978", "1990", ""}
	dice := rand.New(rand.NewPCG(1, 2))
	invent := func(name, mother string) search.Candidate {
		return search.Candidate{
			Names:  []string{name},
			Born:   born(t, births[dice.IntN(len(births))]),
			Sex:    []string{"L", "L", "P", ""}[dice.IntN(4)],
			Mother: []string{mother, mother, "Sukinah", ""}[dice.IntN(4)],
			Region: []string{"33.72", ""}[dice.IntN(2)],
		}
	}
	x, known, accepted := search.New(), map[domain.CaseID]search.Candidate{}, 0
	for i, n := range names {
		c := invent(n[0], names[i/2][0])
		known[caseID(i+1)] = c
		add(t, x, domain.Entry{ID: caseID(i + 1), Names: c.Names, Born: c.Born, Sex: c.Sex, Mother: c.Mother, Region: c.Region})
	}
	for i, n := range names {
		c, found := invent(n[1], names[i/2][1]), map[domain.CaseID]search.Band{}
		for _, d := range x.Doubles(c, nil, len(names)) {
			found[d.ID] = d.Band
		}
		others := []domain.CaseID{caseID(i + 1)}
		for _, h := range x.Find(search.Query{Text: n[1] + " ", Limit: 10}) {
			others = append(others, h.ID)
		}
		for _, id := range others {
			want, _ := x.Score(c, known[id])
			if found[id] != want {
				t.Errorf("%q of %q and %q of %q are %v by Score, %v by Doubles", c.Names, c.Mother, known[id].Names, known[id].Mother, want, found[id])
			}
			if want != search.No {
				accepted++
			}
		}
	}
	if accepted < len(names)/2 {
		t.Errorf("only %d pairs were accepted, which shows little", accepted)
	}
}

func TestDoublesWithASpaceInAnotherPlace(t *testing.T) {
	for _, names := range [][2]string{
		{"Rahmatul Haq", "Rahmat Ulhaq"}, {"Sri Wahyuningsih", "Sriwahyu Ningsih"}, {"Fauzi Yah", "Fauziyah"},
		{"Puji Ah", "Pujiah"}, {"La Ode", "Laode"}, {"Nur Cahya Ningrum", "Nurcahyaningrum"},
		{"Siti Yohanis Marta", "Siti Yohanesmarta"}, {"Siti Nur Cahya Ning Rum", "Siti Nurcahyaningrum"}, // only Siti leads to them
		{"Herlina Ningsih", "Herlin Anengsih"}, {"Nur Nurcahyaningrum", "Nur Nur Cahya Ning Rum"}, // the words that lead to them do not pair
	} {
		for i, known := range names {
			x := search.New()
			add(t, x, domain.Entry{ID: caseID(1), Names: []string{known}})
			if got := x.Doubles(search.Candidate{Names: []string{names[1-i]}}, nil, 5); len(got) != 1 {
				t.Errorf("%s does not find %s", names[1-i], known)
			}
		}
	}
}

func TestNamesakesDoNotCrowdOutADouble(t *testing.T) {
	x, day := search.New(), born(t, "1974-08-17")
	for i := range 1000 {
		add(t, x, domain.Entry{ID: caseID(i + 2), Names: []string{"Slamet Riyadi"}, Born: born(t, "1974"), Changed: day.First.AddDate(50, 0, i)})
	}
	add(t, x, domain.Entry{ID: caseID(1), Names: []string{"Slamet Riyadi"}, Born: day, Mother: "Sukinah", Changed: day.First})
	got := x.Doubles(search.Candidate{Names: []string{"Slamet Riyadi"}, Born: day, Mother: "Soekinah"}, nil, 5)
	if len(got) != 5 || got[0].ID != caseID(1) || got[0].Band != search.Strong || got[1].ID != caseID(1001) {
		t.Errorf("doubles %v, want the one with the same day and mother, then the newest", got)
	}
}
