package programme_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/tasklist"
	"serasi/node/platform/feature"
	"serasi/node/referrals/programme"
)

func (w *world) claim(id domain.CaseID, kind domain.DetailKind, value string) {
	w.now = w.now.Add(time.Minute)
	_, _, err := w.cases.AddClaims(w.Context(), ani, id, []domain.IdentityDetail{{Kind: kind, Value: value}})
	w.is(err, nil)
}

func (w *world) holding(id domain.CaseID) (h feature.Holding) {
	w.is(w.store.View(func(tx domain.Tx) error {
		h = must(w.Hooks().Shares[0].Given(tx, must(domain.CaseOf(tx, id))))[0]
		return nil
	}), nil)
	return h
}

func TestASignedListStaysAsItWasSigned(t *testing.T) {
	for _, ofEarlierRelease := range []bool{false, true} {
		w, ctx := newWorld(t), t.Context()
		id := w.agreed(ani, w.open(ani, "Wagiyem"))
		w.claim(id, domain.DetailNIK, "3372014504490001")
		w.claim(id, domain.DetailMother, "Ginem")
		p := w.sign(must(w.propose(ani, "PBI-JK", id))[0])
		if ofEarlierRelease {
			w.is(w.store.Update(ctx, func(tx domain.Tx) error {
				n := must(programme.NomineesTable.Row(tx, id, p.ID))
				n.Signed = nil
				return tx.Put(table.Nominees, string(id), p.ID, n)
			}), nil)
		}
		w.claim(id, domain.DetailNIK, "3372014504490007")
		w.claim(id, domain.DetailSex, "P")
		w.claim(id, domain.DetailMother, "Giyem")
		got := must(w.Annex(ctx, head, p.ID)).People[0]
		w.equal([]string{got.NIK + got.Sex, must(w.AnnexTable(ctx, head, p.ID)).Rows[0][2]}, "[3372014504490001 3372014504490001]")
		w.equal(got.Changes, "[{NIK 3372014504490001 3372014504490007} {Jenis kelamin  Perempuan}]")
		w.equal(w.holding(id).Kinds, "[name nik]")
	}
}

func TestAListKeepsItsNumbersWhenSomebodyWithdraws(t *testing.T) {
	w := newWorld(t)
	first := w.agreed(ani, w.open(ani, "Awal"))
	p := w.sign(must(w.propose(ani, "PKH", first, w.agreed(ani, w.open(ani, "Batas"))))[0])
	w.withdrawConsent(first)
	parts := must(w.Annex(t.Context(), head, p.ID)).Parts()
	w.equal([]any{parts[0].Rows[1:], parts[1].Title}, "[[{Jumlah 2 orang} {Tidak lagi dicantumkan 1 orang}] 2. Batas (SRK-2026-00002)]")
}

func TestAnOfficeHearsOfAConfidentialCaseUntilItIsMoreSo(t *testing.T) {
	w := newWorld(t)
	id := w.agreed(ani, w.open(ani, "Rina", "16"))
	signer := head
	signer.Grants = domain.ConfidentialityGroups
	p := must(w.propose(ani, "PBI-JK", id))[0]
	must(w.Sign(t.Context(), signer, p.ID, p.Version, programme.ProposalSigning{}))
	w.equal(w.holding(id).Entrusted, "true")
	c := w.file(id).Case
	c.Confidentiality = append(c.Confidentiality, domain.SecretTPPO)
	w.put(table.Cases, id, string(id), c)
	w.equal(w.holding(id).Entrusted, "false")
}

// Only the clock moves between the steps: a birthday writes nothing.
func TestConsentFromSixteenToEighteen(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	id := w.agreed(ani, w.open(ani, "Rendi"))
	tasks := func() []int { return []int{w.tasks(ani, tasklist.AskGuardian), w.tasks(ani, tasklist.AskAdult)} }
	w.equal(tasks(), "[0 0]")
	w.claim(id, domain.DetailBorn, "2010-11-02")
	w.is(second(w.propose(ani, "PKH", id)), domain.Invalid)
	w.equal(tasks(), "[1 0]")

	guardian := domain.Consent{Scope: domain.ForSharing, Recipient: dinsos, Purpose: "PKH", How: "written", GivenBy: "guardian"}
	must(w.cases.AddConsent(ctx, ani, id, guardian))
	w.equal(tasks(), "[0 0]")
	w.now = w.now.AddDate(2, 0, 0)
	w.equal(tasks(), "[0 1]")
	must(w.propose(ani, "PKH", id))

	w.now = w.now.AddDate(0, 0, 90)
	w.is(second(w.propose(ani, "ktp", id)), domain.Invalid)
	urgent := programme.NewProposal{Programme: "nik", Partner: dinsos, Basis: domain.ByVitalInterest, BasisWhy: "operasi"}
	urgent.Cases = []domain.CaseID{id}
	must(w.Propose(ctx, ani, urgent))

	must(w.propose(ani, "ktp", w.agreed(ani, id)))
	w.equal([]any{tasks(), w.store.Holds(table.Consents, "lapses"), w.store.Holds(table.Consents, "needsGuardian")}, "[[0 0] false false]")
}

func TestAGuardiansConsentDoesNotOutliveTheAdultsWithdrawal(t *testing.T) {
	w := newWorld(t)
	id := w.open(ani, "Rendi")
	w.claim(id, domain.DetailBorn, "2008-11-03")
	guardian := domain.Consent{Scope: domain.ForSharing, Recipient: dinsos, Purpose: "PKH", How: "written", GivenBy: "guardian"}
	must(w.cases.AddConsent(t.Context(), ani, id, guardian))
	w.now = w.now.AddDate(0, 0, 2)
	w.withdrawConsent(w.agreed(ani, id))
	refusal := domain.FieldErrors(second(w.propose(ani, "PKH", id)))
	w.equal([]any{strings.Contains(refusal[0].Words, "withdrew"), w.tasks(ani, tasklist.AskAdult)}, "[true 0]")
}

func TestAChildsOwnConsentDoesNotHideTheGuardiansWithdrawal(t *testing.T) {
	w := newWorld(t)
	id := w.open(ani, "Rendi")
	w.claim(id, domain.DetailBorn, "2012")
	for _, giver := range []string{"person", "guardian"} {
		w.now = w.now.Add(time.Minute)
		c := domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "written", GivenBy: giver}
		must(w.cases.AddConsent(t.Context(), ani, id, c))
	}
	w.withdrawConsent(id)
	w.equal(w.tasks(ani, tasklist.ToDecideBasis), "1")
}
