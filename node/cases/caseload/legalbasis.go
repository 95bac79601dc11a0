package caseload

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/access"
)

// A Withdrawal is a withdrawn consent to be served about which nobody has decided yet (UU 27/2022 art. 40).
// Another legal basis, a new consent or the end of the case settles it. It blocks no care.
type Withdrawal struct {
	Case       domain.CaseID    `json:"case"`
	Number     string           `json:"number"`
	Consent    domain.ConsentID `json:"consent"`
	At         time.Time        `json:"at"`
	Due        time.Time        `json:"due"`
	OnOffer    bool             `json:"onOffer,omitempty" doc:"The basis cannot change until the offer has ended"`
	NeedsGrant bool             `json:"needsGrant,omitempty" doc:"The case is confidential and you lack its grant, so you cannot decide"`
}

// OtherBases are the legal bases on which a service can go on without consent.
var OtherBases = []domain.Basis{
	domain.ByVitalInterest, domain.ByLegalDuty, domain.ByPublicTask, domain.ByContract, domain.ByLegitimate,
}

// basisWords go into the history of a case, which is Indonesian.
var basisWords = map[domain.Basis]string{
	domain.ByVitalInterest: "kepentingan vital",
	domain.ByLegalDuty:     "kewajiban hukum",
	domain.ByPublicTask:    "tugas pelayanan publik",
	domain.ByContract:      "perjanjian",
	domain.ByLegitimate:    "kepentingan yang sah",
}

// A BasisDecision continues a service after its consent was withdrawn.
type BasisDecision struct {
	Basis domain.Basis `json:"basis" enum:"vital interest,legal duty,public task,contract,legitimate interest"`
	Why   string       `json:"why" doc:"At least 10 characters; it goes into the history of the case"`
}

func (d BasisDecision) check() error {
	var f domain.Checker
	f.OneOf("basis", string(d.Basis), domain.StringsOf(OtherBases...)...)
	f.Reason("why", d.Why, 10)
	if len(f) == 0 {
		f.Text("why", d.Why, domain.MaxText/2) // its line in the history must fit too
	}
	return domain.JoinFieldErrors(f...)
}

func isWithdrawnService(c domain.Consent) bool {
	return c.Scope == domain.ForProcessing && !c.Withdrawn.IsZero() && !c.IsVoid()
}

// decisionID is the id of the history entry that decides about a withdrawn consent.
// So the decision travels with the case, also through older releases, and depends on no clock.
func decisionID(consent domain.ConsentID) string {
	sum := sha256.Sum256([]byte("basis decision\x00" + consent))
	return hex.EncodeToString(sum[:16])
}

// lastWithdrawn returns the consent to be served that was withdrawn last, unless another one outlasted it.
func lastWithdrawn(tx domain.Tx, c domain.Case) (last domain.Consent, found bool, err error) {
	consents, err := domain.ConsentsTable.Rows(tx, c.ID)
	for _, one := range consents {
		if isWithdrawnService(one) && one.Withdrawn.After(last.Withdrawn) {
			last, found = one, true
		}
	}
	if !found || err != nil {
		return last, false, err
	}
	consents, err = disclosure.Consents(tx, c) // reads the person too, which most cases are spared
	outlasts := func(one domain.Consent) bool {
		if one.NeedsGuardian || one.HasLapsed(last.Withdrawn) {
			return false
		}
		return one.Scope == domain.ForProcessing && one.Withdrawn.IsZero() && (one.Until.IsZero() || one.Until.After(last.Withdrawn))
	}
	return last, !slices.ContainsFunc(consents, outlasts), err
}

// UndecidedWithdrawal returns the withdrawal that waits for a decision in c, or nil. The caller has checked access.
func UndecidedWithdrawal(tx domain.Tx, c domain.Case) (*Withdrawal, error) {
	if c.State != domain.Open && c.State != domain.OnOffer || c.Died != "" {
		return nil, nil
	}
	consent, found, err := lastWithdrawn(tx, c)
	if !found || err != nil {
		return nil, err
	}
	decided, err := timeline.StepsTable.Get(tx, c.ID, decisionID(consent.ID), new(stepRow))
	if err != nil || decided && c.Basis != domain.ByConsent {
		return nil, err
	}
	return &Withdrawal{
		Case: c.ID, Number: c.Number, Consent: consent.ID, OnOffer: c.State == domain.OnOffer,
		At: consent.Withdrawn, Due: consent.Withdrawn.Add(privacy.SubjectTime),
	}, nil
}

// otherBasis returns the decision under which the service goes on without its consent. For the stages it stands in for that consent.
func (f *caseTx) otherBasis() (decision stepRow, found bool, err error) {
	consent, withdrawn, err := lastWithdrawn(f.tx, f.c)
	if !withdrawn || err != nil || f.c.Basis == domain.ByConsent {
		return decision, false, err
	}
	found, err = timeline.StepsTable.Get(f.tx, f.c.ID, decisionID(consent.ID), &decision)
	return decision, found, err
}

// DecideBasis continues the service on another legal basis after its consent was withdrawn.
// It is for whoever may write the case or keeps its privacy, and shows nothing of the case.
//
// The error is Conflict if no withdrawal waits, else one of Edit's.
func (cs *Cases) DecideBasis(ctx context.Context, by domain.Actor, id domain.CaseID, in BasisDecision) error {
	if err := in.check(); err != nil {
		return err
	}
	act := domain.WriteCase
	if (access.Authorizer{}).Ever(by, domain.KeepPrivacy) {
		act = domain.KeepPrivacy
	}
	return cs.write(ctx, by, act, "basis", id, func(f *caseTx) error {
		if act == domain.KeepPrivacy && lacksGrant(by, f.c) {
			return errNoCase
		}
		waiting, err := UndecidedWithdrawal(f.tx, f.c)
		if err != nil {
			return err
		}
		if waiting == nil {
			return domain.Conflict.Because("no withdrawn consent waits for a decision in this case")
		}
		if err := cs.editable(f.c); err != nil {
			return err
		}
		f.c.Basis = in.Basis
		if err := f.writeDecision(*waiting, in.Why); err != nil {
			return err
		}
		return f.Save(true)
	})
}

func lacksGrant(by domain.Actor, c domain.Case) bool {
	return c.Lead != by.User && !c.OpensTo(by.Grants)
}

// decideByEdit counts an edit that names another legal basis as the decision about a withdrawal.
func (f *caseTx) decideByEdit() error {
	if f.c.Basis == f.was.Basis || f.c.Basis == domain.ByConsent {
		return nil
	}
	waiting, err := UndecidedWithdrawal(f.tx, f.was)
	if waiting == nil {
		return err
	}
	return f.writeDecision(*waiting, "")
}

func (f *caseTx) writeDecision(w Withdrawal, why string) error {
	step := domain.HistoryEntry{
		ID: decisionID(w.Consent), Case: f.c.ID, At: f.now, By: f.by, Balai: f.cfg.Balai, Stage: f.c.Stage, What: domain.WasEdited,
		Words: strings.TrimSpace("Persetujuan layanan ditarik. Layanan dilanjutkan atas dasar " + basisWords[f.c.Basis] + ". " + why),
	}
	again, err := timeline.StepsTable.Get(f.tx, f.c.ID, step.ID, new(stepRow))
	if err != nil {
		return err
	}
	if again { // somebody had set the basis back to consent
		step.ID = f.cfg.NewID()
	}
	return put(f.tx, timeline.StepsTable, f.c.ID, step.ID, f.withChanges(step))
}

// Withdrawals returns those that wait for a decision, the oldest first. It needs the right to oversee the balai.
// Without the grant, only the data protection officer learns of one in a confidential case.
func (cs *Cases) Withdrawals(ctx context.Context, by domain.Actor) (list []Withdrawal, err error) {
	ids, err := cs.taskIndex.AwaitingBasis(ctx)
	if err != nil {
		return nil, err
	}
	err = cs.cfg.Read(ctx, by, domain.Oversee, ofConsents, func(r *domain.GuardedTx) error {
		for _, id := range ids {
			var waiting *Withdrawal
			c, there, err := r.Listed(domain.Oversee, id)
			if there && (!lacksGrant(by, c) || slices.Contains(by.Roles, domain.DPO)) {
				waiting, err = UndecidedWithdrawal(r, c)
			}
			if err != nil {
				return err
			}
			if waiting != nil {
				waiting.NeedsGrant = lacksGrant(by, c)
				list = append(list, *waiting)
			}
		}
		return nil
	})
	slices.SortStableFunc(list, func(a, b Withdrawal) int { return a.At.Compare(b.At) })
	return stored.ZeroOnError(list, err)
}
