package features_test

import (
	"net/http"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/nodetest"
)

const wrongNIK, rightNIK = "3372045708900001", "3372045708900002"

func pathOf(v letter.View) string { return "/letters/" + string(v.Letter.ID) }

// report begins a social report about a person who has the wrong NIK.
func (o office) report(parts ...body) (id domain.CaseID, v letter.View) {
	id = o.Open("Lestari Contoh", nil).ID
	o.Claim(id, domain.DetailNIK, wrongNIK, domain.Stated, "")
	o.Must("worker", http.MethodPost, "/letters", body{"kind": "report", "case": id}, &v)
	return id, o.edit(v, parts...)
}

func (o office) edit(v letter.View, parts ...body) (now letter.View) {
	patch := body{"to": body{"name": "Kepala Dinas Sosial"}, "parts": append([]body{}, parts...)}
	o.Must("worker", http.MethodPatch, pathOf(v), nodetest.At{Version: v.Letter.Version, Body: patch}, &now)
	return now
}

func (o office) letter(v letter.View) (now letter.View) {
	o.Must("head", http.MethodGet, pathOf(v), nil, &now)
	return now
}

func (o office) act(login string, v letter.View, act string) error {
	return o.Do(login, http.MethodPost, pathOf(v)+"/acts/"+act, nodetest.At{Version: v.Letter.Version, Body: body{"through": true}}, nil)
}

func (o office) signLetter(v letter.View) letter.View {
	o.t.Helper()
	o.ok(o.act("worker", o.letter(v), "submit"))
	o.ok(o.act("head", o.letter(v), "sign"))
	return o.letter(v)
}

func (o office) letterOf(h domain.HandoffID) (v letter.View) {
	o.Must("worker", http.MethodPost, "/letters", body{"kind": "referral", "handoff": h}, &v)
	return v
}

func (o office) setUpLetters(change func(*letter.Settings)) {
	var s letter.Settings
	o.Must("head", http.MethodGet, "/letters/settings", nil, &s)
	change(&s)
	in := body{"heads": s.Heads, "numberings": s.Numberings, "checked": append([]letter.Kind{}, s.Checked...)}
	o.Must("head", http.MethodPut, "/letters/settings", nodetest.At{Version: s.Version, Body: in}, nil)
}

func TestADraftLetterFollowsTheCase(t *testing.T) {
	inOffice(t, func(o office) {
		id, v := o.report(body{"key": "chronology", "text": "Ditemukan di pasar."})
		o.ok(o.act("worker", v, "submit"))
		v = o.letter(v)
		o.says(v.Letter.Parts, wrongNIK)
		o.retractClaim(id, wrongNIK)
		o.refused(o.act("head", v, "sign"), http.StatusConflict)
		v = o.letter(v)
		o.Claim(id, domain.DetailNIK, rightNIK, domain.Verified, "KTP")
		o.refused(o.act("head", v, "sign"), http.StatusConflict)
		v = o.letter(v)
		o.Note(id, "progress", "Sudah makan.")
		o.ok(o.act("head", v, "sign"))
		o.Claim(id, domain.DetailAlias, "Tari Baru", domain.Stated, "")
		o.says(o.letter(v).Letter.Parts, rightNIK, "Ditemukan di pasar.", "!"+wrongNIK, "!Tari Baru")
	})
}

func TestADraftLetterBecomesConfidentialWithItsCase(t *testing.T) {
	inOffice(t, func(o office) {
		id, v := o.report()
		o.Must("worker", http.MethodPatch, at(id), nodetest.At{Version: o.current(id).Version, Body: body{"secrecy": []string{"HIV"}}}, nil)
		var now letter.View
		o.Must("worker", http.MethodGet, pathOf(v), nil, &now)
		o.says(now.Letter.Cover(), "Inisial", "!Lestari")
	})
}

func TestTheUnsignedLetterOfAReferralFollowsTheCase(t *testing.T) {
	inOffice(t, func(o office) {
		o.setUpLetters(func(s *letter.Settings) { s.Checked = []letter.Kind{letter.ReferralLetter} })
		id := o.Open("Lestari Contoh", nil).ID
		wrong := o.prescribe(id, "Haloperidol")
		p := o.prepare(offerOf(body{"kind": "referral", "health": o.advice(id).Health}, id))
		o.ok(o.sign(p))
		v := o.letterOf(o.reread(p).Sent[0])
		o.says(v.Letter.Parts, "Haloperidol")
		o.retract(id, wrong, "")
		o.prescribe(id, "Amlodipin")
		o.says(o.letter(v).Letter.Parts, "perlu asrama", "Amlodipin", "!Haloperidol")
	})
}

func TestADraftThatQuotesARetractedEntryGoesBack(t *testing.T) {
	inOffice(t, func(o office) {
		id, v := o.report(body{"key": "physical", "text": "Rutin minum haloperidol."})
		o.ok(o.act("worker", v, "submit"))
		o.retract(id, o.prescribe(id, "Haloperidol"), "")
		o.waitTask("letter draft", true)
		o.refused(o.act("worker", o.letter(v), "submit"), http.StatusUnprocessableEntity)
		o.signLetter(o.edit(o.letter(v), body{"key": "physical", "text": "Sehat."}))
	})
}

func TestAnOpenLetterFormKeepsWhatWasTyped(t *testing.T) {
	inOffice(t, func(o office) {
		id, v := o.report()
		worker, path := o.browser("worker"), "/surat/"+string(v.Letter.ID)+"/ubah"
		shown := worker(path, nil)
		o.retractClaim(id, wrongNIK)
		shown = worker(path, formOf(shown, "parts.3.text", "Ditemukan di pasar."))
		o.says(shown, "draf ini diperbarui", "!"+wrongNIK)
		worker(path, formOf(shown))
		o.says(o.letter(v).Letter.Parts, "Ditemukan di pasar.", "!"+wrongNIK)
	})
}

func TestARetractionNamesTheSignedLettersThatQuoteIt(t *testing.T) {
	inOffice(t, func(o office) {
		id, report := o.report()
		report = o.signLetter(report)
		medicine := o.prescribe(id, "Haloperidol")
		p := o.prepare(offerOf(body{"kind": "referral", "health": o.advice(id).Health}, id))
		o.ok(o.sign(p))
		referral := o.letterOf(o.reread(p).Sent[0])
		replace := func(v letter.View, wrong string) {
			o.waitTask("replace letter", true)
			worker := o.browser("worker")
			o.says(worker("/kasus/"+string(id)+"/salah-input", nil), v.Letter.Number+" mengutip")
			o.says(worker("/surat/"+string(v.Letter.ID), nil), "Surat ini mengutip")
			var next letter.View
			o.Must("worker", http.MethodPost, pathOf(v)+"/correction", nil, &next)
			o.says(o.signLetter(next).Letter.Parts, "Lestari", "!"+wrong)
			o.says(o.letter(v), wrong, "Intact:true", "QuotesError:false")
			o.waitTask("replace letter", false)
		}
		o.says(o.retractClaim(id, wrongNIK).Letters, string(report.Letter.ID), "!"+string(referral.Letter.ID))
		replace(report, wrongNIK)
		o.says(o.retract(id, medicine, "").Letters, string(referral.Letter.ID), "!"+string(report.Letter.ID))
		replace(referral, "Haloperidol")
	})
}

func TestALetterThatCannotBeSignedIsNotSubmitted(t *testing.T) {
	inOffice(t, func(o office) {
		id, v := o.report()
		o.setUpLetters(func(s *letter.Settings) {
			s.Heads = s.Heads[:1]
			s.Heads[0].Span = letter.Span{Until: "1999-01-01"}
			s.Numberings = s.Numberings[:1]
			s.Numberings[0].Span = s.Heads[0].Span
		})
		o.refused(o.act("worker", v, "submit"), http.StatusConflict)
		o.restrict(id)
		o.refused(o.act("worker", v, "submit"), http.StatusForbidden)
		o.says(o.letter(v).Obstacles, "restricted", "no letterhead", "no numbering")
		o.says(o.browser("worker")("/surat/"+string(v.Letter.ID)+"/ubah", nil), "belum dapat ditandatangani")
	})
}

func TestADraftLetterOfAnEarlierRelease(t *testing.T) {
	inOffice(t, func(o office) {
		id, v := o.report(body{"key": "chronology", "text": "Ditemukan di pasar."})
		o.retractClaim(id, wrongNIK)
		o.rewrite(func(tx domain.Tx) error { return tx.Put(table.Letters, string(id), string(v.Letter.ID), v.Letter) })
		o.says(o.signLetter(v).Letter.Parts, "Ditemukan di pasar.", "!"+wrongNIK)
	})
}

func TestACorrectionTakesWhatIsNewButNotWhatWasLeftOut(t *testing.T) {
	inOffice(t, func(o office) {
		onlyName := []letter.Row{{Name: "Nama", Value: "Lestari Contoh"}}
		id, v := o.report(body{"key": "identity", "rows": onlyName}, body{"key": "claims"})
		v = o.signLetter(v)
		o.Claim(id, domain.DetailAlias, "Tari Baru", domain.Stated, "")
		var next letter.View
		o.Must("worker", http.MethodPost, pathOf(v)+"/correction", nil, &next)
		o.says(next.Letter.Parts, "Lestari Contoh", "Tari Baru", "!"+wrongNIK)
	})
}
