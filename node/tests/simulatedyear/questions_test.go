package simulatedyear

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

// A stay is an episode that the head may find. The head has no grant for confidential cases.
type stay struct {
	*truth.Episode
	open       bool
	handedOver bool // the file is closed to the head
}

func (s stay) servedIn(p truth.Period) bool { return s.Admitted <= p.Last && s.Left >= p.First }

// staysAt describes a balai on a day on which the clerk has no entries left to make.
func (r *run) staysAt(b *truth.Balai) (stays []stay) {
	for _, e := range b.Episodes {
		if e.Person.Category == truth.ConfidentialCategory || r.clerk.CaseID(e) == "" || e.Came > r.today {
			continue
		}
		s := stay{Episode: e, open: e.Left > r.today}
		for _, same := range e.Person.Episodes {
			if same.Balai == b && same.Came <= r.today && r.clerk.CaseID(same) == r.clerk.CaseID(e) {
				s.handedOver = same.Exit == truth.Transferred && !same.OnPaper && same.Left <= r.today
			}
		}
		stays = append(stays, s)
	}
	return stays
}

// counts are the figures of a table by the value of their row, or by that of their row and their column.
type counts map[string]float64

func (r *run) count(b *truth.Balai, filter string) counts {
	count, err := r.head(b).CountCases(r.Context(), client.CountCasesQuery{Filter: filter})
	r.must(err)
	got := counts{}
	if len(count.Rows) == 0 {
		got[""] = count.Total.Value
	}
	for _, row := range count.Rows {
		name := row.Group.Value
		if strings.HasSuffix(filter, "by=village") {
			name = row.Group.Label
		}
		for i, cell := range row.Cells {
			got[name+"/"+count.Columns[i].Group.Value] = cell.Value
		}
		if len(row.Cells) == 0 {
			got[name] = row.Total.Value
		}
	}
	return got.withoutZeros()
}

func (c counts) withoutZeros() counts {
	maps.DeleteFunc(c, func(_ string, n float64) bool { return n == 0 })
	return c
}

// peopleBy counts each person once in each group.
func peopleBy(stays []stay, groupOf func(stay) (group string, counts bool)) counts {
	want, met := counts{}, map[string][]*truth.Person{}
	for _, s := range stays {
		if group, ok := groupOf(s); ok && !slices.Contains(met[group], s.Person) {
			met[group] = append(met[group], s.Person)
			want[group]++
		}
	}
	return want
}

// checkQuestions asks the case list ten ordinary questions.
func (r *run) checkQuestions(b *truth.Balai) {
	stays, december := r.staysAt(b), wholeYear.Last.Month(0)
	soFar := truth.Period{First: wholeYear.First, Last: r.today}
	wheelchairs, cost := wheelchairsGiven(stays)
	const wheelchair = "item=kursi+roda&service-day=last-year"
	questions := map[string]counts{
		"house=*": peopleBy(stays, func(s stay) (string, bool) { return "", s.open && s.Resident && s.servedIn(soFar) }),
		"served=*&left=-&by=worker": peopleBy(stays, func(s stay) (string, bool) {
			return r.clerk.WorkerOf(s.Episode).ID, s.open && s.servedIn(soFar)
		}),
		"served=last-month&by=disability": peopleBy(stays, func(s stay) (string, bool) { return disabilityOf(s), s.servedIn(december) }),
		"change.F3.fungsi=0.1..": peopleBy(stays, func(s stay) (string, bool) {
			first, last := s.Scores(soFar)
			return "", last > first && !s.handedOver
		}),
		"served=last-quarter&sex=P&age=..17&disability=*&by=regency": peopleBy(stays, func(s stay) (string, bool) {
			p, quarter := s.Person, truth.Period{First: december.First.Month(-2).First, Last: december.Last}
			return cmp.Or(p.Regency.Code, "-"), s.servedIn(quarter) && p.Sex == "P" && p.AgeOn(r.today) < 18 && len(p.Disabilities) > 0
		}),
		"served=last-year":             peopleBy(stays, func(s stay) (string, bool) { return "", s.servedIn(wholeYear) }),
		"left=last-year&measure=stay":  {"": averageStay(stays)},
		wheelchair:                     peopleBy(wheelchairs, func(stay) (string, bool) { return "", true }),
		wheelchair + "&measure=rupiah": {"": cost},
		fmt.Sprintf("%s=*&by=%[1]s&by=sex", "answer.F3.keberfungsian.peran"): peopleBy(stays, func(s stay) (string, bool) {
			answer := r.latestAnswer(s)
			return strconv.Itoa(answer) + "/" + s.Person.Sex, answer > 0 && !s.handedOver
		}),
		"served=last-year&village=*&by=village": peopleBy(stays, func(s stay) (string, bool) {
			return s.Person.Village, s.servedIn(wholeYear) && !s.handedOver && s.Person.Village != ""
		}),
	}
	for filter, want := range questions {
		if got := r.count(b, filter); !maps.Equal(got, want.withoutZeros()) {
			r.Errorf("%s %s:\n   is %v\ntruly %v", b.Code, filter, got, want)
		}
	}
}

func disabilityOf(s stay) string {
	switch kinds := s.Person.Disabilities; len(kinds) {
	case 0:
		return "-"
	case 1:
		return kinds[0]
	}
	return "ganda"
}

func averageStay(stays []stay) float64 {
	var days, ended float64
	for _, s := range stays {
		if s.servedIn(wholeYear) && wholeYear.Has(s.Left) {
			days += float64(s.Left - s.Admitted)
			ended++
		}
	}
	return math.Round(10*days/max(ended, 1)) / 10
}

func wheelchairsGiven(stays []stay) (to []stay, rupiah float64) {
	for _, s := range stays {
		for _, event := range s.Events {
			if event.Item == "kursi roda" && wholeYear.Has(event.Day) && !s.handedOver {
				to = append(to, s)
				rupiah += float64(event.Rupiah)
			}
		}
	}
	return to, rupiah
}

// latestAnswer follows the file through its transfers, because forms travel with it.
func (r *run) latestAnswer(s stay) (answer int) {
	reached := false
	for _, e := range s.Person.Episodes {
		if e.Arrival != truth.ByTransfer {
			if reached {
				break
			}
			answer = 0
		}
		reached = reached || e == s.Episode
		for _, event := range e.Events {
			if (event.Kind == truth.Assessment || event.Kind == truth.Reassessment) && event.Day <= r.today {
				answer = event.Score
			}
		}
	}
	return answer
}
