package main

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// A powerVisitor presses the power buttons of the start page, while staff transfer people.
type powerVisitor struct {
	*testing.T
	startPage string
	codes     []string
	heads     map[string]*client.Client
	workers   map[string]*client.Client
	transfers []*powerTransfer
}

type powerTransfer struct{ from, to, id, handoff, note string }

// With PROOF=1 there are 50 random presses.
func TestCuttingThePowerInTheDemo(t *testing.T) {
	long.Test(t)
	parallelFederation(t)
	dir := filepath.Join(t.TempDir(), "demo")
	out, stop := playDemo(t, demo.Options{Dir: dir})
	defer func() {
		stop()
		if n := nodesIn(dir); n > 0 {
			t.Errorf("%d nodes outlive the demo", n)
		}
	}()
	v := &powerVisitor{T: t, heads: map[string]*client.Client{}, workers: map[string]*client.Client{}}
	v.startPage = regexp.MustCompile(`Start at (\S+)`).FindStringSubmatch(out.String())[1]
	for _, n := range readDemo(t, dir).Nodes {
		v.codes = append(v.codes, n.Balai)
		v.heads[n.Balai] = &client.Client{URL: n.URL, Token: n.Tokens[demo.Head], HTTP: demo.FreshConnections}
		v.workers[n.Balai] = &client.Client{URL: n.URL, Token: n.Tokens[demo.Worker], HTTP: demo.FreshConnections}
	}
	v.loseTheLeaderAndTheMajority()
	presses := 6
	if os.Getenv("PROOF") != "" {
		presses = 50
	}
	v.pressAtRandom(presses)
	for _, tr := range v.transfers {
		v.finish(tr)
	}
	if n := nodesIn(dir); n != len(v.codes) {
		t.Errorf("%d nodes run", n)
	}
	t.Logf("%d presses during %d transfers", presses, len(v.transfers))
}

// nodesIn counts the processes that have a data folder below dir.
func nodesIn(dir string) (n int) {
	files, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, file := range files {
		if line, _ := os.ReadFile(file); strings.Contains(string(line), "--dir\x00"+dir+"/") {
			n++
		}
	}
	return n
}

func (v *powerVisitor) read(resp *http.Response, err error) string {
	v.Helper()
	if err != nil {
		v.Fatal(err)
	}
	defer resp.Body.Close()
	page, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		v.Fatalf("%s, %v: %s", resp.Status, err, page)
	}
	return string(page)
}

func (v *powerVisitor) press(button string, codes ...string) {
	v.Helper()
	for _, code := range codes {
		v.read(demo.FreshConnections.PostForm(v.startPage+"/listrik", url.Values{button: {code}}))
	}
}

func (v *powerVisitor) await(pattern string) (found []string) {
	v.Helper()
	for left := wait.Patience(2 * time.Minute); ; {
		page := v.read(demo.FreshConnections.Get(v.startPage))
		if found = regexp.MustCompile(pattern).FindStringSubmatch(page); found != nil {
			return found
		}
		if !left.Rest(0, 200*time.Millisecond) {
			v.Fatalf("the start page never shows %s:\n%s", pattern, anyTag.ReplaceAllString(page, ""))
		}
	}
}

func (v *powerVisitor) loseTheLeaderAndTheMajority() {
	const leads = `id="(\w+)" data-power="on" data-leader`
	v.await("5 of 5 servers are on, and 3 are needed")
	first, began := v.await(leads)[1], time.Now()
	v.press("off", first)
	second := v.await(leads)[1]
	v.await(`(?s)Referrals go on.*4 of 5.*was elected leader.*You cut the power`)
	v.Logf("%s leads after %s in %v", second, first, time.Since(began))

	rest := slices.DeleteFunc(slices.Clone(v.codes), func(code string) bool { return code == first })
	v.offer(rest[0], first)
	v.await("Referrals waiting for it: 1")
	v.press("off", rest[2:]...)
	v.offer(rest[0], rest[1])
	v.await(`(?s)Referrals wait.*3 servers must agree.*Waiting to be sent: [1-9]`)
	v.press("on", v.codes...)
	v.await("Referrals go on")
}

// offer is casework and an offer, neither of which needs another node.
func (v *powerVisitor) offer(from, to string) {
	v.Helper()
	wait.For(v.T, from+" to serve its staff", func() bool {
		h, err := v.workers[from].Healthz(v.Context())
		return err == nil && h.Ready
	})
	opened, err := v.workers[from].OpenCase(v.Context(), client.IntakeInput{Urgency: "normal", Basis: "vital interest"})
	if err != nil {
		v.Fatal(err)
	}
	tr := &powerTransfer{from: from, to: to, id: opened.Case.ID, note: fmt.Sprint("Kunjungan ke-", len(v.transfers))}
	if _, err := v.workers[from].AddNote(v.Context(), tr.id, client.NoteInput{Kind: "visit", Text: tr.note}); err != nil {
		v.Fatal(err)
	}
	terms := client.Terms{To: to, Reason: "Dekat keluarga.", Wanted: "Reunifikasi.", Basis: "public task", BasisWhy: "Tanpa identitas."}
	h, err := v.heads[from].OfferTransfer(v.Context(), tr.id, terms)
	if err != nil {
		v.Fatal(err)
	}
	tr.handoff = h.ID
	v.transfers = append(v.transfers, tr)
}

// advance takes the next step of a transfer. That fails while a node is off, and is then tried again.
func (v *powerVisitor) advance(tr *powerTransfer) error {
	ctx, cancel := context.WithTimeout(v.Context(), 5*time.Second)
	defer cancel()
	record := map[string]string{
		"time": time.Now().In(time.FixedZone("WIB", 7*3600)).Format("02/01/2006 15.04 MST"), "place": "Balai",
		"handedBy": "Ani", "receivedBy": "Budi", "condition": "baik", "belongings": "satu tas", "documents": "lengkap",
	}
	for _, step := range []struct {
		at, stage, act string
		form           map[string]string
	}{{tr.to, "offered", "accept", nil}, {tr.from, "accepted", "depart", nil}, {tr.to, "departed", "receive", record}} {
		h, err := v.heads[step.at].GetHandoff(ctx, tr.handoff)
		if isDue := h.Stage == step.stage && h.Pending == ""; err == nil && isDue {
			_, err = v.heads[step.at].ActOnHandoff(ctx, tr.handoff, step.act, client.Said{Form: step.form})
			return err
		}
	}
	return nil
}

func (v *powerVisitor) pressAtRandom(presses int) {
	random, isOff := rand.New(rand.NewPCG(1, 1)), map[string]bool{}
	for i := range presses {
		drawn := random.Perm(len(v.codes))
		if from := v.codes[drawn[0]]; i%2 == 0 && !isOff[from] {
			v.offer(from, v.codes[drawn[1]])
		}
		for _, tr := range v.transfers {
			v.advance(tr)
		}
		code := v.codes[random.IntN(len(v.codes))]
		v.press(map[bool]string{true: "on", false: "off"}[isOff[code]], code)
		isOff[code] = !isOff[code]
		if i%5 == 4 { // else no election would ever end, and no transfer would move
			v.await("Referrals (go on|wait)")
		}
	}
	v.press("on", v.codes...)
}

// finish checks that the receiver alone has the case, with what was written in it.
func (v *powerVisitor) finish(tr *powerTransfer) {
	var there client.Handoff
	for left := wait.Patience(3 * time.Minute); ; {
		err := v.advance(tr)
		there, _ = v.heads[tr.to].GetHandoff(v.Context(), tr.handoff)
		sent, _ := v.heads[tr.from].GetCase(v.Context(), tr.id)
		if there.Stage == "received" && sent.Case.State == "handed over" {
			break
		}
		if !left.Rest(0, 200*time.Millisecond) {
			v.Fatalf("%+v stays %s: %v\n%+v", tr, sent.Case.State, err, there)
		}
	}
	for code, id := range map[string]string{tr.from: tr.id, tr.to: there.Case} {
		custody, err := demo.RetryUnavailable(v.Context(), func() (client.Custody, error) {
			return v.heads[code].Custody(v.Context(), id, client.CustodyQuery{Consistency: "strong"})
		})
		if err != nil || custody.Owner != tr.to {
			v.Errorf("%+v: %s says that %q is responsible: %v", tr, code, custody.Owner, err)
		}
	}
	notes, err := v.heads[tr.to].ListNotes(v.Context(), there.Case, client.ListNotesQuery{})
	if !slices.ContainsFunc(notes.Items, func(n client.Note) bool { return n.Text == tr.note }) {
		v.Errorf("%+v: the note has not come: %v", tr, err)
	}
}
