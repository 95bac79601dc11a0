package caseload

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// maxFamilyLinks bounds the links of one transfer.
const maxFamilyLinks = 40

// A FamilyLink is one half of a relation. It goes with a case from balai to balai, and the relative's case carries
// the other half. A balai that holds both relates the cases again.
//
// One half does not say whose the other is: Expects can be checked only with the other's Key. It also fits only
// the relative's own handle, so whoever has seen a link cannot attach another case with it.
type FamilyLink struct {
	Key       string     `json:"key"`
	Expects   string     `json:"expects"`   // linkProof of the relative's Key and handle
	Relations []Relation `json:"relations"` // without the local case id

	// Only a child's link has these, and only if the carer may be shown.
	Carer      CarerRef            `json:"carer,omitzero"`
	Separation referral.Separation `json:"separation,omitzero"`
}

// A CarerRef says where to ask about a carer.
type CarerRef struct {
	Handle string           `json:"handle"`
	Balai  domain.BalaiCode `json:"balai"` // holds the case as long as the ledger does not know it
}

// A LinkRow is a row of table.FamilyLinks. Its id is Expects.
type LinkRow struct {
	FamilyLink
	Proof string        `json:"proof"`           // what the other half expects
	Other domain.CaseID `json:"other,omitempty"` // the relative's case, once both have been here

	Confirmed   time.Time        `json:"confirmed,omitzero"`    // when the carer's balai last let her be shown
	ConfirmedBy domain.BalaiCode `json:"confirmedBy,omitempty"` // empty once she has moved on
	Withheld    bool             `json:"withheld,omitempty"`    // that balai has refused
}

var FamilyLinksTable = stored.Table[LinkRow]{Name: table.FamilyLinks}

// Put stores r under a case or a handoff.
func (r LinkRow) Put(tx domain.Tx, owner string) error {
	return FamilyLinksTable.Put(tx, owner, r.Expects, r)
}

// WithoutCarer returns r with nothing that points to the relative.
func (r LinkRow) WithoutCarer() LinkRow {
	r.Carer, r.Separation = CarerRef{}, referral.Separation{}
	r.Confirmed, r.ConfirmedBy = time.Time{}, ""
	return r
}

func linkDigest(purpose, a, b string) string {
	sum := sha256.Sum256([]byte(purpose + "\x00" + a + "\x00" + b))
	return hex.EncodeToString(sum[:16])
}

func linkProof(key, handle string) string { return linkDigest("family link proof", key, handle) }

// linkBetween derives the link from the two random case ids, so each of the two transfers gets its half whenever it
// is sealed, also for a relation that an earlier release noted.
func linkBetween(own, other domain.Case) LinkRow {
	key := linkDigest("family link key", string(own.ID), string(other.ID))
	theirs := linkDigest("family link key", string(other.ID), string(own.ID))
	link := FamilyLink{Key: key, Expects: linkProof(theirs, other.Handle)}
	return LinkRow{FamilyLink: link, Proof: linkProof(key, own.Handle), Other: other.ID}
}

// linkToKin returns the link from c to a relative here, with what is stored of it.
func linkToKin(tx domain.Tx, c domain.Case, k Kin) (LinkRow, error) {
	link := linkBetween(c, k.Case)
	if _, err := FamilyLinksTable.Get(tx, c.ID, link.Expects, &link); err != nil {
		return link, err
	}
	link.Other, link.Relations = k.Case.ID, nil
	for _, r := range k.Relations {
		r.Other = ""
		link.Relations = append(link.Relations, r)
	}
	return link, nil
}

func areRelated(tx domain.Tx, id, other domain.CaseID) (bool, error) {
	rows, err := RelationsTable.WithPrefix(tx, string(id), string(other))
	return len(rows) > 0, err
}

// holds is false once staff have removed the relation that r led to.
func (r LinkRow) holds(tx domain.Tx, owner domain.CaseID) (bool, error) {
	if r.Other == "" {
		return true, nil
	}
	return areRelated(tx, owner, r.Other)
}

// FamilyLinksOf returns the links that go with a case: those to its relatives here, then those that it brought.
// tx must be the node's own, so that confidential relatives stay linked too.
func FamilyLinksOf(tx domain.Tx, id domain.CaseID, here domain.BalaiCode, now time.Time) (links []FamilyLink, _ error) {
	c, err := VisibleCase(tx, id)
	if c.ID == "" {
		return nil, err
	}
	kin, err := KinOf(tx, id, now)
	if err != nil {
		return nil, err
	}
	for _, k := range kin {
		link, err := linkWithCarer(tx, c, k, here, now)
		if err != nil {
			return nil, err
		}
		links = append(links, link.FamilyLink)
	}
	brought, err := FamilyLinksTable.Rows(tx, id)
	if err != nil {
		return nil, err
	}
	for _, r := range brought {
		holds, err := r.holds(tx, id)
		if err != nil {
			return nil, err
		}
		if r.Other != "" { // what is known of them here counts
			r = r.WithoutCarer()
		}
		if holds && len(r.Relations) > 0 && !slices.ContainsFunc(links, func(l FamilyLink) bool { return l.Expects == r.Expects }) {
			links = append(links, r.FamilyLink)
		}
	}
	return links[:min(len(links), maxFamilyLinks)], nil
}

// NoteSeparation keeps with both cases why they are parted. The child's link takes it along.
func NoteSeparation(tx domain.Tx, id, other domain.CaseID, s referral.Separation) error {
	one, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	two, err := domain.CaseOf(tx, other)
	if err != nil {
		return err
	}
	for _, pair := range [][2]domain.Case{{one, two}, {two, one}} {
		link, err := linkToKin(tx, pair[0], Kin{Case: pair[1]})
		if err != nil {
			return err
		}
		link.Separation = s
		if err := link.Put(tx, string(pair[0].ID)); err != nil {
			return err
		}
	}
	return nil
}

// checked returns l as it may be stored, or false if another balai's node could not have meant it.
func (l FamilyLink) checked() (FamilyLink, bool) {
	l.Relations = slices.DeleteFunc(slices.Clone(l.Relations), func(r Relation) bool { return !r.IsWellFormed() || r.Other != "" })
	l.Relations = l.Relations[:min(len(l.Relations), len(RelationKinds))]
	if !domain.IsID(l.Carer.Handle) || !domain.IsBalai(l.Carer.Balai) {
		l.Carer, l.Separation = CarerRef{}, referral.Separation{}
	}
	if s := l.Separation; !domain.IsBalai(s.By) || len(s.Act) > domain.MaxValue || len([]rune(s.Reason)) > domain.MaxValue {
		l.Separation = referral.Separation{}
	}
	return l, domain.IsID(l.Key) && domain.IsID(l.Expects) && len(l.Relations) > 0
}

// ReplaceOfferedLinks stores under the key of a handoff the links that came with it, in place of earlier ones.
func ReplaceOfferedLinks(tx domain.Tx, handoffKey, handle string, links []FamilyLink) error {
	earlier, err := takeLinks(tx, handoffKey)
	if err != nil {
		return err
	}
	for _, sent := range links[:min(len(links), maxFamilyLinks)] {
		link, ok := sent.checked()
		if !ok {
			continue
		}
		row, _ := domain.First(earlier, func(r LinkRow) bool { return r.Expects == link.Expects && r.Carer.Handle == link.Carer.Handle })
		row.FamilyLink, row.Proof = link, linkProof(link.Key, handle)
		if err := row.Put(tx, handoffKey); err != nil {
			return err
		}
	}
	return nil
}

// takeLinks removes and returns the links under a key.
func takeLinks(tx domain.Tx, owner string) ([]LinkRow, error) {
	rows, err := FamilyLinksTable.Rows(tx, domain.CaseID(owner))
	if err != nil {
		return nil, err
	}
	for _, r := range rows {
		if err := tx.Delete(table.FamilyLinks, owner, r.Expects); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// AdoptFamilyLinks moves the links of a received transfer to its case, and relates that to the cases here
// that hold their other halves.
func AdoptFamilyLinks(tx domain.Tx, handoffKey string, id domain.CaseID) error {
	links, err := takeLinks(tx, handoffKey)
	if err != nil || len(links) == 0 {
		return err
	}
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	expecting := map[string][]domain.CaseID{}
	err = stored.AllIDs(tx, table.FamilyLinks, func(owner, proof string) (bool, error) {
		if slices.ContainsFunc(links, func(l LinkRow) bool { return l.Proof == proof }) {
			expecting[proof] = append(expecting[proof], domain.CaseID(owner))
		}
		return true, nil
	})
	if err != nil {
		return err
	}
	for _, link := range links {
		if err := link.Put(tx, string(id)); err != nil {
			return err
		}
		for _, other := range expecting[link.Proof] {
			if err := joinHalves(tx, c, link, other); err != nil {
				return err
			}
		}
	}
	return nil
}

// joinHalves relates two cases if each has what the other's link expects. A relative who has left keeps their half
// for the next meeting, and one who is still arriving joins the halves at their own handover.
func joinHalves(tx domain.Tx, c domain.Case, link LinkRow, otherID domain.CaseID) error {
	other, err := VisibleCase(tx, otherID)
	if err != nil || other.ID == c.ID || !isResponsible(other) && other.State != domain.Closed {
		return err
	}
	theirs, err := FamilyLinksTable.Row(tx, otherID, link.Proof)
	if err != nil || linkProof(theirs.Key, other.Handle) != link.Expects {
		return err
	}
	related, err := areRelated(tx, c.ID, otherID)
	if err != nil {
		return err
	}
	removedByStaff := theirs.Other == c.ID
	if !related && !removedByStaff {
		if err := AdoptRelations(tx, c.ID, otherID, link.Relations); err != nil {
			return err
		}
	}
	link, theirs = link.WithoutCarer(), theirs.WithoutCarer()
	link.Other, theirs.Other = otherID, c.ID
	link.Withheld, theirs.Withheld = false, false
	if err := link.Put(tx, string(c.ID)); err != nil {
		return err
	}
	return theirs.Put(tx, string(otherID))
}
