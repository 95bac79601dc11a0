package datarights

import (
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// An entry that was entered in error is a revocation like a withdrawn consent: it has only ids, and takes
// effect at once. Its undo travels in the same way.

func isRetraction(kind feature.SubjectNoticeKind) bool {
	return kind == feature.InError || kind == feature.Reinstated
}

func kindOfRetraction(r revocation.Retraction) feature.SubjectNoticeKind {
	if r.InForce() {
		return feature.InError
	}
	return feature.Reinstated
}

func (w word) checkRetraction(f *domain.Checker) {
	switch {
	case w.Retraction == nil && !isRetraction(w.Kind):
	case w.Retraction == nil || w.Kind != kindOfRetraction(*w.Retraction):
		f.Addf("kind", "is not in the list")
	default:
		f.Within("retraction", w.Retraction.Check())
	}
}

// answerRetracted notifies the holders. If the fact comes again, it notifies those that have become holders since.
func (s *Service) answerRetracted(tx domain.Tx, fact feature.Retracted) error {
	earlier, err := rowsWhere(tx, func(r row) bool { return r.Case == fact.Case.ID })
	if err != nil {
		return err
	}
	wasInError := func(r row) bool { return r.Kind == feature.Withdrawal && slices.Contains(fact.Consents, r.Consent) }
	withdrawals := slices.DeleteFunc(slices.Clone(earlier), func(r row) bool { return !wasInError(r) })
	if err := s.dropAll(tx, withdrawals); err != nil { // who has been told stays told
		return err
	}
	kind, o := kindOfRetraction(fact.Retraction), occasion{c: fact.Case, entry: fact.Origin}
	var same *row
	for _, r := range earlier {
		switch {
		case r.Kind == feature.Correction && fact.InForce():
			if err := s.dropRetractedClaims(tx, r, fact.Retraction); err != nil {
				return err
			}
		case r.Retraction == nil || r.Retraction.ID != fact.ID:
		case r.Kind == kind:
			same = &r
		case r.Kind == feature.InError:
			o.before = append(o.before, r.Lines...)
			if err := s.dropAll(tx, []row{r}); err != nil {
				return err
			}
		}
	}
	if err != nil || !fact.Notify {
		return err
	}
	if same != nil {
		if err := s.spreadFromCase(tx, same, o); err != nil {
			return err
		}
		return s.save(tx, same)
	}
	r := s.newRow(kind, fact.Case, s.cfg.NewID())
	r.Retraction = &fact.Retraction
	return s.begin(tx, r, o)
}

// dropRetractedClaims keeps a correction from showing or repeating a claim that was itself wrong.
func (s *Service) dropRetractedClaims(tx domain.Tx, r row, retraction revocation.Retraction) error {
	news, _, err := r.news(tx)
	isRetracted := func(c domain.IdentityDetail) bool { return retraction.Names(revocation.RefOfClaim(c)) }
	if !slices.ContainsFunc(news.Claims, isRetracted) {
		return err
	}
	news.Claims = slices.DeleteFunc(news.Claims, isRetracted)
	if len(news.Claims) > 0 {
		return wishWordsTable.Put(tx, r.Owner, r.ID, news)
	}
	if err := tx.Delete(table.WishWords, r.Owner, r.ID); err != nil {
		return err
	}
	return s.dropAll(tx, []row{r})
}

// clockMargin allows for the difference between the ledger's clock and that of an entry's author.
const clockMargin = time.Hour

// wasGivenEntry reports whether a holder can have the entry of r.
func wasGivenEntry(r *row, o occasion, h feature.Holding) bool {
	neverTold := func(l RecipientStatus) bool { return l.Holder == h.Holder && l.State == ToWrite }
	switch entry := o.entry; {
	case entry.Written.IsZero():
		return false
	case isFile(h.Thing): // a claim also reaches former holders, as a correction
		return h.Until.IsZero() || entry.Balai == h.Holder || r.Retraction.Claim != "" || entry.Written.Before(h.Until.Add(clockMargin))
	case h.Partner == "" || slices.ContainsFunc(o.before, neverTold):
		return false
	case r.Retraction.Claim != "": // of a proposal only the day is known
		return h.Gave(r.Retraction.Claim) && entry.Written.Before(h.Since.AddDate(0, 0, 1))
	}
	return slices.Contains(o.entry.Letters, h.Paper)
}

// takeRetraction believes that this balai made a retraction only if it has this balai's signature.
func (s *Service) takeRetraction(tx domain.Tx, r *row, from domain.BalaiCode, c domain.Case) (feature.EntryOrigin, error) {
	if c.ID == "" {
		return feature.EntryOrigin{}, nil
	}
	heard := *r.Retraction
	if heard.Balai == s.cfg.Balai && r.Signature.Origin != s.cfg.Balai {
		heard.Balai = from
	}
	return s.cfg.Cases.TakeRetraction(tx, c.ID, heard)
}

// retractionEffect is what the access check obeys while the retraction of r cannot be carried out, or zero.
func (r *row) retractionEffect(c domain.Case) revocation.Effect {
	if r.Kind != feature.InError || c.ID == "" {
		return revocation.Effect{}
	}
	return revocation.Effect{Table: table.Retractions, Owner: string(c.ID), ID: r.Retraction.ID, Says: revocation.Ended}
}

// entryInWords tells the reader of a letter which entry is meant, without repeating it.
func (s *Service) entryInWords(tx domain.Tx, r row, c domain.Case) string {
	if r.Retraction == nil {
		return ""
	}
	title := caseload.EntryTitle(r.Retraction.Rows[0].Table)
	if r.Retraction.Claim != "" {
		title = letter.ClaimRow(r.Retraction.Claim, "").Name
	}
	kept, err := caseload.RetractionsTable.Row(tx, c.ID, r.Retraction.ID)
	if err != nil || kept.Origin.Written.IsZero() { // the case was erased since
		return title
	}
	return title + ", dicatat " + kept.Origin.Written.In(s.cfg.Zone).Format("02-01-2006 15.04")
}
