package caseload

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// omittedVersion is the text of an earlier version of a note whose words were left out. It is stored and travels.
const omittedVersion = "[Isi versi lama tidak disertakan]"

// earlierVersions returns the notes that n corrects, the newest first.
func earlierVersions(notes []domain.Note, n domain.Note) (ids []domain.NoteID) {
	for n.Corrects != "" && !slices.Contains(ids, n.Corrects) { // notes from elsewhere could correct each other in a circle
		ids = append(ids, n.Corrects)
		n, _ = domain.First(notes, func(old domain.Note) bool { return old.ID == n.Corrects })
	}
	return ids
}

// withoutText keeps the row of an earlier version, because an incident has the id of its first version.
func withoutText(n domain.Note) domain.Note {
	n.Text = omittedVersion
	n.Place, n.Profession, n.Activity, n.Response, n.FollowUp, n.Event = "", "", "", "", "", ""
	return n
}

// withoutEarlierVersions is b for another balai. The task to read an earlier version quotes it, so that stays too.
func (b Bundle) withoutEarlierVersions() Bundle {
	corrected := domain.Corrections(b.Notes)
	b.Notes = clearedCopy(b.Notes, func(n *domain.Note) {
		if corrected[n.ID] != "" {
			*n = withoutText(*n)
		}
	})
	b.Care.Tasks = slices.DeleteFunc(slices.Clone(b.Care.Tasks), func(t care.Record[care.Task]) bool {
		return corrected[domain.NoteID(t.ID)] != ""
	})
	return b
}
