package directory_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
)

func TestAPromisedBedIsNotFreeForOtherBalai(t *testing.T) {
	s := &street{entries: map[domain.BalaiCode]directory.Entry{}}
	srk, mgl, ctx := open(t, s, "SRK"), open(t, s, "MGL"), t.Context()
	put := func(name table.Name, owner, id string, row any) {
		if err := srk.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(name, owner, id, row) }); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := srk.SetProfile(ctx, head, 0, profile("Soeharso", 3)); err != nil {
		t.Fatal(err)
	}
	put(table.Houses, "", "1", care.Dormitory{Name: "Anggrek", Sex: "L", Beds: []care.Bed{{ID: "a"}, {ID: "b"}}})
	put(table.Houses, "", "2", care.Dormitory{Name: "Dahlia", AgeMin: 60, Beds: []care.Bed{{ID: "c"}, {ID: "d"}}})
	put(table.Houses, "", "3", care.Dormitory{Name: "Melati", Sex: "P", Beds: []care.Bed{{ID: "e"}, {ID: "f"}}})
	put(table.Correspondence, "h", "h", map[string]any{"summary": referral.Summary{Sex: "P", AgeBand: "6-17"}})
	h := map[string]any{"id": "h", "held": "h", "kind": referral.Transfer, "box": referral.In, "residential": true}
	wantInMelati := func(when string, free int) {
		t.Helper()
		put(table.Handoffs, "", "h", h)
		exchanged := errors.Join(srk.Exchange(ctx), mgl.Exchange(ctx))
		all, err := mgl.All(ctx, worker)
		heard, _ := domain.First(all, func(c directory.Candidate) bool { return c.Profile.Code == "SRK" })
		want := fmt.Sprintf("[{Anggrek L 0 0 2 2} {Dahlia  60 0 2 2} {Melati P 0 0 2 %d}]", free)
		if err := errors.Join(exchanged, err); err != nil || fmt.Sprint(heard.Profile.Places) != want {
			t.Errorf("%s: %v, %v", when, heard.Profile.Places, err)
		}
	}
	for stage, free := range map[string]int{"offered": 2, "waitlisted": 2, "accepted": 1, "departed": 1, "lapsed": 2} {
		h["stage"] = stage
		wantInMelati(stage, free)
	}
	id := strings.Repeat("c", 32)
	h["stage"], h["case"], h["ended"] = "received", id, start
	wantInMelati("erased", 2)
	put(table.Cases, id, id, domain.Case{ID: domain.CaseID(id), State: domain.Open, Lead: worker.User})
	wantInMelati("arrived", 1)
	if saved, err := srk.SetProfile(ctx, head, 1, profile("Soeharso", 3)); err != nil || saved.Places[2].Free != 1 {
		t.Errorf("saved: %v, %v", saved.Places, err)
	}
	h["ended"] = start.AddDate(0, 0, -31)
	wantInMelati("arrived long ago", 2)
	h["ended"] = start
	put(table.Stays, id, "1", care.Record[care.Stay]{Balai: "SRK", Written: start})
	put(table.Beds, "", "e", map[string]string{"case": id})
	wantInMelati("in her bed", 1)
}
