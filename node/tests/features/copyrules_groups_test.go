package features_test

import (
	"fmt"
	"net/http"
	"net/url"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
)

// family is a mother on insulin with an allergy, and a boy whose estimated age spans two bands.
func (o office) family() (mother, boy domain.CaseID) {
	mother = o.Open("Lestari Contoh", nil).ID
	o.prescribe(mother, "Insulin")
	o.Must("worker", http.MethodPut, at(mother)+"/allergies", nodetest.At{Body: body{"to": "amoksisilin"}}, nil)
	year := time.Now().Year()
	born := fmt.Sprintf("%d..%d", year-8, year-4)
	boy = o.Open("", body{"claims": []body{
		{"kind": "name", "value": "Adi Kecil", "standing": "stated"}, {"kind": "born", "value": born, "standing": "estimated"},
	}}).ID
	o.prescribe(boy, "Salbutamol")
	return mother, boy
}

// collectiveForm returns the form of a collective offer as the page fills it, with the answers that it asks for.
func (o office) collectiveForm(open officeBrowser, ids ...domain.CaseID) url.Values {
	people := url.Values{"kasus": domain.StringsOf(ids...)}
	form := formOf(open("/rujukan/kolektif?"+people.Encode(), nil), "to", "KPG", "kind", "transfer", "residential", "0",
		"reason", "perlu asrama", "wanted", "asrama", "basis", "vital interest", "basisWhy", "darurat")
	form["cases"] = people["kasus"]
	return form
}

func (o office) onlyPrepared() referral.Draft {
	var list domain.Page[referral.Draft]
	if o.Must("head", http.MethodGet, "/prepared", nil, &list); len(list.Items) != 1 {
		o.t.Fatalf("%d things are prepared, want 1", len(list.Items))
	}
	return o.reread(list.Items[0])
}

func TestAFamilysOfferSaysOfEachWhatASingleOfferSays(t *testing.T) {
	inOffice(t, func(o office) {
		mother, boy := o.family()
		worker, kpg := o.browser("worker"), o.cluster.Of("KPG")
		form := o.collectiveForm(worker, mother, boy)
		o.says(form.Get(referral.HealthField(mother)), "Insulin", "amoksisilin", "!Salbutamol")

		form.Set("_draf", "kolektif")
		worker("/draf", form)
		o.says(worker("/draf?nama=kolektif", nil), "perlu asrama", "!Insulin", "!Salbutamol")

		form.Set(referral.HealthField(boy), form.Get(referral.HealthField(boy))+" Mudah mabuk.")
		worker("/rujukan/kolektif", form)
		worker("/rujukan/kolektif", form) // a second try changes the first draft
		o.prescribe(mother, "Metformin")
		p := o.onlyPrepared()
		o.says(o.browser("head")("/rujukan/disiapkan/"+p.ID, nil), "Insulin", "Metformin", "Salbutamol", "Mudah mabuk.")
		single := map[domain.CaseID]string{mother: o.advice(mother).Health, boy: o.advice(boy).Health + " Mudah mabuk."}
		o.ok(o.sign(p))

		signed := o.reread(p)
		o.says(*signed.What.Offer, "!Insulin", "!Salbutamol")
		for i, id := range []domain.CaseID{mother, boy} {
			kpg.WaitStage(signed.Sent[i], "offered")
			if got := kpg.Handoff(signed.Sent[i]).Summary.Health; got != single[id] {
				o.t.Errorf("the offer of person %d says %q, and a single one %q", i, got, single[id])
			}
		}
		if s := kpg.Handoff(signed.Sent[1]).Summary; s.AgeBand != "" || s.AgeEstimate != referral.AgeOfChild {
			o.t.Errorf("the boy's age is %q and %q", s.AgeBand, s.AgeEstimate)
		}
		there := office{kpg, o.t, o.cluster}.browser("head")
		o.says(there("/rujukan/kelompok/"+kpg.Handoff(signed.Sent[0]).Group+"/jawab", nil), "Insulin", "Salbutamol", "A. K., anak")
	})
}

func TestOnePersonsHealthTextOfAPreparedGroupIsCorrected(t *testing.T) {
	inOffice(t, func(o office) {
		mother, boy := o.family()
		wrong := o.prescribe(boy, "Haloperidol")
		worker, field := o.browser("worker"), referral.HealthField(boy)
		form := o.collectiveForm(worker, mother, boy)
		form.Set(field, "Anak ini minum haloperidol tiap malam.")
		worker("/rujukan/kolektif", form)
		o.retract(boy, wrong, "")
		p := o.onlyPrepared()
		if p.State != referral.PreparedReturned || o.sign(p) == nil {
			o.t.Fatalf("an offer that quotes a retracted medicine is %s, and can be signed", p.State)
		}

		path := "/kasus/" + string(mother) + "/rujuk"
		page := worker(path+"?siapan="+p.ID, nil)
		o.says(page, "Insulin", "haloperidol tiap malam")
		worker(path, formOf(page, "buat", "kirim", "basis", "vital interest", field, "Asma."))
		p = o.onlyPrepared()
		o.says(p.What.Offer.Healths[boy], "Asma.", "Salbutamol", "!aloperidol", "!Insulin")
		o.says(p.What.Offer.Healths[mother], "Insulin")
		o.ok(o.sign(p))
	})
}

func TestAnAgeBetweenTwoBandsIsStillTold(t *testing.T) {
	now := time.Date(2030, time.June, 1, 0, 0, 0, 0, time.UTC)
	for born, want := range map[string]referral.AgeEstimate{
		"2023..2025": referral.AgeOfChild, "2011..2013": referral.AgeUncertain, "1969..1971": referral.AgeUncertain, "1990": "", "": "",
	} {
		p := domain.Person{Claims: []domain.IdentityDetail{{Kind: domain.DetailBorn, Value: born, Standing: domain.Estimated}}}
		if got := referral.AgeEstimateOf(p, now); got != want {
			t.Errorf("somebody born in %q is offered as %q, want %q", born, got, want)
		}
	}
}
