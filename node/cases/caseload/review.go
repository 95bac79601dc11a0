package caseload

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

// ofSentBack is stored in the audit trail.
const ofSentBack = "sent back"

// A ReviewSubject is something that a supervisor can send back. The words are stored.
type ReviewSubject string

// The subjects.
const (
	ReviewPlan       ReviewSubject = "plan"
	ReviewAssessment ReviewSubject = "assessment"
	ReviewClosure    ReviewSubject = "closure"
)

// An Objection is why a supervisor sends something back.
type Objection struct {
	Subject ReviewSubject    `json:"subject" enum:"plan,assessment,closure"`
	Sheet   forms.InstanceID `json:"sheet,omitempty" doc:"Of an assessment: the signed sheet"`
	Reason  string           `json:"reason" doc:"What must change. Every reader of the case reads it"`
}

// SentBack is an objection that the lead of the case has yet to answer.
type SentBack struct {
	Objection
	Form string        `json:"form,omitempty" doc:"Of an assessment: the code of its form"`
	Plan care.ID       `json:"plan,omitempty" doc:"Of a plan: the draft"`
	By   domain.UserID `json:"by"`
	At   time.Time     `json:"at"`
}

// A CaseReview is what is open between the lead of a case and the supervisor.
type CaseReview struct {
	SentBack []SentBack      `json:"sentBack,omitempty"`
	Closure  *ClosureRequest `json:"closure,omitempty" doc:"It waits for approval, unless it is among sentBack"`
}

// IsSentBack reports whether an objection to a subject stands.
func (r CaseReview) IsSentBack(subject ReviewSubject) bool {
	return slices.ContainsFunc(r.SentBack, func(s SentBack) bool { return s.Subject == subject })
}

// RejectsSheet reports whether an objection to a signed sheet stands.
func (r CaseReview) RejectsSheet(id forms.InstanceID) bool {
	return slices.ContainsFunc(r.SentBack, func(s SentBack) bool { return s.Sheet == id })
}

// ClosureWaits reports whether the supervisor has to decide about closing the case.
func (r CaseReview) ClosureWaits() bool { return r.Closure != nil && !r.IsSentBack(ReviewClosure) }

func (r *CaseReview) dropObjection(subject ReviewSubject, form string) {
	r.SentBack = slices.DeleteFunc(r.SentBack, func(s SentBack) bool { return s.Subject == subject && s.Form == form })
}

// reviewRow is the one row of a case in table.Reviews.
type reviewRow struct {
	CaseReview
	FollowUps  []RiskFollowedUp `json:"followUps,omitempty"`
	FollowedUp []string         `json:"followedUp,omitempty"` // the signs that were dealt with since the case was last closed

	Removals []RemovalNotice `json:"removals,omitempty"`

	ChartRestored time.Time `json:"chartRestored,omitzero"` // see ChartRestoredAt
}

var reviewsTable = stored.Table[reviewRow]{Name: table.Reviews}

func reviewRowOf(tx domain.Tx, id domain.CaseID) (reviewRow, error) {
	return reviewsTable.Row(tx, id, id)
}

func (f *caseTx) changeReview(change func(*reviewRow)) error {
	var row reviewRow
	id := string(f.c.ID)
	found, err := reviewsTable.Get(f.tx, id, id, &row)
	if err != nil {
		return err
	}
	change(&row)
	switch {
	case row.Closure != nil || len(row.SentBack)+len(row.FollowUps)+len(row.Removals) > 0 || !row.ChartRestored.IsZero():
		return put(f.tx, reviewsTable, f.c.ID, id, row)
	case found:
		return f.tx.Delete(table.Reviews, id, id)
	}
	return nil
}

// endReview is for a case that has just been closed or handed over.
func (f *caseTx) endReview() error {
	return f.changeReview(func(r *reviewRow) { *r = reviewRow{FollowUps: r.FollowUps} })
}

// ReviewOf returns what is open in a case. The caller has asked the authorizer.
func ReviewOf(tx domain.Tx, id domain.CaseID) (CaseReview, error) {
	row, err := reviewRowOf(tx, id)
	review := CaseReview{Closure: row.Closure}
	for _, s := range row.SentBack {
		stands, err := s.stands(tx, id)
		if err != nil {
			return CaseReview{}, err
		}
		if stands {
			review.SentBack = append(review.SentBack, s)
		}
	}
	return review, err
}

// stands is false once the plan is no draft any more, or a later sheet of the form is signed.
func (s SentBack) stands(tx domain.Tx, id domain.CaseID) (bool, error) {
	switch s.Subject {
	case ReviewPlan:
		all, err := care.RecordsOf(tx, care.PlansTable, id)
		draft := care.PlanOf(all).Draft
		return draft != nil && draft.ID == s.Plan, err
	case ReviewAssessment:
		sheets, err := forms.FormSheetsTable.Rows(tx, id)
		rejected, _ := domain.First(sheets, func(sheet forms.FormInstance) bool { return sheet.ID == s.Sheet })
		replaces := func(sheet forms.FormInstance) bool {
			code, _, _, _ := sheet.Form.Split()
			return code == s.Form && !sheet.Ended().IsZero() && (sheet.After == s.Sheet || sheet.At.After(rejected.At))
		}
		return !rejected.Ended().IsZero() && !slices.ContainsFunc(sheets, replaces), err
	default:
		return true, nil
	}
}

var errNothingToSendBack = domain.Conflict.Because("this cannot be sent back any more; look at the case again")

// SendBack returns work to the lead of the case, which only a supervisor or the head may. A plan waits for no approval
// until it is sent again. A signed assessment stays, and a new sheet begins with its answers. A request to close the
// case is refused, and a case that is closed already is reopened.
//
// The error is Invalid with the fields, Conflict if there is no such work, or one of Edit.
func (cs *Cases) SendBack(ctx context.Context, by domain.Actor, id domain.CaseID, in Objection) (sent SentBack, err error) {
	in.Reason = strings.TrimSpace(in.Reason)
	var faults domain.Checker
	faults.OneOf("subject", string(in.Subject), domain.StringsOf(ReviewPlan, ReviewAssessment, ReviewClosure)...)
	faults.Need("reason", in.Reason, maxReviewText)
	if in.Subject == ReviewAssessment {
		faults.NeedID("sheet", string(in.Sheet))
	} else if in.Sheet != "" {
		faults.Addf("sheet", "is only for an assessment")
	}
	err = cs.write(ctx, by, domain.Assign, ofSentBack, id, func(f *caseTx) error {
		if len(faults) > 0 {
			return domain.JoinFieldErrors(faults...)
		}
		sent = SentBack{Objection: in, By: f.by, At: f.now}
		if err := f.returnWork(&sent); err != nil {
			return err
		}
		err := f.changeReview(func(r *reviewRow) {
			r.dropObjection(sent.Subject, sent.Form)
			r.SentBack = append(r.SentBack, sent)
		})
		if err != nil {
			return err
		}
		return f.writeHistory(sentBackLabels[in.Subject] + in.Reason)
	})
	return stored.ZeroOnError(sent, err)
}

const maxReviewText = 4000

// sentBackLabels begin a line in the history of the case, which is Indonesian.
var sentBackLabels = map[ReviewSubject]string{
	ReviewPlan:       "Rencana dikembalikan: ",
	ReviewAssessment: "Asesmen dikembalikan: ",
	ReviewClosure:    "Terminasi dikembalikan: ",
}

// returnWork checks that the subject can be sent back, makes it editable again, and notes in s which one it is.
func (f *caseTx) returnWork(s *SentBack) error {
	if f.c.Died != "" {
		return errDied
	}
	if s.Subject == ReviewClosure && f.c.State == domain.Closed {
		if err := f.reopenable(f.c); err != nil {
			return err
		}
		if err := f.reopen(); err != nil {
			return err
		}
		return f.Save(false)
	}
	if err := f.editable(f.c); err != nil {
		return err
	}
	switch s.Subject {
	case ReviewAssessment:
		return f.returnSheet(s)
	case ReviewPlan:
		draft, isOurs, err := f.planDraft()
		if err == nil && !isOurs {
			return errNothingToSendBack
		}
		s.Plan = draft.ID
		return err
	default:
		row, err := reviewRowOf(f.tx, f.c.ID)
		if err == nil && row.Closure == nil {
			return errNothingToSendBack
		}
		return err
	}
}

func (f *caseTx) returnSheet(s *SentBack) error {
	_, form, err := caseforms.SheetOf(f.tx, f.c.ID, s.Sheet)
	if err != nil {
		return err
	}
	s.Form = form.Code
	stands, err := s.stands(f.tx, f.c.ID)
	if err != nil || !stands {
		return cmp.Or(err, errNothingToSendBack)
	}
	last, err := caseforms.LastSheet(f.tx, f.c.ID, form.Code)
	if err != nil || last.Ended().IsZero() { // the next one is begun already
		return err
	}
	_, err = caseforms.BeginSheet(f, form.Form, last)
	return err
}

// Page is the page, under its case, on which the objection is answered.
func (s SentBack) Page() string {
	switch s.Subject {
	case ReviewPlan:
		return "rencana"
	case ReviewAssessment:
		return "formulir/" + s.Form
	default:
		return "terminasi"
	}
}
