package publicrequest

import (
	"cmp"
	"context"
	"crypto/rand"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/office/registers"
	"serasi/node/platform/access"
)

// change applies a step of staff to a request that they may read.
func (s *Service) change(
	ctx context.Context, by domain.Actor, id ID, version uint64, what string, step func(*domain.GuardedTx, *record) error,
) (out PublicRequest, err error) {
	err = s.cfg.Write(ctx, by, access.AnswerRequests, what, func(tx *domain.GuardedTx) error {
		r, err := s.loadFor(tx, by, id)
		if err != nil {
			return err
		}
		if err := r.takeStep(version, func() error { return step(tx, r) }); err != nil {
			return err
		}
		tx.Line.Why, tx.Line.Case = id.Number(), r.Case
		out, err = s.forStaff(r)
		return err
	})
	return stored.ZeroOnError(out, err)
}

// takeStep insists on the version, so that nobody answers without having seen an addition or a withdrawal.
func (r *record) takeStep(version uint64, step func() error) error {
	if r.Version != version {
		return domain.Conflict.Because("the request has changed meanwhile; read it again")
	}
	if err := step(); err != nil {
		return err
	}
	r.Unread, r.ToCall = false, false
	return r.save()
}

// An IssuedCode is shown once. The node keeps only its hash.
type IssuedCode struct {
	ID     ID     `json:"id"`
	Number string `json:"number"`
	Code   string `json:"code"`
}

// TakeDown stores a request that came by telephone, by letter or from another system.
func (s *Service) TakeDown(ctx context.Context, by domain.Actor, in Submission) (IssuedCode, error) {
	return s.issue(ctx, by, in, func(*domain.GuardedTx, *record) error { return domain.JoinFieldErrors(in.check()...) })
}

func (s *Service) issue(
	ctx context.Context, by domain.Actor, in Submission, also func(*domain.GuardedTx, *record) error,
) (out IssuedCode, err error) {
	code := codeFrom(rand.Text())
	err = s.cfg.Write(ctx, by, access.AnswerRequests, "request code", func(tx *domain.GuardedTx) error {
		r, err := s.begin(tx, code, in)
		if err != nil {
			return err
		}
		out = IssuedCode{r.ID, r.ID.Number(), spell(code)}
		if err := also(tx, r); err != nil {
			return err
		}
		return r.save()
	})
	return stored.ZeroOnError(out, err)
}

// A WriteBack is a message, an appointment or both, for whoever holds the code.
type WriteBack struct {
	Text        string      `json:"text,omitempty" doc:"Never say whether or where the person is known"`
	Appointment Appointment `json:"appointment,omitzero"`
	Cancel      bool        `json:"cancel,omitempty" doc:"Call off the appointment that it has; the code says so"`
	Strict      bool        `json:"strict,omitempty" doc:"Refuse an appointment that would get a warning"`
}

// Reply writes to the asker. With an appointment the request rests until then; without, it goes on waiting.
//
// The error is Conflict if the person has not agreed that the asker hears more.
func (s *Service) Reply(ctx context.Context, by domain.Actor, id ID, version uint64, in WriteBack) (PublicRequest, error) {
	var f domain.Checker
	a := in.Appointment
	f.Within("appointment", a.check())
	if f == nil && a.Day != "" {
		s.checkAhead(&f, a)
	}
	f.Prose("text", in.Text, MaxMessage, a == Appointment{} && !in.Cancel)
	var doubts []domain.Warning
	out, err := s.change(ctx, by, id, version, "request reply", func(_ *domain.GuardedTx, r *record) (err error) {
		if err = domain.JoinFieldErrors(f...); err == nil && (in.Text != "" || a.Day != "") {
			if err := s.addReply(r, in.Text); err != nil {
				return err
			}
			if err := s.fileInCase(r, by); err != nil {
				return err
			}
		}
		switch {
		case err != nil:
			return err
		case a.Day != "":
			doubts, err = s.appoint(r, a, in.Strict)
		case in.Cancel && r.Answered.IsZero():
			if err := r.callOff(); err != nil {
				return err
			}
			if err := r.waitAtLatest(s.cfg.Now()); err != nil {
				return err
			}
		case in.Cancel:
			err = r.callOff()
		}
		return err
	})
	if err == nil {
		out.Warnings = doubts
	}
	return out, err
}

func (s *Service) appoint(r *record, a Appointment, strict bool) ([]domain.Warning, error) {
	doubts, err := r.doubtsAbout(a)
	if err != nil {
		return nil, err
	}
	if strict && doubts != nil {
		return nil, Doubted{doubts}
	}
	if err := r.hold(a); err != nil {
		return nil, err
	}
	r.MeetsOfCase = r.Case != ""
	return doubts, r.waitFrom(a.In(s.cfg.Zone))
}

// maxAhead is how many days an appointment may keep a request off everybody's page.
const maxAhead = 30

var errMayNotTell = domain.Conflict.Because("the holder of this code may not be told more")

func (s *Service) addReply(r *record, text string) error {
	if seen, err := s.forStaff(r); err != nil || !seen.MayReply {
		return cmp.Or(err, errMayNotTell)
	}
	r.Invited = r.Invited || r.Case == ""
	if text != "" {
		r.Replies = newest(append(r.Replies, DatedText{s.cfg.Now(), text, r.Case != ""}))
	}
	if r.Case == "" { // after an erasure the code may still show the appointments of another balai
		return s.releaseTakenFrom(r)
	}
	return nil
}

func newest[T any](all []T) []T { return all[max(len(all)-maxReplies, 0):] }

// A RequestEnding says how a request ended without a new case.
type RequestEnding struct {
	Outcome   string          `json:"outcome" doc:"served, referred, closed or spam"`
	Answer    string          `json:"answer,omitempty" doc:"For whoever holds the code; a complaint needs one"`
	AgreedBy  string          `json:"agreedBy,omitempty" doc:"person or guardian, if the asker may see the outcome; else an earlier consent ends"`
	AgreedHow string          `json:"agreedHow,omitempty" doc:"As for other consents"`
	Known     domain.CaseID   `json:"known,omitempty" doc:"The case that the person has already; the request is hidden and erased with it"`
	Bidang    referral.Bidang `json:"bidang,omitempty"`
	Cancel    bool            `json:"cancel,omitempty" doc:"Call off its appointment too; otherwise that stays"`
}

// Close answers a request, or says that what the asker added or withdrew since has been seen.
func (s *Service) Close(ctx context.Context, by domain.Actor, id ID, version uint64, in RequestEnding) (PublicRequest, error) {
	return s.change(ctx, by, id, version, "request closed", func(tx *domain.GuardedTx, r *record) error {
		var f domain.Checker
		f.OneOf("outcome", in.Outcome, Outcomes...)
		newComplaint := r.Complaint && !r.Counted && in.Outcome != Spam
		f.Prose("answer", in.Answer, MaxMessage, newComplaint && !r.Withdrawn)
		in.Bidang.Check(&f)
		f.OneOfOrEmpty("agreedBy", in.AgreedBy, ConsentGivers...)
		f.OneOfOrEmpty("agreedHow", in.AgreedHow, caseload.AllWays...)
		f.ID("known", string(in.Known))
		if f != nil {
			return domain.JoinFieldErrors(f...)
		}
		if err := s.joinKnown(tx, r, by, in.Known); err != nil {
			return err
		}
		if err := s.showOutcome(r, in); err != nil {
			return err
		}
		if err := s.applyEnding(r, by, in, newComplaint); err != nil {
			return err
		}
		r.Bidang = cmp.Or(in.Bidang, r.Bidang)
		if err := s.fileInCase(r, by); err != nil {
			return err
		}
		if err := s.finish(r, in.Outcome); err != nil || in.Known == "" {
			return err
		}
		if r.Introduced = in.Outcome == Spam; r.Introduced { // nobody is asked about its sender, later neither
			return nil
		}
		if err := s.introduce(r, by); err != nil {
			return err
		}
		return s.waitForLead(r, by)
	})
}

// applyEnding writes the last answer and calls off the appointment, as far as in asks for it. It counts a new complaint.
func (s *Service) applyEnding(r *record, by domain.Actor, in RequestEnding, newComplaint bool) error {
	if in.Answer != "" {
		if err := s.addReply(r, in.Answer); err != nil {
			return err
		}
	}
	if in.Cancel {
		if err := r.callOff(); err != nil {
			return err
		}
	}
	switch {
	case newComplaint:
		r.Counted = true
		if err := registers.FileAnswered(r.tx, by.User, r.ID.Number(), cmp.Or(r.Said.Topic, "lainnya"), r.At, s.cfg.Now()); err != nil {
			return err
		}
	case in.Outcome == Spam:
		if err := r.hold(Appointment{}); err != nil {
			return err
		}
		r.Invited, r.Unfiled, r.SaidUnfiled = false, 0, false
	}
	return nil
}

// joinKnown ties r to a case that by may read. Any other case is refused like one that does not exist.
func (s *Service) joinKnown(tx *domain.GuardedTx, r *record, by domain.Actor, id domain.CaseID) error {
	switch {
	case id == "":
		return nil
	case r.Complaint || r.Case != "":
		return errNotMovable
	case !s.readsCase(tx, by, id):
		return ErrUnknownCase
	}
	r.Case, r.SaidUnfiled = id, true
	return s.takeBack(r)
}

// waitForLead puts r before the lead of its case, unless that is by. A note alone tells nobody.
func (s *Service) waitForLead(r *record, by domain.Actor) error {
	c, err := domain.CaseOf(r.tx, r.Case)
	if err != nil || c.Lead == by.User {
		return err
	}
	r.ForLead = true
	return r.waitFrom(s.cfg.Now())
}

// ErrUnknownCase is the fault of RequestEnding.Known.
var ErrUnknownCase = domain.JoinFieldErrors(domain.FieldError{Field: "known", Words: "is no case that you may read"})

// showOutcome lets the code show an outcome without a case. Of a case only its own consents tell.
func (s *Service) showOutcome(r *record, in RequestEnding) error {
	switch r.AgreedBy, r.AgreedHow = in.AgreedBy, in.AgreedHow; {
	case in.AgreedBy == "" || in.Outcome == Spam:
		r.AgreedBy, r.AgreedHow, r.Agreed = "", "", caseload.Progress{}
	case r.Unnamed || r.Case != "" || r.To != "" || r.Complaint:
		return errMayNotTell
	case in.Outcome == Served:
		r.Agreed = caseload.Progress{Served: cmp.Or(r.Agreed.Served, s.cfg.Today())}
	case in.Outcome == Referred:
		r.Agreed = caseload.Progress{Referred: cmp.Or(r.Agreed.Referred, s.cfg.Today())}
	}
	return nil
}

func (s *Service) finish(r *record, outcome string) error {
	if r.Outcome = outcome; r.Case != "" {
		r.Outcome = BecameCase
	}
	r.ForLead = false
	r.markAnswered(s.cfg.Now())
	return r.takeUp(s.cfg.Today())
}
