package letter_test

import (
	"encoding/json"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
)

const addressee, reason = "Dinas Dukcapil Contoh", "salah orang"

func (w *world) revokedReport(c domain.Case) letter.Letter {
	w.t.Helper()
	return w.act(head, w.signed(w.begin(letter.NewLetter{Kind: letter.ReportLetter, Case: c.ID})), letter.Revoke, reason).Letter
}

func (w *world) putCase(c domain.Case) {
	w.t.Helper()
	w.ok(w.store.Update(w.t.Context(), func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) }))
}

func (w *world) handOver(c domain.Case) {
	c.State, c.To = domain.HandedOver, "SRK"
	w.putCase(c)
}

func (w *world) erase(c domain.Case) {
	w.store.Drop(func(k domaintest.Key) bool { return k.Owner == string(c.ID) })
}

func (w *world) register(by domain.Actor) []letter.RegisterEntry {
	w.t.Helper()
	list, err := w.Register(w.t.Context(), by, "")
	w.ok(err)
	return list
}

func (w *world) wantNoCopies() {
	w.t.Helper()
	for _, name := range []table.Name{table.LetterCards, table.LetterNumbers} {
		if w.store.Holds(name, addressee) || w.store.Holds(name, reason) {
			w.t.Errorf("%s holds typed words", name)
		}
	}
}

func TestTheWordsOfALetterShareTheFateOfItsCase(t *testing.T) {
	for name, fate := range map[string]func(*world, domain.Case){
		"secret": func(w *world, c domain.Case) {
			c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretNAPZA}
			w.putCase(c)
		},
		"handed over": (*world).handOver,
		"erased":      (*world).erase,
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := w.newCase("Rahmawati Contoh")
			l := w.revokedReport(c)
			w.wantNoCopies()
			want := func(by domain.Actor, to, why string) {
				t.Helper()
				if e := w.register(by)[0]; e.Number != l.Number || e.To != to || e.Cancelled != why {
					t.Errorf("the register of %s: %+v", by.Name, e)
				}
				page, err := w.List(t.Context(), by, letter.Query{})
				if w.ok(err); to == addressee && len(page.Items) == 0 || len(page.Items) > 0 && page.Items[0].To != to {
					t.Errorf("the list of %s: %+v", by.Name, page)
				}
			}
			want(head, addressee, reason)
			want(desk, addressee, "Dicabut")
			verdict, err := w.Verify(letter.Proof{Code: l.Code})
			if err != nil || verdict.To != addressee {
				t.Errorf("before: %+v, %v", verdict, err)
			}

			fate(w, c)
			want(head, letter.NotTold, "Dicabut")
			want(desk, letter.NotTold, "Dicabut")
			verdict.To = letter.NotTold
			if after, err := w.Verify(letter.Proof{Code: l.Code}); err != nil || after != verdict {
				t.Errorf("afterwards: %+v, %v", after, err)
			}
		})
	}
}

func TestAHandoverClosesDraftsAndTellsTheWayOnlyToFollowUp(t *testing.T) {
	w := newWorld(t)
	c := w.newCase("Rahmawati Contoh")
	w.along(head, w.offered(c, referral.Out, "queued"), "offer", referral.StepInput{})
	draft := w.begin(letter.NewLetter{Kind: letter.ReportLetter, Case: c.ID}).Letter
	w.handOver(c)
	for _, by := range []domain.Actor{worker, supervisor, head} {
		_, err := w.Get(t.Context(), by, draft.ID)
		w.kind(err, domain.Forbidden)
	}
	for to, by := range map[string]domain.Actor{"Kepala Sentra SRK": head, letter.NotTold: desk} {
		page, unsigned, err := w.ListAndCount(t.Context(), by, letter.Query{Case: c.ID})
		if err != nil || len(page.Items) != 1 || page.Items[0].To != to || len(unsigned) > 0 || w.register(by)[0].To != to {
			t.Errorf("%s: %+v, %v, %v", by.Name, page, unsigned, err)
		}
	}
}

func TestWhatEarlierReleasesCopiedIsDropped(t *testing.T) {
	w := newWorld(t)
	gone := w.newCase("Sari Contoh")
	w.revokedReport(w.newCase("Rahmawati Contoh"))
	w.revokedReport(gone)
	w.ok(w.SkipNumbers(t.Context(), 1, "restored"))
	before := w.register(head)
	page, err := w.List(t.Context(), head, letter.Query{})
	w.ok(err)
	w.ok(w.store.Update(t.Context(), func(tx domain.Tx) error { // they stored what they showed
		for _, e := range before {
			w.ok(tx.Put(table.LetterNumbers, domain.NodeOwner, e.Row, e))
		}
		for _, k := range page.Items {
			w.ok(tx.Put(table.LetterCards, domain.NodeOwner, string(k.ID), struct {
				letter.Card
				Owner domain.CaseID `json:"owner"`
			}{k, k.Case}))
		}
		return nil
	}))
	w.erase(gone)
	before[1].To, before[1].Cancelled = letter.NotTold, "Dicabut"
	want, err := json.Marshal(before)
	w.ok(err)
	w.ok(w.DropOldWords(t.Context()))
	w.wantNoCopies()
	if got, err := json.Marshal(w.register(head)); err != nil || string(got) != string(want) {
		t.Errorf("the register is\n%s, and was\n%s", got, want)
	}
	w.store.Wrote = func(name table.Name, _, id string) { t.Errorf("the next start writes %s %s again", name, id) }
	w.ok(w.DropOldWords(t.Context()))
}

func TestALetterOfASecretCaseIsLikeOneThatNeverWas(t *testing.T) {
	w := newWorld(t)
	c := w.newCase("Sari Contoh", domain.SecretTPPO)
	secret := w.begin(letter.NewLetter{Kind: letter.ReportLetter, Case: c.ID}).Letter
	ask := func(of domain.CaseID, l letter.ID) []error {
		_, begin := w.Begin(t.Context(), head, letter.NewLetter{Kind: letter.ReportLetter, Case: of})
		_, get := w.Get(t.Context(), head, l)
		_, act := w.Act(t.Context(), head, l, 99, letter.Sign, "")
		_, correct := w.Correct(t.Context(), head, l)
		return []error{begin, get, act, correct}
	}
	unknown := ask(domain.CaseID(id(998)), letter.ID(id(999)))
	for i, err := range ask(c.ID, secret.ID) {
		if w.kind(err, domain.NotFound); err.Error() != unknown[i].Error() {
			t.Errorf("call %d: %v, and of an unknown id: %v", i, err, unknown[i])
		}
	}
}
