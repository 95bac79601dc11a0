package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// The rule of TestDrawnLosses. It shares no code with the node.
//
//  1. At the end, each acknowledged save is present, or was named as lost.
//  2. A save that a backup peer has is present, unless the head gave that copy up.
//  3. A save in a folder that was set aside is listed under its case. A dose or an allergy is also a task.
//  4. Any other missing save lies in a span of time that the node shows.
//  5. A node that has reached a backup peer gives out no number twice.

// A save is something that a node has acknowledged.
type save struct {
	at      time.Time
	caseID  string
	marker  string // a text that no other save has
	isCare  bool   // a dose or an allergy
	number  string // of the case that it opened
	isBlind bool   // the node was reverted, and had reached no backup peer
	copy    whereabouts
}

// whereabouts say where a save outlives the loss.
type whereabouts int

const (
	maybeNowhere whereabouts = iota
	inFormerFolder
	inGoodCopy // at a backup peer, in the backup, or on a disk that nothing happened to
)

// A span is a time whose work the node calls missing.
type span struct{ from, to time.Time }

// An outcome is what staff find at the end. The maps are by case.
type outcome struct {
	files, listed map[string]string
	hasCareTask   map[string]bool
	spans         []span
}

func breaches(saves []save, end outcome) (all []string) {
	numbers := map[string]bool{}
	for _, s := range saves {
		if fault := end.judge(s); fault != "" {
			all = append(all, fmt.Sprintf("%s of %s %s", s.marker, s.at.Format(time.StampMilli), fault))
		}
		if s.number != "" && numbers[s.number] && !s.isBlind {
			all = append(all, s.number+" was given twice")
		}
		numbers[s.number] = true
	}
	return all
}

func (end outcome) judge(s save) string {
	covers := func(gap span) bool { return !s.at.Before(gap.from) && !s.at.After(gap.to) }
	isListed := strings.Contains(end.listed[s.caseID], s.marker)
	switch {
	case strings.Contains(end.files[s.caseID], s.marker):
		return ""
	case s.copy == inGoodCopy:
		return "is missing, although a good copy had it"
	case isListed && s.isCare && !end.hasCareTask[s.caseID]:
		return "is listed, but is nobody's task"
	case isListed:
		return ""
	case s.copy == inFormerFolder:
		return "was set aside, and is not listed"
	case !slices.ContainsFunc(end.spans, covers):
		return "has vanished unnamed"
	}
	return ""
}

func TestTheRuleOfLossesNoticesEachBreach(t *testing.T) {
	noon := time.Date(2027, 3, 1, 12, 0, 0, 0, time.UTC)
	end := outcome{
		files:  map[string]string{"a": "here"},
		listed: map[string]string{"a": "aside"},
		spans:  []span{{noon.Add(-time.Hour), noon}},
	}
	numbered := save{caseID: "a", marker: "here", number: "1"}
	for want, saves := range map[string][]save{
		"":              {numbered, {caseID: "a", marker: "aside", copy: inFormerFolder}, {at: noon, marker: "gone"}},
		"good copy":     {{at: noon, caseID: "a", marker: "aside", copy: inGoodCopy}},
		"nobody's task": {{caseID: "a", marker: "aside", isCare: true}},
		"is not listed": {{at: noon, caseID: "b", marker: "aside", copy: inFormerFolder}},
		"unnamed":       {{at: noon.Add(time.Second), marker: "gone"}},
		"given twice":   {numbered, numbered},
	} {
		got := strings.Join(breaches(saves, end), "; ")
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
