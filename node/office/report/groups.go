package report

import (
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// ageColumn is the place of ByAge in Breakdowns. Only this group changes with time.
const ageColumn = 1

// sourceColumn is the place of BySource.
const sourceColumn = 6

// groups returns the group of a case in each of Breakdowns.
func (f *caseFacts) groups(age string) []string {
	list := []string{
		f.p.Value(domain.DetailSex), age, f.c.EffectiveCluster(), first(f.c.PPKS), ragam(f.c.Ragam),
		regency(f.p.Value(domain.DetailRegion)), source(f.c.Source),
	}
	for i, group := range list {
		list[i] = interned(group)
	}
	return list
}

// sourceOf minds a return by transfer, after which the case still has the source of its first admission.
func (s *servedPerson) sourceOf(stay span) string {
	if stay.how == inHandoff {
		return domain.FromBalai
	}
	return s.groups[sourceColumn]
}

func (p presence) groupsOn(day dayNumber) []string {
	groups := p.served.groups
	if age := p.served.born.ageGroup(day); age != groups[ageColumn] || p.source != groups[sourceColumn] {
		groups = slices.Clone(groups)
		groups[ageColumn], groups[sourceColumn] = age, p.source
	}
	return groups
}

func first(codes []string) string {
	if len(codes) == 0 {
		return ""
	}
	return codes[0]
}

func ragam(kinds []string) string {
	if len(kinds) > 1 {
		return "ganda"
	}
	return first(kinds)
}

// regency cuts the code of a region to kab/kota.
func regency(code string) string { return code[:min(len(code), 5)] }

// A dayNumber is a day written as 20261225. The difference of two, divided by 10,000, is the whole
// years between them.
type dayNumber int32

func numberOfDay(t time.Time) dayNumber {
	year, month, day := t.Date()
	return dayNumber(year*10_000 + int(month)*100 + day)
}

// A birth lies between two days. They are zero if nobody knows.
type birth struct{ first, last dayNumber }

func birthOf(p domain.Person) birth {
	b, known := p.Born()
	if !known {
		return birth{}
	}
	return birth{numberOfDay(b.First), numberOfDay(b.Last)}
}

func (b birth) ageGroup(on dayNumber) string {
	if b.first == 0 {
		return ""
	}
	return AgeGroup(int(on-b.last)/10_000, int(on-b.first)/10_000)
}

// AgeGroup returns the row of ByAge for an age between two numbers of years, or "" if they are in different rows.
func AgeGroup(young, old int) string {
	if ageClass(young) != ageClass(old) {
		return ""
	}
	return ageClass(young)
}

func ageClass(years int) string {
	switch {
	case years < 18:
		return AgeChild
	case years < 60:
		return AgeAdult
	default:
		return AgeOld
	}
}

// sources are the ways of arrival on form F1, with the words that indicate each: people write
// "Diantar keluarga (paman)". What fits none is "lainnya", because free text may hold a name.
var sources = []struct{ group, words string }{
	{domain.FromBalai, "rujukan balai|serah terima"},
	{"rujukan Dinsos", "dinsos|dinas sosial"},
	{"rujukan SLRT/Puskesos", "slrt|puskesos"},
	{"LKS", "lks|yayasan|panti"},
	{"kepolisian/kejaksaan/pengadilan", "polisi|polsek|polres|polda|jaksa|pengadilan"},
	{"rumah sakit", "rumah sakit|rsud|rsj|puskesmas"},
	{"penjangkauan/TRC", "penjangkauan|trc|upsk|razia|satpol"},
	{"aduan", "aduan|hotline|medsos|lapor"},
	{"diantar keluarga", "keluarga|orang tua|ibu|ayah|kerabat"},
	{"datang sendiri", "sendiri"},
}

// englishSources are the English names of the groups that source returns.
var englishSources = map[string]string{
	domain.FromBalai:                  "referred by a balai",
	"rujukan Dinsos":                  "referred by the Dinsos",
	"rujukan SLRT/Puskesos":           "referred by SLRT or Puskesos",
	"LKS":                             "LKS (welfare institution)",
	"kepolisian/kejaksaan/pengadilan": "police, prosecutor or court",
	"rumah sakit":                     "hospital",
	"penjangkauan/TRC":                "outreach or quick response",
	"aduan":                           "reported by the public",
	"diantar keluarga":                "brought by the family",
	"datang sendiri":                  "came by themselves",
	"lainnya":                         "other",
}

func source(text string) string {
	text = strings.ToLower(strings.TrimSpace(text))
	if text == "" {
		return ""
	}
	for _, s := range sources {
		for word := range strings.SplitSeq(s.words, "|") {
			if strings.Contains(text, word) {
				return s.group
			}
		}
	}
	return "lainnya"
}

// columns of a breakdown, as they stand in the code of a list.
const colOpening, colIn, colOut, colClosing = "opening", "in", "out", "closing"

// tables adds the movers up.
func tables(movers []beneficiary, clusters []string) []Breakdown {
	out := make([]Breakdown, len(Breakdowns))
	for i, by := range Breakdowns {
		at := map[string]*Flow{}
		row := func(group string) *Flow {
			f := at[group]
			if f == nil {
				f = &Flow{Group: group}
				at[group] = f
			}
			return f
		}
		for _, g := range fixedGroups(by, clusters) {
			row(g)
		}
		for j := range movers {
			addToFlows(row, &movers[j], i)
		}
		out[i] = Breakdown{By: by}
		for _, f := range at {
			out[i].Rows = append(out[i].Rows, *f)
		}
		slices.SortFunc(out[i].Rows, func(a, b Flow) int {
			if (a.Group == "") != (b.Group == "") { // not known comes last
				return strings.Compare(b.Group, a.Group)
			}
			return strings.Compare(a.Group, b.Group)
		})
	}
	return out
}

// fixedGroups are the groups that are shown though nobody is in them.
func fixedGroups(by string, clusters []string) []string {
	switch by {
	case BySex:
		return []string{"L", "P"}
	case ByAge:
		return []string{AgeChild, AgeAdult, AgeOld}
	case ByCluster:
		return clusters
	}
	return nil
}

func addToFlows(row func(string) *Flow, m *beneficiary, i int) {
	start := row(m.Start[i])
	end := start
	if m.End != nil {
		end = row(m.End[i])
	}
	if m.Opening {
		start.Opening++
	}
	if m.In {
		end.In++
	}
	if m.Out {
		end.Out++
	}
	if m.Closing {
		end.Closing++
	}
	if start != end {
		start.Out++
		start.MovedOut++
		end.In++
		end.MovedIn++
	}
}

// at is the group of m in breakdown i at the end.
func (m beneficiary) at(i int) string {
	if m.End == nil {
		return m.Start[i]
	}
	return m.End[i]
}

// in reports whether m counts in a column of a group in breakdown i.
func (m beneficiary) in(i int, group, column string) bool {
	start, end := m.Start[i] == group, m.at(i) == group
	moved := m.Start[i] != m.at(i)
	switch column {
	case colOpening:
		return m.Opening && start
	case colIn:
		return end && (m.In || moved)
	case colOut:
		return m.Out && end || moved && start
	case colClosing:
		return m.Closing && end
	}
	return false
}
