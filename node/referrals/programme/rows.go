package programme

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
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
	ID        string           `json:"id"`
	Programme string           `json:"programme"`
	Partner   domain.BalaiCode `json:"partner"`
	Office    string           `json:"office"` // the name of the partner
	State     string           `json:"state"`  // Draft or Sent
	Secret    bool             `json:"secret"` // it has one case, and nobody joins it
	Cases     []domain.CaseID  `json:"cases"`
	At        time.Time        `json:"at"`
	Due       domain.Day       `json:"due,omitempty"`
	Version   uint64           `json:"version"`
}

var ProposalsTable = stored.Table[Batch]{Name: table.Proposals}

// A Nomination is one person in one proposal.
type Nomination caseload.Nomination

// NomineesTable is caseload.NomineesTable with the methods of this package.
var NomineesTable = stored.Table[Nomination]{Name: table.Nominees}

var answerStates = map[string]string{
	caseload.OutcomeGranted:  Granted,
	caseload.OutcomeVerified: Granted,
	caseload.OutcomeNone:     Refused,
}

// Standing returns the state of n and, if the case holds an answer, that answer.
func (n Nomination) Standing(tx domain.Tx) (state string, answer caseload.Outcome, err error) {
	if n.State != Sent {
		return n.State, answer, nil
	}
	all, err := caseload.OutcomesOf(tx, n.Case, n.Programme)
	answer, _ = domain.First(all, func(o caseload.Outcome) bool {
		return answerStates[o.State] != "" && o.Day >= n.Sent && !slices.Contains(n.Earlier, o.ID)
	})
	return cmp.Or(answerStates[answer.State], Sent), answer, err
}

// Pending reports whether a proposal of a case for a programme waits for the head or the office.
func Pending(tx domain.Tx, id domain.CaseID, programme string) (bool, error) {
	all, err := NomineesTable.Rows(tx, id)
	for _, n := range all {
		if state, _, err := n.Standing(tx); err != nil || n.Programme == programme && (state == Draft || state == Sent) {
			return err == nil, err
		}
	}
	return false, err
}

func (n Nomination) save(tx domain.Tx) error {
	return NomineesTable.Put(tx, n.Case, n.Proposal, n)
}

func (b *Batch) save(tx domain.Tx) error {
	if b.Version++; len(b.Cases) == 0 {
		return tx.Delete(table.Proposals, domain.NodeOwner, b.ID)
	}
	return ProposalsTable.Put(tx, domain.NodeOwner, b.ID, *b)
}

// nomination returns the row of a case that is open in tx. It is zero if the case was erased.
func (b Batch) nomination(tx domain.Tx, id domain.CaseID) (Nomination, error) {
	return NomineesTable.Row(tx, id, b.ID)
}

// A member is a nomination with its case.
type member struct {
	Nomination
	c domain.Case
}

// members opens those to whose case the reader may do act.
func (b Batch) members(r *domain.GuardedTx, act domain.Action) (all []member, err error) {
	for _, id := range b.Cases {
		c, listed, err := r.Listed(act, id)
		if listed {
			m := member{c: c}
			m.Nomination, err = b.nomination(r, id)
			all = append(all, m)
		}
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// load returns a proposal with those whose case the reader may read. A secret one is absent for all others.
func load(r *domain.GuardedTx, id string) (b Batch, members []member, err error) {
	found, err := ProposalsTable.Get(r, domain.NodeOwner, id, &b)
	if err == nil {
		members, err = b.members(r, domain.ReadCase)
	}
	if err == nil && (!found || b.Secret && len(members) == 0) {
		err = domain.NotFound.Because("there is no such proposal")
	}
	return b, members, err
}

// nameable returns the cases in a state that may be named to the office now, and the others in that
// state. A letter covers them all, so the answer must not depend on who asks. It opens none of them.
func (s *Service) nameable(tx domain.Tx, b Batch, state string) (ids []domain.CaseID, others []Nomination, err error) {
	tx = domain.UnguardedTx(tx)
	for _, id := range b.Cases {
		n, err := b.nomination(tx, id)
		if err == nil && n.State == state {
			var obstacle string
			if _, obstacle, err = s.release(tx, b, n); obstacle == "" {
				ids = append(ids, id)
			} else {
				others = append(others, n)
			}
		}
		if err != nil {
			return nil, nil, err
		}
	}
	return ids, others, nil
}

// release says why a person must not be named to the office now, unless they may. It is asked when the
// person is proposed, when the head signs, and each time the list is printed.
func (s *Service) release(tx domain.Tx, b Batch, n Nomination) (r disclosure.DisclosurePermit, obstacle string, err error) {
	person, err := disclosure.Of(tx, n.Case)
	if err != nil {
		return r, "", err
	}
	inCare := slices.Contains([]domain.State{domain.Open, domain.OnOffer, domain.Closed}, person.Case.State)
	switch {
	case person.Case.Died != "":
		return r, "the person has died", nil
	case !inCare:
		return r, "the person is no longer with this balai", nil
	case person.Secret && !b.Secret && !person.Restricted:
		return r, "a confidential case needs a proposal of its own", nil
	}
	r, err = disclosure.AuthorizeDisclosure(tx, n.Case, disclosure.Office(s.cfg.Balai, b.Partner, b.Office, n.Basis), s.cfg.Clock())
	switch disclosure.ObstacleIn(err) {
	case disclosure.Restricted, disclosure.Unchecked:
		_, words := domain.Explain(err)
		return r, words, nil
	case disclosure.Withdrawn:
		return r, "the person withdrew the consent for this office", nil
	case disclosure.NoConsent:
		return r, "there is no consent for this office yet", nil
	}
	return r, "", err
}
