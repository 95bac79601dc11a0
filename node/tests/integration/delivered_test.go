package integration_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A postRound is what SRK has open with MGL.
type postRound struct {
	*nodetest.Cluster
	t        *testing.T
	srk, mgl *nodetest.Balai
}

func newPostRound(t *testing.T) *postRound {
	t.Helper()
	return postRoundOf(t, nodetest.Start(t, nil, "SRK", "MGL", "GWA"))
}

func postRoundOf(t *testing.T, c *nodetest.Cluster) *postRound {
	t.Helper()
	p := &postRound{c, t, c.Of("SRK"), c.Of("MGL")}
	p.ok(errOf(p.mgl.As("head").SetPromises(t.Context(), 0, client.Promises{Items: []client.Promise{{Device: "kruk", Days: 9}}})))
	return p
}

func (p *postRound) ok(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *postRound) order(measures string) {
	p.t.Helper()
	in := client.DeviceRequest{Device: "kruk", Measures: measures, To: "MGL"}
	p.ok(errOf(p.srk.As("worker").AskDevice(p.t.Context(), string(p.srk.Open("Paimin", nil).ID), in)))
}

func (p *postRound) pass(need string) {
	p.t.Helper()
	head, ctx := p.srk.As("head"), p.t.Context()
	code, err := head.TakeDownPublicRequest(ctx, client.Submission{Need: need})
	p.ok(err)
	r, err := head.GetPublicRequest(ctx, code.ID)
	p.ok(err)
	p.ok(errOf(head.PassPublicRequest(ctx, r.ID, r.Version, client.RequestPassing{To: "MGL"})))
}

func (p *postRound) plan() string {
	p.t.Helper()
	day := time.Now().AddDate(0, 0, -1).Format(time.DateOnly)
	trip, err := p.srk.As("head").PlanTrip(p.t.Context(), client.TripPlan{Kind: "natural", Place: "Selo", Day: day, Invited: []string{"MGL"}})
	p.ok(err)
	return trip.ID
}

func (p *postRound) meet(trip, where string) string {
	p.t.Helper()
	n, err := p.srk.As("head").MeetPerson(p.t.Context(), trip, client.Meeting{Need: "basic", Where: where})
	p.ok(err)
	return n.Number
}

// shows waits until a balai has just these orders, requests and lines.
func (p *postRound) shows(b *nodetest.Balai, trip string, want ...string) {
	p.t.Helper()
	slices.Sort(want)
	var last []string
	p.WaitFor(fmt.Sprint(b.Code, " to show ", want), func() bool {
		head, ctx := b.As("head"), p.t.Context()
		var got []string
		add := func(words ...string) { got = append(got, strings.Join(strings.Fields(strings.Join(words, " ")), " ")) }
		for _, show := range []string{"semua", "batal"} {
			devices, _ := head.ListDevices(ctx, client.ListDevicesQuery{Show: show})
			for _, d := range devices.Items {
				add(d.Measures, d.Order.State, d.Stopped)
			}
		}
		requests, _ := head.ListPublicRequests(ctx, client.ListPublicRequestsQuery{})
		for _, r := range requests.Items {
			add(r.Said.Need, r.State, map[bool]string{true: "unheard"}[r.Unheard], map[bool]string{true: "gone"}[r.Gone])
		}
		people, _ := head.ListPeopleMet(ctx, trip, client.ListPeopleMetQuery{})
		for _, line := range people.Items {
			add(append([]string{line.Where}, line.TakenBy...)...)
		}
		if slices.Sort(got); !slices.Equal(got, last) {
			last = got
			p.t.Logf("%s shows %q", b.Code, got)
		}
		return slices.Equal(got, want)
	})
}

func (p *postRound) tells(b *nodetest.Balai, login, kind string) {
	p.t.Helper()
	p.WaitFor(kind+" on the day of "+b.Code, func() bool {
		list, _ := b.As(login).ListErrands(p.t.Context(), client.ListErrandsQuery{Kind: kind})
		return len(list.Items) > 0
	})
}

func (p *postRound) note(id domain.HandoffID, text string) {
	p.t.Helper()
	p.ok(errOf(p.srk.As("head").AddHandoffNote(p.t.Context(), string(id), client.NewHandoffNote{Kind: "differs", Text: text})))
}

func (p *postRound) offer() domain.HandoffID {
	h := p.srk.Offer(p.srk.Open("Wagino", nil).ID, "MGL", nil)
	p.srk.WaitStage(h.ID, "offered")
	p.mgl.WaitStage(h.ID, "offered")
	return h.ID
}

// The sender is off while the receiver is restored, and says all again when it is back.
func TestARestoredReceiverHearsAllAgain(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testARestoredReceiverHearsAllAgain)
}

func testARestoredReceiverHearsAllAgain(t *testing.T) {
	p := newPostRound(t)
	h := p.offer()
	hasNotes := func(n int) { p.WaitFor("the notes", func() bool { return len(p.mgl.Handoff(h).Notes) == n }) }
	p.note(h, "satu")
	p.order("90 cm")
	p.shows(p.mgl, "none", "90 cm")
	hasNotes(1)
	saved := p.mgl.Backup()
	trip := p.plan()
	p.meet(trip, "tenda A")
	p.order("95 cm")
	p.pass("kursi")
	p.note(h, "dua")
	all := []string{"90 cm", "95 cm", "kursi waiting", "tenda A"}
	p.shows(p.mgl, trip, all...)
	hasNotes(2)
	p.mgl.Stop()
	p.Kill("SRK")
	p.mgl.Restore(saved)
	p.mgl.Start()
	p.srk.Start()
	p.mgl.WaitLevel()
	p.shows(p.mgl, trip, all...)
	p.shows(p.srk, trip, "90 cm taken", "95 cm taken", "kursi passed", "tenda A")
	hasNotes(2)
	if notes := p.mgl.Handoff(h).Notes; notes[0].Text != "satu" || notes[1].Text != "dua" {
		t.Errorf("the notes are %+v", notes)
	}
	p.Check()
}

func TestARestoredSenderOverwritesNothing(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testARestoredSenderOverwritesNothing)
}

func testARestoredSenderOverwritesNothing(t *testing.T) {
	p := newPostRound(t)
	trip := p.plan()
	p.Cut("SRK")
	p.order("90 cm") // is in the queue of the backup
	saved := p.srk.Backup()
	p.Heal("SRK")
	p.order("95 cm")
	p.pass("kursi")
	given := []string{p.meet(trip, "tenda A"), p.meet(trip, "tenda B")}
	p.shows(p.mgl, trip, "90 cm", "95 cm", "kursi waiting", "tenda A", "tenda B")
	p.ok(p.mgl.As("head").HelpPersonMet(t.Context(), trip, client.HelpPersonMetInput{Number: given[0]}))
	p.srk.Stop()
	p.srk.Restore(saved)
	p.Cut("SRK")
	p.srk.Start()
	if number := p.meet(trip, "tenda C"); slices.Contains(given, number) {
		t.Errorf("%s is given twice", number)
	}
	p.Heal("SRK")
	p.srk.WaitLevel()
	p.shows(p.mgl, trip, "90 cm", "95 cm forgotten", "kursi waiting unheard", "MGL", "tenda B", "tenda C")
	p.shows(p.srk, trip, "90 cm taken", "MGL", "tenda B", "tenda C")
	p.tells(p.mgl, "supervisor", "device stopped")
	p.Check()
}

func TestAWrongClockEndsNothingThatWaits(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAWrongClockEndsNothingThatWaits)
}

func testAWrongClockEndsNothingThatWaits(t *testing.T) {
	p := newPostRound(t)
	p.Cut("SRK")
	p.order("90 cm")
	p.srk.SetClock(35 * 24 * time.Hour)
	p.Heal("SRK")
	p.shows(p.mgl, "none", "90 cm")
	p.shows(p.srk, "none", "90 cm taken")
}

func TestWhatWaitsEndsWithTheMembership(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testWhatWaitsEndsWithTheMembership)
}

func testWhatWaitsEndsWithTheMembership(t *testing.T) {
	p := newPostRound(t)
	h, trip := p.offer(), p.plan()
	p.order("90 cm")
	p.pass("kursi")
	p.shows(p.srk, trip, "90 cm taken", "kursi passed")
	p.shows(p.mgl, trip, "90 cm", "kursi waiting")
	m, err := p.mgl.As("admin").Membership(t.Context())
	if err != nil || !slices.Contains(m.Stays, "orders") || !slices.Contains(m.Stays, "requests") {
		t.Errorf("MGL stays for %v: %v", m.Stays, err)
	}
	p.mgl.Stop()
	p.order("95 cm")
	p.note(h, "satu")
	p.meet(trip, "tenda A")
	p.Decide(p.Of("GWA"), "revoke", "MGL")
	p.shows(p.srk, trip, "90 cm gone", "95 cm gone", "kursi waiting gone", "tenda A")
	p.tells(p.srk, "worker", "device unplaced")
	p.tells(p.srk, "desk", "home request")
	p.tells(p.srk, "head", "trip unheard")
	p.tells(p.srk, "head", "note unheard")
}

func TestALateNoteComesAgainToARestoredCustodian(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testALateNoteComesAgainToARestoredCustodian)
}

func testALateNoteComesAgainToARestoredCustodian(t *testing.T) {
	p := newPostRound(t)
	gwa, c := p.Of("GWA"), p.srk.Open("Ponirah", nil)
	h := p.srk.Offer(c.ID, "MGL", nil)
	p.mgl.WaitStage(h.ID, "offered")
	p.mgl.Act(h.ID, "accept", nil)
	p.WaitFor("the file", func() bool { return p.mgl.Handoff(h.ID).Packet == "here" })
	p.Cut("SRK")
	p.ok(p.srk.TryNote("late", c.ID, c.Handle, "Alergi obat."))
	p.mgl.Act(h.ID, "receive", nil)
	p.mgl.WaitStage(h.ID, "received")
	here := p.mgl.Handoff(h.ID).Case
	p.mgl.Assign(here)
	_, there := given(p.Cluster, p.mgl, gwa, here)
	saved := gwa.Backup()
	p.Heal("SRK")
	arrives := func() { p.WaitFor("the late note", func() bool { return len(gwa.Notes(there)) == 1 }) }
	arrives()
	gwa.Stop()
	gwa.Restore(saved)
	gwa.Start()
	gwa.WaitLevel()
	arrives()
	p.Check()
}

// A list that cannot be taken yet holds back no other, and its team is told.
func TestALostListHoldsBackNoOther(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testALostListHoldsBackNoOther)
}

func testALostListHoldsBackNoOther(t *testing.T) {
	p := newPostRound(t)
	gwa, day := p.Of("GWA"), time.Now().AddDate(0, 0, -1).Format(time.DateOnly)
	saved := p.mgl.Backup()
	lost, err := gwa.As("head").PlanTrip(t.Context(), client.TripPlan{Kind: "natural", Place: "Palu", Day: day, Invited: []string{"SRK", "MGL"}})
	p.ok(err)
	for _, b := range []*nodetest.Balai{p.srk, p.mgl} {
		p.WaitFor("the list", func() bool { return errOf(b.As("head").GetTrip(t.Context(), lost.ID)) == nil })
	}
	p.mgl.Stop()
	p.mgl.Restore(saved)
	p.srk.StopCarrying()
	gwa.StopCarrying()
	p.CutOneWay("GWA", "MGL") // the host cannot send its plan again
	p.mgl.Start()
	p.meet(lost.ID, "tenda A")
	other := p.plan()
	p.meet(other, "tenda B")
	p.shows(p.mgl, other, "tenda B")
	p.tells(p.srk, "head", "trip unheard")
	p.Heal("GWA")
	p.shows(p.mgl, lost.ID, "tenda A")
}

// What was done after the sender's backup goes on at the other balai.
func TestARestoredSenderRecallsNothing(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testARestoredSenderRecallsNothing)
}

func testARestoredSenderRecallsNothing(t *testing.T) {
	p := newPostRound(t)
	head := p.srk.As("head")
	asked, err := head.TakeDownPublicRequest(t.Context(), client.Submission{Need: "kursi"})
	p.ok(err)
	saved := p.srk.Backup()
	p.ok(errOf(head.PassPublicRequest(t.Context(), asked.ID, 1, client.RequestPassing{To: "MGL"})))
	p.shows(p.mgl, "none", "kursi waiting")
	p.srk.Stop()
	p.srk.Restore(saved)
	p.srk.Start()
	p.shows(p.mgl, "none", "kursi waiting unheard")
	p.shows(p.srk, "none", "kursi waiting")
}

// The workshop goes on with the old measures before it hears the corrected ones again.
func TestARestoredWorkshopOverwritesNoMeasures(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testARestoredWorkshopOverwritesNoMeasures)
}

func testARestoredWorkshopOverwritesNoMeasures(t *testing.T) {
	p := newPostRound(t)
	ctx := t.Context()
	device := func(b *nodetest.Balai) client.Device {
		all, err := b.As("head").ListDevices(ctx, client.ListDevicesQuery{})
		p.ok(err)
		return all.Items[0]
	}
	p.order("90 cm")
	p.shows(p.srk, "none", "90 cm taken")
	saved := p.mgl.Backup()
	d := device(p.srk)
	p.ok(errOf(p.srk.As("head").OrderDevice(ctx, d.ID, d.Version, client.OrderRequest{To: "MGL", Measures: new("95 cm")})))
	p.shows(p.mgl, "none", "95 cm")
	p.mgl.Stop()
	p.mgl.Restore(saved)
	p.Cut("MGL")
	p.mgl.Start()
	d = device(p.mgl)
	p.ok(errOf(p.mgl.As("head").ChangeDevice(ctx, d.ID, d.Version, client.DeviceChange{Note: new("kayu dipesan")})))
	p.Heal("MGL")
	p.WaitFor("the note of the workshop", func() bool { return device(p.srk).Note == "kayu dipesan" })
	p.shows(p.mgl, "none", "95 cm")
	p.shows(p.srk, "none", "95 cm taken")
}

// The ledger tells of no new incarnation here, so the node itself asks the others.
func TestACopiedFolderHearsAllAgain(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testACopiedFolderHearsAllAgain)
}

func testACopiedFolderHearsAllAgain(t *testing.T) {
	p := postRoundOf(t, nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL", "GWA"))
	p.order("90 cm")
	p.shows(p.srk, "none", "90 cm taken")
	copied := p.mgl.ImageUnknownToLedger() // a node that a voter finds reverted hears nothing until it has rejoined
	p.pass("kursi")
	p.shows(p.mgl, "none", "90 cm", "kursi waiting")
	p.mgl.Stop()
	p.mgl.PutBack(copied)
	p.mgl.Adjust(func(cfg *datadir.Config) { cfg.Tuning.System.Disk = func() (string, error) { return "another", nil } })
	p.mgl.Start()
	p.mgl.PassReview()
	p.shows(p.mgl, "none", "90 cm", "kursi waiting")
}

// A start in the wrong year ends no message that waits, and destroys nothing for its age.
func TestAStartInTheWrongYearDestroysNothing(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAStartInTheWrongYearDestroysNothing)
}

func testAStartInTheWrongYearDestroysNothing(t *testing.T) {
	p := newPostRound(t)
	head, trip := p.srk.As("head"), p.plan()
	p.ok(head.HelpPersonMet(t.Context(), trip, client.HelpPersonMetInput{Number: p.meet(trip, "tenda A")}))
	p.ok(errOf(head.CloseTrip(t.Context(), trip, client.TripReport{Report: "Selesai."})))
	p.Cut("SRK")
	p.order("90 cm")
	p.srk.Stop()
	p.srk.SetClock(farAhead)
	p.srk.Start()
	p.Heal("SRK")
	p.shows(p.mgl, trip, "90 cm", "SRK")
	p.srk.SetClock(0)
	p.shows(p.srk, trip, "90 cm taken", "SRK")
}

// The letter was sealed to a key that is lost with the disk, so the note has no place until the letter or the file is back.
func TestANoteWaitsForItsFile(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testANoteWaitsForItsFile)
}

func testANoteWaitsForItsFile(t *testing.T) {
	p := newPostRound(t)
	saved := p.mgl.Backup()
	restore := func() {
		p.mgl.Stop()
		p.mgl.Restore(saved)
		p.mgl.Start()
	}
	restore() // draws a sealing key that the backup lacks
	p.mgl.WaitLevel()
	p.srk.WaitLevel()
	h := p.offer()
	p.note(h, "satu")
	p.mgl.Act(h, "accept", nil)
	p.mgl.WaitPacket(h)
	p.mgl.Act(h, "receive", nil)
	p.srk.WaitStage(h, "received")
	p.mgl.At("fetch.unpacked", func() { <-time.After(3 * time.Second) }) // the note is quicker
	restore()
	p.mgl.WaitLevel()
	p.WaitFor("the note", func() bool { return len(p.mgl.Handoff(h).Notes) == 1 })
}

// Letter and case are both lost, so nobody there knows any more who may read the note.
func TestANoteThatDidNotStayIsNotDelivered(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testANoteThatDidNotStayIsNotDelivered)
}

func testANoteThatDidNotStayIsNotDelivered(t *testing.T) {
	p := newPostRound(t)
	saved := p.mgl.Backup()
	restore := func() {
		p.mgl.Stop()
		p.mgl.Restore(saved)
		p.mgl.Start()
		p.mgl.WaitLevel()
		p.srk.WaitLevel()
	}
	restore() // draws a sealing key that the backup lacks
	h := p.offer()
	p.note(h, "satu")
	p.WaitFor("the note to be delivered", func() bool { return p.srk.Handoff(h).Notes[0].Delivery == "delivered" })
	p.srk.Act(h, "withdraw", map[string]any{"reason": "salah kirim"})
	p.mgl.WaitStage(h, "withdrawn")
	restore()
	p.WaitFor("the sender to see it", func() bool { return p.srk.Handoff(h).Notes[0].Delivery == "refused" })
	if notes := p.mgl.Handoff(h).Notes; len(notes) > 0 {
		t.Errorf("the receiver has %+v", notes)
	}
}

// The other balai is on, and its disk is full.
func TestDoctorTellsOfAMessageThatIsStuck(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testDoctorTellsOfAMessageThatIsStuck)
}

func testDoctorTellsOfAMessageThatIsStuck(t *testing.T) {
	s := newScene(t, "SRK", "MGL")
	p := &postRound{s.Cluster, t, s.Of("SRK"), s.Of("MGL")}
	s.computer(p.mgl, func(c *computer) { c.free = 0 })
	s.sees(p.mgl, []string{"disk.full"}, nil)
	p.pass("kursi roda")
	s.sees(p.srk, []string{"courier.old"}, nil)
	if waited := courierWaited(p.srk); waited < time.Second {
		t.Errorf("by the metrics it has waited for %v", waited)
	}
	s.computer(p.mgl, func(c *computer) { c.free = 50e9 })
	s.forgets(p.srk, []string{"courier.old"})
}

func TestAnOfferRightAfterARestoreCanBeRead(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAnOfferRightAfterARestoreCanBeRead)
}

func testAnOfferRightAfterARestoreCanBeRead(t *testing.T) {
	p := newPostRound(t)
	saved := p.mgl.Backup()
	p.mgl.Stop()
	p.mgl.Restore(saved)
	p.mgl.Start()
	p.mgl.WaitLevel()
	if offer := p.mgl.Handoff(p.offer()); offer.Summary == nil {
		t.Errorf("the offer says %+v", offer.Talk)
	}
	for _, e := range p.srk.Events() {
		if e.Act == "rotate" {
			t.Error("a further sealing key has raced with that of the restore")
		}
	}
}
