package pages_test

import (
	"context"
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/referral"
	"serasi/node/tests/webtest"
)

const handoffPath = "/rujukan/" + webtest.HandoffID

// onTheWay is a transfer with a bed, whose sender has written of a fever and listed these belongings.
func onTheWay(belongings string) referral.Handoff {
	h := webtest.Offered()
	h.Stage, h.Residential, h.Actions, h.Prepares = "departed", true, []string{"receive"}, nil
	h.Summary.Health = "demam sejak Sabtu"
	h.Talk = []referral.Remark{{Act: "depart", By: "MGL", Form: map[string]string{"handedBy": "Sari", "belongings": belongings}}}
	return h
}

var proposedRecord = []string{"clock", "10.00", "form.place", "aula", "form.handedBy", "Sari", "form.receivedBy", "Andi"}

func TestTheHandoverRecordSaysOnlyWhatTheReceiverAnswered(t *testing.T) {
	d := &webtest.FakeHandoffs{}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	d.H = onTheWay("satu tas")
	form := w.Get(handoffPath + "/serah-terima")
	w.See(form, "demam sejak Sabtu", "mencatat: satu tas")
	w.SeeNone(form, " checked", "Baik, tanpa keluhan")

	const well, bag = "form.condition.none", "form.belongings"
	for name, tt := range map[string]struct {
		listed  string
		answers []string
		faults  []string
		want    [2]string // condition and belongings
	}{
		"untouched":          {"satu tas", []string{bag, "satu tas"}, []string{"form.condition", "check.belongings"}, [2]string{}},
		"untouched, no list": {"", nil, []string{"form.condition", bag}, [2]string{}},
		"as listed":          {"satu tas", []string{well, "1", "check.belongings", "same"}, nil, [2]string{"Tanpa keluhan", "satu tas"}},
		"corrected": {
			"satu tas", []string{"form.condition", "demam", "check.belongings", "differs", bag, "dua tas"}, nil, [2]string{"demam", "dua tas"},
		},
		"not corrected":   {"satu tas", []string{well, "1", "check.belongings", "differs", bag, "satu tas"}, []string{bag}, [2]string{}},
		"lost on the way": {"satu tas", []string{well, "1", "check.belongings", "none"}, nil, [2]string{"Tanpa keluhan", "Tidak ada"}},
		"no belongings":   {"", []string{well, "1", bag + ".none", "1"}, nil, [2]string{"Tanpa keluhan", "Tidak ada"}},
		"well and ill":    {"", []string{well, "1", "form.condition", "demam", bag, "tas"}, []string{"form.condition"}, [2]string{}},
		"another list": {
			"satu tas", []string{well, "1", "check.belongings", "same", "_listed.belongings", "old"}, []string{"check.belongings"}, [2]string{},
		},
	} {
		d.H, d.Said = onTheWay(tt.listed), referral.StepInput{}
		a := w.Post(handoffPath+"/serah-terima", slices.Concat(proposedRecord, tt.answers)...)
		for _, field := range tt.faults {
			if !a.Has(`href="#f-` + field + `"`) {
				t.Errorf("%s: no message leads to %s", name, field)
			}
		}
		if got := [2]string{d.Said.Form["condition"], d.Said.Form["belongings"]}; got != tt.want {
			t.Errorf("%s: the record says %q, want %q", name, got, tt.want)
		}
	}
}

func TestAWithheldConditionIsNotProposed(t *testing.T) {
	d := &webtest.FakeHandoffs{H: onTheWay("")}
	d.H.Arrived = webtest.Noon
	d.H.Notes = []referral.HandoffNote{{NewHandoffNote: referral.NewHandoffNote{Kind: referral.NoteArrived, Text: copyrules.Withheld}}}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	w.SeeNone(w.Get(handoffPath+"/serah-terima"), copyrules.Withheld)
}

// moreHandoffs adds a group of one, an onward referral and a count of read receipts to the fake.
type moreHandoffs struct {
	*webtest.FakeHandoffs
	step     referral.GroupStep
	receipts int
}

func (d *moreHandoffs) Read(context.Context, domain.Actor, domain.HandoffID) (referral.Handoff, error) {
	d.receipts++
	return d.H, nil
}

func (d *moreHandoffs) Group(context.Context, domain.Actor, string) (referral.HandoffGroup, error) {
	return referral.HandoffGroup{ID: webtest.GroupID, Handoffs: []referral.Handoff{d.H}}, nil
}

func (d *moreHandoffs) ActOnGroup(
	ctx context.Context, by domain.Actor, id string, _ referral.Phase, in referral.GroupStep,
) (referral.HandoffGroup, error) {
	d.step = in
	return d.Group(ctx, by, id)
}

func newMoreHandoffs(t *testing.T) (*webtest.World, *moreHandoffs) {
	d := &moreHandoffs{FakeHandoffs: &webtest.FakeHandoffs{}}
	w := webtest.New(t, webtest.WithHandoffs(d.FakeHandoffs), func(c *webtest.Config) { c.Handoffs = d })
	w.SignIn()
	return w, d
}

func TestAGroupStartsUnanswered(t *testing.T) {
	w, d := newMoreHandoffs(t)
	const at = "/rujukan/kelompok/" + webtest.GroupID
	leaving := webtest.Offered()
	leaving.Box, leaving.Stage, leaving.Actions = referral.Out, "accepted", []string{"depart"}
	for page, h := range map[string]referral.Handoff{"/jawab": webtest.Offered(), "/berangkat": leaving, "/tiba": onTheWay("satu tas")} {
		d.H = h
		form := w.Get(at + page)
		w.See(form, "data-tick", "data-proposed")
		w.SeeNone(form, " checked")
		w.See(w.Post(at+page), "Belum ada yang dipilih")
	}

	d.H = onTheWay("satu tas")
	own := referral.PersonField(webtest.HandoffID) + "."
	arrived := slices.Concat(proposedRecord, []string{own + "act", "receive"})
	w.See(w.Post(at+"/tiba", arrived...), `href="#f-`+own+`form.condition"`, `href="#f-`+own+`check.belongings"`)
	if len(d.step.People) > 0 {
		t.Fatalf("saved without an answer: %+v", d.step)
	}
	w.Post(at+"/tiba", append(arrived, own+"form.condition", "demam", own+"check.belongings", "same")...)
	people := d.step.People
	if len(people) != 1 || people[0].Said.Form["condition"] != "demam" || people[0].Said.Form["belongings"] != "satu tas" {
		t.Errorf("saved %+v", d.step)
	}
}

func TestAPreparedReferralPrintsNoHiddenTerms(t *testing.T) {
	w, d := newMoreHandoffs(t)
	id := w.OpenCase(domain.NotUrgent).ID
	const at = "/rujukan/disiapkan/" + webtest.HandoffID
	offer := &referral.NewOffer{Kind: referral.Transfer, Cases: []domain.CaseID{id}, To: "MGL"}
	d.LastPrepared.Offer = offer
	w.SeeNone(w.Get(at), "<dt>Tempat tidur", "<dt>Dasar")
	offer.Reason, offer.Grounds = "penuh", map[domain.CaseID]referral.Ground{id: {Basis: domain.ByVitalInterest, Why: "banjir"}}
	w.See(w.Get(at), "<dt>Tempat tidur", "<dt>Dasar", "banjir")
}
