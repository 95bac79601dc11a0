package journeys

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A tour takes one resident from balai to balai, and writes down each step as it is played.
type tour struct {
	*world
	a, b, c *balai
	cases   map[*balai]domain.CaseID
	played  []line
}

// A line is one thing that the history must tell of.
type line struct {
	what string
	at   time.Time // to the minute; zero if the history knows only the day
}

func newTour(t *testing.T) *tour {
	w := &world{T: t}
	w.cluster = nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.Tuning.ClockOffset = func() time.Duration { return time.Duration(w.offset.Load()) }
		cfg.NoCarry = true
	}, "MGL", "TMG", "GWA")
	r := &tour{world: w, a: setUp(w.cluster.Of("TMG"), 1), b: setUp(w.cluster.Of("GWA"), 1), c: setUp(w.cluster.Of("MGL"), 1)}
	r.cases = map[*balai]domain.CaseID{r.a: r.a.Open("Sukarti Wening", nil).ID}
	r.bed(r.a)
	return r
}

func (r *tour) now() time.Time { return time.Now().Add(time.Duration(r.offset.Load())) }

// pass moves all clocks on.
func (r *tour) pass(d time.Duration) {
	r.offset.Add(int64(d))
	r.settle()
}

func (r *tour) write(at time.Time, what ...any) {
	r.played = append(r.played, line{strings.TrimSpace(fmt.Sprintln(what...)), at})
}

func (r *tour) path(b *balai) string { return "/cases/" + string(r.cases[b]) }

func (r *tour) bed(b *balai) {
	today := domain.DayOf(r.now().In(firstMorning.Location()))
	b.Must(lead, http.MethodPost, r.path(b)+"/stays", care.Admission{Bed: b.house.Beds[0].ID, From: today}, nil)
	r.write(r.now(), "bed given", b.Code)
}

func (r *tour) refer(from, to *balai) domain.HandoffID {
	id := from.Offer(r.cases[from], to.Code, object{"residential": true}).ID
	r.write(r.now(), "referred", from.Code, to.Code)
	to.WaitStage(id, "offered")
	to.Act(id, "accept", object{"worker": to.Worker()})
	to.WaitPacket(id)
	from.WaitStage(id, "accepted")
	r.cases[to] = to.Handoff(id).Case
	return id
}

// depart records the departure a quarter of an hour late, with its own time.
func (r *tour) depart(id domain.HandoffID, from, to *balai) {
	left := r.now().Add(-15 * time.Minute)
	from.Act(id, "depart", object{"at": left})
	to.WaitStage(id, "departed")
	r.write(left, "departed", from.Code, to.Code)
}

func (r *tour) note(b *balai, id domain.HandoffID, note object) {
	if err := b.note(lead, id, note); err != nil {
		r.Fatal(err)
	}
}

func (r *tour) arrive(id domain.HandoffID, from, to *balai) {
	came := r.now().Add(-10 * time.Minute)
	r.note(to, id, object{"kind": "arrived", "text": "lelah", "when": came})
	r.write(came, "arrived", from.Code, to.Code)
	r.bed(to)
}

func (r *tour) handOver(id domain.HandoffID, from, to *balai) {
	to.Act(id, "receive", object{"form": nodetest.Record})
	to.WaitStage(id, "received")
	from.WaitStage(id, "received")
	r.write(time.Time{}, "handed over", from.Code, to.Code)
}

// transferInOneDay begins in the morning, and ends in the next one.
func (r *tour) transferInOneDay(from, to *balai) domain.HandoffID {
	id := r.refer(from, to)
	r.pass(time.Hour)
	r.write(time.Time{}, "bed left", from.Code)
	r.depart(id, from, to)
	r.pass(3 * time.Hour)
	r.arrive(id, from, to)
	r.pass(time.Hour)
	r.handOver(id, from, to)
	r.pass(19 * time.Hour)
	return id
}

// transferOverNight keeps her bed at the sender until the day of the handover.
func (r *tour) transferOverNight(from, to *balai) domain.HandoffID {
	id := r.refer(from, to)
	r.pass(8 * time.Hour)
	r.depart(id, from, to)
	r.pass(17 * time.Hour)
	r.write(time.Time{}, "bed left", from.Code)
	r.arrive(id, from, to)
	r.pass(time.Hour)
	r.handOver(id, from, to)
	r.pass(22 * time.Hour)
	return id
}

// cancelAfterArrival brings her back to the sender, where she has kept her bed.
func (r *tour) cancelAfterArrival(from, to *balai) domain.HandoffID {
	id := r.refer(from, to)
	r.pass(time.Hour)
	r.depart(id, from, to)
	r.pass(time.Hour)
	r.arrive(id, from, to)
	r.pass(time.Hour)
	from.Act(id, "cancel", object{"reason": "lainnya", "text": "rencana berubah"})
	to.WaitStage(id, "cancelling")
	to.Act(id, "confirm-cancel", nil)
	to.WaitStage(id, "cancelled")
	from.WaitStage(id, "cancelled")
	r.pass(time.Hour)
	r.write(time.Time{}, "bed left", to.Code)
	r.note(to, id, object{"kind": "returned"})
	r.write(r.now(), "left", from.Code, to.Code)
	r.cluster.WaitFor("the sender to hear that she has left", func() bool { return !from.Handoff(id).Left.IsZero() })
	r.pass(time.Hour)
	r.note(from, id, object{"kind": "returned"})
	r.write(r.now(), "back", from.Code, to.Code)
	r.pass(19 * time.Hour)
	return id
}

// history returns the entries about transfers and beds, the oldest first.
func (r *tour) history(b *balai, kind string) (lines []line) {
	for _, e := range slices.Backward(whole[caseload.TimelineEntry](b, head, r.path(b)+"/timeline?limit=7&kind="+url.QueryEscape(kind))) {
		if what := summarize(e); what != nil {
			lines = append(lines, line{strings.TrimSpace(fmt.Sprintln(what...)), e.At})
		}
	}
	return lines
}

func summarize(e caseload.TimelineEntry) []any {
	switch {
	case e.Handoff != nil:
		return []any{"referred", e.Handoff.From, e.Handoff.To}
	case e.Move != nil:
		return []any{e.Move.Kind, e.Move.From, e.Move.To}
	case e.Care != nil && e.Care.What == care.MomentStay:
		return []any{"bed given", e.Care.Balai}
	case e.Care != nil && e.Care.What == care.MomentLeft:
		return []any{"bed left", e.Care.Balai}
	case e.Step == nil:
		return nil
	case e.Step.What == domain.WasOffered:
		return []any{"referred", e.Step.Balai, e.Step.Other}
	case e.Step.What == domain.WentAway:
		return []any{"handed over", e.Step.Balai, e.Step.Other}
	case e.Step.What == domain.WasReceived:
		return []any{"handed over", e.Step.Other, e.Step.Balai}
	}
	return nil
}

func wordsOf(lines []line) string {
	var text strings.Builder
	for _, l := range lines {
		text.WriteString("\n\t" + l.what)
	}
	return text.String()
}

// compare demands that the history at the responsible balai is all that was played, once and in order.
func (r *tour) compare(b *balai) {
	r.Helper()
	got := r.history(b, "")
	if wordsOf(got) != wordsOf(r.played) {
		r.Fatalf("the history at %s is:%s\nbut this was played:%s", b.Code, wordsOf(got), wordsOf(r.played))
	}
	for i, want := range r.played {
		if !want.at.IsZero() && got[i].at.Sub(want.at).Abs() > time.Minute {
			r.Errorf("the history at %s has %q at %s, and it was at %s", b.Code, want.what, got[i].at.UTC(), want.at.UTC())
		}
	}
}

func (r *tour) page(b *balai, path string) string {
	browser := r.signIn(b, head)
	defer browser.CloseIdleConnections()
	return dom.Text(r.open(browser, b, path))
}

func (r *tour) wantPage(b *balai, path string, has, lacks []string) {
	r.Helper()
	page := r.page(b, path)
	for _, text := range has {
		if !strings.Contains(page, text) {
			r.Errorf("%s at %s lacks %q: %s", path, b.Code, text, page)
		}
	}
	for _, text := range lacks {
		if strings.Contains(page, text) {
			r.Errorf("%s at %s says %q", path, b.Code, text)
		}
	}
}

// checkFormerBalai is for the day on which she has gone from a to b to c.
func (r *tour) checkFormerBalai(toB, toC domain.HandoffID) {
	const sendBack = "Kembalikan"
	ofCase := "/kasus/" + string(r.cases[r.a])
	r.cluster.WaitFor("the first balai to read the second handover", func() bool {
		o, err := r.a.Case(r.cases[r.a])
		return err == nil && o.Stub.MovedOn && string(o.Stub.Now) == r.c.Code
	})
	r.wantPage(r.a, ofCase, []string{"PM sudah pindah lagi, ke", r.c.Name()}, nil)
	r.wantPage(r.a, ofCase+"/privasi", []string{"ikut pindah bersama berkasnya"}, []string{"Belum ada persetujuan"})
	if cards := r.a.Cases(); len(cards) != 1 || string(cards[0].To) != r.c.Code {
		r.Errorf("the first balai's list does not name the third: %+v", cards)
	}
	r.wantPage(r.b, "/rujukan/"+string(toB), []string{"Sudah pindah ke balai lain"}, []string{sendBack, "Sudah di sini"})
	r.wantPage(r.c, "/rujukan/"+string(toC), []string{sendBack, "Sudah di sini"}, nil)

	r.a.Must(head, http.MethodPut, r.path(r.a)+"/restriction", object{"why": "diminta oleh orangnya"}, nil)
	r.wantPage(r.a, ofCase, []string{"PM sudah pindah lagi"}, []string{r.c.Name()})
	if cards := r.a.Cases(); len(cards) != 1 || cards[0].To != "" || !cards[0].MovedOn {
		r.Errorf("the list says more, or less, than that the restricted person has moved on: %+v", cards)
	}
	r.a.Must(head, http.MethodDelete, r.path(r.a)+"/restriction", nil, nil)
}

func TestTheHistoryOfARoundTripIsWhatWasPlayed(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	virtual.TestAt(t, firstMorning, func(t *testing.T) {
		r := newTour(t)
		toB := r.transferInOneDay(r.a, r.b)
		r.compare(r.b)
		toC := r.transferOverNight(r.b, r.c)
		r.compare(r.c)
		r.checkFormerBalai(toB, toC)
		r.transferInOneDay(r.c, r.a)
		r.compare(r.a)
		if referrals := r.history(r.a, "handoff"); len(referrals) != 3 {
			t.Errorf("the filter for referrals lists:%s", wordsOf(referrals))
		}
		r.wantPage(r.a, "/kasus/"+string(r.cases[r.a])+"?jenis=&semua=1", []string{"PM berangkat dari", "PM tiba di"}, nil)
		r.cluster.Check()
	})
}

func TestTheHistoryOfACancelledTransferHasItsJourney(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	virtual.TestAt(t, firstMorning, func(t *testing.T) {
		r := newTour(t)
		cancelled := r.cancelAfterArrival(r.a, r.b)
		r.compare(r.a)
		for _, b := range []*balai{r.a, r.b} {
			r.wantPage(b, "/rujukan/"+string(cancelled), nil, []string{"Tidak dicatat"})
		}
		r.transferInOneDay(r.a, r.c)
		r.compare(r.c)
		r.cluster.Check()
	})
}
