package programme_test

import (
	"strings"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/todo"
	"serasi/node/referrals/programme"
)

func TestOneLetterForManyUntilEachIsAnswered(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	siti, joko := w.agreed(ani, w.open(ani, "Siti")), w.agreed(budi, w.open(budi, "Joko"))
	w.is(second(w.propose(ani, "PKH", siti, joko)), domain.Forbidden)
	stale := must(w.propose(ani, "PKH", siti))[0]
	p := must(w.propose(budi, "PKH", joko))[0]
	w.equal([]any{p.ID == stale.ID, len(p.People), w.tasks(head, programme.ProposalToSign)}, "[true 1 1]")
	w.is(second(w.propose(ani, "PKH", siti)), domain.Invalid)
	w.is(second(w.Annex(ctx, head, p.ID)), domain.Conflict)
	w.is(second(w.Sign(ctx, head, p.ID, stale.Version, programme.ProposalSigning{})), domain.Conflict)
	w.is(second(w.Sign(ctx, ani, p.ID, p.Version, programme.ProposalSigning{})), domain.Forbidden)

	p = w.sign(p)
	w.equal([]any{p.Letter.Number, p.Due, w.printed(p), w.tasks(ani, programme.ProposalSilent)}, "[1/2026 2026-12-02 [Siti Joko] 0]")
	w.is(second(w.Annex(ctx, ani, p.ID)), domain.Forbidden)
	w.is(second(w.letters.Correct(ctx, head, p.Letter.ID)), domain.Conflict)
	w.equal(strings.Contains(string(must(w.letters.Get(ctx, ani, p.Letter.ID)).Letter.File()), "Joko"), "false")

	w.now = w.now.AddDate(0, 0, 31)
	w.equal([]any{must(w.List(ctx, ani, programme.Query{})).Counts, w.tasks(ani, programme.ProposalSilent)}, "[map[overdue:1] 1]")
	w.is(w.answer(ani, p, programme.Refused, joko), domain.Forbidden)
	w.is(w.answer(ani, p, programme.Granted, siti), nil)
	w.is(w.answer(ani, p, programme.Refused, siti), domain.Conflict)
	w.equal([]int{w.tasks(ani, programme.ProposalSilent), w.tasks(budi, programme.ProposalSilent)}, "[0 1]")
	w.equal(must(w.Table(ctx, ani, programme.Query{}, domain.English)).Rows,
		"[[SRK-2026-00001 PKH Dinsos 1/2026 2026-12-02 Granted 2026-12-03]]")

	mistake := w.file(siti).Care.Programmes[1]
	mistake.Data.State = "diusulkan"
	must(w.cases.Care().Programmes.Edit(ctx, ani, siti, mistake.ID, mistake.Version, mistake.Data))
	w.equal(w.tasks(ani, programme.ProposalSilent), "1")
}

func TestConsentHoldsForEachPersonAtEachStep(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	var ids []domain.CaseID
	for _, name := range []string{"Awal", "Batas", "Citra", "Dewi"} {
		ids = append(ids, w.agreed(ani, w.open(ani, name)))
	}
	unasked := w.open(ani, "Eko")
	w.put(table.Consents, unasked, "1", domain.Consent{Scope: domain.ForSharing, Recipient: dinsos, Balai: "MGL"})
	err := second(w.propose(ani, "ktp", ids[0], unasked))
	w.equal(domain.Indonesian.Words(domain.FieldErrors(err)[0].Words),
		"SRK-2026-00005 tidak dapat diusulkan: belum ada persetujuan untuk instansi ini")
	p := must(w.propose(ani, "ktp", ids...))[0]
	w.withdrawConsent(ids[0])
	w.put(table.Limits, ids[1], string(ids[1]), struct{}{})
	w.equal([]any{w.printed(w.sign(p)), w.tasks(ani, programme.ProposalLeftOut)}, "[[Citra Dewi] 2]")
	w.withdrawConsent(ids[2])
	w.equal([]any{w.printed(p), w.holders(ids[0]), w.holders(ids[2])}, "[[Dewi] 0 1]")
	w.equal(w.tasks(head, todo.ToStop), "1") // the office has Citra on paper
	w.is(second(w.AnnexTable(ctx, ani, p.ID)), domain.Forbidden)
	w.is(w.answer(ani, p, programme.Withdrawn, ids[:2]...), nil)
	w.is(w.answer(head, p, programme.Granted, ids[3]), nil)
	w.equal([]any{w.tasks(ani, programme.ProposalLeftOut), w.file(ids[3]).Care.Civil[1].Data.State}, "[0 terbit]")

	urgent := programme.NewProposal{Programme: "nik", Partner: dinsos, Basis: domain.ByVitalInterest, BasisWhy: "operasi"}
	for id, want := range map[domain.CaseID]error{unasked: nil, ids[0]: domain.Invalid, w.open(ani, "F", "16"): domain.Invalid} {
		urgent.Cases = []domain.CaseID{id}
		w.is(second(w.Propose(ctx, ani, urgent)), want)
	}
}

func TestASecretCaseStandsOnNoList(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	later := w.agreed(ani, w.open(ani, "Lina"))
	both := must(w.propose(ani, "PBI-JK", w.agreed(ani, w.open(ani, "Siti")), w.agreed(ani, w.open(ani, "Rina", "16")), later))
	c := w.file(later).Case
	c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretNAPZA}
	w.put(table.Cases, later, string(later), c)
	shared, secret := w.sign(both[0]), both[1]
	w.equal([]any{len(shared.People), w.printed(shared), must(w.List(ctx, head, programme.Query{})).Counts}, "[1 [Siti] map[sent:1]]")
	w.is(second(w.Get(ctx, head, secret.ID)), domain.NotFound)
	w.equal(w.tasks(head, programme.ProposalToSign), "1") // that something waits for a grant

	granted := head
	granted.Grants = domain.ConfidentialityGroups
	card := must(w.Sign(ctx, granted, secret.ID, secret.Version, programme.ProposalSigning{})).Letter
	w.equal([]any{card.Nature, card.To, len(must(w.letters.List(ctx, budi, letter.Query{})).Items)}, "[secret - 1]")
	w.is(second(w.letters.Get(ctx, budi, card.ID)), domain.NotFound)
}

func TestNoNamesLeaveBeforeACheckedLetterIsSigned(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	settings := must(w.letters.Settings(ctx, head))
	settings.Checked = []letter.Kind{letter.ReferralLetter}
	must(w.letters.SetUp(ctx, head, settings.Version, settings))
	p := w.sign(must(w.propose(ani, "PKH", w.agreed(ani, w.open(ani, "Siti"))))[0])
	for i, act := range []letter.Act{letter.Check, letter.Initial, letter.Sign} {
		w.is(second(w.Annex(ctx, head, p.ID)), domain.Conflict)
		must(w.letters.Act(ctx, head, p.Letter.ID, uint64(i+1), act, ""))
	}
	w.equal(w.printed(p), "[Siti]")
}

func TestWhatIntakeHeardIsCarriedOver(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	siti, library := w.agreed(ani, w.open(ani, "Siti")), w.cases.Forms()
	sheet := must(library.Begin(ctx, ani, siti, forms.Intake)).ID
	must(library.Save(ctx, ani, siti, sheet, "program", 0, forms.Values{"pkh": {"tidak"}, "dtsen": {"terdaftar"}, "desil": {"2"}}))
	p := w.sign(must(w.propose(ani, "PKH", siti))[0])
	w.equal([]any{p.State, must(w.Annex(ctx, ani, p.ID)).People[0].Decile}, "[sent 2]")

	must(library.Save(ctx, ani, siti, sheet, "berkas", 0, forms.Values{"ktp": {"menyusul"}, "kk": {"menyusul"}, "akta": {"asli"}}))
	must(library.Save(ctx, ani, siti, sheet, "berkas", 1, forms.Values{"ktp": {"menyusul"}, "kk": {"salinan"}}))
	open := map[string]bool{}
	for _, task := range w.file(siti).Care.Tasks {
		open[task.Data.What] = task.Data.Done.IsZero()
	}
	w.equal([]any{len(w.file(siti).Care.Tasks), open}, "[2 map[Berkas menyusul: KTP:true Berkas menyusul: Kartu keluarga:false]]")
}

func TestABalaiAddsProgrammesAndLaws(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	siti := w.agreed(ani, w.open(ani, "Siti"))
	own := letter.OwnLists{Programmes: []string{"Jamkesda"}, Laws: []letter.OwnLaw{
		{Code: "Perda 9/2020", Title: "Disabilitas", From: "2020-01-01", Cited: true},
		{Code: "UU 23/2014", Title: "Pemda", From: "2014-01-01", Until: "2026-01-01", Cited: true},
	}}
	w.is(second(w.propose(ani, "Jamkesda", siti)), domain.Invalid)
	w.is(second(w.SetLists(ctx, ani, 0, own)), domain.Forbidden)
	w.is(second(w.SetLists(ctx, head, 0, letter.OwnLists{Programmes: []string{"pkh"}})), domain.Invalid)
	must(w.SetLists(ctx, head, 0, own))
	w.is(second(w.SetLists(ctx, head, 0, own)), domain.Conflict)
	p := w.sign(must(w.propose(ani, "Jamkesda", siti))[0])
	w.equal(must(w.letters.Get(ctx, ani, p.Letter.ID)).Letter.Parts[1].Rows[1].Value,
		"Permensos 7/2021; UU 11/2009; UU 27/2022; Perda 9/2020")

	must(w.cases.Care().Programmes.Add(ctx, ani, siti, care.Programme{Code: "Jamkesda", State: "diterima", Seen: "2026-11-02"}))
	w.equal(must(w.Get(ctx, ani, p.ID)).People[0].State, programme.Granted)
	travels := w.file(siti) // with codes that the first release knows
	w.equal([]any{travels.Check(), travels.Letters, travels.Care.Programmes[0].Data.Code}, "[[] [] lainnya]")
}

func TestOtherCasesOfThePersonCountToo(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	first := w.open(ani, "Siti")
	c := w.file(first).Case
	c.State = domain.Closed
	w.put(table.Cases, first, string(first), c)
	secret, _, _, err := w.cases.Open(ctx, ani, domain.Intake{
		Again:           first,
		Claims:          []domain.IdentityDetail{{Kind: domain.DetailAddress, Value: "Rumah aman", Standing: domain.Stated}},
		Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV},
		Urgency:         domain.NotUrgent,
		Basis:           domain.ByPublicTask,
	})
	w.is(err, nil)
	unasked := programme.NewProposal{Programme: "PKH", Partner: dinsos, Basis: domain.ByPublicTask, BasisWhy: "tugas"}
	unasked.Cases = []domain.CaseID{first}
	p := w.sign(must(w.Propose(ctx, ani, unasked))[0]) // a refusal would tell of the secret episode
	w.agreed(ani, secret.ID)
	printed := must(w.Annex(ctx, ani, p.ID)).People[0]
	w.equal([]any{p.Secret, printed.Name, printed.Address}, "[false Siti ]")

	w.now = w.now.AddDate(0, 0, 1)
	w.withdrawConsent(secret.ID)
	w.is(second(w.Annex(ctx, ani, p.ID)), domain.Conflict)
	w.put(table.Limits, secret.ID, string(secret.ID), struct{}{})
	w.equal(domain.Indonesian.Words(must(w.Get(ctx, ani, p.ID)).People[0].Obstacle),
		"orang ini meminta pemrosesan datanya dibatasi; tanyakan kepada kepala balai")
}

func TestASecretCaseIsProposedLikeAnUnknownOne(t *testing.T) {
	w := newWorld(t)
	own, secret := w.agreed(budi, w.open(budi, "Joko")), w.agreed(ani, w.open(ani, "Rina", "16"))
	refusal := second(w.propose(budi, "PKH", own, secret))
	w.is(refusal, domain.NotFound)
	w.equal(second(w.propose(budi, "PKH", own, domain.CaseID(strings.Repeat("f", 32)))), refusal.Error())
	w.equal(w.linesOf("proposal"), "[denied]")

	p := w.sign(must(w.propose(budi, "PKH", own, w.agreed(budi, w.open(budi, "Siti"))))[0])
	w.printed(p)
	w.is(second(w.Annex(t.Context(), ani, p.ID)), domain.Forbidden)
	w.equal(w.linesOf("proposal"), "[denied done in a case done in a case done]")
	w.equal(w.linesOf("proposal annex"), "[done in a case done in a case denied]")
}
