package pages_test

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/handoffstatus"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/webtest"
	"serasi/replication/ledger"
)

var update = flag.Bool("update", false, "write testdata/status.txt anew")

// A change turns a transfer with a bed into an example. It is applied at both ends.
type change func(*referral.Handoff)

func hoursAgo(n int) time.Time { return webtest.Noon.Add(-time.Duration(n) * time.Hour) }

func atStage(stage string) change { return func(h *referral.Handoff) { h.Stage = stage } }

func endedAs(stage string) change {
	return func(h *referral.Handoff) { h.Stage, h.Ended, h.Deadline = stage, hoursAgo(1), time.Time{} }
}

func only(box referral.Box, c change) change {
	return func(h *referral.Handoff) {
		if h.Box == box {
			c(h)
		}
	}
}

func saying(act, text string) change {
	return func(h *referral.Handoff) {
		h.Talk = append(h.Talk, referral.Remark{Act: act, At: hoursAgo(2), Text: text})
	}
}

func pending(box referral.Box, act string) change {
	return only(box, func(h *referral.Handoff) { h.Pending = act })
}

func accepted(h *referral.Handoff) {
	h.Stage, h.Ticks.Accepted, h.NoDeparture = "accepted", hoursAgo(48), h.Kind == referral.Transfer
	if h.Kind != referral.Transfer {
		return
	}
	if h.Box == referral.Out {
		h.Delivery.To = h.To
	} else {
		h.Packet, h.Copy = "here", referral.Copy{State: referral.CopyCurrent, From: h.From, AsOf: hoursAgo(1)}
	}
}

func departed(h *referral.Handoff) {
	accepted(h)
	h.Stage, h.SetOut, h.NoDeparture, h.Copy.State = "departed", hoursAgo(5), false, referral.CopyComplete
	h.Talk = append(h.Talk, referral.Remark{Act: "depart", By: h.From, At: hoursAgo(5), Form: map[string]string{"handedBy": "Sari Contoh"}})
}

func arrived(h *referral.Handoff) { h.Arrived = hoursAgo(3) }
func back(h *referral.Handoff) {
	h.Back, h.SetOut, h.MayNote = hoursAgo(2), time.Time{}, nil
	if h.Stage == "departed" {
		h.Stage = "accepted"
	}
}
func leftAgain(h *referral.Handoff) { h.Arrived, h.Left = time.Time{}, hoursAgo(2) }
func unsettled(h *referral.Handoff) { h.Unsettled = h.Box == referral.Out }
func mayReturn(box referral.Box) change {
	return only(box, func(h *referral.Handoff) { h.MayNote = []referral.NoteKind{referral.NoteReturned} })
}
func service(h *referral.Handoff)   { h.Kind, h.Residential = referral.Referral, false }
func died(h *referral.Handoff)      { h.Died = true }
func stopped(h *referral.Handoff)   { h.Stopped = hoursAgo(1) }
func delivered(h *referral.Handoff) { h.Ticks.Delivered = hoursAgo(70) }
func unsent(h *referral.Handoff) {
	h.Stage, h.Pending, h.Ticks, h.Deadline = "queued", "offer", referral.Ticks{}, time.Time{}
}
func noMajority(h *referral.Handoff) {
	h.Outage = referral.Outage{Cause: referral.CauseNoQuorum, Phone: "000-0003"}
}

func lapsedInCare(h *referral.Handoff) {
	for _, c := range []change{departed, arrived, endedAs("lapsed")} {
		c(h)
	}
	h.AfterLapse, h.MayNote = referral.LapseInCare, []referral.NoteKind{referral.NoteReturned}
}

type example struct {
	name    string
	changes []change
}

func ex(name string, changes ...change) example { return example{name, changes} }

var examples = []example{
	ex("signed, and being sent", unsent),
	ex("signed, without a majority", unsent, noMajority),
	ex("could not be sent", unsent, endedAs("rejected"), func(h *referral.Handoff) { h.Pending = "" }),
	ex("offered"),
	ex("a question", atStage("asked"), saying("ask", "Can the person walk?")),
	ex("on the waiting list", atStage("waitlisted"), func(h *referral.Handoff) { h.Expected = hoursAgo(-96) }),
	ex("the acceptance is being sent", pending(referral.In, "accept")),
	ex("the acceptance waits for a majority", pending(referral.In, "accept"), noMajority),
	ex("accepted, and the file is on its way", accepted,
		only(referral.In, func(h *referral.Handoff) { h.Packet = "fetching" }),
		only(referral.Out, func(h *referral.Handoff) {
			h.Delivery = referral.Delivery{To: h.To, Missing: []referral.ChangeKind{referral.ChangeFile}, Cause: referral.CauseEntriesPending}
		})),
	ex("accepted with conditions, and planned", accepted, saying("accept", "Bring a health certificate."),
		func(h *referral.Handoff) { h.Conditional, h.Planned = true, hoursAgo(-20) }),
	ex("accepted, without a bed", accepted, func(h *referral.Handoff) { h.Residential = false }),
	ex("on the way, with a document to follow", departed,
		func(h *referral.Handoff) { h.Documents = &referral.DocumentProgress{Total: 4, Arrived: 3} }),
	ex("on the way, and the sender is off", departed, only(referral.In, func(h *referral.Handoff) {
		h.Copy.State, h.Copy.Cause, h.Copy.Phone = referral.CopyIncomplete, referral.CausePeerOff, "000-0002"
	})),
	ex("on the way, and the file is lost", departed,
		only(referral.In, func(h *referral.Handoff) { h.Packet, h.Trouble = "lost", "The file was lost with the sender's disk." })),
	ex("arrived", departed, arrived),
	ex("arrived without a departure", accepted, arrived,
		only(referral.Out, func(h *referral.Handoff) { h.MayNote = []referral.NoteKind{referral.NoteStillHere} })),
	ex("the arrival is disputed", accepted, arrived, func(h *referral.Handoff) { h.Disputed = hoursAgo(1) }),
	ex("the handover waits for the file", departed, pending(referral.In, "receive"),
		only(referral.In, func(h *referral.Handoff) { h.Packet, h.Arrived = "fetching", hoursAgo(3) })),
	ex("turned back on the road", departed, back),
	ex("has left the destination again", departed, leftAgain, mayReturn(referral.Out)),
	ex("back at the sender, while the arrival stands", departed, arrived, back, mayReturn(referral.In)),
	ex("asked to cancel", accepted, atStage("cancelling"), func(h *referral.Handoff) {
		h.Reason, h.CancelAsked = "rencana berubah", hoursAgo(1)
	}),
	ex("asked to cancel, because the consent is withdrawn", accepted, stopped, atStage("cancelling")),
	ex("the consent is withdrawn on the way", departed, stopped),
	ex("the consent is withdrawn", accepted, stopped),
	ex("died on the way", departed, stopped, died),
	ex("the node is behind", func(h *referral.Handoff) { h.Checking = true }),
	ex("a merger", accepted, func(h *referral.Handoff) { h.Merger, h.Residential, h.NoDeparture = true, false, false }),
	ex("a stage of a later release", atStage("paused")),
	ex("handed over", departed, arrived, endedAs("received")),
	ex("handed over, and sent on since", departed, arrived, endedAs("received"),
		only(referral.In, func(h *referral.Handoff) { h.CaseMovedOn, h.FileHasLeft = true, true })),
	ex("handed over without a departure, and the paper differs", accepted, endedAs("received"), func(h *referral.Handoff) {
		h.Unreconciled, h.MayNote = hoursAgo(1), []referral.NoteKind{referral.NoteReconciled}
		h.Notes = []referral.HandoffNote{{NewHandoffNote: referral.NewHandoffNote{Kind: referral.NoteDiffers, Text: "Another day."}}}
	}),
	ex("declined", endedAs("declined"), func(h *referral.Handoff) { h.Reason = "penuh" }),
	ex("declined, and referred elsewhere since", endedAs("declined"), func(h *referral.Handoff) { h.CaseMovedOn = true }),
	ex("withdrawn", endedAs("withdrawn")),
	ex("cancelled on the way", departed, endedAs("cancelled"), unsettled, mayReturn(referral.Out)),
	ex("cancelled, and back", departed, back, endedAs("cancelled")),
	ex("cancelled after the arrival", lapsedInCare, atStage("cancelled")),
	ex("lapsed on the way", departed, endedAs("lapsed"), unsettled, mayReturn(referral.Out)),
	ex("lapsed on the way before release 1.0", departed, endedAs("lapsed")),
	ex("lapsed after the arrival", lapsedInCare),
	ex("lapsed, and offered again", lapsedInCare, func(h *referral.Handoff) { h.CaseMovedOn = true }),
	ex("the second offer", func(h *referral.Handoff) { h.ArrivedBefore = hoursAgo(400) }),
	ex("lapsed, and the sender has recorded the return", lapsedInCare, back, unsettled, mayReturn(referral.In),
		only(referral.Out, func(h *referral.Handoff) { h.AfterLapse = referral.LapseReturned })),
	ex("lapsed, and died", lapsedInCare, died),
	ex("a service is accepted", service, accepted),
	ex("a service is given", service, accepted, atStage("in-service")),
	ex("a service is on hold", service, accepted, atStage("on-hold")),
	ex("a service is reported", service, accepted, atStage("reported"), saying("report", "The wheelchair is fitted.")),
	ex("a service is closed", service, accepted, endedAs("closed")),
	ex("the destination of a service has left", service, only(referral.Out, func(h *referral.Handoff) { h.Actions = []string{"lay-aside"} })),
}

// seenFrom returns the example as the head at one end reads it. The balai of the test is SRK.
func (e example) seenFrom(box referral.Box, id domain.CaseID) referral.Handoff {
	h := webtest.Offered()
	h.Box, h.Group, h.Residential, h.Created, h.Actions, h.Prepares = box, "", true, hoursAgo(72), nil, nil
	delivered(&h)
	side := ledger.Destination
	if box == referral.Out {
		h.From, h.To, side = h.To, h.From, ledger.Source
	}
	for _, c := range e.changes {
		c(&h)
	}
	if box == referral.Out || h.Packet == "here" {
		h.Case = id
	}
	kind := map[referral.HandoffKind]ledger.HandoffKind{referral.Transfer: ledger.Transfer, referral.Referral: ledger.Referral}[h.Kind]
	for _, m := range ledger.Moves() {
		if m.Kind == kind && m.From.String() == h.Stage && m.By == side && h.Pending == "" {
			h.Actions = append(h.Actions, m.Act.String())
		}
	}
	return h
}

// ends are those that know of the example.
func (e example) ends() []referral.Box {
	if stage := e.seenFrom(referral.Out, "").Stage; stage == "queued" || stage == "rejected" {
		return []referral.Box{referral.Out}
	}
	return []referral.Box{referral.Out, referral.In}
}

func statusWorld(t *testing.T) (*webtest.World, *webtest.FakeHandoffs, domain.CaseID) {
	d := &webtest.FakeHandoffs{}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	return w, d, w.OpenCase(domain.NotUrgent, webtest.Named("Nursiah Contoh")).ID
}

func TestWhatThePageSaysInEachState(t *testing.T) {
	w, d, id := statusWorld(t)
	w.English()
	var all strings.Builder
	shown := map[string]bool{}
	for _, e := range examples {
		fmt.Fprintf(&all, "== %s\n", e.name)
		for _, box := range e.ends() {
			d.H = e.seenFrom(box, id)
			status := handoffstatus.Of(d.H, handoffstatus.Reader{MayRefer: true})
			shown[string(status.State)], shown[string(status.Place)], shown[string(status.File)] = true, true, true
			all.WriteString(describePage(t, w.Get(handoffPath).HTML))
			all.WriteString(describeLists(t, d.H))
		}
		all.WriteString("\n")
	}
	for _, value := range statusValues(t) {
		if !shown[value] {
			t.Errorf("no example shows %s", value)
		}
	}
	const golden = "testdata/status.txt"
	if *update {
		w.OK(os.WriteFile(golden, []byte(all.String()), 0o600))
	}
	want, err := os.ReadFile(golden)
	if err != nil || string(want) != all.String() {
		t.Errorf("%s is out of date (%v): run this test with -update, and read what has changed", golden, err)
	}
}

// statusValues reads every state, place and file from the source, so that a new one needs an example.
func statusValues(t *testing.T) (values []string) {
	for _, name := range []string{"referrals/handoff/handoffstatus/status.go", "cases/journey/place.go", "cases/journey/next.go"} {
		source, err := os.ReadFile("../../" + name)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`(?:State|Place|File) = "([^"]+)"`).FindAllSubmatch(source, -1) {
			values = append(values, string(m[1]))
		}
	}
	return values
}

// describePage prints the top of a page, and checks what holds in every state.
func describePage(t *testing.T, source string) string {
	t.Helper()
	document, err := html.Parse(strings.NewReader(source))
	if err != nil {
		t.Fatal(err)
	}
	page := dom.Elements(document, "main")[0]
	withClass := func(class string, tags ...string) []*html.Node {
		return slices.DeleteFunc(dom.Elements(page, tags...), func(n *html.Node) bool { return !dom.HasClass(n, class) })
	}
	boxes := withClass("step", "section")
	filled := slices.DeleteFunc(withClass("main", "a", "button"), func(n *html.Node) bool { return dom.Ancestor(n, "opens") != nil })
	if len(boxes) != 1 || len(filled) > 1 {
		t.Fatalf("%d state boxes and %d filled buttons: %s", len(boxes), len(filled), dom.Text(page))
	}
	lines := []string{dom.Text(dom.Elements(page, "h1")[0])}
	for _, notice := range withClass("notice", "section") {
		lines = append(lines, "! "+dom.Text(dom.Elements(notice, "h2")[0]))
	}
	lines = append(lines, describeSteps(dom.WithClass(page, "stages")))
	for _, question := range dom.Elements(dom.WithClass(page, "keyfacts"), "dt") {
		lines = append(lines, joinTexts(dom.Elements(question.Parent, "dt", "b", "p"), " | "))
	}
	box := dom.WithClass(page, "step")
	lines = append(lines, "> "+joinTexts(slices.DeleteFunc(dom.Elements(box, "h2", "p", "dt", "dd"), isInFact), " | "))
	if buttons := dom.WithClass(box, "buttons"); buttons != nil {
		lines = append(lines, "["+joinTexts(dom.Elements(buttons, "a", "button"), "] [")+"]")
	}
	lines = append(lines, "also: "+joinTexts(dom.Elements(dom.WithClass(page, "links"), "a"), ", "))
	return strings.Join(lines, "\n    ") + "\n"
}

func isInFact(n *html.Node) bool { return n.Parent.Data == "dd" }

func describeSteps(line *html.Node) string {
	var steps []string
	for _, step := range dom.Elements(line, "li") {
		name := dom.Text(dom.Elements(step, "b")[0])
		if dom.HasClass(step, "done") {
			name += " ✓"
		}
		steps = append(steps, name)
	}
	return strings.Join(steps, " → ")
}

func joinTexts(nodes []*html.Node, separator string) string {
	var texts []string
	for _, n := range nodes {
		texts = append(texts, dom.Text(n))
	}
	return strings.Join(texts, separator)
}

func TestWhoeverCannotActIsToldThatItIsTheirBalaisTurn(t *testing.T) {
	w, d, id := statusWorld(t)
	d.H = ex("", departed).seenFrom(referral.In, id)
	d.H.Actions = nil
	a := w.Get(handoffPath)
	w.See(a, "Giliran balai ini")
	w.SeeNone(a, "button main")
	if title := webtest.Between(a.HTML, "<title>", "</title>"); strings.Contains(title, "Nursiah") || strings.Contains(title, "S. R.") {
		t.Errorf("the tab is called %q", title)
	}
}

func TestAPageThatRenewsItselfSendsNoReadReceipt(t *testing.T) {
	w, d := newMoreHandoffs(t)
	d.H = webtest.Offered()
	request := w.Get(handoffPath).Request.Clone(t.Context())
	request.Header.Set("Serasi-Refresh", "1")
	renewed := w.Do(request)
	w.See(renewed, "Giliran Anda")
	w.SeeNone(renewed, "<textarea")
	w.See(renewed, `href="#jawaban"`) // as at first, or the box would be replaced under the finger
	if d.receipts != 1 {
		t.Errorf("opening and renewing the page sent %d receipts", d.receipts)
	}
}

func TestStaffAreToldOfAnOutageInPlainWords(t *testing.T) {
	const forAdmins = "voters are missing; run serasi restore"
	for isAdmin, want := range map[bool]string{true: forAdmins, false: "Terlalu banyak server balai lain yang mati"} {
		w := webtest.New(t, webtest.WithHandoffs(&webtest.FakeHandoffs{H: webtest.Offered()}), func(c *webtest.Config) {
			c.NoMajority = func() (string, bool) { return forAdmins, false }
			c.Allowed = func(_ domain.Actor, act domain.Action) bool { return isAdmin || act != domain.ManageNode }
		})
		w.SignIn()
		a := w.Get("/kasus")
		w.See(a, want)
		if !isAdmin {
			w.SeeNone(a, "serasi restore")
		}
		w.SeeNone(w.Get(handoffPath), "Rujukan antarbalai menunggu")
	}
}
