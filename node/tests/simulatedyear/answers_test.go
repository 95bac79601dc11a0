package simulatedyear

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"

	"serasi/node/client"
	"serasi/node/domain/band"
	"serasi/node/office/report"
	"serasi/node/server/bench/simyear/truth"
)

// A counted is a person as one balai counts them: their values of each attribute. Only services can be several.
type counted map[string][]string

func describeCounted(episodes []*truth.Episode, months truth.Period) counted {
	p := episodes[0].Person
	province, _, _ := strings.Cut(p.Regency.Code, ".")
	group := cmp.Or(p.Cluster, report.OtherGroup)
	if p.Category == truth.ConfidentialCategory {
		group = report.SecretGroup
	}
	return counted{
		"sex": {cmp.Or(p.Sex, "-")}, "province": {cmp.Or(province, "-")}, "cluster": {group},
		"age-group": {ageGroupIn(episodes, months)}, "service": servicesIn(episodes, months),
	}
}

// ageGroupIn takes the age as a report does: at its end, or else at its beginning, or else on leaving.
func ageGroupIn(episodes []*truth.Episode, months truth.Period) string {
	first, last := episodes[0], episodes[len(episodes)-1]
	day := min(last.Left, months.Last)
	if last.Left < months.Last && first.Admitted < months.First {
		day = months.First
	}
	switch age := first.Person.AgeOn(day); {
	case age < 18:
		return "anak"
	case age < 60:
		return "dewasa"
	}
	return "lansia"
}

func servicesIn(episodes []*truth.Episode, months truth.Period) (kinds []string) {
	for _, e := range episodes {
		for _, event := range e.Events {
			if event.Kind == truth.Service && months.Has(event.Day) {
				kinds = append(kinds, event.Component)
			}
		}
	}
	if kinds == nil {
		return []string{"-"}
	}
	return kinds
}

// A drawnQuestion counts the people who were served in some months.
type drawnQuestion struct {
	months truth.Period
	only   map[string]string
	by     []string
}

func (r *run) drawQuestion(random *rand.Rand) drawnQuestion {
	first := random.IntN(12)
	last := first + random.IntN(12-first)
	q := drawnQuestion{only: map[string]string{}}
	q.months = truth.Period{First: wholeYear.First.Month(first).First, Last: wholeYear.First.Month(last).Last}
	names := []string{"sex", "province", "cluster", "age-group", "service"}
	random.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	q.by = names[:random.IntN(3)]
	if random.IntN(2) == 0 {
		somebody := r.year.People[random.IntN(len(r.year.People))]
		q.only[names[2]] = describeCounted(somebody.Episodes, q.months)[names[2]][0]
	}
	return q
}

func (q drawnQuestion) filter() string {
	period := fmt.Sprintf("%s..%s", q.months.First.Month(0).MonthName(), q.months.Last.Month(0).MonthName())
	values := url.Values{"served": {period}, "by": q.by}
	for name, value := range q.only {
		values.Set(name, value)
	}
	return values.Encode()
}

// peopleOf returns those whom a balai counts. Somebody who was transferred within the months counts at the destination,
// but in a question about services at each balai that served them.
func (q drawnQuestion) peopleOf(b *truth.Balai) (people []counted) {
	served := map[*truth.Person][]*truth.Episode{}
	for _, e := range b.Episodes {
		if e.Person.Erased == 0 && (stay{Episode: e}).servedIn(q.months) {
			served[e.Person] = append(served[e.Person], e)
		}
	}
	isAboutServices := slices.Contains(q.by, "service") || q.only["service"] != ""
	for _, episodes := range served {
		last := episodes[len(episodes)-1]
		wasHandedOver := last.Exit == truth.Transferred && !last.OnPaper && last.Left <= q.months.Last
		if isAboutServices || !wasHandedOver {
			people = append(people, describeCounted(episodes, q.months))
		}
	}
	for name, value := range q.only {
		people = having(people, name, value)
	}
	return people
}

func having(people []counted, name, value string) []counted {
	return slices.DeleteFunc(slices.Clone(people), func(p counted) bool { return !slices.Contains(p[name], value) })
}

// checkAnswers asks all balai drawn questions, and compares each range of each sum with the generator's people.
// YEAR_QUESTIONS sets how many.
func (r *run) checkAnswers(seed uint64) {
	n, err := strconv.Atoi(cmp.Or(os.Getenv("YEAR_QUESTIONS"), "20"))
	r.must(err)
	random, asked := rand.New(rand.NewPCG(seed, 0)), map[string]bool{}
	for len(asked) < n {
		if q := r.drawQuestion(random); !asked[q.filter()] {
			asked[q.filter()] = true
			r.checkAnswer(q)
		}
	}
}

func (r *run) checkAnswer(q drawnQuestion) {
	asker := r.cluster.Of(r.year.Balai[0].Code)
	id := asker.Ask("Uji", q.filter(), "once")
	var people []counted
	for _, b := range r.year.Balai {
		r.cluster.Of(b.Code).Agree(id)
		people = append(people, q.peopleOf(b)...)
	}
	var result client.QuestionResult
	r.cluster.WaitFor("all answers", func() bool {
		var err error
		result, err = asker.As("head").GetQuestion(r.Context(), id)
		r.must(err)
		return result.Answered == len(r.year.Balai)
	})
	compare := func(group string, shown client.CountRange, truly []counted) {
		if !band.Range(shown).Has(len(truly)) {
			r.Errorf("%s, %s: shows %v, truly %d", q.filter(), group, shown, len(truly))
		}
	}
	compare("all", result.Sum.Total, people)
	for _, column := range result.Sum.Columns {
		compare(column.Group.Value, column.Total, having(people, q.by[1], column.Group.Value))
	}
	for _, row := range result.Sum.Rows {
		inRow := having(people, q.by[0], row.Group.Value)
		compare(row.Group.Value, row.Total, inRow)
		for i, cell := range row.Cells {
			column := result.Sum.Columns[i].Group.Value
			compare(row.Group.Value+"/"+column, cell, having(inRow, q.by[1], column))
		}
	}
}

// checkNationalYear compares the year's sums with those of its months.
func (r *run) checkNationalYear() {
	year, err := r.head(r.year.Balai[0]).GetCountry(r.Context(), strconv.Itoa(calendarYear))
	r.must(err)
	came := 0
	for i := range 12 {
		came += r.country(wholeYear.First.Month(i)).Total.Figures["in"].N
	}
	if got := year.Total.Figures["in"].N; got != came {
		r.Errorf("national totals of the year: %d came, and in its months %d", got, came)
	}
	if got, want := year.Total.Figures["close"], r.country(wholeYear.Last.Month(0)).Total.Figures["close"]; got != want {
		r.Errorf("national totals of the year: %+v at its end, and in December %+v", got, want)
	}
}
