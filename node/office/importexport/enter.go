package importexport

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
)

// rightOf is the right that somebody needs to enter one such record by hand, and so to import it.
var rightOf = map[string]domain.Action{
	OfPartners:  domain.SetUp,
	OfHouses:    domain.SetUp,
	OfStaff:     domain.WriteReport,
	OfPlans:     domain.WriteCase,
	OfDocuments: domain.AddToCase,
}

// isRefusal reports whether err concerns one row only, so that the import goes on.
func isRefusal(err error) bool {
	return errors.Is(err, domain.Invalid) || errors.Is(err, domain.Forbidden) ||
		errors.Is(err, domain.Conflict) || errors.Is(err, domain.NotFound)
}

// enterRow writes what a row says, and notes in r how to take it back.
func (svc *Service) enterRow(tx domain.Tx, by domain.Actor, read *rowReader, r *ImportRow) (err error) {
	record := read.record
	switch read.Kind {
	case OfPlans:
		r.Number, r.Made, err = svc.cfg.Cases.EnterGoal(tx, by, r.For, record.goal)
		return err
	case OfDocuments:
		r.Number, r.Made, err = svc.cfg.Cases.EnterDocument(tx, by, record.document)
		return err
	case OfProgrammes:
		return svc.enterOutcomes(tx, by, record.outcomes, r)
	case OfPartners, OfStaff, OfHouses:
		if err := svc.cfg.Authorizer.Check(tx, by, rightOf[read.Kind], nil); err != nil {
			return err
		}
	}
	var id string
	switch read.Kind {
	case OfPartners:
		id, err = partner.Enter(tx, record.partner, svc.now())
		r.Number, r.Made = record.partner.Name, []string{id, record.partner.Places.Receipt()}
	case OfStaff:
		id, err = registers.EnterStaff(tx, record.staff, svc.now())
		r.Number, r.Made = record.staff.Name, []string{id}
	case OfHouses:
		// The ID tells later rows of this import, and its undoing, that the house is their own.
		sum := sha256.Sum256([]byte(string(read.ID) + dormitoryKey(record.house)))
		record.house.ID, r.Number = care.ID(hex.EncodeToString(sum[:16])), record.house.Name
		r.Made, err = svc.cfg.Cases.EnterBeds(tx, record.house)
	default:
		c, mark, err := svc.enterPerson(tx, by, read)
		if err == nil {
			r.Case, r.Number, r.Mark = c.ID, c.Number, mark
		}
		return err
	}
	return err
}

func (svc *Service) enterPerson(tx domain.Tx, by domain.Actor, read *rowReader) (domain.Case, caseload.VersionStamp, error) {
	l := read.legacy
	if read.Format.Type == formatArchive {
		return svc.cfg.Cases.EnterArchived(tx, by, read.record.archive, l.Intake)
	}
	if l.Note = read.noteWithMarks(); read.row.House != nil {
		l.House = read.row.House.ID
	}
	if read.row.Known == knownAgain {
		former, err := caseOfKnown(tx, read.ID, read.row)
		if err != nil {
			return domain.Case{}, caseload.VersionStamp{}, err
		}
		if former != "" && svc.may(tx, by, domain.ReadCase, former) { // otherwise the search for duplicates finds the two
			l.Intake.Again = former
		}
	}
	return svc.cfg.Cases.Enter(tx, by, l)
}

// withdrawRow takes back what enterRow wrote, or says why it stays.
func (svc *Service) withdrawRow(
	tx domain.Tx, by domain.Actor, kind string, r ImportRow, inUse map[domain.BalaiCode]bool,
) (why string, err error) {
	switch kind {
	case OfPartners:
		err = partner.Withdraw(tx, domain.BalaiCode(r.Made[0]), cellAt(r.Made, 1), inUse)
	case OfStaff:
		err = registers.WithdrawStaff(tx, r.Made[0])
	case OfHouses:
		err = svc.cfg.Cases.WithdrawBeds(tx, r.Made)
	case OfPlans:
		err = svc.cfg.Cases.WithdrawGoal(tx, by, r.For, r.Made)
	case OfDocuments:
		err = svc.cfg.Cases.WithdrawDocument(tx, by, r.For, r.Made)
	case OfProgrammes:
		err = svc.withdrawOutcomes(tx, by, r)
	default:
		return svc.cfg.Cases.Withdraw(tx, by, r.Case, r.Mark)
	}
	switch {
	case errors.Is(err, domain.NotFound): // erased meanwhile
		return "", nil
	case isRefusal(err):
		_, why = domain.Explain(err)
		return why, nil
	}
	return "", err
}
