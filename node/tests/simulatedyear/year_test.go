package simulatedyear

import (
	"cmp"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/server/bench/simyear"
	"serasi/node/server/bench/simyear/truth"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// The year is fixed, so that a seed means the same on whichever day the test runs.
const calendarYear = 2026

var wholeYear = truth.Period{First: truth.Date(calendarYear, 1, 1), Last: truth.Date(calendarYear, 12, 31)}

// A run is one simulated year on running nodes.
type run struct {
	*testing.T
	year    *simyear.Year
	cluster *nodetest.Cluster
	clerk   *simyear.Clerk
	today   truth.Day
}

// YEAR_SEEDS lists other seeds, YEAR_SIZE=full gives the largest balai its real size, and YEAR_SIZE=demo that of the demo.
func TestEveryFigureOfAYearIsTrue(t *testing.T) {
	long.Test(t)
	demo := simyear.Small()
	demo[0].Clients, demo[0].Residents, demo[0].Admissions, demo[0].ServiceGap, demo[0].Diligent = 560, 80, 120, 120, true
	sizes, known := map[string][]simyear.Size{"": simyear.Small(), "demo": demo, "full": simyear.Full()}[os.Getenv("YEAR_SIZE")]
	if !known {
		t.Fatal("YEAR_SIZE must be empty, demo or full")
	}
	virtual.Each(t, strings.Fields(cmp.Or(os.Getenv("YEAR_SEEDS"), "1")), func(t *testing.T, name string) {
		seed, err := strconv.ParseUint(name, 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		log := slog.New(slog.NewTextHandler(storeErrors{t}, &slog.HandlerOptions{Level: slog.LevelError}))
		r := &run{T: t, year: simyear.Generate(seed, wholeYear, sizes...)}
		r.cluster, r.clerk = nodetest.StartYear(t, func(cfg *datadir.Config) { cfg.Log = log }, r.year)
		r.readHolidays()
		r.rotateKeysInJanuary()
		for i := range 12 {
			r.signMonth(wholeYear.First.Month(i))
			r.checkMornings()
		}
		for i := range 12 {
			r.recountMonth(wholeYear.First.Month(i))
		}
		for i := range 4 {
			quarter := truth.Period{First: wholeYear.First.Month(3 * i).First, Last: wholeYear.First.Month(3*i + 2).Last}
			r.checkPeriod(fmt.Sprintf("%d-Q%d", calendarYear, i+1), quarter)
		}
		r.checkPeriod(strconv.Itoa(calendarYear), wholeYear)
		r.must(r.clerk.CatchUp(r.Context()))
		for _, b := range r.year.Balai {
			r.checkQuestions(b)
			r.checkTimeBefore(b)
			if b.Careless {
				r.checkCareless(b)
			}
		}
		r.checkNationalYear()
		r.checkAnswers(seed)
		r.cluster.Check()
		if os.Getenv("YEAR_SEEDS") != "" {
			r.checkMerger(r.year.Balai[0], r.year.Balai[1])
		}
		t.Logf("%d people, %d transfers, %d mistakes", len(r.year.People), len(r.year.Transfers), len(r.year.Mistakes))
	})
}

// storeErrors fails the test if the database refuses a node's background work, some of which begins only after months.
type storeErrors struct{ t *testing.T }

func (s storeErrors) Write(line []byte) (int, error) {
	if s.t.Context().Err() == nil && strings.Contains(string(line), "store: ") {
		s.t.Errorf("a node logged: %s", line)
	}
	return len(line), nil
}

func (r *run) must(err error) {
	r.Helper()
	if err != nil {
		r.Fatal(err)
	}
}

func (r *run) head(b *truth.Balai) *client.Client { return r.cluster.Of(b.Code).As("head") }

// readHolidays takes the government's list of holidays from a node. It is the only thing that the truth learns there.
func (r *run) readHolidays() {
	calendar, err := r.head(r.year.Balai[0]).GetCalendar(r.Context())
	r.must(err)
	r.year.Holidays = map[string]bool{}
	for _, h := range append(calendar.Holidays, calendar.Expected...) {
		r.year.Holidays[h.Day] = true
	}
}

// rotateKeysInJanuary keeps the TLS keys under a year old until the test ends. Each node would otherwise
// replace its key at some moment of the last checks, and stop until somebody opens it again.
func (r *run) rotateKeysInJanuary() {
	r.must(r.clerk.WorkUntil(r.Context(), wholeYear.First.Month(0).Last))
	for _, b := range r.cluster.Balai {
		b.Must("admin", http.MethodPost, "/membership/keys", map[string]string{"use": "tls"}, nil)
		r.cluster.WaitFor(b.Code+" to stop for its new key", b.Gone)
		b.Start()
		b.WaitLevel()
	}
}

func (r *run) report(b *truth.Balai, period string) client.Report {
	report, err := r.head(b).GetReport(r.Context(), period, client.GetReportQuery{})
	r.must(err)
	return report
}

func (r *run) signMonth(month truth.Period) {
	r.today = month.Last + simyear.SigningDay
	r.must(r.clerk.WorkUntil(r.Context(), r.today))
	for _, b := range r.year.Balai {
		signed, err := r.clerk.Sign(r.Context(), b, month)
		r.must(err)
		want := r.year.Report(b, month, r.today)
		r.compare(signed, want)
		r.checkExcel(b, month.MonthName(), want)
		r.count(b, "") // so that the last questions meet an index that was updated all year
	}
	r.checkNational(month)
}

// recountMonth looks at a signed month after the year. Only a forgotten service or corrected aid may have changed its count.
func (r *run) recountMonth(month truth.Period) {
	for _, b := range r.year.Balai {
		report := r.report(b, month.MonthName())
		then, now := r.year.Report(b, month, month.Last+simyear.SigningDay), r.year.Report(b, month, r.today)
		if !r.Failed() {
			r.compare(report, then)
		}
		if maps.Equal(then, now) {
			if len(report.Corrections) > 0 {
				r.Errorf("%s %s: nothing more happened, but the count has changed: %v", b.Code, report.Month, report.Corrections)
			}
			continue
		}
		in := client.SignReportCorrectionInput{Hash: report.CurrentHash, Reason: "Satu layanan terlambat dicatat."}
		corrected, err := r.head(b).SignReportCorrection(r.Context(), report.Month, in)
		r.must(err)
		r.compare(corrected, now)
		r.correctNational(b, month)
	}
}

func (r *run) checkPeriod(name string, p truth.Period) {
	for _, b := range r.year.Balai {
		r.compare(r.report(b, name), r.year.Report(b, p, r.today))
	}
}
