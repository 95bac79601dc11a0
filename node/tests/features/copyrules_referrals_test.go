package features_test

import (
	"errors"
	"maps"
	"net/http"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
)

const signButton = `value="kirim"`

func (o office) advice(id domain.CaseID) (text referral.CaseText) {
	o.Must("worker", http.MethodGet, at(id)+"/advice", nil, &text)
	return text
}

func offerOf(more body, ids ...domain.CaseID) body {
	offer := body{
		"kind": "transfer", "cases": ids, "to": "KPG", "reason": "perlu asrama", "wanted": "asrama",
		"basis": "vital interest", "basisWhy": "darurat",
	}
	maps.Copy(offer, more)
	return body{"offer": offer, "ask": true}
}

func (o office) prepare(in body) (p referral.Draft) {
	o.t.Helper()
	o.Must("worker", http.MethodPost, "/prepared", in, &p)
	return p
}

func (o office) reread(p referral.Draft) (now referral.Draft) {
	o.t.Helper()
	o.Must("head", http.MethodGet, "/prepared/"+p.ID, nil, &now)
	return now
}

func (o office) sign(p referral.Draft) error {
	return o.Do("head", http.MethodPost, "/prepared/"+p.ID+"/sign", nodetest.At{Version: p.Version}, nil)
}

// received returns the summary of a signed referral as the destination reads it.
func (o office) received(p referral.Draft) referral.Summary {
	kpg, id := o.cluster.Of("KPG"), o.reread(p).Sent[0]
	kpg.WaitStage(id, "offered")
	return *kpg.Handoff(id).Summary
}

func TestAPreparedReferralFollowsTheCase(t *testing.T) {
	inOffice(t, func(o office) {
		id := o.Open("Lestari Contoh", nil).ID
		wrong := o.prescribe(id, "Haloperidol")
		o.prescribe(id, "Amlodipin")
		p := o.prepare(offerOf(body{"health": o.advice(id).Health + " Mudah mabuk."}, id))
		o.retract(id, wrong, "")
		o.refused(o.sign(p), http.StatusConflict)

		head, path := o.browser("head"), "/rujukan/disiapkan/"+p.ID
		shown := head(path, nil)
		o.says(shown, "Lestari Contoh", "Amlodipin", "Mudah mabuk.", "Diperbarui mengikuti", "!Haloperidol")
		o.prescribe(id, "Metformin")
		shown = head(path, formOf(shown, "buat", "kirim"))
		o.says(shown, "Belum ditandatangani", "Metformin")
		head(path, formOf(shown, "buat", "kirim"))
		o.says(o.received(p).Health, "Amlodipin", "Metformin", "Mudah mabuk.", "!Haloperidol")
	})
}

func TestAProgramSignsItsOwnTextWithTheMedicinesOfToday(t *testing.T) {
	inOffice(t, func(o office) {
		id := o.Open("Lestari Contoh", nil).ID
		p := o.prepare(offerOf(body{"basis": "consent"}, id))
		o.Consent(id, body{"scope": "sharing", "recipient": "KPG", "purpose": "rujukan", "givenBy": "person", "how": "spoken"})
		o.Note(id, "progress", "Sudah makan.")
		o.prescribe(id, "Amlodipin")
		o.reread(p)
		o.ok(o.sign(p))
		o.says(o.received(p), "perlu asrama", "Amlodipin", "!Sudah makan")
	})
}

func TestAQuoteInTheWritersWordsGoesBack(t *testing.T) {
	inOffice(t, func(o office) {
		first, second := o.Open("Lestari Contoh", nil).ID, o.Open("Bambang Sebelah", nil).ID
		o.prescribe(first, "Amlodipin")
		wrong := o.prescribe(second, "Haloperidol")
		p := o.prepare(offerOf(body{"reason": "Seorang minum haloperidol"}, first, second))
		o.retract(second, wrong, "")
		p = o.reread(p)
		o.says(p.State, referral.PreparedReturned)
		o.refused(o.sign(p), http.StatusUnprocessableEntity)

		worker, path := o.browser("worker"), "/kasus/"+string(first)+"/rujuk"
		worker(path, formOf(worker(path+"?siapan="+p.ID, nil), "reason", "perlu asrama", "basis", "vital interest", "buat", "kirim"))
		p = o.reread(p)
		o.says(*p.What.Offer, string(first), string(second), "perlu asrama")
		o.says(p.What.Offer.Alone(first), "Amlodipin")
		o.says(p.What.Offer.Alone(second), "!Amlodipin")

		o.Claim(second, domain.DetailName, "Bambang Benar", domain.Verified, "KTP")
		o.refused(o.sign(p), http.StatusConflict)
		o.ok(o.sign(o.reread(p)))
	})
}

func TestAnOpenReferralFormFollowsTheCase(t *testing.T) {
	inOffice(t, func(o office) {
		id := o.Open("Lestari Contoh", nil).ID
		wrong := o.prescribe(id, "Haloperidol")
		head, path := o.browser("head"), "/kasus/"+string(id)+"/rujuk"
		typed := strings.Split(
			"to,KPG,kind,transfer,reason,perlu,wanted,asrama,residential,0,basis,vital interest,basisWhy,darurat,buat,kirim", ",")
		shown := head(path, nil)
		o.says(shown, "Haloperidol")
		o.retract(id, wrong, "")
		shown = head(path, formOf(shown, typed...))
		o.says(shown, "isian ini diperbarui", "!Haloperidol")
		o.says(o.current(id).State, "open")
		o.says(head(path, formOf(shown, typed...)), "!Haloperidol")
		o.says(head(path, nil), "Lestari Contoh", "tarik rujukan itu", "!"+signButton)
	})
}

func TestALetterToAPartnerFollowsTheCase(t *testing.T) {
	inOffice(t, func(o office) {
		o.Must("head", http.MethodPost, "/partners", body{"name": "RSUD Contoh", "kind": "rumah sakit"}, nil)
		id := o.Open("Lestari Contoh", nil).ID
		prepare := func() referral.Draft {
			return o.prepare(body{"case": id, "ask": true, "prefill": o.advice(id), "outside": body{
				"partner": "M00001", "reason": "demam", "wanted": "periksa", "health": o.advice(id).Health,
				"basis": "vital interest", "basisWhy": "darurat",
			}})
		}
		without := prepare()
		o.prescribe(id, "Haloperidol")
		with := prepare()
		o.prescribe(id, "Amlodipin")
		o.refused(o.sign(with), http.StatusConflict)
		o.says(o.reread(with).What.Text(), "Amlodipin")
		o.says(o.reread(without).What.Text(), "!Amlodipin")
		o.ok(o.sign(without))
	})
}

func TestPreparingRefusesWhatSigningWould(t *testing.T) {
	inOffice(t, func(o office) {
		long := strings.Repeat("語", referral.MaxLetter)
		for name, c := range map[string]struct {
			terms  body
			happen func(domain.CaseID)
		}{
			"closed":     {happen: func(id domain.CaseID) { o.Close(o.current(id)) }},
			"on offer":   {happen: func(id domain.CaseID) { o.Offer(id, "KPG", nil) }},
			"restricted": {happen: o.restrict},
			"no member":  {terms: body{"to": "PLU"}},
			"too long":   {terms: body{"reason": long, "wanted": long, "given": long, "health": long, "journey": long, "contact": long}},
		} {
			id := o.Open("Lestari "+name, nil).ID
			if c.happen != nil {
				c.happen(id)
			}
			_, atSigning := o.TryOffer(id, "KPG", c.terms)
			atPreparing := o.Do("worker", http.MethodPost, "/prepared", offerOf(c.terms, id), nil)
			signing, _ := errors.AsType[*client.Problem](atSigning)
			if signing == nil {
				o.t.Fatalf("%s: signing gave %v", name, atSigning)
			}
			o.says(o.refused(atPreparing, signing.Status), signing.Detail, "!Lestari")
		}
	})
}

func TestAReferralThatBecameUnsendableSaysSo(t *testing.T) {
	inOffice(t, func(o office) {
		first, second := o.Open("Lestari Contoh", nil).ID, o.Open("Bambang Sebelah", nil).ID
		p := o.prepare(offerOf(nil, first, second))
		head, path := o.browser("head"), "/rujukan/disiapkan/"+p.ID
		o.restrict(second)
		o.waitTask("unsendable", true)
		o.says(o.read("worker", "/prepared/"+p.ID), `"obstacles":[{"case":"`+string(second), "!Bambang")
		shown := head(path, nil)
		o.says(shown, "belum dapat dikirim", "Bambang Sebelah</dt>", "!"+signButton)
		o.says(head(path, formOf(shown, "buat", "tanpa")), signButton, "!Bambang")
		o.waitTask("unsendable", false)

		o.cluster.Decide(o.Balai, "revoke", "KPG")
		o.says(head(path, nil), "pilih tujuan lain", "!"+signButton)
	})
}

func TestAReferralPreparedByAnEarlierRelease(t *testing.T) {
	inOffice(t, func(o office) {
		id := o.Open("Lestari Contoh", nil).ID
		o.prescribe(id, "Amlodipin")
		stale := o.prepare(offerOf(body{"health": "PM sedang menggunakan Haloperidol 5 mg."}, id))
		current := o.prepare(offerOf(body{"health": o.advice(id).Health}, id))
		o.rewrite(func(tx domain.Tx) error {
			old := body{"source": nil}
			return errors.Join(editRow(tx, table.Prepared, id, stale.ID, old), editRow(tx, table.Prepared, id, current.ID, old))
		})
		o.refused(o.sign(stale), http.StatusConflict)
		o.says(o.reread(stale).State, referral.PreparedReturned)
		o.ok(o.sign(current))
	})
}

func TestThePartnersFormTakesNoPrefilledHealthAlong(t *testing.T) {
	inOffice(t, func(o office) {
		o.Must("head", http.MethodPost, "/partners", body{"name": "LKS Contoh", "kind": "lks"}, nil)
		id := o.Open("Lestari Contoh", nil).ID
		o.prescribe(id, "Haloperidol")
		worker, path := o.browser("worker"), "/kasus/"+string(id)+"/rujuk"
		o.says(worker(path, formOf(worker(path, nil), "reason", "perlu kursus", "buat", "mitra")), "LKS Contoh", "perlu kursus", "!Haloperidol")
	})
}

func TestAfterADeclinedReferralTheHealthTextComesFromTheCase(t *testing.T) {
	inOffice(t, func(o office) {
		id, kpg := o.Open("Lestari Contoh", nil).ID, o.cluster.Of("KPG")
		o.prescribe(id, "Haloperidol")
		h := o.Offer(id, "KPG", body{"health": o.advice(id).Health}).ID
		kpg.WaitStage(h, "offered")
		kpg.Act(h, "decline", body{"reason": "penuh"})
		o.WaitStage(h, "declined")
		worker, path := o.browser("worker"), "/kasus/"+string(id)+"/rujuk"
		o.says(worker(path, nil), "Haloperidol", "!Bandingkan")
		o.prescribe(id, "Amlodipin")
		o.says(worker(path, nil), "Haloperidol", "Amlodipin", "!Bandingkan")
	})
}
