package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/release"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

var onwardPeople = flag.Int("onward", 10, "how many people to send over three balai in each setup")

// A markMoment is when a case is made confidential, and gets a note with the marker word.
type markMoment int

const (
	markedAfterAcceptance markMoment = iota
	markedWhileSecondIsOff
	markedBySecondAndCancelled
	markedBySecondOnTheWay
	markedBeforeOffer
	markMoments

	markerWord = "reaktifqux"
)

// An onwardPerson goes from the first balai of a route over the second to the third.
type onwardPerson struct {
	moment   markMoment
	cases    [3]string
	handoffs [2]string
}

func (p *onwardPerson) end() int {
	if p.moment == markedBySecondAndCancelled {
		return 0
	}
	return 2
}

type onwardRun struct {
	fiveProcesses
	route  [3]neighbour
	people []*onwardPerson
}

func TestProtectionTravelsOverThreeBalai(t *testing.T) {
	long.Test(t)
	parallelFederation(t)
	f := foundFiveProcesses(t, time.Now())
	f.must(f.CreateAllAccounts(t.Context(), f.Node("MGL")))
	playOnward(f, [3]string{"SRK", "JYP", "MGL"})
}

// The previous release stands at each place of the route in turn.
func TestProtectionTravelsBesideThePreviousRelease(t *testing.T) {
	long.Test(t)
	parallelFederation(t)
	commit := release.Previous(t)
	before, route := releases.Program(t, commit), [3]string{"SRK", "MGL", "GWA"}
	for _, older := range route {
		t.Run(older, func(t *testing.T) {
			if older != route[1] { // the middle one both receives and sends
				long.ProofOnly(t)
			}
			playOnward(startBeside(t, commit, before, older), route)
		})
	}
}

func startBeside(t *testing.T, commit, before, older string) fiveProcesses {
	dir, out := t.TempDir(), &screen{}
	f := fiveProcesses{&demo.Cluster{App: newApp(nil, strings.NewReader(""), out, out), Dir: dir, Processes: map[string]*demo.Process{}}, t}
	f.Lang = "en"
	today, err := os.Executable()
	f.must(err)
	program := func(balai string) string { return map[bool]string{true: before, false: today}[balai == older] }
	unpack(t, release.Folder(t, commit), dir)
	_, stop := playDemo(t, demo.Options{Dir: dir, Once: true, Keep: true, Again: true, Program: program})
	stop()
	state, err := os.ReadFile(filepath.Join(dir, "state.json"))
	f.must(err)
	f.must(json.Unmarshal(state, &f.State))
	f.UseProgram(program)
	t.Cleanup(func() { f.must(f.StopAll()) })
	for _, n := range f.State.Nodes {
		f.must(f.Start(t.Context(), n))
	}
	return f
}

func playOnward(f fiveProcesses, codes [3]string) {
	r, random := &onwardRun{fiveProcesses: f}, rand.New(rand.NewPCG(93, 0))
	for i, code := range codes {
		r.route[i] = f.staffOf(code)
		r.route[i].awaitReady()
		r.route[i].grantsHIVToHead()
	}
	for i, n := range random.Perm(*onwardPeople) {
		p := &onwardPerson{moment: markMoment(n) % markMoments}
		p.cases[0] = r.route[0].opens(fmt.Sprintf("Warga %c%c Lintas", 'A'+i/26, 'a'+i%26))
		r.people = append(r.people, p)
	}
	r.mark(markedBeforeOffer, 0)
	r.send(0, r.people)
	r.mark(markedAfterAcceptance, 0)
	r.mark(markedBySecondAndCancelled, 1)
	goOn := slices.DeleteFunc(slices.Clone(r.people), func(p *onwardPerson) bool { return p.end() == 0 })
	r.cancelOthers()
	r.act(0, "depart", goOn)
	r.checkNoLeak(0, 1)

	// The first two are on at different hours.
	f.kill(codes[1])
	r.mark(markedWhileSecondIsOff, 0)
	f.kill(codes[0])
	r.restart(1)
	r.act(0, "receive", goOn)
	r.send(1, goOn)
	r.mark(markedBySecondOnTheWay, 1)
	r.act(1, "depart", goOn)
	r.checkNoLeak(1, 2) // while the second still shows its notes
	r.act(1, "receive", goOn)
	r.restart(0)
	r.awaitEntries()
}

func (n neighbour) awaitReady() {
	wait.For(n.t, n.code+" to be ready", func() bool {
		s, err := n.admin.NodeStatus(n.t.Context())
		return err == nil && s.Ready && s.Raft.Leader != ""
	})
}

func (r *onwardRun) restart(place int) {
	r.must(r.Start(r.t.Context(), r.Node(r.route[place].code)))
	r.route[place].awaitReady()
}

func (n neighbour) grantsHIVToHead() {
	me, err := n.head.Me(n.t.Context())
	n.ok(nil, err)
	grant := map[string]any{"user": me.User, "group": "HIV", "until": time.Now().AddDate(0, 1, 0), "why": "rujukan yang rahasia"}
	n.ok(nil, n.head.Do(n.t.Context(), client.Request{Method: http.MethodPost, Path: client.Prefix + "/grants", Body: grant}, nil))
}

func (r *onwardRun) mark(moment markMoment, place int) {
	n, ctx := r.route[place], r.t.Context()
	for _, p := range r.people {
		if p.moment != moment {
			continue
		}
		var err error
		wait.For(r.t, "a case that stays as it was read", func() bool {
			err = n.makesConfidential(p.cases[place])
			return !client.IsStatus(err, http.StatusPreconditionFailed)
		})
		n.ok(nil, err)
		n.ok(n.worker.AddNote(ctx, p.cases[place], client.NoteInput{Kind: "progress", Text: "Hasil tes " + markerWord, Addendum: true}))
	}
}

func (n neighbour) makesConfidential(id string) error {
	was, err := n.head.GetCase(n.t.Context(), id)
	if err != nil {
		return err
	}
	_, err = n.head.EditCase(n.t.Context(), id, was.Case.Version, client.Patch{Secrecy: &[]string{"HIV"}})
	return err
}

// send offers people from one place of the route to the next, and returns when their files are there.
func (r *onwardRun) send(leg int, people []*onwardPerson) {
	from, to, ctx := r.route[leg], r.route[leg+1], r.t.Context()
	terms := client.Terms{To: to.code, Reason: "uji", Wanted: "layanan", Basis: "vital interest", BasisWhy: "darurat"}
	for _, p := range people {
		wait.For(r.t, "a file that stays as it was packed", func() bool {
			h, err := from.head.OfferTransfer(ctx, p.cases[leg], terms)
			if p.handoffs[leg] = h.ID; !client.IsStatus(err, http.StatusConflict) {
				from.ok(nil, err)
			}
			return err == nil
		})
	}
	worker, err := to.worker.Me(ctx)
	to.ok(nil, err)
	for _, p := range people {
		to.awaitStage(p.handoffs[leg], "offered")
		to.ok(to.head.ActOnHandoff(ctx, p.handoffs[leg], "accept", client.Said{Worker: worker.User}))
	}
	for _, p := range people {
		from.awaitStage(p.handoffs[leg], "accepted")
		p.cases[leg+1] = string(to.awaitHandoff(p.handoffs[leg], "the file", func(h referral.Handoff) bool { return h.Packet == "here" }).Case)
	}
}

func (r *onwardRun) act(leg int, act string, people []*onwardPerson) {
	by, said, stage := r.route[leg], client.Said{}, "departed"
	if act == "receive" {
		by, said, stage = r.route[leg+1], client.Said{Form: nodetest.Record}, "received"
	}
	for _, p := range people {
		by.ok(by.head.ActOnHandoff(r.t.Context(), p.handoffs[leg], act, said))
	}
	for _, p := range people {
		by.awaitStage(p.handoffs[leg], stage)
	}
}

func (r *onwardRun) cancelOthers() {
	first, second, ctx := r.route[0], r.route[1], r.t.Context()
	for _, p := range r.people {
		if p.end() == 0 {
			first.ok(first.head.ActOnHandoff(ctx, p.handoffs[0], "cancel", client.Said{Reason: referral.ActReasons("cancel")[0]}))
			second.awaitStage(p.handoffs[0], "cancelling")
			second.ok(second.head.ActOnHandoff(ctx, p.handoffs[0], "confirm-cancel", client.Said{}))
			first.awaitStage(p.handoffs[0], "cancelled")
		}
	}
}

func (n neighbour) showsMarker(id string) bool {
	notes, _ := n.head.ListNotes(n.t.Context(), id, client.ListNotesQuery{})
	return slices.ContainsFunc(notes.Items, func(note client.Note) bool { return strings.Contains(note.Text, markerWord) })
}

// hasMarker fails if the word is in an ordinary case. A case that has left shows neither its notes nor its groups.
// It can leave between two requests, so its notes are then read again.
func (n neighbour) hasMarker(p *onwardPerson, id string) bool {
	if !n.showsMarker(id) {
		return false
	}
	o, err := n.head.GetCase(n.t.Context(), id)
	if o.Case.State == "handed over" && !n.showsMarker(id) {
		return false
	}
	if err == nil && !slices.Contains(o.Case.Secrecy, "HIV") {
		n.t.Fatalf("%s has the marker in an ordinary case that is %s: %+v", n.code, o.Case.State, *p)
	}
	return true
}

func (r *onwardRun) checkNoLeak(places ...int) {
	for _, p := range r.people {
		for _, place := range places {
			if p.cases[place] != "" {
				r.route[place].hasMarker(p, p.cases[place])
			}
		}
	}
}

func (r *onwardRun) awaitEntries() {
	for _, p := range r.people {
		n, id := r.route[p.end()], p.cases[p.end()]
		wait.For(r.t, fmt.Sprintf("the note of %+v at %s", *p, n.code), func() bool { return n.hasMarker(p, id) })
	}
	r.checkNoLeak(0, 1, 2)
}
