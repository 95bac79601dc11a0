package caseload

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

// omittedVersion is the text of an earlier version of a note whose words were left out. It is stored and travels.
const omittedVersion = "[Isi versi lama tidak disertakan]"

// earlierVersions returns the notes that n corrects, the newest first.
func earlierVersions(notes []casework.Note, n casework.Note) (ids []casework.NoteID) {
	for n.Corrects != "" && !slices.Contains(ids, n.Corrects) { // notes from elsewhere could correct each other in a circle
		ids = append(ids, n.Corrects)
		n, _ = casework.First(notes, func(old casework.Note) bool { return old.ID == n.Corrects })
	}
	return ids
}

// withoutText keeps the row of an earlier version, because an incident has the id of its first version.
func withoutText(n casework.Note) casework.Note {
	n.Text = omittedVersion
	n.Place, n.Profession, n.Activity, n.Response, n.FollowUp, n.Event = "", "", "", "", "", ""
	return n
}

// withoutEarlierVersions is b for another balai. The task to read an earlier version quotes it, so that stays too.
func (b Bundle) withoutEarlierVersions() Bundle {
	corrected := casework.Corrections(b.Notes)
	b.Notes = clearedCopy(b.Notes, func(n *casework.Note) {
		if corrected[n.ID] != "" {
			*n = withoutText(*n)
		}
	})
	b.Care.Tasks = slices.DeleteFunc(slices.Clone(b.Care.Tasks), func(t care.Record[care.Task]) bool {
		return corrected[casework.NoteID(t.ID)] != ""
	})
	return b
}
