package domain_test

import (
	"encoding/json"
	"errors"
	"testing"
	"time"

	"pgregory.net/rapid"

	"serasi/node/domain"
)

var states = []domain.State{domain.Open, domain.OnOffer, domain.HandedOver, domain.Closed, domain.Arriving}

func TestCaseMove(t *testing.T) {
	tests := map[string]struct {
		from, to domain.State
		want     error
	}{
		"offered":               {domain.Open, domain.OnOffer, nil},
		"offer declined":        {domain.OnOffer, domain.Open, nil},
		"received there":        {domain.OnOffer, domain.HandedOver, nil},
		"closed":                {domain.Open, domain.Closed, nil},
		"reopened":              {domain.Closed, domain.Open, nil},
		"received here":         {domain.Arriving, domain.Open, nil},
		"did not arrive":        {domain.Arriving, domain.HandedOver, nil},
		"comes back":            {domain.HandedOver, domain.Arriving, nil},
		"the same step twice":   {domain.OnOffer, domain.OnOffer, nil},
		"leaves without offer":  {domain.Open, domain.HandedOver, domain.Conflict},
		"closed while offered":  {domain.OnOffer, domain.Closed, domain.Conflict},
		"closed while arriving": {domain.Arriving, domain.Closed, domain.Conflict},
		"offered when closed":   {domain.Closed, domain.OnOffer, domain.Conflict},
		"offered from arriving": {domain.Arriving, domain.OnOffer, domain.Conflict},
		"no such state":         {domain.Open, 99, domain.Invalid},
		"the zero state":        {domain.Open, 0, domain.Invalid},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			got, err := domain.Case{Number: "SRK-2026-00001", State: tt.from}.Move(tt.to)
			if !errors.Is(err, tt.want) {
				t.Fatalf("Move(%s): %v, want %v", tt.to, err, tt.want)
			}
			if err == nil && got.State != tt.to || err != nil && got.State != tt.from {
				t.Errorf("the case is now %s", got.State)
			}
		})
	}
}

// No walk of legal moves leads from a state where content may be edited to
// another balai's responsibility without an offer on the way.
func TestNoCaseLeavesWithoutAnOffer(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c, offered := domain.Case{State: domain.Open}, false
		for _, next := range rapid.SliceOf(rapid.SampledFrom(states)).Draw(t, "walk") {
			was := c.State
			moved, err := c.Move(next)
			if err != nil {
				continue
			}
			c = moved
			switch {
			case c.State == domain.OnOffer:
				offered = true
			case c.State == domain.HandedOver && was != domain.HandedOver:
				if !offered && was != domain.Arriving {
					t.Fatalf("handed over from %s without an offer", was)
				}
				offered = false
			}
		}
	})
}

func TestEditable(t *testing.T) {
	want := map[domain.State]error{
		domain.Open: nil, domain.OnOffer: domain.Frozen, domain.Arriving: domain.Frozen,
		domain.HandedOver: domain.Conflict, domain.Closed: domain.Conflict,
	}
	for _, s := range states {
		if err := (domain.Case{State: s}).Editable(); !errors.Is(err, want[s]) {
			t.Errorf("%s: %v, want %v", s, err, want[s])
		}
	}
}

func TestStateText(t *testing.T) {
	for _, s := range states {
		raw, err := json.Marshal(s)
		if err != nil {
			t.Fatal(err)
		}
		var back domain.State
		if err := json.Unmarshal(raw, &back); err != nil || back != s {
			t.Errorf("%s came back as %s, %v", raw, back, err)
		}
	}
	var s domain.State
	if err := json.Unmarshal([]byte(`"lost"`), &s); !errors.Is(err, domain.Invalid) {
		t.Errorf("an unknown state: %v", err)
	}
}

func TestStages(t *testing.T) {
	tests := map[string]struct {
		from, to domain.Stage
		want     error
	}{
		"one on":             {domain.Access, domain.Agreement, nil},
		"two on":             {domain.Access, domain.Assessment, domain.Conflict},
		"back":               {domain.Monitoring, domain.Assessment, nil},
		"monitoring and on":  {domain.Monitoring, domain.Implementation, nil},
		"to the end":         {domain.Access, domain.Termination, nil},
		"from the end":       {domain.Termination, domain.Planning, nil},
		"the same":           {domain.Planning, domain.Planning, nil},
		"an eighth":          {domain.Termination, 8, domain.Invalid},
		"none":               {domain.Access, 0, domain.Invalid},
		"plan to monitoring": {domain.Planning, domain.Monitoring, domain.Conflict},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			got, err := domain.Case{Stage: tt.from}.Advance(tt.to)
			if !errors.Is(err, tt.want) {
				t.Fatalf("Advance(%d): %v, want %v", tt.to, err, tt.want)
			}
			if err == nil && got.Stage != tt.to || err != nil && got.Stage != tt.from {
				t.Errorf("the case is at stage %d", got.Stage)
			}
		})
	}
	for s := domain.Access; s <= domain.Termination; s++ {
		for _, next := range s.Next() {
			if _, err := (domain.Case{Stage: s}).Advance(next); err != nil {
				t.Errorf("Next of %d names %d, which Advance refuses", s, next)
			}
		}
	}
}

func TestConsentValid(t *testing.T) {
	at := time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	c := domain.Consent{At: at, Withdrawn: at.Add(time.Hour)}
	for name, tt := range map[string]struct {
		when time.Time
		want bool
	}{
		"before":       {at.Add(-time.Second), false},
		"when given":   {at, true},
		"after a time": {at.Add(time.Minute), true},
		"withdrawn":    {at.Add(time.Hour), false},
	} {
		if got := c.Valid(tt.when); got != tt.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}
