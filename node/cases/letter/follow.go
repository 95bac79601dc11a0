package letter

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/domain/revocation"
)

// A letter follows its case until it is signed. Each change makes a new version, and signing names
// a version, so the signer signs exactly what was shown.

// A source is what the case gave for a letter when the letter last followed it. It is stored beside
// the letter, and is neither shown nor sent.
type source struct {
	Parts    []Part    `json:"parts"`
	Writer   writer    `json:"writer"`
	Updated  time.Time `json:"updated,omitzero"`   // when the case last changed the text
	Outdated []string  `json:"outdated,omitempty"` // keys of the parts that a person must compare with the case

	OmitsHealth bool `json:"omitsHealth,omitempty"` // its referral gave no health data, so the program adds none

	Partner domain.BalaiCode `json:"partner,omitempty"` // the code of the partner that the letter refers the person to
}

// writer decides which of the person's other cases a letter draws on, so that its text does not depend on who opens it.
type writer struct {
	User  domain.UserID `json:"user"`
	Roles []domain.Role `json:"roles,omitempty"`
	Unit  string        `json:"unit,omitempty"`
}

// letterRow is a row of table.Letters. Earlier releases stored no source.
type letterRow struct {
	Letter
	Source *source `json:"source,omitempty"`
}

var letterRowsTable = stored.Table[letterRow]{Name: table.Letters}

const healthKey = "health"

const outdatedWords = "may quote what the case no longer says; compare it with the case, and save it again"

var errCaseChanged = domain.Conflict.Because("the case has changed since you read this; read it again before you sign")

func (f *file) followsCase() bool {
	isHere := f.c != nil && f.l.Case != "" && f.c.State != domain.HandedOver
	return isHere && !f.l.State.Final() && f.l.State != Dropped && !f.l.IsProposal()
}

// currentParts returns the letter of f as the case alone would fill it now.
func (svc *Service) currentParts(f *file, s *source) ([]Part, error) {
	by := domain.Actor{User: s.Writer.User, Roles: s.Writer.Roles, Unit: s.Writer.Unit}
	known, err := svc.gatherFacts(f.tx, by, f.c, draftRequest{to: f.l.To, toPartner: s.Partner})
	if err != nil {
		return nil, err
	}
	if f.l.Handoff != "" {
		for _, ofHandoff := range []string{"request", "basis", "to", "numberThere"} {
			delete(known.one, ofHandoff)
		}
	}
	if f.l.Handoff != "" && f.l.Kind == ReferralLetter && svc.cfg.ReferralText != nil {
		text, err := svc.cfg.ReferralText(f.tx, *f.c, svc.cfg.Now())
		if err != nil {
			return nil, err
		}
		for _, name := range referral.CaseTextFields {
			known.one[name] = *text.Field(name)
		}
	}
	cover := svc.kinds.Cover.fill(known)
	cover.Key = coverKey
	return append(svc.kinds.Kinds[f.l.Kind].withUnit(svc.cfg.UnitName).fill(known), cover), nil
}

// startFollowing records what the case says as a draft is begun.
func (svc *Service) startFollowing(f *file, by domain.Actor, partner domain.BalaiCode) (err error) {
	if f.followsCase() {
		f.source = &source{Writer: writer{by.User, by.Roles, by.Unit}, Partner: partner}
		f.source.OmitsHealth = partOf(f.l.Parts, healthKey).Text == ""
		f.source.Parts, err = svc.currentParts(f, f.source)
	}
	return err
}

// follow brings an unsigned letter up to date, and reports whether it reads differently now. The caller
// saves it. retracted are the phrases of an entry that has just been marked as entered in error.
func (svc *Service) follow(f *file, retracted ...string) (changed bool, err error) {
	if !f.followsCase() {
		return false, nil
	}
	if f.source == nil {
		if f.source, err = svc.guessSource(f, f.l); err != nil {
			return false, err
		}
	}
	now, err := svc.currentParts(f, f.source)
	if err != nil {
		return false, err
	}
	before, next := f.l, *f.source
	next.Parts, next.Outdated = now, nil
	f.l.Parts = slices.Clone(f.l.Parts)
	for i, part := range f.l.Parts {
		if part.Key == healthKey && part.Text == "" && next.OmitsHealth {
			continue
		}
		current := partOf(now, part.Key)
		merged, conflict := mergePart(untrim(partOf(f.source.Parts, part.Key), part, current), part, current)
		f.l.Parts[i] = merged
		if conflict || slices.Contains(f.source.Outdated, part.Key) || copyrules.QuotesRetracted(merged.values(), current.values(), retracted) {
			next.Outdated = append(next.Outdated, part.Key)
		}
	}
	if err := svc.followConfidentiality(f); err != nil {
		return false, err
	}
	if len(next.Outdated) > 0 && f.l.State != Draft {
		f.l.State = Draft
		svc.addStep(f, domain.Actor{Name: "SERASI"}, Back, outdatedWords)
	}
	changed = before.State != f.l.State || !slices.Equal(before.Canonical(), f.l.Canonical()) ||
		!slices.Equal(next.Outdated, f.source.Outdated)
	if changed {
		next.Updated = svc.cfg.Clock()
	}
	f.source = &next
	return changed, nil
}

// followConfidentiality moves the person's data into the closed annex if the case has become confidential.
func (svc *Service) followConfidentiality(f *file) error {
	if !f.c.NeedsGrant() || f.l.Secret() {
		return nil
	}
	initials, err := svc.initials(f)
	f.l.Nature = SecretLetter
	svc.kinds.arrange(&f.l, initials, f.l.CaseNumber)
	return err
}

// guessSource is for l, a letter of an earlier release. If the person's details have changed since it was begun, they
// are taken from the case again. After any other retraction, its writer has to check what differs from the case.
func (svc *Service) guessSource(f *file, l Letter) (*source, error) {
	account, err1 := domain.UsersTable.Row(f.tx, domain.NodeOwner, cmp.Or(l.By, "-"))
	guess := &source{Writer: writer{l.By, account.Roles, account.Unit}, OmitsHealth: partOf(l.Parts, healthKey).Text == ""}
	now, err2 := svc.currentParts(f, guess)
	person, err3 := domain.PersonOf(f.tx, *f.c)
	retractions, err4 := copyrules.RetractedSince(f.tx, f.c.ID, l.Created)
	if err := cmp.Or(err1, err2, err3, err4); err != nil {
		return nil, err
	}
	isOfClaim := func(r revocation.Retraction) bool { return r.Claim != "" }
	hasNewDetails := slices.ContainsFunc(retractions, isOfClaim) ||
		slices.ContainsFunc(person.Claims, func(c domain.IdentityDetail) bool { return c.At.After(l.Created) })
	hasOtherRetraction := len(slices.DeleteFunc(retractions, isOfClaim)) > 0
	for _, current := range now {
		written := partOf(l.Parts, current.Key)
		switch {
		case written.givesIdentity() && hasNewDetails && l.Kind != HandoverLetter:
			current = written
		case hasOtherRetraction && written.describesPerson() && written.values() != "" && written.values() != current.values():
			guess.Outdated = append(guess.Outdated, current.Key)
		}
		guess.Parts = append(guess.Parts, current)
	}
	return guess, nil
}

// HealthText is what l says about health, allergies and medicines.
func (l Letter) HealthText() string { return partOf(l.Parts, healthKey).Text }

func partOf(parts []Part, key string) Part {
	part, _ := domain.First(parts, func(p Part) bool { return p.Key == key })
	return part
}

// mergePart is copyrules.Merge for the text and each row of a part.
func mergePart(base, written, current Part) (_ Part, conflict bool) {
	written.Text, conflict = copyrules.Merge(base.Text, written.Text, current.Text)
	if written.Key == claimsKey {
		written.Rows = mergeList(base.Rows, written.Rows, current.Rows)
		return written, conflict
	}
	written.Rows = slices.Clone(written.Rows)
	for i, row := range written.Rows {
		value, differs := copyrules.Merge(base.valueOf(row.Name), row.Value, current.valueOf(row.Name))
		written.Rows[i].Value = value
		conflict = conflict || differs
	}
	return written, conflict
}

// WithEdit applies to p an edit that was made to an earlier version of its letter, as copyrules.Merge does. It keeps the rows of p.
func (p Part) WithEdit(earlier, edited []Part) (_ Part, conflict bool) {
	base, written := partOf(earlier, p.Key), partOf(edited, p.Key)
	p.Text, conflict = copyrules.Merge(base.Text, written.Text, p.Text)
	p.Rows = slices.Clone(p.Rows)
	for i, row := range p.Rows {
		at := slices.IndexFunc(base.Rows, func(r Row) bool { return r == row || r.Name == row.Name && p.Key != claimsKey })
		if at >= 0 && at < len(written.Rows) {
			value, differs := copyrules.Merge(base.Rows[at].Value, written.Rows[at].Value, row.Value)
			p.Rows[i].Value = value
			conflict = conflict || differs
		}
	}
	return p, conflict
}

// mergeList merges rows whose names repeat.
func mergeList(base, written, current []Row) []Row {
	merged := slices.DeleteFunc(slices.Clone(written), func(r Row) bool { return slices.Contains(base, r) && !slices.Contains(current, r) })
	for _, row := range current {
		if !slices.Contains(base, row) && !slices.Contains(merged, row) {
			merged = append(merged, row)
		}
	}
	return merged
}

func (p Part) valueOf(name string) string {
	row, _ := domain.First(p.Rows, func(r Row) bool { return r.Name == name })
	return row.Value
}

// followCorrection brings the draft that replaces a signed letter up to date.
func (svc *Service) followCorrection(draft, signed *file) (err error) {
	if !draft.followsCase() {
		return nil
	}
	draft.source = signed.source
	if draft.source == nil {
		if draft.source, err = svc.guessSource(draft, signed.l); err != nil {
			return err
		}
	}
	draft.l.Parts = withEmptyPlaces(draft.l.Parts, draft.source.Parts)
	initials, err := svc.initials(draft)
	if err != nil {
		return err
	}
	svc.kinds.arrange(&draft.l, initials, draft.l.CaseNumber)
	_, err = svc.follow(draft)
	return err
}

// withEmptyPlaces puts back the parts and identity rows that signing left out because they were empty, so
// that a correction can take what the case has learned since.
func withEmptyPlaces(signed, all []Part) []Part {
	parts := slices.DeleteFunc(slices.Clone(signed), func(p Part) bool { return p.Key == coverKey })
	next := 0
	for _, place := range all {
		at := slices.IndexFunc(parts, func(p Part) bool { return p.Key == place.Key })
		if at < 0 && len(place.Rows) == 0 {
			at = next
			parts = slices.Insert(parts, at, Part{Key: place.Key, Title: place.Title})
		}
		next = max(next, at+1)
		if at < 0 || place.Key != identityKey {
			continue
		}
		for i, row := range place.Rows {
			if rows := parts[at].Rows; parts[at].valueOf(row.Name) == "" {
				parts[at].Rows = slices.Insert(slices.Clone(rows), min(i, len(rows)), Row{Name: row.Name})
			}
		}
	}
	return parts
}

// markReviewed notes that a person has saved the draft, and so has compared it with the case.
func (svc *Service) markReviewed(f *file) (err error) {
	if f.source == nil && f.followsCase() {
		f.source, err = svc.guessSource(f, f.l)
	}
	if f.source != nil {
		f.source.Outdated = nil
	}
	return err
}
