package partner_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partner"
	"serasi/node/tests/featuretest"
)

var start = time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)

type cases struct{}

func (cases) Export(_ domain.Tx, r disclosure.DisclosurePermit) (caseload.Bundle, error) {
	return caseload.Bundle{Case: r.Case()}, nil
}

func (cases) MayRead(tx domain.Tx, id domain.CaseID, named func(domain.Consent) bool) (disclosure.DisclosurePermit, bool, error) {
	r, err := disclosure.AuthorizeDisclosure(tx, id, disclosure.Outsider(named, nil), start)
	return r, err == nil, nil
}

var (
	head   = domain.Actor{User: "h", Roles: []domain.Role{domain.Head}, StepUp: true}
	worker = domain.Actor{User: "w", Roles: []domain.Role{domain.Worker}}
	nobody = domain.Actor{User: "n"}

	// The authorizer cannot read the grants of unlucky.
	unlucky = domain.Actor{User: "u", Roles: head.Roles}
	errDisk = errors.New("the disk fails")
)

type world struct {
	*partner.Register
	t     *testing.T
	store *domaintest.Store
	trail *featuretest.AuditTrail
	now   time.Time
}

func open(t *testing.T) *world {
	t.Helper()
	w := &world{t: t, now: start}
	b := featuretest.New(t, "SRK", func() time.Time { return w.now })
	w.store, w.trail, b.Base.Zone = b.Store, b.Trail, time.UTC
	b.Authorizer.Refuse = func(by domain.Actor, _ domain.Action, c *domain.Case) error {
		if by.User == unlucky.User && c != nil {
			return errDisk
		}
		return nil
	}
	r, err := partner.Open(partner.Config{Base: b.Base, Cases: cases{}})
	if err != nil {
		t.Fatal(err)
	}
	w.Register = r
	return w
}

func (w *world) theCase(state domain.State, shared ...domain.BalaiCode) domain.CaseID {
	w.t.Helper()
	id := domain.CaseID(strings.Repeat("c", 32))
	err := w.store.Update(context.Background(), func(tx domain.Tx) error {
		err := tx.Put(table.Cases, string(id), string(id), domain.Case{ID: id, Number: "SRK-2026-00001", State: state, Lead: worker.User})
		old, _ := domain.ConsentsTable.Rows(tx, id) // of the call before
		for _, c := range old {
			err = errors.Join(err, tx.Delete(table.Consents, string(id), string(c.Recipient)))
		}
		for _, to := range shared {
			consent := domain.Consent{Scope: domain.ForSharing, Recipient: to, At: start.Add(-time.Hour)}
			err = errors.Join(err, tx.Put(table.Consents, string(id), string(to), consent))
		}
		return err
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return id
}

func (w *world) hospital() partner.Partner {
	w.t.Helper()
	p, err := w.Add(w.t.Context(), head, partner.Details{
		Name: "RSUD Moewardi", Kind: "rumah sakit", Agreements: []partner.Memo{{Number: "12/2025", From: "2025-01-01", Until: "2027-01-01"}},
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return p
}

func letter(to domain.BalaiCode) referral.NewPartnerReferral {
	return referral.NewPartnerReferral{Partner: to, Reason: "demam tinggi", Wanted: "rawat inap"}
}

// A letter to a hospital is answered by the hospital with its code, and read.
func TestLetterAndReply(t *testing.T) {
	w := open(t)
	p := w.hospital()
	if p.Code != "M00001" {
		t.Errorf("code %s", p.Code)
	}
	id := w.theCase(domain.Open, p.Code)
	o, err := w.Refer(t.Context(), head, id, letter(p.Code))
	if err != nil {
		t.Fatal(err)
	}
	if o.Due != "2026-03-16" || len(o.Warnings) != 0 || strings.Count(o.Code, "-") != 2 {
		t.Errorf("%+v", o)
	}
	note, err := w.Note(t.Context(), "10.0.0.1", strings.ToLower(o.Code))
	if err != nil || note != (referral.PartnerReferralNote{From: "SRK", To: "RSUD Moewardi", At: start, Due: "2026-03-16"}) {
		t.Fatalf("%+v %v", note, err)
	}
	if err := w.ReplyTo(t.Context(), "10.0.0.1", o.Code, referral.Reply{Answer: "maybe"}); len(domain.FieldErrors(err)) != 2 {
		t.Errorf("an answer that is none: %v", err)
	}
	if err := w.ReplyTo(t.Context(), "10.0.0.1", o.Code, referral.Reply{Answer: "diterima", Signed: "IGD", By: "h"}); err != nil {
		t.Fatal(err)
	}
	got, err := w.Outside(t.Context(), worker, o.ID)
	if err != nil || got.State != referral.OutsideAnswered || got.Reply.By != "" || got.Reply.Answer != "diterima" {
		t.Fatalf("%+v %v", got, err)
	}
	if got, err = w.Close(t.Context(), worker, o.ID); err != nil || got.State != referral.OutsideClosed {
		t.Fatalf("%+v %v", got, err)
	}
	if _, err := w.Note(t.Context(), "10.0.0.1", o.Code); !errors.Is(err, domain.Invalid) {
		t.Errorf("the code of a closed letter still opens it: %v", err)
	}
	if _, err := w.Recall(t.Context(), worker, o.ID, "late"); !errors.Is(err, domain.Conflict) {
		t.Errorf("recalled after it was closed: %v", err)
	}
}

func TestLetterNeeds(t *testing.T) {
	w := open(t)
	p := w.hospital()
	without := letter(p.Code)
	other := without
	other.Basis, other.BasisWhy = domain.ByVitalInterest, "pingsan"
	tests := map[string]struct {
		by     domain.Actor
		state  domain.State
		shared []domain.BalaiCode
		in     referral.NewPartnerReferral
		want   error
	}{
		"a consent":                  {head, domain.Open, nil, without, domain.Invalid},
		"or another basis":           {head, domain.Open, nil, other, nil},
		"an open case":               {head, domain.Closed, []domain.BalaiCode{p.Code}, without, domain.Conflict},
		"the head":                   {worker, domain.Open, []domain.BalaiCode{p.Code}, without, domain.Forbidden},
		"a partner":                  {head, domain.Open, nil, letter("M00099"), domain.NotFound},
		"words":                      {head, domain.Open, nil, referral.NewPartnerReferral{Partner: p.Code}, domain.Invalid},
		"a reason for the basis":     {head, domain.Open, nil, referral.NewPartnerReferral{Partner: p.Code, Reason: "a", Wanted: "b", Basis: domain.ByPublicTask}, domain.Invalid},
		"an answer date that is one": {head, domain.Open, nil, referral.NewPartnerReferral{Partner: p.Code, Reason: "a", Wanted: "b", AnswerBy: "soon"}, domain.Invalid},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := w.Refer(t.Context(), tt.by, w.theCase(tt.state, tt.shared...), tt.in)
			if !errors.Is(err, tt.want) {
				t.Errorf("%v, want %v", err, tt.want)
			}
		})
	}
	if lines := w.trail.Lines(); lines[len(lines)-1].Act == "" {
		t.Error("no audit line")
	}
}

// Codes cannot be guessed: a source is stopped after ten, all together later,
// and a slip of the pen is told from none.
func TestGuessing(t *testing.T) {
	w := open(t)
	p := w.hospital()
	o, err := w.Refer(t.Context(), head, w.theCase(domain.Open, p.Code), letter(p.Code))
	if err != nil {
		t.Fatal(err)
	}
	swapped := o.Code[1:2] + o.Code[:1] + o.Code[2:]
	if swapped != o.Code {
		if _, err := w.Note(t.Context(), "1", swapped); !errors.Is(err, domain.Invalid) {
			t.Errorf("two letters changed places: %v", err)
		}
	}
	for range 10 {
		_, _ = w.Note(t.Context(), "2", "AAAAAAAAAAAAA")
	}
	if _, err := w.Note(t.Context(), "2", o.Code); !errors.Is(err, domain.TooMany) {
		t.Errorf("after ten wrong codes: %v", err)
	}
	if _, err := w.Note(t.Context(), "3", o.Code); err != nil {
		t.Errorf("another source: %v", err)
	}
	w.now = start.Add(time.Hour)
	if _, err := w.Note(t.Context(), "2", o.Code); err != nil {
		t.Errorf("an hour later: %v", err)
	}
	seen := map[string]bool{}
	for range 50 {
		o, err := w.Refer(t.Context(), head, w.theCase(domain.Open, p.Code), letter(p.Code))
		if err != nil || seen[o.Code] {
			t.Fatalf("code %q again: %v", o.Code, err)
		}
		seen[o.Code] = true
	}
}

func TestOutsidesOverdueFirst(t *testing.T) {
	w := open(t)
	p := w.hospital()
	id := w.theCase(domain.Open, p.Code)
	soon := letter(p.Code)
	soon.AnswerBy = "2026-03-03"
	first, err := w.Refer(t.Context(), head, id, soon)
	if err != nil {
		t.Fatal(err)
	}
	w.now = start.Add(3 * 24 * time.Hour)
	for range 3 {
		if _, err := w.Refer(t.Context(), head, id, letter(p.Code)); err != nil {
			t.Fatal(err)
		}
	}
	page, err := w.Outsides(t.Context(), worker, referral.PartnerReferralQuery{State: "open", Limit: 2})
	if err != nil || len(page.Items) != 2 || page.Items[0].ID != first.ID || !page.Items[0].Overdue || page.Items[0].Code != "" || page.Next == "" {
		t.Fatalf("%+v %v", page, err)
	}
	rest, err := w.Outsides(t.Context(), worker, referral.PartnerReferralQuery{State: "open", Limit: 2, Cursor: page.Next})
	if err != nil || len(rest.Items) != 2 || rest.Next != "" {
		t.Fatalf("%+v %v", rest, err)
	}
	late, err := w.Outsides(t.Context(), worker, referral.PartnerReferralQuery{State: "overdue"})
	if err != nil || len(late.Items) != 1 {
		t.Fatalf("%+v %v", late, err)
	}
	stranger := domain.Actor{User: "x", Roles: []domain.Role{domain.Worker}}
	if none, err := w.Outsides(t.Context(), stranger, referral.PartnerReferralQuery{}); err != nil || len(none.Items) != 0 {
		t.Errorf("of another's case: %+v %v", none, err)
	}
	if _, err := w.Outsides(t.Context(), nobody, referral.PartnerReferralQuery{}); !errors.Is(err, domain.Forbidden) {
		t.Errorf("without a role: %v", err)
	}
}

func TestPartnerWarnings(t *testing.T) {
	memo := func(until domain.Day) []partner.Memo {
		return []partner.Memo{{Number: "1", From: "2025-01-01", Until: until}}
	}
	tests := map[string]struct {
		p    partner.Details
		want []string
	}{
		"all in order":     {partner.Details{Kind: "lks", Grade: "A", GradeUntil: "2028-01-01", Agreements: memo("2028-01-01")}, nil},
		"no grade":         {partner.Details{Kind: "lks", Agreements: memo("2028-01-01")}, []string{"its accreditation is not recorded"}},
		"grade over":       {partner.Details{Grade: "C", GradeUntil: "2026-03-01", Agreements: memo("2028-01-01")}, []string{"its accreditation is over"}},
		"grade ends":       {partner.Details{Grade: "C", GradeUntil: "2026-03-20", Agreements: memo("2028-01-01")}, []string{"its accreditation ends soon"}},
		"no agreement":     {partner.Details{Kind: "polisi"}, []string{"there is no agreement with it in force"}},
		"agreement over":   {partner.Details{Kind: "polisi", Agreements: memo("2026-03-01")}, []string{"there is no agreement with it in force"}},
		"agreement ending": {partner.Details{Kind: "polisi", Agreements: memo("2026-03-20")}, []string{"the agreement with it ends soon"}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			got := tt.p.Warnings("2026-03-02")
			if strings.Join(got, ";") != strings.Join(tt.want, ";") {
				t.Errorf("%q, want %q", got, tt.want)
			}
			for _, w := range got {
				if domain.Indonesian.Words(w) == w {
					t.Errorf("%q is not said in Indonesian", w)
				}
			}
		})
	}
}

func TestTheListOfLettersIsAuditedAndHidesNoFailure(t *testing.T) {
	w := open(t)
	p := w.hospital()
	if _, err := w.Refer(t.Context(), head, w.theCase(domain.Open, p.Code), letter(p.Code)); err != nil {
		t.Fatal(err)
	}
	before := len(w.trail.Lines())
	lines := func() []domain.AuditEntry { return w.trail.Lines()[before:] }
	if _, err := w.Outsides(t.Context(), worker, referral.PartnerReferralQuery{}); err != nil || len(lines()) != 1 {
		t.Fatalf("a read leaves the lines %v, %v", lines(), err)
	}
	_, err := w.Outsides(t.Context(), nobody, referral.PartnerReferralQuery{})
	if err == nil || len(lines()) != 2 || lines()[1].Outcome != domain.Denied {
		t.Errorf("a refusal leaves the lines %v, %v", lines(), err)
	}
	if _, err := w.Outsides(t.Context(), unlucky, referral.PartnerReferralQuery{}); !errors.Is(err, errDisk) {
		t.Errorf("a failing store looks like an empty list: %v", err)
	}
}
