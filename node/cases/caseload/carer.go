package caseload

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
)

// A child's file shows a carer at another balai only while that balai confirms it, which package carers asks for.
// A carer's file never shows where the child is.

// confirmationLasts outlasts a server that is off for a holiday.
const confirmationLasts = 7 * 24 * time.Hour

// dangersFromOthers are the signs for which nobody may be led to a person.
var dangersFromOthers = []danger.Kind{danger.Threat, danger.Violence, danger.Protection}

// CarersOf returns the confirmed carers in the links under a case or a handoff. skip may be nil.
func CarersOf(tx domain.Tx, owner string, now time.Time, skip func(LinkRow) bool) (carers []referral.DistantCarer, _ error) {
	rows, err := FamilyLinksTable.Rows(tx, domain.CaseID(owner))
	if err != nil {
		return nil, err
	}
	shown := map[string]bool{}
	for _, r := range rows {
		if r.Confirmed.IsZero() || domain.Since(now, r.Confirmed) > confirmationLasts || shown[r.Carer.Handle] || skip != nil && skip(r) {
			continue
		}
		holds, err := r.holds(tx, domain.CaseID(owner))
		if err != nil {
			return nil, err
		}
		if kinds := caringKinds(r.Relations, now); holds && len(kinds) > 0 {
			shown[r.Carer.Handle] = true
			carers = append(carers, referral.DistantCarer{Kinds: kinds, Balai: r.ConfirmedBy, Confirmed: r.Confirmed, Separation: r.Separation})
		}
	}
	return carers, nil
}

func caringKinds(relations []Relation, now time.Time) (kinds []string) {
	for _, r := range relations {
		if slices.Contains(carerKinds, r.Kind) && r.holdsOn(domain.DayOf(now)) {
			kinds = append(kinds, r.Kind)
		}
	}
	return kinds
}

// linkWithCarer is linkToKin. It points to the relative only if they are a carer whom the child's file may show.
func linkWithCarer(tx domain.Tx, child domain.Case, k Kin, here domain.BalaiCode, now time.Time) (LinkRow, error) {
	link, err := linkToKin(tx, child, k)
	if err != nil {
		return link, err
	}
	refusedElsewhere := link.Withheld && !isResponsible(k.Case)
	if refusedElsewhere || k.Case.State == domain.Closed || len(caringKinds(k.Relations, now)) == 0 {
		return link.WithoutCarer(), nil
	}
	if isChild, err := mayBeChild(tx, child, now); err != nil || !isChild {
		return link.WithoutCarer(), err
	}
	if barred, err := bars(tx, child, k.Case); err != nil || barred {
		return link.WithoutCarer(), err
	}
	if hidden, err := needsProtection(tx, k.Case, here); err != nil || hidden {
		return link.WithoutCarer(), err
	}
	link.Carer, link.Withheld = CarerRef{Handle: k.Case.Handle, Balai: here}, false
	return link, nil
}

func allBans(tx domain.Tx, c domain.Case) (all []ContactBan, _ error) {
	file, err := personFileOf(tx, c)
	if err != nil {
		return nil, err
	}
	own, err := file.bansOf(c)
	if err != nil {
		return nil, err
	}
	inherited, err := file.inheritedBans()
	return append(own, inherited...), err
}

// bars reports whether the file of c forbids contact with the person of another case.
func bars(tx domain.Tx, c, other domain.Case) (bool, error) {
	bans, err := allBans(tx, c)
	if err != nil || len(bans) == 0 {
		return false, err
	}
	p, err := domain.PersonOf(tx, other)
	return slices.ContainsFunc(bans, func(b ContactBan) bool { return feature.SameName(b.Name, p.Name()) }), err
}

// needsProtection reports whether the place of the person of c must stay unknown at a relative's balai. A ban on
// anybody counts, because whoever is barred may visit that relative.
func needsProtection(tx domain.Tx, c domain.Case, here domain.BalaiCode) (bool, error) {
	person, err := disclosure.Of(tx, c.ID)
	if err != nil || person.Restricted {
		return true, err
	}
	all, err := domain.CasesIncludingConfidential(tx, c)
	if err != nil || slices.ContainsFunc(all, func(one domain.Case) bool { return disclosure.Secret(tx, one) }) {
		return true, err
	}
	bans, err := allBans(tx, c)
	if err != nil || len(bans) > 0 {
		return true, err
	}
	file, err := DangersOf(tx, c, here)
	fromOthers := func(k danger.Kind) bool { return slices.Contains(dangersFromOthers, k) }
	return slices.ContainsFunc(danger.KindsOf(file.Travelling()), fromOthers), err
}

// LinkChildrenWhoStay lets the files of the children who stay here follow a carer who was handed over.
func LinkChildrenWhoStay(tx domain.Tx, carer domain.Case, here domain.BalaiCode, now time.Time) error {
	kin, err := KinOf(tx, carer.ID, now)
	if err != nil {
		return err
	}
	for _, k := range kin {
		if !isResponsible(k.Case) {
			continue
		}
		back := Kin{Case: carer}
		for _, r := range k.Relations {
			back.Relations = append(back.Relations, r.Reversed())
		}
		link, err := linkWithCarer(tx, k.Case, back, here, now)
		if err != nil {
			return err
		}
		if link.Carer.Handle == "" {
			continue
		}
		if err := link.Put(tx, string(k.Case.ID)); err != nil {
			return err
		}
	}
	return nil
}

// MayShowCarer reports whether the holder of a link's proof may show that this balai serves the person of c.
func MayShowCarer(tx domain.Tx, c domain.Case, proof string, here domain.BalaiCode, now time.Time) (bool, error) {
	if !isResponsible(c) || c.Died != "" {
		return false, nil
	}
	links, err := FamilyLinksOf(tx, c.ID, here, now)
	if err != nil || !slices.ContainsFunc(links, func(l FamilyLink) bool { return l.Expects == proof }) {
		return false, err
	}
	hidden, err := needsProtection(tx, c, here)
	return !hidden, err
}
