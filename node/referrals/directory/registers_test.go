package directory_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

// registersOfSRK returns what b has heard of Surakarta.
func registersOfSRK(t *testing.T, b *balai) directory.Registers {
	t.Helper()
	if err := b.Exchange(t.Context()); err != nil {
		t.Fatal(err)
	}
	all, err := b.All(t.Context(), worker)
	if err != nil {
		t.Fatal(err)
	}
	srk, _ := domain.First(all, func(c directory.Candidate) bool { return c.Profile.Code == "SRK" })
	return srk.Profile.Registers
}

func TestTheCheckOfASiteIsCompleteAndReachesOthers(t *testing.T) {
	s := &street{entries: map[domain.BalaiCode]directory.Entry{}}
	srk, mgl := open(t, s, "SRK"), open(t, s, "MGL")
	report := directory.SiteReport{Site: "Manahan", Day: "2026-03-01"}
	for _, item := range slices.Concat(directory.AccessItems, directory.EnvironmentItems) {
		if _, err := srk.CheckSite(t.Context(), head, report); !errors.Is(err, domain.Invalid) {
			t.Fatalf("without %s: %v", item, err)
		}
		report.Findings = append(report.Findings, directory.SiteFinding{Item: item, Condition: directory.Good})
	}
	if _, err := srk.CheckSite(t.Context(), worker, report); !errors.Is(err, domain.Forbidden) {
		t.Errorf("a worker: %v", err)
	}
	_, first := srk.CheckSite(t.Context(), head, report)
	report.Site, report.Findings[0].Condition = "manahan ", directory.NeedsRepair
	check, second := srk.CheckSite(t.Context(), head, report)
	if err := errors.Join(first, second, srk.Exchange(t.Context())); err != nil {
		t.Fatal(err)
	}
	if got := registersOfSRK(t, mgl).SiteChecks; len(got) != 1 || got[0].Condition("ramp") != directory.NeedsRepair {
		t.Errorf("Magelang knows %+v", got)
	}
	if err := errors.Join(srk.DropSiteCheck(t.Context(), head, check.ID), srk.Exchange(t.Context())); err != nil {
		t.Fatal(err)
	}
	if got := registersOfSRK(t, mgl); !got.IsZero() {
		t.Errorf("Magelang still knows %+v", got)
	}
}

func TestRegistersCannotBeTypedAndAlwaysFitIntoGossip(t *testing.T) {
	s := &street{entries: map[domain.BalaiCode]directory.Entry{}}
	srk, mgl := open(t, s, "SRK"), open(t, s, "MGL")
	srk.AddSource(func(r *directory.Registers) error {
		long := strings.Repeat("x", domain.MaxValue)
		r.Institutions = slices.Repeat([]directory.Institution{{Name: long, Services: long}}, 300)
		return nil
	})
	p := profile("Soeharso", 3)
	p.Registers.Workshop = []directory.WorkshopQueue{{Device: "kruk"}}
	_, err := srk.SetProfile(t.Context(), head, 0, p)
	if err := errors.Join(err, srk.Exchange(t.Context())); err != nil {
		t.Fatal(err)
	}
	got, size := registersOfSRK(t, mgl), len(s.entries["SRK"].Body)
	if len(got.Workshop) > 0 || len(got.Institutions) < 50 || size > 63<<10 {
		t.Errorf("%d queues and %d institutions in %d bytes", len(got.Workshop), len(got.Institutions), size)
	}
}

func FuzzRegistersOfAnotherBalai(f *testing.F) {
	f.Add(`{"workshop":[{"device":"kruk","waiting":-1}],"courses":[{"name":"\u202e"}],"siteChecks":[{}]}`)
	f.Fuzz(func(t *testing.T, registers string) {
		body := json.RawMessage(`{"code":"SRK","name":"Soeharso","registers":` + registers + `}`)
		s := &street{entries: map[domain.BalaiCode]directory.Entry{"SRK": {Owner: "SRK", Version: 1, Body: body}}}
		got := registersOfSRK(t, open(t, s, "MGL"))
		if slices.ContainsFunc(got.Workshop, func(q directory.WorkshopQueue) bool { return q.Waiting < 0 }) ||
			slices.ContainsFunc(got.Courses, func(c directory.OpenCourse) bool { return !c.Until.Valid() }) {
			t.Errorf("shown: %+v", got)
		}
	})
}
