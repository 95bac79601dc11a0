package caseload_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
)

// An utterance is what a person said about sharing, and when.
type utterance struct {
	agrees bool
	in     domain.CaseID
	to     domain.BalaiCode // empty: anybody
	at     time.Time
	row    domain.ConsentID
}

// latestWordIsYes is the rule, without the code under test: a case may go to a recipient if a yes in that
// case is later than every no in any case.
func latestWordIsYes(said []utterance, in domain.CaseID, to domain.BalaiCode) bool {
	return slices.ContainsFunc(said, func(yes utterance) bool { return yes.in == in && yes.to == to && stillHolds(said, yes) })
}

func stillHolds(said []utterance, yes utterance) bool {
	return yes.agrees && !slices.ContainsFunc(said, func(refusal utterance) bool {
		return !refusal.agrees && (refusal.to == "" || refusal.to == yes.to) && !refusal.at.Before(yes.at)
	})
}

func sharing(to domain.BalaiCode, at time.Time, refused bool) domain.Consent {
	return domain.Consent{
		Scope: domain.ForSharing, Recipient: to, Purpose: "rujukan", How: "spoken", GivenBy: "person", At: at, Refused: refused,
	}
}

func (d *desk) mayShare(t *testing.T, id domain.CaseID, to domain.BalaiCode) (may bool) {
	t.Helper()
	ok(t, d.store.View(func(tx domain.Tx) error {
		_, err := disclosure.AuthorizeDisclosure(tx, id, disclosure.Balai(to, domain.ByConsent), d.now())
		if may = err == nil; disclosure.ObstacleIn(err).LacksConsent() {
			return nil
		}
		return err
	}))
	return may
}

// enter records one random answer that was given at a time, or withdraws a consent now. The other balai's
// withdrawals arrive as they do from there: late, with their own time.
func (d *desk) enter(t *testing.T, random *rand.Rand, said []utterance, u utterance) utterance {
	given := slices.DeleteFunc(slices.Clone(said), func(yes utterance) bool { return !yes.agrees })
	var earlier utterance
	if len(given) > 0 {
		earlier = given[random.IntN(len(given))]
	}
	switch lot := random.IntN(12); {
	case lot == 0 && stillHolds(said, earlier):
		c := surely(d.WithdrawConsent(ctx, worker, earlier.in, earlier.row))
		return utterance{to: earlier.to, at: c.Withdrawn}
	case lot <= 2 && earlier.agrees && earlier.at.Before(u.at):
		ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
			_, err := d.TakeWithdrawal(tx, earlier.in, earlier.row, u.at)
			return err
		}))
		return utterance{to: earlier.to, at: u.at}
	case lot == 3:
		u.to = ""
	default:
		u.agrees = lot > 5
	}
	u.row = surely(d.AddConsent(ctx, worker, u.in, sharing(u.to, u.at, !u.agrees))).ID
	return u
}

func TestThePersonsLatestWordCounts(t *testing.T) {
	orders := 300
	if os.Getenv("PROOF") != "" {
		orders = 10_000
	}
	recipients, outcomes := []domain.BalaiCode{"MGL", "KPG"}, map[bool]int{}
	for seed := range uint64(orders) {
		random, d := rand.New(rand.NewPCG(seed, 72)), newDesk(t, "SRK", wib)
		first := opened(t, d, named("Sri Rahayu")).ID
		cases := []domain.CaseID{first, episode(t, d, first, nil).ID}
		var said []utterance
		for _, day := range random.Perm(7) {
			u := utterance{in: cases[random.IntN(2)], to: recipients[random.IntN(2)], at: start.AddDate(0, 0, -1-day)}
			said = append(said, d.enter(t, random, said, u))
			for i := range 4 {
				in, to := cases[i/2], recipients[i%2]
				want := latestWordIsYes(said, in, to)
				outcomes[want]++
				if got := d.mayShare(t, in, to); got != want {
					t.Fatalf("seed %d: case %s may go to %s: %v, after %+v", seed, in, to, got, said)
				}
			}
		}
		for _, in := range cases {
			d.wantStandingRows(t, said, in)
		}
	}
	if outcomes[true] < orders || outcomes[false] < orders {
		t.Errorf("the draws are one-sided: %v", outcomes)
	}
}

// wantStandingRows checks what the page shows and what the next balai gets, which may run an older release.
func (d *desk) wantStandingRows(t *testing.T, said []utterance, in domain.CaseID) {
	t.Helper()
	for _, c := range slices.Concat(surely(d.Consents(ctx, worker, in)), d.export(t, in).Consents) {
		want := slices.ContainsFunc(said, func(yes utterance) bool { return yes.row == c.ID && stillHolds(said, yes) })
		if c.Withdrawn.IsZero() != want {
			t.Fatalf("%+v stands: want %v, after %+v", c, want, said)
		}
	}
}

// Releases up to 0.5 ended only the one row.
func TestAStoredWithdrawalEndsAnOlderConsent(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d, named("Sri Rahayu"))
	older, newer := sharing("MGL", start.AddDate(0, 0, -9), false), sharing("MGL", start.AddDate(0, 0, -5), false)
	newer.Withdrawn = start.AddDate(0, 0, -3)
	d.putRow(t, table.Consents, c.ID, "older", older)
	d.putRow(t, table.Consents, c.ID, "newer", newer)
	if d.mayShare(t, c.ID, "MGL") {
		t.Error("the case may leave on the older consent")
	}
	to, rows := disclosure.Balai("MGL", domain.ByConsent), []domain.Consent{older, newer}
	if disclosure.WasWithdrawnAt(rows, to, start.AddDate(0, 0, -4)) || !disclosure.WasWithdrawnAt(rows, to, start.AddDate(0, 0, -2)) {
		t.Error("a referral counts as sent after the withdrawal only if it was")
	}
}

func TestAConsentInErrorEndsNoOther(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d, named("Sri Rahayu"))
	surely(d.AddConsent(ctx, worker, c.ID, sharing("MGL", time.Time{}, false)))
	twice := surely(d.AddConsent(ctx, worker, c.ID, sharing("MGL", time.Time{}, false)))
	surely(d.Retract(ctx, worker, c.ID, inError(twice.ID)))
	if !d.mayShare(t, c.ID, "MGL") {
		t.Error("taking back the second entry has ended the first")
	}
}

func TestAConsentInErrorIsNoWithdrawal(t *testing.T) {
	for name, tt := range map[string]struct{ isRefusal, hadWithdrawn, waits bool }{
		"for the wrong person":      {},
		"after her true withdrawal": {hadWithdrawn: true, waits: true},
		"a refusal still counts":    {isRefusal: true, waits: true},
	} {
		d := newDesk(t, "SRK", wib)
		c := opened(t, d, named("Sri Rahayu"))
		service := domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "spoken", GivenBy: "person"}
		if tt.hadWithdrawn {
			surely(d.WithdrawConsent(ctx, worker, c.ID, surely(d.AddConsent(ctx, worker, c.ID, service)).ID))
		}
		service.Refused = tt.isRefusal
		wrong := surely(d.AddConsent(ctx, worker, c.ID, service))
		surely(d.Retract(ctx, worker, c.ID, inError(wrong.ID)))
		ok(t, d.store.View(func(tx domain.Tx) error {
			waiting, err := caseload.UndecidedWithdrawal(tx, c)
			if (waiting != nil) != tt.waits {
				t.Errorf("%s: the lead must decide about %+v", name, waiting)
			}
			return err
		}))
	}
}

func TestARefusalWhoseNameFitsNoConsentIsATask(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d, named("Sri Rahayu"))
	surely(d.AddConsent(ctx, worker, c.ID, sharing("MGL", time.Time{}, false)))
	typed := sharing("", time.Time{}, false)
	typed.Partner = "Balai Magelang"
	refusal := surely(d.AddConsent(ctx, worker, c.ID, caseload.WithAnswer(caseload.Refuses, typed)))
	if !refusal.Refused || !refusal.Withdrawn.Equal(refusal.At) || refusal.Purpose != "Menolak: rujukan" || len(refusal.Check()) > 0 {
		t.Errorf("an older node would not read %+v as a withdrawn consent", refusal)
	}
	ok(t, d.store.View(func(tx domain.Tx) error {
		tasks, err := stored.As[map[string]any](table.Tasks).Rows(tx, c.ID)
		wantWords(t, fmt.Sprint(tasks), true, "menolak berbagi data")
		return err
	}))
}
