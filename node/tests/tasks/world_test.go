package tasks_test

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

var jakarta = time.FixedZone("WIB", 7*3600)

// A world is the federation of one file, and what its present story knows.
type world struct {
	*nodetest.Cluster
	vars      map[string]string
	users     map[string]*user
	round     int
	situation situation
	failed    map[int]bool // lines
	stopped   []*nodetest.Balai
}

func newWorld(t *testing.T) *world { return worldOf(nodetest.Start(t, nil, "SRK", "MGL")) }

// newWorldForRestore has backup peers, and a third balai that keeps the ledger while one of the two is restored.
func newWorldForRestore(t *testing.T) *world {
	return worldOf(nodetest.Start(t, nodetest.WithBackupPeers, "JYP", "SRK", "MGL"))
}

func worldOf(federation *nodetest.Cluster) *world {
	w := &world{Cluster: federation, vars: map[string]string{}, users: map[string]*user{}}
	w.failed = map[int]bool{}
	var accounts struct{ Items []struct{ ID, Login string } }
	w.Of("SRK").Must("admin", http.MethodGet, "/users", nil, &accounts)
	for _, a := range accounts.Items {
		w.vars[a.Login] = a.ID
	}
	w.vars["workerThere"] = string(w.Of("MGL").Worker())
	return w
}

func (w *world) newRound(in situation) {
	w.round++
	w.situation = in
	sum := sha256.Sum256([]byte(strconv.Itoa(w.round)))
	w.vars["n"], w.vars["id"] = strconv.Itoa(w.round), hex.EncodeToString(sum[:16])
	if in == secondTime {
		return
	}
	name := "S" // unlike each other, so that nobody is taken for a double
	for _, b := range sum[:5] {
		name += string("aiueo"[b%5]) + string("bdgklmnprst"[b%11])
	}
	w.vars["name"] = name
}

// meetPerson makes $case a case of the worker at SRK.
func (w *world) meetPerson(in situation) {
	w.wake()
	srk := w.Of("SRK")
	switch in {
	case secondTime:
	case firstTime:
		w.vars["case"] = string(w.openCase(srk, "").ID)
	case afterHandover:
		w.vars["case"] = string(w.handOver(w.openCase(w.Of("MGL"), "").ID))
	case returning:
		earlier := w.openCase(srk, "")
		ending := nodetest.At{Version: earlier.Version, Body: map[string]string{"reason": "mengundurkan diri"}}
		srk.Must("worker", http.MethodPost, "/cases/"+string(earlier.ID)+"/close", ending, nil)
		w.vars["case"] = string(w.openCase(srk, earlier.ID).ID)
	}
}

func (w *world) openCase(b *nodetest.Balai, again domain.CaseID) domain.Case {
	claim := func(kind, value string) map[string]string {
		return map[string]string{"kind": kind, "value": value, "standing": "stated"}
	}
	return b.Open("", map[string]any{
		"claims": []any{claim("name", w.vars["name"]), claim("sex", "P"), claim("born", "1980-05-17")},
		"unit":   "satu", "ppks": []string{"11"}, "again": again,
	})
}

// handOver brings a case from MGL to SRK.
func (w *world) handOver(id domain.CaseID) domain.CaseID {
	from, to := w.Of("MGL"), w.Of("SRK")
	h := from.Offer(id, to.Code, nil).ID
	w.WaitFor("the offer", func() bool { return to.Handoff(h).Summary != nil })
	to.Act(h, "accept", map[string]any{"worker": w.vars["worker"]})
	to.WaitPacket(h)
	to.Act(h, "receive", map[string]any{"form": nodetest.Record})
	to.WaitStage(h, "received")
	from.WaitStage(h, "received")
	return to.Handoff(h).Case
}

func (w *world) stop(b *nodetest.Balai) {
	if b.Alive() {
		b.Stop()
		w.stopped = append(w.stopped, b)
	}
}

// wake starts the nodes that earlier steps have stopped.
func (w *world) wake() {
	if w.stopped == nil {
		return
	}
	for _, b := range w.stopped {
		b.Start()
		b.RenewTokens()
	}
	w.Leader().ConfirmTime()
	for _, b := range w.Balai {
		b.WaitLevel()
	}
	w.stopped = nil
}

var variable = regexp.MustCompile(`\$(day[+-]\d+|[a-zA-Z]+)`)

func (w *world) expand(text string) string {
	now := time.Now().In(jakarta)
	return variable.ReplaceAllStringFunc(text, func(name string) string {
		if days, err := strconv.Atoi(strings.TrimPrefix(name, "$day")); err == nil {
			return now.AddDate(0, 0, days).Format(time.DateOnly)
		}
		layouts := map[string]string{"$today": time.DateOnly, "$now": time.RFC3339, "$month": "2006-01", "$clock": "15:04"}
		return cmp.Or(now.Format(layouts[name]), w.vars[name[1:]], name)
	})
}

// eventually repeats try for a minute of virtual time, and returns its last error.
func eventually(try func() error) (err error) {
	for pause := 250 * time.Millisecond; pause < time.Minute; pause *= 2 {
		if err = try(); err == nil {
			return nil
		}
		virtual.Sleep(pause)
	}
	return err
}

// field returns the value at a path such as items.0.id, in which "last" is an index too.
func field(value any, path string) string {
	for part := range strings.SplitSeq(path, ".") {
		switch v := value.(type) {
		case map[string]any:
			value = v[part]
		case []any:
			i, err := strconv.Atoi(part)
			if err != nil {
				i = len(v) - 1
			}
			if i < 0 || i >= len(v) {
				return ""
			}
			value = v[i]
		}
	}
	if value == nil {
		return ""
	}
	return fmt.Sprint(value)
}
