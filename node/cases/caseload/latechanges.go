package caseload

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// A node whose whole disk was set back cannot know it before it hears the ledger, and lets
// people edit a case that has left since. Such an edit must not overwrite what the
// responsible balai decided, and must not be lost: it follows the case as an addendum.
//
// The addendum has the id of its step. A balai that has this step got the edit with the
// file and drops the addendum. So no clock, which may be set back too, decides what is new.

// How the lines begin that an edit leaves in the history.
const (
	alertLabel       = "Harus segera diketahui"
	diedLabel        = "Meninggal dunia"
	deathUndoneLabel = "Catatan kematian ditarik"
)

var urgencyWords = map[domain.Urgency]string{
	domain.Within24h: "darurat, 24 jam",
	domain.Within3d:  "mendesak, 3 hari",
	domain.NotUrgent: "biasa",
}

// sharedFields are the names and values of those fields of c that matter to another balai.
func sharedFields(c domain.Case) [][2]string {
	state := "terbuka"
	if c.State == domain.Closed {
		state = "ditutup, " + c.Reason
	}
	return [][2]string{
		{"Keadaan kasus", state},
		{"Tahap", fmt.Sprint(uint8(c.Stage))},
		{"Urgensi", urgencyWords[c.Urgency]},
		{"Model layanan", string(c.Mode)},
		{"Klaster", c.Cluster},
		{"Kategori PPKS", domain.JoinCodes(c.PPKS)},
		{"Ragam disabilitas", domain.JoinCodes(c.Ragam)},
		{"Kelompok rahasia", domain.JoinCodes(c.Confidentiality)},
		{"Dasar pemrosesan", string(c.Basis)},
		{"Cara masuk", c.Source},
		{"Kebutuhan", c.Need},
		{alertLabel, c.Alert},
	}
}

// changedAlert is the new alert as a line of the file, or "". So the history keeps each wording,
// also at a node whose program drops the field.
func (f *caseTx) changedAlert() string {
	if f.c.Alert == f.was.Alert {
		return ""
	}
	return alertLine(f.c.Alert)
}

// withChanges returns the row of a step, with the fields that somebody changed by it.
func (f *caseTx) withChanges(s domain.HistoryEntry) stepRow {
	row := stepRow{HistoryEntry: s, NewLead: s.What == domain.WasEdited && f.c.Lead != f.was.Lead && f.c.Lead != ""}
	switch s.What {
	case domain.WasEdited, domain.WasMoved, domain.WasClosed, domain.WasReopened:
		before := sharedFields(f.was)
		for i, field := range sharedFields(f.c) {
			if field != before[i] {
				row.Changes = append(row.Changes, field[0]+": "+cmp.Or(field[1], "-"))
			}
		}
	}
	return row
}

// changedNames names what an edit was about. Of an edit at another balai only its words tell.
func changedNames(r stepRow) (names []string) {
	if r.What != domain.WasEdited {
		return nil
	}
	if r.NewLead {
		names = append(names, "Penanggung jawab")
	}
	for _, line := range r.Changes {
		name, _, _ := strings.Cut(line, ":")
		names = append(names, name)
	}
	if tellsOfRetraction(r.HistoryEntry) {
		label, _, _ := strings.Cut(r.Words, ":")
		names = append(names, label)
	}
	for _, name := range []string{alertLabel, diedLabel, deathUndoneLabel} {
		if len(names) == 0 && strings.HasPrefix(r.Words, name) {
			names = append(names, name)
		}
	}
	return names
}

// changeNotes returns an addendum for each step by which somebody here changed fields of c.
func changeNotes(tx domain.Tx, c domain.Case, h domain.HandoffID) (notes []domain.Note, err error) {
	rows, err := timeline.StepsTable.Rows(tx, c.ID)
	when := "sebelum balai itu tahu bahwa kasus sudah pindah"
	if c.Lapsed != "" {
		when = "setelah rujukan berakhir tanpa serah terima"
	}
	for _, s := range rows {
		if len(s.Changes) == 0 {
			continue
		}
		n := domain.Note{
			ID:           domain.NoteID(s.ID),
			Case:         c.ID,
			At:           s.At,
			Written:      cmp.Or(s.Written, s.At),
			By:           s.By,
			Balai:        s.Balai,
			Kind:         "progress",
			Confidential: disclosure.Secret(tx, c), // the case may not be secret there yet
			Addendum:     true,
			Handoff:      h,
			Version:      1,
		}
		text := []rune(strings.TrimSpace(fmt.Sprintf(
			"Diubah di %s %s. Periksa, lalu terapkan bila perlu.\n%s\n%s",
			s.Balai, when, strings.Join(s.Changes, "\n"), s.Words,
		)))
		for _, part := range []*string{&n.Text, &n.Response, &n.FollowUp} { // one field alone may fill a note
			size := min(len(text), domain.MaxText)
			*part, text = string(text[:size]), text[size:]
		}
		notes = append(notes, n)
	}
	return notes, err
}

// withoutSteps returns the notes that tell of none of these steps.
func withoutSteps(notes []domain.Note, steps []domain.HistoryEntry) []domain.Note {
	known := make(map[string]bool, len(steps))
	for _, s := range steps {
		known[s.ID] = true
	}
	return slices.DeleteFunc(slices.Clone(notes), func(n domain.Note) bool { return known[string(n.ID)] })
}

// lateNotes adds the notes that follow a case, except those about edits that came with its file.
func (m *merger) lateNotes(list []domain.Note) error {
	steps, err := domain.StepsTable.Rows(m.tx, m.c.ID)
	if err != nil {
		return err
	}
	return m.notes(withoutSteps(list, steps))
}

// keepChanges saves as addenda the edits made here that a returning file lacks, before its
// fields overwrite them.
func (m *merger) keepChanges(b Bundle, h domain.HandoffID) error {
	notes, err := changeNotes(m.tx, m.c, h)
	if err != nil {
		return err
	}
	for _, n := range withoutSteps(notes, b.Steps) {
		if err := m.addIfMissing(domain.NotesTable, string(n.ID), n); err != nil {
			return err
		}
	}
	return nil
}
