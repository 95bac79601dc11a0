package privacy_test

import (
	"encoding/json"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

var (
	heldCase = domain.Case{ID: domain.CaseID(strings.Repeat("c", 32))}
	heldAt   = time.Date(2026, 3, 1, 2, 0, 0, 0, time.UTC)
)

func holdFrom(origin, endedBy domain.BalaiCode) privacy.SentHold {
	reason := privacy.NewHold{Needed: "Pengadilan Negeri", Paper: "12/Pid/2026"}
	return privacy.SentHold{Origin: origin, Since: heldAt, NewHold: reason, EndedBy: endedBy}
}

// A holdStore is the store of the balai GWA.
type holdStore struct {
	t     *testing.T
	store *domaintest.Store
}

func newHoldStore(t *testing.T) holdStore { return holdStore{t, new(domaintest.Store)} }

func (s holdStore) update(f func(domain.Tx) error) {
	s.t.Helper()
	if err := s.store.Update(s.t.Context(), f); err != nil {
		s.t.Fatal(err)
	}
}

func (s holdStore) hear(holds ...privacy.SentHold) (endedBy domain.BalaiCode) {
	s.update(func(tx domain.Tx) (err error) {
		endedBy, err = privacy.TakeHoldNews(tx, heldCase.ID, "GWA", holds, heldAt.AddDate(0, 1, 0))
		return err
	})
	return endedBy
}

func (s holdStore) standing() (holds []privacy.SentHold) {
	s.update(func(tx domain.Tx) (err error) {
		holds, _, err = privacy.HoldsToSend(tx, heldCase, "GWA")
		return err
	})
	return holds
}

func TestAnotherBalaiNeverEndsTheLastHold(t *testing.T) {
	s := newHoldStore(t)
	s.hear(holdFrom("MGL", ""), holdFrom("BTR", ""))
	if by := s.hear(holdFrom("MGL", "MGL").WithoutReason()); by != "MGL" || len(s.standing()) != 1 {
		t.Errorf("the end of one of two holds was told as that of %q, and these stand: %+v", by, s.standing())
	}
	if by := s.hear(holdFrom("BTR", "BTR").WithoutReason()); by != "BTR" || len(s.standing()) != 1 {
		t.Errorf("the end of the last hold was told as that of %q, and these stand: %+v", by, s.standing())
	}
	if by := s.hear(holdFrom("BTR", "BTR").WithoutReason()); by != "" {
		t.Errorf("a repeated end is news again, of %q", by)
	}
}

func TestOnlyANewTransferRenewsAnEndedHold(t *testing.T) {
	s, first := newHoldStore(t), holdFrom("MGL", "")
	s.hear(first, holdFrom("BTR", ""))
	s.hear(holdFrom("MGL", "MGL").WithoutReason())
	if s.hear(first); len(s.standing()) != 1 {
		t.Errorf("after a repeated message these stand: %+v", s.standing())
	}
	s.update(func(tx domain.Tx) error {
		return privacy.TakeHoldsOfFile(tx, heldCase.ID, "GWA", []privacy.SentHold{first})
	})
	if len(s.standing()) != 2 {
		t.Errorf("after a new transfer these stand: %+v", s.standing())
	}
}

func TestHoldsKeepTheirFormats(t *testing.T) {
	var golden struct {
		Sent   []privacy.SentHold
		Stored json.RawMessage
	}
	text, err := os.ReadFile("testdata/holds-1.2.json")
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, &golden); err != nil {
		t.Fatal(err)
	}
	s := newHoldStore(t)
	s.update(func(tx domain.Tx) error { return tx.Put(table.Holds, string(heldCase.ID), "others", golden.Stored) })
	if got := s.standing(); !reflect.DeepEqual(got, golden.Sent) {
		t.Errorf("the stored holds are sent as %+v", got)
	}
}

// FuzzSentHolds demands that no holds which pass the check end a hold, or keep the file from being sent on.
func FuzzSentHolds(f *testing.F) {
	f.Add(`[{"origin":"MGL","since":"2026-03-01T02:00:00Z","endedBy":"MGL"}]`)
	f.Add(`[{"origin":"GWA","since":"2027-03-01T02:00:00Z","needed":"x","secrecy":["HIV","?"]}]`)
	f.Fuzz(func(t *testing.T, text string) {
		var holds []privacy.SentHold
		if json.Unmarshal([]byte(text), &holds) != nil || len(holds) > 50 || len(privacy.CheckSentHolds(holds)) > 0 {
			return
		}
		s := newHoldStore(t)
		s.hear(holdFrom("MGL", ""))
		s.hear(holds...)
		if standing := s.standing(); len(standing) == 0 || len(privacy.CheckSentHolds(standing)) > 0 {
			t.Errorf("these stand: %+v", standing)
		}
	})
}
