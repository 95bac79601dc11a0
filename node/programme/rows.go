package programme

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/standing"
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

// A Nomination is one person in one proposal.
type Nomination caseload.Nomination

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
	c       casework.Case
	release standing.Release // of those who are named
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

// obstacle says why a person must not be named to the office now, or returns "". It is asked when the
// person is proposed, when the head signs, and each time the list is printed.
func (s *Service) obstacle(tx casework.Tx, b Batch, m member) (string, error) {
	_, obstacle, err := s.release(tx, b, m)
	return obstacle, err
}

func (s *Service) release(tx casework.Tx, b Batch, m member) (r standing.Release, obstacle string, err error) {
	person, err := standing.Of(tx, m.c.ID)
	if err != nil {
		return r, "", err
	}
	inCare := slices.Contains([]casework.State{casework.Open, casework.OnOffer, casework.Closed}, m.c.State)
	switch {
	case !inCare, m.c.Reason == "meninggal dunia":
		return r, "the person is no longer with this balai", nil
	case person.Secret && !b.Secret && !person.Restricted:
		return r, "a secret case needs a proposal of its own", nil
	}
	r, err = standing.MayLeave(tx, m.c.ID, standing.Office(s.cfg.Balai, b.Partner, b.Office, m.Basis), s.cfg.Clock())
	switch standing.ObstacleIn(err) {
	case standing.Restricted:
		_, words := casework.Explain(err)
		return r, words, nil
	case standing.Withdrawn:
		return r, "the person withdrew the consent for this office", nil
	case standing.NoConsent:
		return r, "there is no consent for this office yet", nil
	}
	return r, "", err
}
