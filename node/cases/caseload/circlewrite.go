package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/feature"
)

// healthPurpose tells the wider consent to news from the usual one. It is stored: never reword it.
const healthPurpose = "Kabar tentang tempat dan tahap, dan lewat petugas juga tentang kesehatan"

// maxRelatedPersons is how many people staff can add to one case.
const maxRelatedPersons = 50

// AddSomeone puts somebody among the people around the person. They hear nothing until the person says so.
//
// The error is Invalid, Conflict, Forbidden or NotFound.
func (cs *Cases) AddSomeone(
	ctx context.Context, by domain.Actor, id domain.CaseID, in care.RelatedPersonDetails,
) (RelatedPersonView, error) {
	faults := in.Check()
	if domain.Visible(in.Name) == "" {
		faults.Addf("name", "is missing")
	}
	in.Removed = false
	return cs.changeCircle(ctx, by, changeOfDetails(in), id, func(f *caseTx, circle Circle) (care.ID, error) {
		listed := slices.DeleteFunc(circle.People, func(a RelatedPersonView) bool { return a.Removed })
		if slices.ContainsFunc(listed, func(a RelatedPersonView) bool { return feature.SameName(a.Name, in.Name) }) {
			faults.Addf("name", "is on the list already; change that line, or add what tells the two apart")
		}
		if len(listed) >= maxRelatedPersons {
			return "", domain.Conflict.Because("this list is full; remove somebody first")
		}
		r := newRecord(f, care.RelatedPerson{RelatedPersonDetails: in})
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return r.ID, err
		}
		return r.ID, saveRecord(f, care.CircleTable, r)
	})
}

// ChangeSomeone corrects what the caller saw at version. What is not shown of a barred or an unnamed
// person stays as it is. To bar or to remove somebody withdraws the consent to tell them.
//
// The errors are those of AddSomeone.
func (cs *Cases) ChangeSomeone(
	ctx context.Context, by domain.Actor, id domain.CaseID, row care.ID, version uint64, in care.RelatedPersonDetails,
) (RelatedPersonView, error) {
	return cs.changeAround(ctx, by, changeOfDetails(in), id, row, func(f *caseTx, a RelatedPersonView) error {
		if a.Version != version {
			return domain.Stale(a.RelatedPersonDetails, in)
		}
		faults := in.Check()
		if a.Came == "" && !a.Unnamed && domain.Visible(in.Name) == "" {
			faults.Addf("name", "is missing")
		}
		if in.Removed && a.Came != "" {
			faults.Addf("removed", "is only for somebody who was added by hand")
		}
		if err := domain.JoinFieldErrors(faults...); err != nil {
			return err
		}
		a.row.Data.RelatedPersonDetails = a.changedTo(in)
		if !in.Barred || in.Removed {
			if err := f.endProtections(a.inheritedBans, ""); err != nil {
				return err
			}
		}
		if in.Barred || in.Removed {
			return f.silence(ChangeBan, a)
		}
		return f.keepSomeone(a.row)
	})
}

// silence stores a, and withdraws the consents to tell them. Without any, the line can simply be set again.
func (f *caseTx) silence(kind ChangeKind, a RelatedPersonView) error {
	if len(a.held) == 0 {
		return f.keepSomeone(a.row)
	}
	return f.keepConsents(kind, func() error {
		if err := f.withdrawAll(a.held); err != nil {
			return err
		}
		return f.keepSomeone(a.row)
	})
}

// changedTo stores only what differs from what was shown, so that the intake form still speaks for the rest.
func (v RelatedPersonView) changedTo(in care.RelatedPersonDetails) care.RelatedPersonDetails {
	shown, d := v.RelatedPersonDetails, v.row.Data.RelatedPersonDetails
	if v.Came != care.ByIntake {
		d.Name = ifChanged(d.Name, shown.Name, in.Name)
	}
	d.Relation, d.Phone = ifChanged(d.Relation, shown.Relation, in.Relation), ifChanged(d.Phone, shown.Phone, in.Phone)
	d.Note, d.Guardian = ifChanged(d.Note, shown.Note, in.Note), ifChanged(d.Guardian, shown.Guardian, in.Guardian)
	d.Barred, d.Unnamed = ifChanged(d.Barred, shown.Barred, in.Barred), ifChanged(d.Unnamed, shown.Unnamed, in.Unnamed)
	d.Removed = in.Removed
	return d
}

func ifChanged[T comparable](stored, shown, typed T) T {
	if typed == shown {
		return stored
	}
	return typed
}

// A NewsAnswer is what the person said when asked whether somebody may hear how they are.
type NewsAnswer struct {
	Answer  string `json:"answer" enum:"progress,health,nothing" doc:"progress: the place and the stage. health: that too, but only from staff"`
	GivenBy string `json:"givenBy" doc:"person or guardian"`
	How     string `json:"how" doc:"spoken, signs, thumbprint, written or video"`
}

var errMayNotAsk = domain.Conflict.Because("this person may not be told anything of the case")

// RecordAnswer keeps a yes as a consent, under which the code or the desk that somebody has shows
// the news. A no withdraws any earlier yes. Either ends the wait for the question.
//
// The errors are those of AddSomeone.
func (cs *Cases) RecordAnswer(
	ctx context.Context, by domain.Actor, id domain.CaseID, row care.ID, in NewsAnswer,
) (RelatedPersonView, error) {
	var faults domain.Checker
	faults.OneOf("answer", in.Answer, NewsAnswers...)
	faults.OneOf("givenBy", in.GivenBy, NewsGivers...)
	faults.OneOf("how", in.How, AllWays...)
	return cs.changeAround(ctx, by, circleChange{what: ofConsents}, id, row, func(f *caseTx, a RelatedPersonView) (err error) {
		s := &a.row.Data
		switch s.Answered, s.Refusal = f.now, nil; {
		case faults != nil:
			return domain.JoinFieldErrors(faults...)
		case in.Answer == HearsNothing:
			s.Refusal = &care.NewsRefusal{GivenBy: in.GivenBy, How: in.How}
			return f.silence(ChangeWithdrawal, a)
		case !a.MayAsk:
			return errMayNotAsk
		default:
			err = f.agreeToNews(a, in)
			if err != nil {
				return err
			}
		}
		return f.keepSomeone(a.row)
	})
}

// agreeToNews leaves one consent of this balai for a, so that one withdrawal ends the news.
func (f *caseTx) agreeToNews(a RelatedPersonView, in NewsAnswer) error {
	to := f.outsider(a.row)
	was, _ := domain.First(a.held, to.isNamedIn)
	fresh := f.stampConsent(to.Consent(in.GivenBy, in.How))
	if in.Answer == HearsHealth {
		fresh.Purpose = healthPurpose
	}
	renews, err := f.renews(fresh, was)
	if err := cmp.Or(err, f.checkGiver(fresh)); err != nil {
		return err
	}
	c := was
	if was.ID == "" || HeardUnder(was) != in.Answer || a.Hears == HearsNothing || renews {
		c = fresh
		earlier := slices.DeleteFunc(slices.Clone(a.held), func(c domain.Consent) bool { return !to.isNamedIn(c) })
		if err := f.withdrawAll(earlier); err != nil {
			return err
		}
		if err := put(f.tx, domain.ConsentsTable, f.c.ID, string(c.ID), c); err != nil {
			return err
		}
	}
	if d := f.channel(a.Came); d != nil && a.Ref != "" {
		return d.Agreed(f.tx, a.Ref, was.ID, c.ID)
	}
	return nil
}

func (f *caseTx) stampConsent(c domain.Consent) domain.Consent {
	c = withStoredWay(c)
	c.ID, c.Case, c.By, c.Balai, c.At = domain.ConsentID(f.cfg.NewID()), f.c.ID, f.by, f.cfg.Balai, f.now
	c.Handoff = f.OutgoingTransfer()
	return c
}

func (f *caseTx) withdrawAll(consents []domain.Consent) error {
	for i, c := range consents {
		if slices.ContainsFunc(consents[:i], c.Concerns) { // it has ended with that one
			continue
		}
		if err := f.withdrawals().Withdraw(&c); err != nil {
			return err
		}
	}
	return nil
}

// A circleChange says what a change of the people around the person is about.
type circleChange struct {
	what string // for the audit trail
	bars bool
}

func changeOfDetails(in care.RelatedPersonDetails) circleChange {
	return circleChange{what: ofCircle, bars: in.Barred && !in.Removed}
}

// check lets a balai bar somebody as soon as the person is there. All else waits for the handover.
func (k circleChange) check(c domain.Case) error {
	if k.bars && c.AwaitsHandover() {
		return nil
	}
	return checkResponsible(c)
}

// changeCircle runs a change, and returns how the one whom it names stands afterwards.
func (cs *Cases) changeCircle(
	ctx context.Context, by domain.Actor, kind circleChange, id domain.CaseID, change func(*caseTx, Circle) (care.ID, error),
) (out RelatedPersonView, err error) {
	err = cs.write(ctx, by, domain.WriteCase, kind.what, id, func(f *caseTx) error {
		circle, err := cs.circleFor(f.tx, by, f.c, domain.Indonesian)
		if err := cmp.Or(err, kind.check(f.c)); err != nil {
			return err
		}
		row, err := change(f, circle)
		if err != nil {
			return err
		}
		circle, err = cs.circleFor(f.tx, by, f.c, domain.Indonesian)
		out, _ = circle.find(row)
		return err
	})
	return stored.ZeroOnError(out, err)
}

func (cs *Cases) changeAround(
	ctx context.Context, by domain.Actor, kind circleChange, id domain.CaseID, row care.ID, change func(*caseTx, RelatedPersonView) error,
) (RelatedPersonView, error) {
	return cs.changeCircle(ctx, by, kind, id, func(f *caseTx, circle Circle) (care.ID, error) {
		a, err := circle.find(row)
		if err != nil {
			return "", err
		}
		return row, change(f, a)
	})
}

func (c Circle) find(row care.ID) (RelatedPersonView, error) {
	if a, found := domain.First(c.People, func(a RelatedPersonView) bool { return a.ID == row }); found {
		return a, nil
	}
	return RelatedPersonView{}, domain.NotFound.Because("there is no such record")
}

func (f *caseTx) putSomeone(r care.Record[care.RelatedPerson]) error {
	if r.Version == 0 {
		r.Written = f.now
	}
	r.Case, r.By, r.Balai, r.Version, r.Handoff = f.c.ID, f.by, f.cfg.Balai, r.Version+1, cmp.Or(f.OutgoingTransfer(), r.Handoff)
	before, err := care.CircleTable.Row(f.tx, f.c.ID, r.ID)
	if err != nil {
		return err
	}
	r.Data.Bans = bansOfEdit(before, r)
	if err := domain.JoinFieldErrors(r.Data.Check()...); err != nil {
		return err
	}
	return put(f.tx, care.CircleTable, f.c.ID, string(r.ID), r)
}

func (f *caseTx) keepSomeone(r care.Record[care.RelatedPerson]) error {
	if err := f.putSomeone(r); err != nil {
		return err
	}
	return f.Save(true)
}

func (f *caseTx) someoneWithKey(key string) (care.Record[care.RelatedPerson], bool, error) {
	rows, err := care.RecordsOf(f.tx, care.CircleTable, f.c.ID)
	r, found := domain.First(rows, func(r care.Record[care.RelatedPerson]) bool { return namedBy(r, key) })
	return r, found, err
}

// Introduce puts whoever came through a channel among the people around the person, inside the caller's
// transaction. A partner that refers once more takes the place of its earlier line. The caller has
// asked the authorizer. A case that this balai does not answer for takes nobody, and then done is false.
func (cs *Cases) Introduce(tx domain.Tx, by domain.UserID, id domain.CaseID, s care.RelatedPerson) (done bool, _ error) {
	f, err := cs.loadCase(tx, id, by)
	if err != nil || checkResponsible(f.c) != nil {
		return false, err
	}
	r, found, err := f.someoneWithKey(s.Key)
	if err != nil {
		return false, err
	}
	if !found {
		r.ID = care.ID(cs.cfg.NewID())
	}
	was := r.Data
	s.Note, s.Barred, s.Unnamed = was.Note, was.Barred, was.Unnamed
	r.Data = s
	if err := indexNumbers(tx, id, s); err != nil {
		return true, err
	}
	return true, f.keepSomeone(r)
}

// IntroduceLate is Introduce for what an earlier release linked to a case. It replaces nobody, and does
// not count as work on the case. It leaves a case that is on its way for another day.
func (cs *Cases) IntroduceLate(tx domain.Tx, id domain.CaseID, s care.RelatedPerson) (done bool, _ error) {
	f, err := cs.loadCase(tx, id, "")
	if errors.Is(err, domain.NotFound) {
		return true, nil
	} else if err != nil || f.c.State != domain.Open && f.c.State != domain.Closed {
		return false, err
	}
	_, found, err := f.someoneWithKey(s.Key)
	if err != nil {
		return true, err
	}
	if err := indexNumbers(tx, id, s); err != nil {
		return true, err
	}
	if found {
		return true, nil
	}
	return true, f.putSomeone(care.Record[care.RelatedPerson]{ID: care.ID(cs.cfg.NewID()), Data: s})
}

// noteAgreed ends the wait for the question when a channel has taken the yes itself.
func (f *caseTx) noteAgreed(to Outsider) error {
	r, found, err := f.someoneWithKey(to.Key)
	if !found {
		return err
	}
	r.Data.Answered, r.Data.Refusal = f.now, nil
	return f.keepSomeone(r)
}

// HandCode notes inside the caller's transaction that somebody around the person gets the code of a
// request. It returns how consents name them, and the requests whose codes they had before.
//
// The error is Conflict unless the person has agreed here that they hear.
func (cs *Cases) HandCode(
	tx domain.Tx, by domain.Actor, id domain.CaseID, row care.ID, request string,
) (to Outsider, earlier []string, err error) {
	err = cs.writeIn(tx, by, domain.WriteCase, ofCircle, id, func(f *caseTx) error {
		circle, err := cs.circleFor(tx, by, f.c, domain.Indonesian)
		a, missing := circle.find(row)
		if err := cmp.Or(err, missing); err != nil {
			return err
		}
		if !a.MayGetCode() {
			return errMayNotAsk
		}
		to, earlier = cs.outsider(a.row), []string{a.row.Data.Code}
		if a.Came != care.ByReferral {
			earlier = append(earlier, a.Ref)
		}
		a.row.Data.Code = request
		return f.keepSomeone(a.row)
	})
	return to, earlier, err
}

// MayGetCode reports whether a code would show a anything.
func (v RelatedPersonView) MayGetCode() bool { return v.MayAsk && v.Consent != "" && v.AgreedAt == "" }
