package publicrequest

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// mayRead reports whether a request exists for by. A complaint may be about a colleague, so only those
// who answer complaints read it. A request that became a case is as closed as the confidential notes of
// that case. One that another balai answered may have become a secret case there, so it shows only
// while staff here have something to do. So does one whose case was erased.
func (s *Service) mayRead(tx *domain.GuardedTx, by domain.Actor, c storedCard) bool {
	open := c.Answered.IsZero()
	switch {
	case c.Complaint:
		return s.cfg.ForReading().Authorizer.Check(tx, by, domain.WriteReport, nil) == nil
	case c.Case != "":
		if s.readsCase(tx, by, c.Case) {
			return true
		}
		gone, _ := caseIsGone(tx, c.Case) // what cannot be read stays closed
		return gone && open
	case c.Erased && !open:
		return false
	}
	return c.AnsweredThere.IsZero() || open && c.state(s.cfg.Now()) != Passed || c.Appointment.Day >= s.cfg.Today()
}

// readsCase opens a case if by reads its confidential notes, or follows it up after a handover.
func (s *Service) readsCase(tx *domain.GuardedTx, by domain.Actor, id domain.CaseID) bool {
	c, _, _ := tx.Seen(id) // what cannot be read stays closed
	return c.ID != "" && access.Authorizer{Clock: s.cfg.Clock}.MaySee(tx, by, c, domain.Secret, "") == nil
}

// caseIsGone tells an erased case from one that is closed to the reader: new words in its request
// must still reach somebody.
func caseIsGone(tx domain.Tx, id domain.CaseID) (bool, error) {
	_, err := domain.UnopenedCase(tx, id)
	if errors.Is(err, domain.NotFound) {
		return true, nil
	}
	return false, err
}

func (s *Service) loadFor(tx *domain.GuardedTx, by domain.Actor, id ID) (*record, error) {
	r, err := load(tx, id)
	if err == nil && !s.mayRead(tx, by, r.storedCard) {
		return nil, errNoRequest
	}
	return r, err
}

// These replace a need that staff may not read. They are Indonesian, because they may become the need of a case.
const (
	hiddenNeed     = "Isi sebelumnya tidak ditampilkan."
	answeredNeed   = "Sudah dijawab balai lain. " + hiddenNeed
	handedOverNeed = "Kasusnya sudah diserahkan. " + hiddenNeed
)

// usableContent is all that may go to a page, a case or another balai. It leaves out what another balai
// has answered. The rest is enough to call the asker or to pass the request again.
func (r *record) usableContent() content {
	c := r.content
	if !r.AnsweredThere.IsZero() {
		c.Said, c.Added = Submission{Need: answeredNeed, Place: r.Said.Place, Reach: r.Said.Reach}, r.lastAdded(r.Unanswered)
		c.Replies = slices.DeleteFunc(slices.Clone(c.Replies), func(t DatedText) bool { return t.At.Before(r.AnsweredThere) })
	}
	return c
}

// shownToStaff also leaves out what a handover has sealed. Words that the file lacks still need a reader.
func (r *record) shownToStaff() (shown content, _ error) {
	if r.Case == "" || r.SaidUnfiled {
		return r.usableContent(), nil
	}
	c, err := domain.CaseOf(r.tx, r.Case)
	if err == nil && c.State != domain.HandedOver {
		return r.usableContent(), nil
	}
	shown.Said.Need, shown.Added = handedOverNeed, r.unfiledAdditions()
	if r.Answered.IsZero() {
		shown.Said.Reach = r.Said.Reach
	}
	return shown, err
}
