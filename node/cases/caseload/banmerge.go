package caseload

import (
	"cmp"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// Only somebody who has seen a ban lifts it. So each version of a contact lists the bans that its author knew of.

type contactRecord = care.Record[care.RelatedPerson]

func isBarred(r contactRecord) bool { return r.Data.Barred && !r.Data.Removed }

// knownBans takes a barred row of release 0.7 or earlier, which lists none, for the version that set the ban.
func knownBans(r contactRecord) []care.Ban {
	if isBarred(r) && len(r.Data.Bans) == 0 {
		return []care.Ban{{Balai: r.Balai, Version: r.Version}}
	}
	return r.Data.Bans
}

// withBans keeps the newest if there are too many. A ban that is forgotten counts as not seen.
func withBans(list []care.Ban, more ...care.Ban) []care.Ban {
	list = union(list, more)
	slices.SortFunc(list, func(a, b care.Ban) int {
		return cmp.Or(cmp.Compare(a.Version, b.Version), cmp.Compare(a.Balai, b.Balai))
	})
	return list[max(0, len(list)-domain.MaxCodes):]
}

// bansOfEdit returns the bans of a version that this balai writes over another.
func bansOfEdit(before, after contactRecord) []care.Ban {
	if isBarred(after) && !isBarred(before) {
		return withBans(knownBans(before), care.Ban{Balai: after.Balai, Version: after.Version})
	}
	return knownBans(before)
}

// standingBans returns none unless ref is a barred contact.
func (f *caseTx) standingBans(ref revocation.RowRef) ([]care.Ban, error) {
	if ref.Table != table.Circle {
		return nil, nil
	}
	row, err := care.CircleTable.Row(f.tx, f.c.ID, ref.Key)
	if !isBarred(row) {
		return nil, err
	}
	return knownBans(row), err
}

// hasSeenBans reports whether the author of one version knew all bans of another.
func hasSeenBans(version, barred contactRecord) bool {
	return !slices.ContainsFunc(knownBans(barred), func(ban care.Ban) bool {
		isOwn := ban.Balai == version.Balai && ban.Version < version.Version
		return !isOwn && !slices.Contains(version.Data.Bans, ban)
	})
}

func asContact(r care.Record[care.Checked]) contactRecord {
	data, _ := r.Data.(care.RelatedPerson)
	return contactRecord{Balai: r.Balai, Version: r.Version, Data: data}
}

// joinContacts is joinCopies for a contact. writer is who wrote came, by the word of its sender.
func (m *merger) joinContacts(have, came care.Record[care.Checked], writer domain.BalaiCode) (_ care.Record[care.Checked], changed bool) {
	joined, changed := m.joinCopies(care.KindOf(table.Circle), have, came)
	ours, theirs := asContact(have), asContact(came)
	theirs.Balai = writer
	kept, other := ours, theirs
	if changed {
		kept, other = theirs, ours
	}
	bans := withBans(knownBans(ours), knownBans(theirs)...)
	isOwn := func(ban care.Ban) bool { return ban.Balai == m.cfg.Balai }
	liftsOwnBan := isBarred(ours) && !isBarred(kept) && slices.ContainsFunc(knownBans(ours), isOwn)
	switch {
	case liftsOwnBan && m.newFile != "": // as a new ban, it goes back to the sender
		joined.Version++
		joined.Handoff = m.newFile
		bans = withBans(bans, care.Ban{Balai: m.cfg.Balai, Version: joined.Version})
	case !isBarred(other) || hasSeenBans(kept, other):
		return joined, changed
	case isBarred(kept) && slices.Equal(bans, knownBans(kept)):
		return joined, changed
	case !isBarred(kept): // a form that was opened before the ban came must be out of date
		joined.Version = max(came.Version, have.Version+1)
		joined.Handoff = cmp.Or(came.Handoff, have.Handoff)
	}
	kept.Data.Barred, kept.Data.Removed, kept.Data.Bans = true, false, bans
	joined.Data = kept.Data
	return joined, true
}
