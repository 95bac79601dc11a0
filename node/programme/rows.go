package programme

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/casework/table"
)

// The states of a proposal, and of a person in it. They are stored: add, never rename.
const (
	Draft   = "draft" // waits for the head
	Sent    = "sent"  // waits for the office
	Overdue = "overdue"
	Done    = "done" // of a proposal: nobody in it waits for the office

	Granted   = "granted"
	Refused   = "refused"
	Withdrawn = "withdrawn"
	LeftOut   = "left out" // could not be named when the head signed
)

// States are those of a proposal.
var States = []string{Draft, Sent, Overdue, Done}

// A Batch is a row of table.Proposals.
type Batch struct {
	ID        string             `json:"id"`
	Programme string             `json:"programme"`
	Partner   casework.BalaiCode `json:"partner"`
	Office    string             `json:"office"` // the name of the partner
	State     string             `json:"state"`  // Draft or Sent
	Secret    bool               `json:"secret"` // it has one case, and nobody joins it
	Cases     []casework.CaseID  `json:"cases"`
	At        time.Time          `json:"at"`
	Due       casework.Day       `json:"due,omitempty"`
	Version   uint64             `json:"version"`
}

// A Nomination is a row of table.Nominees: one person in one proposal.
type Nomination struct {
	Proposal  string             `json:"proposal"`
	Case      casework.CaseID    `json:"case"`
	Programme string             `json:"programme"`
	Partner   casework.BalaiCode `json:"partner"`
	State     string             `json:"state"` // Draft, Sent, LeftOut or Withdrawn
	Basis     casework.Basis     `json:"basis"`
	BasisWhy  string             `json:"basisWhy,omitempty"`
	By        casework.UserID    `json:"by"`
	At        time.Time          `json:"at"`
	Sent      casework.Day       `json:"sent,omitempty"`
	Due       casework.Day       `json:"due,omitempty"`
	Earlier   []care.ID          `json:"earlier,omitempty"` // outcomes from before the letter, which cannot answer it
}

var answerStates = map[string]string{
	caseload.OutcomeGranted:  Granted,
	caseload.OutcomeVerified: Granted,
	caseload.OutcomeNone:     Refused,
}

// Standing returns the state of n and, if the case holds an answer, that answer.
func (n Nomination) Standing(tx casework.Tx) (state string, answer caseload.Outcome, err error) {
	if n.State != Sent {
		return n.State, answer, nil
	}
	all, err := caseload.OutcomesOf(tx, n.Case, n.Programme)
	answer, _ = casework.First(all, func(o caseload.Outcome) bool {
		return answerStates[o.State] != "" && o.Day >= n.Sent && !slices.Contains(n.Earlier, o.ID)
	})
	return cmp.Or(answerStates[answer.State], Sent), answer, err
}

// Pending reports whether a proposal of a case for a programme waits for the head or the office.
func Pending(tx casework.Tx, id casework.CaseID, programme string) (bool, error) {
	all, err := casework.RowsOf[Nomination](tx, table.Nominees, id)
	for _, n := range all {
		if state, _, err := n.Standing(tx); err != nil || n.Programme == programme && (state == Draft || state == Sent) {
			return err == nil, err
		}
	}
	return false, err
}

func (n Nomination) save(tx casework.Tx) error {
	return tx.Put(table.Nominees, string(n.Case), n.Proposal, n)
}

func (b *Batch) save(tx casework.Tx) error {
	if b.Version++; len(b.Cases) == 0 {
		return tx.Delete(table.Proposals, casework.NodeOwner, b.ID)
	}
	return tx.Put(table.Proposals, casework.NodeOwner, b.ID, b)
}

// A member is a nomination with its case.
type member struct {
	Nomination
	c casework.Case
}

// members leaves out those who were erased.
func (b Batch) members(tx casework.Tx) (all []member, err error) {
	for _, id := range b.Cases {
		var m member
		if m.c, err = casework.CaseOf(tx, id); errors.Is(err, casework.NotFound) {
			continue
		}
		if err == nil {
			_, err = tx.Get(table.Nominees, string(id), b.ID, &m.Nomination)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, m)
	}
	return all, nil
}

// load treats a secret proposal as absent for whoever may not read its case.
func (s *Service) load(tx casework.Tx, by casework.Actor, id string) (b Batch, members []member, err error) {
	found, err := tx.Get(table.Proposals, casework.NodeOwner, id, &b)
	if err == nil {
		members, err = b.members(tx)
	}
	if err == nil && (!found || b.Secret && (len(members) == 0 || !s.may(tx, by, casework.ReadCase, members[0].c))) {
		err = casework.NotFound.Because("there is no such proposal")
	}
	return b, members, err
}

func (s *Service) may(tx casework.Tx, by casework.Actor, act casework.Action, c casework.Case) bool {
	return s.cfg.Gate.Check(tx, by, act, &c) == nil
}

// isSecret also holds where only a category or an assessment calls for secrecy.
func isSecret(tx casework.Tx, c casework.Case) (bool, error) {
	assessed, err := forms.AssessedGroups(tx, c.ID)
	return c.Withheld() || len(assessed) > 0, err
}

// wishes are what cases say about naming their person to one office.
type wishes struct {
	secret, restricted, agreed bool
	agreedAt, withdrawnAt      time.Time // the latest of each
}

func (s *Service) wishesIn(tx casework.Tx, b Batch, cases ...casework.Case) (w wishes, err error) {
	for _, one := range cases {
		secret, secretErr := isSecret(tx, one)
		restricted, limitErr := tx.Get(table.Limits, string(one.ID), string(one.ID), &struct{}{})
		consents, err := casework.RowsOf[casework.Consent](tx, table.Consents, one.ID)
		if err := errors.Join(secretErr, limitErr, err); err != nil {
			return w, err
		}
		w.secret, w.restricted = w.secret || secret, w.restricted || restricted
		for _, c := range consents {
			if c.Balai != s.cfg.Balai { // each balai numbers its own partners
				c.Recipient = ""
			}
			if c.Shares(b.Partner, b.Office, s.cfg.Clock()) && !c.At.Before(w.agreedAt) {
				w.agreed, w.agreedAt = true, c.At
			}
			withdrawn := c.Withdrawn
			c.Withdrawn = time.Time{}
			if withdrawn.After(w.withdrawnAt) && c.Shares(b.Partner, b.Office, c.At) {
				w.withdrawnAt = withdrawn
			}
		}
	}
	return w, nil
}

// obstacle says why a person must not be named to the office now, or returns "". It is asked when the
// person is proposed, when the head signs, and each time the list is printed. Other cases of the person
// count too, but the words never say that one of them is secret: the reader may not know of it.
func (s *Service) obstacle(tx casework.Tx, b Batch, m member) (string, error) {
	all, err := casework.CasesWithSecret(tx, m.c)
	if err != nil {
		return "", err
	}
	here, hereErr := s.wishesIn(tx, b, m.c)
	elsewhere, elsewhereErr := s.wishesIn(tx, b, all[1:]...)
	if err := errors.Join(hereErr, elsewhereErr); err != nil {
		return "", err
	}
	inCare := slices.Contains([]casework.State{casework.Open, casework.OnOffer, casework.Closed}, m.c.State)
	switch {
	case !inCare, m.c.Reason == "meninggal dunia":
		return "the person is no longer with this balai", nil
	case here.restricted:
		return "the use of this case is restricted, as the person asked; lift that first", nil
	case elsewhere.restricted:
		return "the person asked to restrict the use of their data; ask the head", nil
	case here.secret && !b.Secret:
		return "a secret case needs a proposal of its own", nil
	case here.agreed && !elsewhere.withdrawnAt.After(here.agreedAt):
		return "", nil
	case !here.withdrawnAt.IsZero(), !elsewhere.withdrawnAt.IsZero():
		return "the person withdrew the consent for this office", nil
	case here.secret, elsewhere.secret, m.Basis == casework.ByConsent:
		return "there is no consent for this office yet", nil
	}
	return "", nil
}
