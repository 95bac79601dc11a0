package integration_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
)

// An action is something that happens in a history, mostly a fault. To add one, write its function and give it
// a row in one of the tables below.
type action struct {
	name string
	// do returns the function that ends the fault, or nil.
	do func(h *history) (end func())
}

// overlapping faults may begin while one other lasts.
var overlapping = []action{
	{"a balai is cut off", func(h *history) func() { return h.disconnect(h.Cut, h.any()) }},
	{"a network drops all packets", func(h *history) func() { return h.disconnect(h.Silence, h.any()) }},
	{"a router stops forwarding", func(h *history) func() { return h.disconnect(h.Shut, h.any()) }},
	{"one balai cannot dial another", (*history).cutOneWay},
	{"all networks are slow", (*history).slowNetworks},
	{"a node is killed", func(h *history) func() { return h.kill(h.any().Code) }},
	{"a node is killed at a crash point", (*history).crashAtAPoint},
	{"a node is stopped", func(h *history) func() { return h.stop(h.any()) }},
	{"a clock runs ahead", func(h *history) func() { return h.clock(h.leap()) }},
	{"a clock runs behind", func(h *history) func() { return h.clock(-time.Duration(1+h.dice.IntN(72)) * time.Hour) }},
	{"a disk is slow", (*history).slowDisk},
	{"a disk is full", (*history).fillDisk},
}

// solitary faults begin when all others have ended.
var solitary = []action{
	{"the leader is cut off", func(h *history) func() { return h.disconnect(h.Cut, h.leader()) }},
	{"the leader's network drops all packets", func(h *history) func() { return h.disconnect(h.Silence, h.leader()) }},
	{"the leader's router stops forwarding", func(h *history) func() { return h.disconnect(h.Shut, h.leader()) }},
	{"the leader is killed", func(h *history) func() { return h.kill(h.leader().Code) }},
	{"the relays are killed", (*history).killRelays},
	{"two nodes are killed at once", func(h *history) func() { return h.kill(h.any().Code, h.any().Code) }},
	{"the power fails everywhere", func(h *history) func() { return h.kill(historyBalai...) }},
	{"three of five are off", func(h *history) func() { return h.stop(h.any(), h.any(), h.any()) }},
	{"a node starts with a wrong clock", func(h *history) func() { return h.startWithWrongClock() }},
	{"the power returns, and one clock is wrong", func(h *history) func() { return h.startWithWrongClock(historyBalai...) }},
	{"the witness is damaged", (*history).damageWitness},
	{"a signing key is rotated", func(h *history) func() { return h.rotate("sign") }},
	{"a sealing key is rotated", func(h *history) func() { return h.rotate("seal") }},
	{"a TLS key is rotated", func(h *history) func() { return h.rotate("tls") }},
	{"the council changes", (*history).changeCouncil},
	{"a replaced machine is used", (*history).useOldMachine},
	{"a case is rebuilt from the copy of its destination", (*history).rebuildFromCopy},
	{"a member floods another", (*history).flood},
	{"a balai burns", func(h *history) func() { return h.burn(0) }},
	{"a balai burns during an outage", func(h *history) func() { return h.burn(time.Duration(30+h.dice.IntN(240)) * time.Second) }},
}

// opening comes before the faults, so that each restore could undo it.
var opening = []action{
	{"a case is erased, and one restricted", (*history).revoke},
	{"a monthly report is signed", (*history).signMonth},
}

// gaps come last, because they make backups and images useless.
var gaps = []action{
	{"a balai is off for 40 days", (*history).fortyDaysOff},
	{"more than a year passes", (*history).passAYear},
}

var (
	endFaults  = action{"all faults end", func(h *history) func() { h.endFaults(); return nil }}
	makeCopies = action{"a backup and an image are made", (*history).makeCopies}
	sendSlowly = action{"documents set out", (*history).sendDocumentsSlowly}
	checkAll   = action{"all is checked", (*history).checkAll}
)

// A plan is all that the test does to a federation. As text it can be edited and replayed.
type plan struct {
	seed  uint64 // chooses the number of voters, the balai that loses its disk, and what people do
	steps []step
}

type step struct {
	action string
	seed   uint64        // for the action's own choices, so that removing a step leaves the others as they were
	work   time.Duration // for how long people work afterwards
}

func findAction(name string, among ...[]action) (action, bool) {
	return domain.First(slices.Concat(among...), func(a action) bool { return a.name == name })
}

func (s step) find() (action, bool) {
	others := []action{endFaults, makeCopies, sendSlowly, checkAll}
	return findAction(s.action, overlapping, solitary, opening, gaps, byHours, repairs, aroundRepairs, others)
}

// newPlan has every action in a random order, or if it is not whole a few of the overlapping ones.
func newPlan(seed uint64, whole bool) plan {
	p, dice := plan{seed: seed}, rand.New(rand.NewPCG(seed, 0))
	add := func(seconds int, all ...action) {
		for _, a := range all {
			p.steps = append(p.steps, step{a.name, dice.Uint64N(1e4), time.Duration(seconds) * time.Second})
		}
	}
	faults, order := slices.Concat(overlapping, solitary), dice.Perm(len(overlapping))[:4]
	add(20, makeCopies)
	if whole {
		order = dice.Perm(len(faults))
		add(10, opening...)
	}
	mayOverlap := false
	for n, i := range order {
		overlaps := mayOverlap && i < len(overlapping)
		if !overlaps {
			add(dice.IntN(15), endFaults)
		}
		if !overlaps && whole && dice.IntN(5) == 0 {
			add(0, makeCopies)
		}
		if !overlaps && n%4 == 0 {
			add(0, sendSlowly)
		}
		add(5+dice.IntN(60), faults[i])
		mayOverlap = !overlaps && i < len(overlapping)
	}
	add(20, endFaults)
	add(0, checkAll)
	if whole {
		p.addRepairs(dice)
		add(30, gaps...)
		add(0, checkAll)
	}
	if whole && votersOf(seed) == 5 {
		for _, i := range dice.Perm(len(faultsWhileVotersChange))[:2] {
			first, _ := findAction(faultsWhileVotersChange[i], faults)
			second, _ := findAction(faultsWhileVotersChange[(i+1)%len(faultsWhileVotersChange)], faults)
			add(0, declareHours)
			add(20, first)
			add(0, endFaults, awaitNewVoters)
			add(20, closeForTheNight)
			add(0, endFaults, withdrawHours)
			add(20, second)
			add(0, endFaults, awaitNewVoters)
		}
		add(0, checkAll)
	}
	return p
}

func votersOf(seed uint64) int { return []int{5, 3, 1}[seed%3] }

func (p plan) faults() (n int) {
	for _, s := range p.steps {
		if _, isFault := findAction(s.action, overlapping, solitary, gaps, repairs, aroundRepairs[:3]); isFault {
			n++
		}
	}
	return n
}

func (p plan) String() string {
	text := fmt.Sprintf("seed %d\n", p.seed)
	for _, s := range p.steps {
		text += fmt.Sprintf("%4d %5v %s\n", s.seed, s.work, s.action)
	}
	return text
}

// parsePlan reads what String wrote, however it is indented.
func parsePlan(text string) (p plan, err error) {
	first, rest, _ := strings.Cut(strings.TrimSpace(text), "\n")
	if _, err := fmt.Sscanf(first, "seed %d", &p.seed); err != nil {
		return p, fmt.Errorf("the first line must name the seed: %w", err)
	}
	for line := range strings.Lines(rest) {
		words := strings.Fields(line)
		if len(words) == 0 {
			continue
		}
		s := step{action: strings.Join(words[min(2, len(words)):], " ")}
		if _, known := s.find(); !known {
			return p, fmt.Errorf("no action in %q", line)
		}
		if s.seed, err = strconv.ParseUint(words[0], 10, 64); err != nil {
			return p, err
		}
		if s.work, err = time.ParseDuration(words[1]); err != nil {
			return p, err
		}
		p.steps = append(p.steps, s)
	}
	return p, nil
}

func TestAPrintedPlanCanBeReplayed(t *testing.T) {
	want := newPlan(7, true)
	got, err := parsePlan(strings.ReplaceAll("\n"+want.String(), "\n", "\r\n        "))
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("read %v: %v", got, err)
	}
	for _, bad := range []string{"", "seed 1\n1 1s a meteor falls", "seed 1\n1 soon all faults end", "seed 1\n1"} {
		if _, err := parsePlan(bad); err == nil {
			t.Errorf("%q passes for a plan", bad)
		}
	}
}
