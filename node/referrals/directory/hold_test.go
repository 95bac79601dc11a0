package directory_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
)

// search is a question of MGL to which SRK and GWA, with two beds each, have said yes for a day.
type search struct {
	t             *testing.T
	street        *street
	mgl, srk, gwa *balai
	c             domain.Case
	question      string
}

func (b *balai) put(t *testing.T, name table.Name, owner, id string, row any) {
	ok(t, b.store.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(name, owner, id, row) }))
}

func newSearch(t *testing.T) *search {
	st := &street{entries: map[domain.BalaiCode]directory.Entry{}}
	s := &search{t: t, street: st, mgl: open(t, st, "MGL"), srk: open(t, st, "SRK"), gwa: open(t, st, "GWA")}
	s.c = domain.Case{ID: domain.CaseID(strings.Repeat("c", 32)), State: domain.Open, Lead: worker.User, Urgency: domain.Within24h}
	s.mgl.put(t, table.Cases, string(s.c.ID), string(s.c.ID), s.c)
	s.mgl.put(t, table.Persons, string(s.c.ID), "bundle", caseload.Bundle{Case: s.c})
	q, err := s.mgl.AskAround(t.Context(), worker, s.c.ID, []domain.BalaiCode{"SRK", "GWA", "QQQ"})
	ok(t, errors.Join(err, s.mgl.Deliver(t.Context())))
	s.question = q.ID
	for _, b := range []*balai{s.srk, s.gwa} {
		b.put(t, table.Houses, "", "1", care.Dormitory{Name: "Anggrek", Beds: []care.Bed{{ID: "a"}, {ID: "b"}}})
		_, err := b.SetProfile(t.Context(), head, 0, profile("Sentra", 2))
		ok(t, err)
		_, err = b.AnswerInquiry(t.Context(), worker, q.ID, directory.PlaceAnswer{Answer: directory.HasPlace, From: domain.DayOf(start), Hours: 24})
		ok(t, errors.Join(err, b.Deliver(t.Context())))
	}
	s.is("1 1; ")
	return s
}

// is compares the free beds of SRK and GWA as MGL hears them, and how the search ended for each who was asked.
func (s *search) is(want string) {
	s.t.Helper()
	ctx := s.t.Context()
	ok(s.t, errors.Join(s.mgl.Deliver(ctx), s.srk.Exchange(ctx), s.gwa.Exchange(ctx), s.mgl.Exchange(ctx)))
	all, err := s.mgl.All(ctx, worker)
	ok(s.t, err)
	free := func(code domain.BalaiCode) int {
		heard, _ := domain.First(all, func(c directory.Candidate) bool { return c.Profile.Code == code })
		return heard.Profile.Places[0].Free
	}
	asked, err := s.mgl.Inquiries(ctx, worker, s.c.ID)
	ok(s.t, err)
	a := asked[0].Asked
	if got := fmt.Sprintf("%d %d; ", free("SRK"), free("GWA")) + strings.TrimSpace(a[0].End+" "+a[1].End+" "+a[2].End); got != want {
		s.t.Errorf("%q, want %q", got, want)
	}
}

func TestAYesHoldsABedForItsStatedTime(t *testing.T) {
	s := newSearch(t)
	if asked, _ := s.mgl.Inquiries(t.Context(), worker, s.c.ID); !asked[0].Asked[0].Answer.HeldUntil.Equal(start.Add(24 * time.Hour)) {
		t.Errorf("MGL hears %+v", asked[0].Asked[0].Answer)
	}
	ok(t, s.srk.Hear(t.Context(), "GWA", []byte(`{"id":"`+s.question+`","end":{}}`)))
	s.is("1 1; ") // only the balai that asked ends its search
	s.srk.now = start.Add(24 * time.Hour)
	s.is("2 1; ")
	_, err := s.gwa.AnswerInquiry(t.Context(), worker, s.question, directory.PlaceAnswer{Answer: directory.HasPlace, From: domain.DayOf(start).Plus(9)})
	ok(t, err)
	s.is("2 2; ")
}

func TestAnOfferFreesThePlacesOfTheOthers(t *testing.T) {
	s := newSearch(t)
	h := referral.Handoff{ID: domain.HandoffID(strings.Repeat("d", 32)), Kind: referral.Transfer, Box: referral.Out, To: "SRK", Created: start.Add(-time.Hour)}
	s.mgl.put(t, table.CaseHandoffs, string(s.c.ID), "all", []referral.Handoff{h})
	s.is("1 1; ") // it is from before the question
	h.Created = start
	service := h
	service.Kind = referral.Referral
	s.mgl.put(t, table.CaseHandoffs, string(s.c.ID), "all", []referral.Handoff{service})
	s.is("1 1; ") // it asks for no bed
	s.mgl.put(t, table.CaseHandoffs, string(s.c.ID), "all", []referral.Handoff{h})
	s.is("1 2; chosen freed freeing")
	if told := strings.Count(fmt.Sprintf("%s", s.street.texts), string(h.ID)); told != 1 {
		t.Errorf("%d balai hear of the offer", told)
	}
	away := open(t, s.street, "QQQ")
	s.is("1 2; chosen freed freed")
	if heard, _ := away.Heard(t.Context(), worker); len(heard) > 0 {
		t.Error("a balai that was away is asked after the search is over")
	}
	in := map[string]any{"id": h.ID, "held": h.ID, "kind": referral.Transfer, "box": referral.In, "residential": true}
	for stage, want := range map[string]string{"offered": "1", "accepted": "1", "declined": "2"} {
		in["stage"] = stage
		s.srk.put(t, table.Handoffs, "", string(h.ID), in)
		s.is(want + " 2; chosen freed freed")
	}
}

func TestADeathEndsASearchAndAnEarlierReleaseIsNotTold(t *testing.T) {
	s := newSearch(t)
	s.street.earlier, s.c.Died = "GWA", domain.DayOf(start)
	s.mgl.put(t, table.Cases, string(s.c.ID), string(s.c.ID), s.c)
	s.is("2 1; freed untold freeing")
}
