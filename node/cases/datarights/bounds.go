package datarights

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// What another balai can make this one store is bounded here. Neither bound refuses or delays a revocation.

const (
	// maxRepeats is how many rows one balai gets for the same revocation of the same thing.
	maxRepeats = 8
	// listBytesAMonth is how much one balai can add to the list at the backup peers, which never shrinks.
	listBytesAMonth = 128 << 10
	// lineOverhead is what a line of that list takes beside its text, with signature and padding.
	lineOverhead = 800
)

var listUseRow = stored.Setting[listUse]{ID: "revocation list use "} // in Settings; and the balai

// repeatOf returns the row that answers for a message which changes nothing here, once its sender has said
// the same too often.
func repeatOf(tx domain.Tx, from domain.BalaiCode, w word, found []find) (_ row, isRepeat bool, _ error) {
	if isNews(w.Kind) || isRetraction(w.Kind) || len(found) == 0 {
		return row{}, false, nil
	}
	file, _ := domain.First(found, func(f find) bool { return f.Case.ID != "" })
	same, err := rowsWhere(tx, func(r row) bool {
		isAboutIt := slices.ContainsFunc(found, func(f find) bool { return slices.ContainsFunc(r.Things, f.is) })
		return r.From == from && r.Kind == w.Kind && r.AllUse == w.AllUse && isAboutIt &&
			knownConsent(tx, file.Case.ID, r.Consent).ID == knownConsent(tx, file.Case.ID, w.Consent).ID
	})
	if err != nil || len(same) < maxRepeats {
		return row{}, false, err
	}
	if failed, found := domain.First(same, row.hasFailed); found {
		return failed, true, nil
	}
	return same[len(same)-1], !isUnprotected(tx, w.Kind, w.Consent, file.Case), nil
}

// isNewRevocation reports whether a message revokes something that is here, and is no mere repeat. It gets
// through even if its sender's budget is spent. What a holder gives back after a restore can wait:
// the backup peers have it too. Retractions are all different, so only the budget bounds them.
func (s *Service) isNewRevocation(tx domain.Tx, from domain.BalaiCode, w word) bool {
	if isNews(w.Kind) || isRetraction(w.Kind) || w.Back || w.check(s.cfg.Today()) != nil {
		return false
	}
	found, _, err1 := s.find(tx, from, w)
	r, known, err2 := loadFor(tx, from, w)
	if err1 != nil || err2 != nil || len(found) == 0 {
		return false
	}
	if !known {
		r, known, err1 = repeatOf(tx, from, w, found)
	}
	isAsker := slices.ContainsFunc(r.Askers, func(a asker) bool { return a.Balai == from })
	return err1 == nil && (!known || !isAsker)
}

// payerOf charges a revocation that another balai passes on to its origin. It does so only the first time,
// or whoever has a copy could spend the origin's budget.
func (s *Service) payerOf(tx domain.Tx, from domain.BalaiCode, w word) domain.BalaiCode {
	if origin := w.Signature.Origin; origin == from || origin == s.cfg.Balai {
		return from
	}
	sig, err := s.checkSignature(from, w)
	if err != nil || sig.Origin == "" || !s.isNewRevocation(tx, from, w) {
		return from
	}
	return sig.Origin
}

// knownConsent is zero for an id that the case does not have. One that cannot be read counts as standing.
func knownConsent(tx domain.Tx, c domain.CaseID, id domain.ConsentID) domain.Consent {
	if c == "" || id == "" {
		return domain.Consent{}
	}
	consent, err := domain.ConsentsTable.Row(tx, string(c), string(id))
	if err != nil {
		return domain.Consent{ID: id}
	}
	return consent
}

// listUse is what one balai has added to the list in one month.
type listUse struct {
	Month string `json:"month"`
	Bytes int    `json:"bytes"`
}

// saveFor is save for a change that another balai has caused. Beyond its allowance the row stays off the list
// until a person here acts on it. What it did to a case is listed anyway, and its sender repeats it after a restore.
func (s *Service) saveFor(tx domain.Tx, r *row, cause domain.BalaiCode) error {
	says, err := r.asRevocation()
	if err != nil {
		return err
	}
	if says != r.Says {
		fits, err := s.chargeList(tx, cause, 2*len(says)+lineOverhead) // it is quoted, sealed and encoded
		if err != nil {
			return err
		}
		r.Unlisted = !fits
	}
	return s.save(tx, r)
}

func (s *Service) chargeList(tx domain.Tx, balai domain.BalaiCode, bytes int) (fits bool, _ error) {
	use, err := listUseRow.Of(balai).Value(tx)
	if month := s.now().Format("2006-01"); use.Month != month {
		use = listUse{Month: month}
	}
	if err != nil || use.Bytes > listBytesAMonth {
		return false, err
	}
	use.Bytes += bytes
	if use.Bytes > listBytesAMonth {
		s.cfg.Log.Warn("a balai has used up this month's share of the list of revocations", "balai", balai)
	}
	return use.Bytes <= listBytesAMonth, listUseRow.Of(balai).Put(tx, use)
}
