package frontdesk_test

import (
	"fmt"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/frontdesk"
)

var older = frontdesk.Arrival{Visitor: frontdesk.Visitor{Age: new(60)}}

func TestEachDeskAndDayHasItsOwnNumbers(t *testing.T) {
	w := newWorld(t)
	yesterday := w.arrive(frontdesk.Arrival{})
	w.equal(w.arrive(frontdesk.Arrival{}).Number, "A 02")
	w.equal(w.arrive(frontdesk.Arrival{Desk: "B"}).Number, "B 01")
	w.pass(15 * 60) // midnight at the balai
	w.equal(w.arrive(frontdesk.Arrival{}).ID, "2026-12-01-A001")
	w.equal(w.callAll(), "[A 01]")
	w.is(domain.Conflict, errorOf(w.Call(w.ctx, clerk, yesterday.ID)))
	w.pass(-60)
	w.equal(w.arrive(frontdesk.Arrival{}).ID, "2026-11-30-A003")
}

func TestTheOrderOfCalls(t *testing.T) {
	w := newWorld(t)
	for _, a := range []frontdesk.Arrival{
		{Visitor: frontdesk.Visitor{Age: new(59)}},
		{Appointment: w.now.Add(time.Hour)},
		older,
		{Visitor: frontdesk.Visitor{Disabled: true}},
		{Appointment: w.now},
		{Urgency: domain.Within24h},
	} {
		w.arrive(a)
		w.pass(1)
	}
	w.equal(w.callAll(), "[A 06 A 05 A 03 A 04 A 01 A 02]")

	w.arrive(frontdesk.Arrival{})
	w.pass(31)
	w.arrive(older)
	w.equal(w.callAll(), "[A 07 A 08]") // nobody is passed over for ever

	moved := w.arrive(frontdesk.Arrival{Desk: "B"})
	w.pass(1)
	w.arrive(frontdesk.Arrival{})
	must(w.Move(w.ctx, clerk, moved.ID, "A"))
	w.equal(w.callAll(), "[B 01 A 09]")
}

func TestClerksAtOnceNeverShareANumber(t *testing.T) {
	w := newWorld(t)
	called := make([]string, 12)
	var clerks sync.WaitGroup
	for i := range called {
		clerks.Go(func() {
			w.arrive(frontdesk.Arrival{})
			called[i] = must(w.CallNext(w.ctx, clerk, "A")).Number
		})
	}
	clerks.Wait()
	slices.Sort(called)
	w.equal(len(slices.Compact(called)), "12")
}

func TestTimesAndEndsAreCountedOnce(t *testing.T) {
	w := newWorld(t)
	w.arrive(frontdesk.Arrival{Desk: "C", State: frontdesk.Informed})
	for _, visit := range []struct {
		wait, serve int
		end         frontdesk.TicketEnd
	}{
		{15, 31, frontdesk.TicketEnd{State: frontdesk.Served}},
		{17, 9, frontdesk.TicketEnd{State: frontdesk.Referred, To: "BLK"}},
		{1, 24 * 60, frontdesk.TicketEnd{State: frontdesk.Served}}, // entered in the next month
	} {
		id := w.arrive(frontdesk.Arrival{Desk: "C"}).ID
		w.pass(visit.wait)
		must(w.Call(w.ctx, clerk, id))
		w.pass(visit.serve)
		must(w.End(w.ctx, clerk, id, visit.end))
		w.is(domain.Conflict, errorOf(w.End(w.ctx, clerk, id, visit.end)))
	}
	month := must(w.MonthTable(w.ctx, actor(9, domain.Auditor), "2026-11", domain.English))
	w.equal(month.Rows, "[[C Keterampilan kerja 1 2 1 0 0 3 2 11 2 1 20]]")
	w.is(nil, w.store.View(func(tx domain.Tx) error {
		w.equal(must(care.MonthCounts(tx, "2026-11")),
			"map[asked.pemberdayaan:4 counter:4 counter.informed:1 counter.referred:1 counter.served:2 referred.pemberdayaan:1]")
		return nil
	}))
}

func TestNoVisitorWaitsUnseen(t *testing.T) {
	w := newWorld(t)
	seenBy := func() string { return fmt.Sprint(w.tasks(clerk), w.tasks(supervisor), w.tasks(head)) }
	id := w.arrive(frontdesk.Arrival{}).ID
	w.equal(seenBy(), "[] [] []")
	w.pass(16)
	w.equal(seenBy(), "[visitor] [] []")
	w.pass(15)
	w.equal(seenBy(), "[visitor] [visitor] []")
	w.pass(24 * 60)
	w.equal(seenBy(), "[visitor] [visitor] [visitor]")
	must(w.End(w.ctx, clerk, id, frontdesk.TicketEnd{State: frontdesk.Left}))

	w.arrive(frontdesk.Arrival{Urgency: domain.Within3d})
	w.equal(seenBy(), "[visitor] [visitor] [visitor]")
	w.callAll()
	w.pass(61)
	w.equal(seenBy(), "[visit unended] [] []")

	w.arrive(frontdesk.Arrival{Urgency: domain.Within24h, State: frontdesk.Informed})
	w.equal(w.tasks(head), "[no worker]") // an emergency outlives its visit
}

func TestABalaiKeepsItsOwnDesks(t *testing.T) {
	w := newWorld(t)
	list := must(w.Desks(w.ctx, clerk))
	desk := frontdesk.Desk{Letter: "Z", Name: "Konseling", Place: "Ruang Melati", WaitMinutes: 5, ServeMinutes: 45}
	w.is(domain.Invalid, errorOf(w.SetDesk(w.ctx, head, list.Version, desk)))
	desk.Place = "Ruang 212B"
	w.is(domain.Forbidden, errorOf(w.SetDesk(w.ctx, clerk, list.Version, desk)))
	version := must(w.SetDesk(w.ctx, head, list.Version, desk)).Version
	w.is(domain.Conflict, errorOf(w.SetDesk(w.ctx, head, list.Version, desk)))

	w.arrive(frontdesk.Arrival{})
	for _, d := range list.Desks {
		d.Closed = true
		version = must(w.SetDesk(w.ctx, head, version, d)).Version
	}
	w.equal(w.callAll(), "[A 01]") // whoever waited at a closed desk is still called
	desk.Closed = true
	w.is(domain.Invalid, errorOf(w.SetDesk(w.ctx, head, version, desk)))

	_, next, _ := w.Announcements()
	must(w.Call(w.ctx, clerk, w.arrive(frontdesk.Arrival{}).ID))
	<-next
	calls, _, _ := w.Announcements()
	w.equal(calls[0].Sounds(), "[nomor z satu silakan ruang dua ratus dua belas b]")
	w.pass(24 * 60)
	calls, _, _ = w.Announcements()
	w.equal(calls, "[]")
}

func TestEveryCallHasItsSoundFiles(t *testing.T) {
	said, sounds := map[string]bool{}, map[string]bool{}
	for n := 1; n <= 999; n++ {
		place := fmt.Sprintf("%s %c", []string{"Loket", "Ruang", "Meja", "Bengkel"}[n%4], 'A'+n%26)
		call := frontdesk.Announcement{Number: fmt.Sprintf("A %02d", n), Place: place}.Sounds()
		said[fmt.Sprint(call[2:len(call)-3])] = true
		for _, sound := range call {
			sounds[sound] = true
		}
	}
	if len(said) != 999 || !said["[seratus sebelas]"] || !said["[sembilan ratus dua puluh]"] {
		t.Errorf("999 numbers are said in %d ways, or wrongly", len(said))
	}
	for sound := range sounds {
		if file, err := os.Stat("../../web/office/frontdeskui/voice/" + sound + ".mp3"); err != nil || file.Size() > 4<<10 {
			t.Errorf("the sound %q is missing or large: %v", sound, err)
		}
	}
}

func TestTheListHasPagesFiltersAndCounts(t *testing.T) {
	w := newWorld(t)
	for _, a := range []frontdesk.Arrival{{}, {State: frontdesk.Served}, {}, {Desk: "B"}} {
		w.arrive(a)
	}
	q := frontdesk.Query{Desk: "A", State: frontdesk.Waiting, Limit: 1}
	for _, want := range []string{"A 01", "A 03"} {
		page, counts, err := w.Tickets(w.ctx, clerk, q)
		w.is(nil, err)
		w.equal(page.Items[0].Number, want)
		w.equal(counts, "map[served:1 waiting:2]")
		q.Cursor = page.Next
	}
	w.equal(q.Cursor, "")
	w.equal(must(w.TicketTable(w.ctx, clerk, q, domain.English)).Rows[1], "[2026-11-30 A 03 Rehabilitasi sosial waiting 09:00  ]")
}
