package caseload

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/domain/revocation"
)

// WithProtection adds to addenda of b what protects the person and is no addendum: signs of danger, and the
// allergies, warnings and bans of their other cases. Unlike a file, addenda cannot be refused for a list that is too long.
func (a Addenda) WithProtection(tx domain.Tx, b Bundle) (Addenda, error) {
	p, err := personFileAsSent(tx, b.Case)
	if err != nil {
		return a, err
	}
	with := Bundle{Balai: b.Balai, Case: b.Case, Consents: b.Consents, Care: a.Care}
	if b.Case.State != domain.HandedOver { // later signs may be of a case that is none of the other balai's business
		dangers, err := DangersOf(tx, b.Case, b.Balai)
		if err != nil {
			return a, err
		}
		if with, err = with.WithSigns(dangers.Travelling()); err != nil {
			return a, err
		}
	}
	if err := with.addReportedAllergies(p); err != nil {
		return a, err
	}
	if len(p.Known()) > 1 {
		err = with.addInherited(p)
	}
	a.Care = with.Care
	return a, err
}

// addInherited makes each warning an entry, because addenda change no field of the case.
func (b *Bundle) addInherited(p personFile) error {
	if err := b.addAllergies(p); err != nil && !errors.Is(err, errLongAllergies) {
		return err
	}
	warnings, err := p.warnings()
	if err != nil {
		return err
	}
	for _, w := range warnings {
		if !w.Inherited {
			continue
		}
		if err := b.addWarningEntry(w); err != nil {
			return err
		}
	}
	return b.addBans(p)
}

// WithProtectionEntry returns a with one more entry.
func (a Addenda) WithProtectionEntry(r care.Record[care.ProtectionEntry]) (Addenda, error) {
	with := Bundle{Care: a.Care}
	err := addRecord(&with, care.ProtectionsTable, r)
	a.Care = with.Care
	return a, err
}

// Vital returns the part of a that follows a person on the road, whatever they have withdrawn or restricted.
func (a Addenda) Vital() Addenda {
	isOfOtherTable := func(r revocation.Retraction) bool { return len(r.Rows) == 0 || !care.KindOf(r.Rows[0].Table).Vital }
	return Addenda{Handoff: a.Handoff, Care: a.Care.Vital(), Retractions: slices.DeleteFunc(slices.Clone(a.Retractions), isOfOtherTable)}
}

// confidentiality adds the groups that the other balai has given the case. They never fall away from afar.
func (m *merger) confidentiality(groups []domain.ConfidentialityGroup) error {
	all := union(m.c.Confidentiality, groups)
	if len(all) == len(m.c.Confidentiality) {
		return nil
	}
	slices.Sort(all)
	m.c.Confidentiality, m.added = all, true
	m.c = m.c.WithConfidentiality(m.c)
	return m.record(m.tx, domain.Actor{Via: "node"}, domain.GrantSecrecy, ofSecrecy, m.c)
}

// recallConfidentiality gives a restored case the groups that it had, if the other balai was told of all of them.
func (m *merger) recallConfidentiality(told []domain.ConfidentialityGroup) error {
	if lost := m.c.GroupsBeforeRestore(); lost == 0 || len(told) < lost {
		return nil
	}
	m.c.Confidentiality, m.c.LostGroups, m.added = slices.Sorted(slices.Values(told)), 0, true
	return m.record(m.tx, domain.Actor{Via: "node"}, domain.GrantSecrecy, ofSecrecy, m.c)
}

// copyOf returns how current c is, if a transfer has brought it. A case that is being sent on is as current as it came.
func copyOf(tx domain.Tx, c domain.Case) (referral.Copy, error) {
	if c.From == "" || c.Handoff == "" {
		return referral.Copy{}, nil
	}
	h, err := referral.StoredHandoffsTable.Row(tx, domain.NodeOwner, c.Handoff)
	if c.State == domain.Arriving && h.AfterLapse == referral.LapseReplaced { // the file of the new transfer has not come
		phone := h.Sender.Outage.Phone
		return referral.Copy{State: referral.CopyIncomplete, From: h.From, Cause: referral.CauseEntriesPending, Phone: phone}, err
	}
	if err != nil || c.State != domain.OnOffer {
		return h.CopyStatus(), err
	}
	links, err := CaseHandoffsTable.Rows(tx, c.ID)
	if err != nil {
		return referral.Copy{}, err
	}
	var brought HandoffLink
	for _, l := range links {
		if l.Stage == linkReceived && l.At.After(brought.At) {
			brought = l
		}
	}
	if brought.Handoff == "" {
		return referral.Copy{}, nil
	}
	h, err = referral.StoredHandoffsTable.Row(tx, domain.NodeOwner, brought.Handoff)
	return h.CopyStatus(), err
}

// confidentialityFollows reports whether p only adds secrecy groups to a case whose transfer is accepted, so that they reach
// the other balai. An offer that is still unanswered can be withdrawn instead.
func confidentialityFollows(tx domain.Tx, c domain.Case, p domain.Patch) (bool, error) {
	if c.State != domain.OnOffer && c.State != domain.Arriving || !p.OnlyConfidentiality() || p.Loosens(c) {
		return false, nil
	}
	h, err := referral.StoredHandoffsTable.Row(tx, domain.NodeOwner, c.Handoff)
	return ConfidentialityFollowsAt(h.Stage) || h.CareContinues(), err
}

// ConfidentialityFollowsAt reports whether a secrecy group can be added to a case whose transfer is at this stage.
func ConfidentialityFollowsAt(stage string) bool {
	return slices.Contains([]string{"accepted", "departed", "cancelling"}, stage)
}
