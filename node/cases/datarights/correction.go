package datarights

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// A correction goes to whoever was given that kind of claim, and tells each holder of no other kind.

// beginCorrection tells only of the claims that count in c: another episode may not know of them.
func (s *Service) beginCorrection(tx domain.Tx, r *row, c domain.Case, claims []domain.IdentityDetail, before domain.Person) error {
	o, err := s.correctionIn(tx, c, claims, before)
	if err != nil || len(o.news.Claims) == 0 {
		return err
	}
	if err := s.begin(tx, r, o); err != nil {
		return err
	}
	return s.dropOutdatedLetters(tx, r)
}

func (s *Service) correctionIn(tx domain.Tx, c domain.Case, claims []domain.IdentityDetail, before domain.Person) (occasion, error) {
	p, err := domain.PersonOf(tx, c)
	o := occasion{c: c, known: before}
	for _, claim := range claims {
		if p.Value(claim.Kind) == claim.Value {
			claim.By = ""
			o.news.Claims = append(o.news.Claims, claim)
		}
	}
	if initials := p.Initials(); initials != before.Initials() {
		o.news.Initials = initials
	}
	if band := p.AgeBand(s.cfg.Now()); band != before.AgeBand(s.cfg.Now()) {
		o.news.AgeBand = band
	}
	return o, err
}

// applyCorrection records what another balai has corrected, and passes it on for all cases of the person.
func (s *Service) applyCorrection(tx domain.Tx, r *row, news News) error {
	c, err := domain.CaseOf(tx, r.Case)
	if err != nil {
		return err
	}
	before, err := domain.PersonOf(tx, c)
	if err != nil {
		return err
	}
	if err := s.cfg.Cases.TakeClaims(tx, c.ID, news.Claims); err != nil {
		return err
	}
	o, err1 := s.correctionIn(tx, c, news.Claims, before)
	cases, err2 := domain.CasesIncludingConfidential(tx, c)
	if err := errors.Join(err1, err2); err != nil {
		return err
	}
	news.Initials, news.AgeBand = o.news.Initials, o.news.AgeBand
	if err := wishWordsTable.Put(tx, r.Owner, r.ID, news); err != nil {
		return err
	}
	if err := s.spreadFromCase(tx, r, o); err != nil {
		return err
	}
	if err := s.dropOutdatedLetters(tx, r); err != nil {
		return err
	}
	for _, other := range cases[1:] {
		if err := s.beginCorrection(tx, s.newRow(feature.Correction, other, ""), other, before.Lacks(news.Claims), before); err != nil {
			return err
		}
	}
	return nil
}

// correctedFor returns the kinds of claim of which a holder must hear.
func (o occasion) correctedFor(h feature.Holding) (kinds []domain.DetailKind) {
	for _, claim := range o.news.Claims {
		concerns := h.Gave(claim.Kind)
		switch {
		case isFile(h.Thing):
			concerns = o.wasInFile(h, claim.Kind)
		case h.Partner == "":
			concerns = concerns && slices.Contains(o.news.outline().Kinds(), claim.Kind)
		}
		if concerns {
			kinds = append(kinds, claim.Kind)
		}
	}
	return kinds
}

// wasInFile reports whether a balai's copy of the file has a kind of claim. What was first learnt after
// the case had left it, such as a phone number, is not its business.
func (o occasion) wasInFile(h feature.Holding, kind domain.DetailKind) bool {
	return slices.ContainsFunc(o.known.Claims, func(c domain.IdentityDetail) bool {
		reached := h.Until.IsZero() || c.Balai == h.Holder || c.At.Unix() <= h.Until.Unix()
		return c.Kind == kind && c.Value != "" && c.Value != domain.NotYet && reached
	})
}

// narrow leaves each holding the kinds that are corrected.
func (o occasion) narrow(all []feature.Holding) {
	for i, h := range all {
		all[i].Kinds = o.correctedFor(h)
		all[i].Unaware = h.Unaware && !h.Entrusted
	}
}

// noteCorrected remembers what a holder is to hear of a correction, and on which basis.
func (g *given) noteCorrected(h feature.Holding) {
	g.Kinds = slices.Compact(slices.Sorted(slices.Values(slices.Concat(g.Kinds, h.Kinds))))
	g.NeedsNoConsent = g.NeedsNoConsent || h.Basis != "" && h.Basis != domain.ByConsent
}

// hears is true for all kinds in a row of an earlier release, which names none.
func (g given) hears(kind domain.DetailKind) bool {
	return len(g.Kinds) == 0 || slices.Contains(g.Kinds, kind)
}

// newsFor returns the part of a correction or a death that the holder of a line may hear.
func (r *row) newsFor(l RecipientStatus, all News) (n News) {
	g := r.Given[l.Holder]
	for _, claim := range all.Claims {
		if g.hears(claim.Kind) {
			n.Claims = append(n.Claims, claim)
		}
	}
	if l.IsPartner || l.hasFile() {
		n.Died = all.Died
	} else {
		n.Claims = outlineClaims(n.Claims)
	}
	if l.IsPartner || slices.Equal(l.Ways, []string{feature.TheFile}) {
		return n
	}
	if g.hears(domain.DetailName) || g.hears(domain.DetailAlias) {
		n.Initials = all.Initials
	}
	if g.hears(domain.DetailBorn) {
		n.AgeBand = all.AgeBand
	}
	return n
}

// outlineClaims keeps what names nobody. It travels as claims, which an earlier release refuses, so that its
// staff get a letter. It would ignore a new field, and answer "done".
func outlineClaims(claims []domain.IdentityDetail) (kept []domain.IdentityDetail) {
	const regency = len("33.72")
	for _, c := range claims {
		bare := domain.IdentityDetail{Kind: c.Kind, Value: c.Value, Standing: c.Standing, At: c.At}
		switch {
		case c.Kind == domain.DetailSex:
			kept = append(kept, bare)
		case c.Kind == domain.DetailRegion && len(c.Value) >= regency && c.Value != domain.NotYet:
			bare.Value = c.Value[:regency]
			kept = append(kept, bare)
		}
	}
	return kept
}

func (n News) outline() feature.Outline {
	p := domain.Person{Claims: outlineClaims(n.Claims)}
	return feature.Outline{Initials: n.Initials, AgeBand: n.AgeBand, Sex: p.Value(domain.DetailSex), Region: p.Value(domain.DetailRegion)}
}

// dropOutdatedLetters keeps a letter that has not left yet from telling a value that was corrected again.
func (s *Service) dropOutdatedLetters(tx domain.Tx, newest *row) error {
	isOutdated := func(l RecipientStatus) bool { return l.IsPartner && l.State == ToWrite && newest.line(l.Holder) != nil }
	if len(newest.Lines) == 0 {
		return nil
	}
	earlier, err := rowsWhere(tx, func(r row) bool {
		return r.Kind == feature.Correction && r.Case == newest.Case && r.ID != newest.ID && slices.ContainsFunc(r.Lines, isOutdated)
	})
	if err != nil {
		return err
	}
	for _, r := range earlier {
		for i, l := range r.Lines {
			g := r.Given[l.Holder]
			if !isOutdated(l) || len(g.Kinds) == 0 {
				continue
			}
			g.Kinds = slices.DeleteFunc(slices.Clone(g.Kinds), newest.Given[l.Holder].hears)
			if len(g.Kinds) == 0 {
				r.Lines[i].State = Dropped
			} else {
				r.Given[l.Holder] = g
			}
		}
		if err := s.save(tx, &r); err != nil {
			return err
		}
	}
	return nil
}
