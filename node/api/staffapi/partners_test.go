package staffapi_test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
)

// partnerServices are the real directory and register of partners, on the test's store.
func (w *world) partnerServices() (*directory.Directory, *partner.Register) {
	w.t.Helper()
	trail, authorizer := access.AuditTrail{Clock: w.clock.now}, access.Authorizer{Clock: w.clock.now}
	places, err := peerqueue.New(peerqueue.Config{
		Self: "SRK", Store: w.store, NewID: w.disk.newID, Clock: w.clock.now,
		Members: func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "BTR"} },
		Send:    func(context.Context, domain.BalaiCode, []byte) error { return errors.New("away") },
	})
	if err != nil {
		w.t.Fatal(err)
	}
	dir, err := directory.Open(directory.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: authorizer, Trail: trail},
			Balai: "SRK", Clock: w.clock.now, NewID: w.disk.newID, Zone: time.UTC, Log: slog.New(slog.DiscardHandler),
		},
		Files:   exporter{},
		Gossip:  func() directory.Gossip { return nil },
		Members: func() []domain.BalaiCode { return []domain.BalaiCode{"SRK", "BTR"} },
		Courier: places,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	partners, err := partner.Open(partner.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: authorizer, Trail: trail},
			Balai: "SRK",
			Zone:  time.UTC,
			Clock: w.clock.now,
			NewID: w.disk.newID,
		},
		Blobs: w.disk,
		Cases: exporter{},
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return dir, partners
}

func (exporter) HandoffsOf(domain.Tx, domain.CaseID) ([]referral.Handoff, error) { return nil, nil }

// exporter takes a case out of the store as it lies there.
type exporter struct{}

func (exporter) SummaryIn(*domain.GuardedTx, domain.Actor, domain.Case, domain.Language) (caseload.Summary, error) {
	return caseload.Summary{}, nil
}

func (exporter) Export(_ domain.Tx, r disclosure.DisclosurePermit) (caseload.Bundle, error) {
	return caseload.Bundle{Case: r.Case()}, nil
}

func (exporter) MayRead(tx domain.Tx, id domain.CaseID, named func(domain.Consent) bool) (disclosure.DisclosurePermit, bool, error) {
	r, err := disclosure.AuthorizeDisclosure(tx, id, disclosure.Outsider(named, nil), time.Now())
	return r, err == nil, nil
}

// stored puts a case into the store, where the real features look.
func (w *world) stored(lead domain.UserID) domain.CaseID {
	w.t.Helper()
	id := domain.CaseID(w.disk.newID())
	c := domain.Case{ID: id, Number: "SRK-2026-00001", State: domain.Open, Lead: lead, Need: "kursi roda"}
	if err := w.store.Update(context.Background(), func(tx domain.Tx) error { return tx.Put(table.Cases, string(id), string(id), c) }); err != nil {
		w.t.Fatal(err)
	}
	return id
}

// everyDirectoryCall walks through the directory and the advice.
func everyDirectoryCall(w *world, do doer) {
	t := w.t
	var list struct{ Items []struct{ Connected bool } }
	do(w, "budi", "GET", base+"/directory", "", 200).into(&list)
	if len(list.Items) < 31 {
		t.Errorf("%d balai", len(list.Items))
	}
	var old struct {
		Items []struct {
			Profile directory.Profile
			Former  []struct{ Short, Until string }
		}
	}
	do(w, "budi", "GET", base+"/directory?q=bbrspdf", "", 200).into(&old)
	if len(old.Items) != 1 || old.Items[0].Profile.Code != "SRK" || len(old.Items[0].Former) != 1 || old.Items[0].Former[0].Until == "" {
		t.Errorf("found by its old name: %+v", old)
	}
	do(w, "budi", "GET", base+"/directory/own", "", 200)
	do(w, "head", "PUT", base+"/directory/own/identity", `{"sentra":99}`, 422)
	var own directory.Profile
	body := `{"code":"SRK","name":"Sentra Terpadu","clusters":["disabilitas"],"places":[{"name":"Melati","total":10,"free":2}]}`
	do(w, "head", "PUT", base+"/directory/own", body, 200, ifMatch(`"0"`)).into(&own)
	if own.Version != 1 || own.PlacesAt.IsZero() {
		t.Errorf("profile %+v", own)
	}
	do(w, "head", "PUT", base+"/directory/own/identity", `{"sentra":4}`, 200)
	id := w.stored(w.users["budi"].ID)
	var advice directory.Advice
	do(w, "budi", "GET", base+"/cases/"+string(id)+"/advice", "", 200).into(&advice)
	if advice.Reason != "kursi roda" || len(advice.Choices) < 30 || advice.Choices[0].Code != "BTR" {
		t.Errorf("advice %+v", advice)
	}
	around := base + "/cases/" + string(id) + "/inquiries"
	do(w, "budi", "POST", around, `{"to":["BTR"]}`, 201)
	do(w, "budi", "GET", around, "", 200)
	w.do("budi", "POST", around, `{"to":["SRK"]}`).want(422).fault("body.to[0]")
	heard := strings.Repeat("ab", 16)
	if err := w.store.Update(t.Context(), func(tx domain.Tx) error {
		return tx.Put(table.HeardInquiries, domain.NodeOwner, heard, directory.HeardInquiry{ID: heard, From: "BTR"})
	}); err != nil {
		t.Fatal(err)
	}
	do(w, "budi", "GET", base+"/inquiries", "", 200)
	do(w, "budi", "PUT", base+"/inquiries/"+heard+"/answer", `{"answer":"place","from":"2026-03-09","text":"wali ikut"}`, 200)
}

// everyPartnerCall walks a letter from the register to its reply.
func everyPartnerCall(w *world, do doer) {
	t := w.t
	at := do(w, "head", "POST", base+"/partners", `{"name":"RSUD","kind":"rumah sakit"}`, 201).Header().Get("Location")
	do(w, "head", "PUT", at, `{"name":"RSUD Moewardi","kind":"rumah sakit"}`, 200, ifMatch(`"1"`))
	do(w, "budi", "GET", at, "", 200)
	do(w, "budi", "GET", base+"/partners?q=moewardi", "", 200)
	id := w.stored(w.users["budi"].ID)
	offerBody := `{"partner":"` + tail(at) + `","reason":"demam","wanted":"rawat","basis":"vital interest","basisWhy":"darurat"}`
	var o referral.PartnerReferral
	a := do(w, "head", "POST", base+"/cases/"+string(id)+"/outside", offerBody, 201)
	a.into(&o)
	at = a.Header().Get("Location")
	if o.Code == "" || len(o.Warnings) == 0 {
		t.Errorf("letter %+v", o)
	}
	do(w, "budi", "GET", base+"/outside?state=open", "", 200)
	do(w, "budi", "GET", at, "", 200)
	var note referral.PartnerReferralNote
	do(w, "", "POST", base+"/replies/look", `{"code":"`+o.Code+`"}`, 200).into(&note)
	if note.From != "SRK" || note.Answered {
		t.Errorf("note %+v", note)
	}
	do(w, "", "POST", base+"/replies", `{"code":"`+o.Code+`","answer":"diterima","signed":"IGD"}`, 204)
	do(w, "budi", "POST", at+"/answer", `{"answer":"sudah dilayani","signed":"poli"}`, 200)
	do(w, "budi", "POST", at+"/close", "", 200)
	var other referral.PartnerReferral
	do(w, "head", "POST", base+"/cases/"+string(id)+"/outside", offerBody, 201).into(&other)
	do(w, "budi", "POST", base+"/outside/"+string(other.ID)+"/recall", `{"text":"sembuh"}`, 200)
}

// everyPreparedCall walks what waits for the head.
func everyPreparedCall(w *world, do doer) {
	t := w.t
	one := tail(w.open())
	body := `{"offer":{"kind":"transfer","cases":["` + one + `"],` + offerBody[1:] + `,"ask":true}`
	var p referral.Draft
	a := do(w, "budi", "POST", base+"/prepared", body, 201)
	a.into(&p)
	at := a.Header().Get("Location")
	if p.State != referral.PreparedWaiting || a.Header().Get("ETag") != `"1"` {
		t.Errorf("prepared %s", a.Body)
	}
	do(w, "head", "GET", base+"/prepared", "", 200)
	do(w, "head", "GET", at, "", 200)
	do(w, "head", "POST", at+"/return", `{"text":"lengkapi"}`, 200, ifMatch(`"1"`))
	do(w, "budi", "PUT", at, body, 200, ifMatch(`"2"`))
	do(w, "head", "POST", at+"/sign", "", 202, ifMatch(`"3"`))
	do(w, "budi", "POST", at+"/drop", "", 200, ifMatch(`"4"`))
	var h referral.Handoff
	do(w, "head", "POST", base+"/cases/"+one+"/transfers", offerBody, 202).into(&h)
	do(w, "head", "POST", base+"/handoffs/assign", `{"ids":["`+string(h.ID)+`"]}`, 204)
	do(w, "head", "POST", base+"/handoffs/"+string(h.ID)+"/onward", `{"reason":"dikembalikan","text":"perlu rumah sakit"}`, 202)
	do(w, "head", "POST", base+"/handoffs/"+string(h.ID)+"/lay-aside", "", 200)
	do(w, "head", "POST", base+"/handoffs/"+string(h.ID)+"/notes", `{"kind":"differs","text":"BAST lain"}`, 202)
}

// Guessing reply codes ends soon, and a right one is refused then too.
func TestReplyCodesAreNotGuessed(t *testing.T) {
	w := newWorld(t)
	for range 10 {
		w.do("", "POST", base+"/replies/look", `{"code":"AAAA-AAAA-AAAAA"}`).want(422).fault("body.code")
	}
	w.do("", "POST", base+"/replies/look", `{"code":"AAAA-AAAA-AAAAA"}`).want(429)
}

func TestAFarDateOfAnEarlierReleaseBlocksNoEdit(t *testing.T) {
	w := newWorld(t)
	old := partner.Partner{Code: "M00001", Details: partner.Details{Name: "LKS Lama", Kind: "lks", GradeUntil: "2999-12-31"}, Version: 1}
	if err := w.store.Update(t.Context(), func(tx domain.Tx) error { return tx.Put(table.Partners, "", "M00001", old) }); err != nil {
		t.Fatal(err)
	}
	const path, edit = base + "/partners/M00001", `{"name":"LKS Baru","kind":"lks","gradeUntil":`
	w.do("head", "PUT", path, edit+`"2998-12-31"}`, ifMatch(`"1"`)).want(422).fault("body.gradeUntil")
	w.do("head", "PUT", path, edit+`"2999-12-31"}`, ifMatch(`"1"`)).want(200)
}
