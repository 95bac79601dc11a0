package programme

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
)

// An Office is the program of a partner to which proposals go.
type Office struct {
	Partner domain.BalaiCode
	Line    domain.AuditEntry // that of its changes in the audit trail
}

// A Result is what an office has decided about one person of a proposal.
type Result struct {
	Case   string     // its number, as in the annex
	Answer string     // Granted or Refused
	Day    domain.Day // "": today
	Number string     // of the decision, the card or the paper
	Remark string
}

// MaxResults is how many an office delivers at once.
const MaxResults = 200

func checkResults(number string, list []Result, today domain.Day) error {
	var f domain.Checker
	f.Need("letter", number, domain.MaxValue)
	if len(list) == 0 {
		f.Addf("results", "is missing")
	} else if len(list) > MaxResults {
		f.Addf("results", "has %d entries; at most %d are possible", len(list), MaxResults)
		list = nil
	}
	for i, r := range list {
		at := domain.IndexedFieldName("results", i)
		f.Need(at+".case", r.Case, domain.MaxValue)
		f.OneOf(at+".answer", r.Answer, Granted, Refused)
		f.Text(at+".number", r.Number, domain.MaxValue)
		f.Text(at+".remark", r.Remark, MaxRemark)
		if f.Day(at+".day", r.Day); r.Day.Valid() && r.Day > today {
			f.Addf(at+".day", "is in the future")
		}
	}
	return domain.JoinFieldErrors(f...)
}

// officeAuthorizer opens to an office the cases that may still be named to it, and only to file its answer.
type officeAuthorizer struct{ named *[]domain.CaseID }

func (g officeAuthorizer) Check(_ domain.Tx, _ domain.Actor, _ domain.Action, c *domain.Case) error {
	if c != nil && !slices.Contains(*g.named, c.ID) {
		return domain.Forbidden.Because("this case is not in the proposal, or you may not read it")
	}
	return nil
}

// Deliver files what an office answers to the letter with a number. It says nothing of any one person: who was not
// on the list, has an answer already, has died, left, said stop or was erased is passed over alike. Whoever stays
// without an answer goes on waiting in the proposal, where staff see it. The error is Invalid.
func (s *Service) Deliver(ctx context.Context, from Office, number string, list []Result) error {
	if err := checkResults(number, list, s.cfg.Today()); err != nil {
		return err
	}
	var named []domain.CaseID
	guard := domain.Guard{Store: s.cfg.Store, Authorizer: officeAuthorizer{&named}, Trail: s.cfg.Trail}
	return guard.Write(ctx, domain.Actor{}, domain.AddToCase, ofProposal, func(tx *domain.GuardedTx) error {
		tx.Line = from.Line
		b, err := sentTo(tx, from.Partner, number)
		if err != nil {
			return err
		}
		if named, _, err = s.nameable(tx, b, Sent); err != nil {
			return err
		}
		members, err := b.members(tx, domain.AddToCase)
		if err != nil {
			return err
		}
		for _, r := range list {
			if m, found := domain.First(members, func(m member) bool { return strings.EqualFold(m.c.Number, strings.TrimSpace(r.Case)) }); found {
				if err := s.fileResult(tx, b, m, r); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// sentTo returns the proposal that went to an office with a letter.
func sentTo(tx domain.Tx, office domain.BalaiCode, number string) (Batch, error) {
	all, err := ProposalsTable.Rows(tx, domain.NodeOwner)
	for _, b := range all {
		if b.Partner != office || b.State != Sent {
			continue
		}
		var card letter.Filing
		_, err := filingsTable.Get(tx, domain.NodeOwner, b.ID, &card)
		if err != nil || strings.EqualFold(card.Number, strings.TrimSpace(number)) {
			return b, err
		}
	}
	return Batch{}, cmp.Or(err,
		domain.JoinFieldErrors(domain.FieldError{Field: "letter", Words: "is not the number of a proposal that this balai has sent you"}))
}

func (s *Service) fileResult(tx *domain.GuardedTx, b Batch, m member, r Result) error {
	if state, _, err := m.Standing(tx); err != nil || state != Sent {
		return err
	}
	outcome := caseload.Outcome{
		Programme: b.Programme, State: caseload.OutcomeNone, Number: r.Number, Source: strings.TrimSuffix(b.Office+": "+r.Remark, ": "),
		Day: max(cmp.Or(r.Day, s.cfg.Today()), m.Sent), // an earlier one would not count as the answer
	}
	if r.Answer == Granted {
		outcome.State = caseload.OutcomeGranted
	}
	err := s.cfg.Cases.AddOutsideOutcome(tx, m.Case, outcome)
	if errors.Is(err, domain.Frozen) || errors.Is(err, domain.Conflict) { // it is on its way to another balai
		return nil
	}
	line := tx.Line
	line.Case, line.Person = m.Case, m.c.Person
	if err != nil {
		return err
	}
	return s.cfg.Record(tx, line)
}
