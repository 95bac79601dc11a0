package simulatedyear

import (
	"maps"
	"slices"
	"strings"

	"serasi/node/client"
	"serasi/node/server/bench/simyear"
	"serasi/node/server/bench/simyear/truth"
)

// smallestShown is the smallest count of people that may leave a balai.
const smallestShown = 5

// country waits until the last balai has the reports of all.
func (r *run) country(month truth.Period) (country client.Country) {
	reader := r.head(r.year.Balai[len(r.year.Balai)-1])
	r.cluster.WaitFor("the national totals of "+month.MonthName(), func() bool {
		var err error
		country, err = reader.GetCountry(r.Context(), month.MonthName())
		r.must(err)
		return country.Total.Counted == len(r.year.Balai)
	})
	return country
}

func rowOf(country client.Country, b *truth.Balai) client.CountryBalai {
	return country.Balai[slices.IndexFunc(country.Balai, func(row client.CountryBalai) bool { return row.ID == b.Code })]
}

func (r *run) checkNational(month truth.Period) {
	country := r.country(month)
	total, shown := truth.Figures{}, map[string]int{}
	for _, b := range r.year.Balai {
		row, want := rowOf(country, b), r.year.National(b, month, r.today)
		r.compareCounts(b.Code+" "+country.Month, row.Figures, want)
		for code, n := range want {
			total[code] += n
			count, sent := row.Figures[code]
			shown[code] += count.N
			if mustBeExact(code, want) && (!sent || count.Least) {
				r.Errorf("national totals, %s %s: %s is hidden, though it is %v", b.Code, country.Month, code, n)
			}
		}
	}
	r.compareCounts("all "+country.Month, country.Total.Figures, total)
	for code, n := range shown {
		if got := country.Total.Figures[code].N; got != n && !strings.HasPrefix(code, "to.") {
			r.Errorf("national totals, %s: %s is %d, but the balai add up to %d", country.Month, code, got, n)
		}
	}
}

// mustBeExact names counts that no rule hides, so that the test cannot pass by finding everything hidden.
func mustBeExact(code string, want truth.Figures) bool {
	if strings.HasPrefix(code, "k") {
		return want[code] >= smallestShown && want[code] < want["close"] && want["close"] >= 2*smallestShown
	}
	return slices.Contains([]string{"open", "close", "beds", "devices.queued", "got.waiting"}, code) && want[code] >= 2*smallestShown
}

// compareCounts takes a count that says "at least" as a lower bound.
func (r *run) compareCounts(whose string, got map[string]client.CountryCount, want truth.Figures) {
	r.Helper()
	for code, count := range got {
		if n := int(want[code]); count.N > n || count.N < n && !count.Least {
			r.Errorf("national totals, %s: %s is %+v, truly %d", whose, code, count, n)
		}
	}
}

func (r *run) correctNational(b *truth.Balai, month truth.Period) {
	if maps.Equal(r.year.National(b, month, month.Last+simyear.SigningDay), r.year.National(b, month, r.today)) {
		return // rupiah do not leave the balai
	}
	own, err := r.head(b).GetOwnMonth(r.Context(), month.MonthName())
	r.must(err)
	own, err = r.head(b).CorrectOwnMonth(r.Context(), own.Month, client.CorrectOwnMonthInput{Hash: own.Hash})
	r.must(err)
	r.cluster.WaitFor("the correction to arrive", func() bool { return rowOf(r.country(month), b).Revision == own.Revision })
	r.compareCounts(b.Code+" corrected "+own.Month, rowOf(r.country(month), b).Figures, r.year.National(b, month, r.today))
}
