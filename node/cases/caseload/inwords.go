package caseload

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// Release 0.1 had no fields for the alert of a case and for the note that a correction replaces. Releases up to 1.1
// therefore also send both as text, and stored files may have only that text. This file reads it.

const alertLead = alertLabel + ": "

var correctionPattern = regexp.MustCompile(`^\[Ralat: menggantikan catatan [^,\n]*, ([0-9a-f]{32})\]\n`)

// InWords returns b as it travels: its history ends with the words of the records that an older node may drop.
func (b Bundle) InWords() Bundle {
	b = b.withoutEarlierVersions()
	b.Steps = b.ownSteps()
	b.Case.Alert = cmp.Or(b.Case.Alert, alertStillSaid(b.Steps))
	for i, words := range b.droppedInWords() {
		at := b.Case.Changed.Add(time.Duration(i))
		b.Steps = append(b.Steps, domain.HistoryEntry{
			ID: idOfWords(b.Case, at, words), Case: b.Case.ID, At: at, Balai: b.Balai, What: domain.WasEdited, Stage: b.Case.Stage, Words: words,
		})
	}
	return b
}

func alertLine(alert string) string { return alertLead + cmp.Or(alert, "-") }

// alertInWords returns the alert as the newest line of a history has it.
func alertInWords(steps []domain.HistoryEntry) (alert string, at time.Time, found bool) {
	for _, s := range steps {
		if words, is := strings.CutPrefix(s.Words, alertLead); is && s.What == domain.WasEdited && !s.At.Before(at) {
			alert, at, found = words, s.At, true
		}
	}
	if alert == "-" {
		alert = ""
	}
	letters := []rune(alert) // the reason of an edit may follow it
	return string(letters[:min(len(letters), domain.MaxValue)]), at, found
}

// alertStillSaid is the alert of a case whose field is empty. Whoever takes an alert away leaves a
// line with "-", so any other came while this node ran 0.1.0.
func alertStillSaid(steps []domain.HistoryEntry) string {
	if said, _, _ := alertInWords(steps); !strings.HasPrefix(said, "- ") {
		return said
	}
	return ""
}

// TakeAlertsFromWords gives their alert to the cases that arrived while this node ran 0.1.0.
func (cs *Cases) TakeAlertsFromWords(ctx context.Context) error {
	mayLack := func(_ domain.Tx, c domain.Case) bool {
		return c.From != "" && c.Alert == "" && c.State != domain.HandedOver
	}
	return upgradeCases(ctx, cs.cfg.Store, mayLack, takeAlertFromWords)
}

// upgradeCases calls upgrade for the cases that wants accepts.
func upgradeCases(
	ctx context.Context, store domain.Store, wants func(domain.Tx, domain.Case) bool, upgrade func(domain.Tx, domain.CaseID) error,
) error {
	var ids []domain.CaseID
	err := store.View(func(tx domain.Tx) error {
		return domain.CasesTable.ScanAll(tx, func(_, _ string, decode func(*domain.Case) error) (bool, error) {
			var c domain.Case
			if decode(&c) == nil && wants(tx, c) { // doctor tells of damage
				ids = append(ids, c.ID)
			}
			return true, ctx.Err()
		})
	})
	if err != nil {
		return err
	}
	for some := range slices.Chunk(ids, 100) {
		failed := store.Update(ctx, func(tx domain.Tx) error {
			for _, id := range some {
				if err := upgrade(tx, id); err != nil {
					return err
				}
			}
			return nil
		})
		err = errors.Join(err, failed) // a damaged case does not hold up the other batches
	}
	return err
}

// takeAlertFromWords leaves the revision: the file says nothing new, and may be on offer.
func takeAlertFromWords(tx domain.Tx, id domain.CaseID) error {
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) || c.Alert != "" { // erased or edited meanwhile
		return nil
	}
	steps, also := domain.StepsTable.Rows(tx, id)
	if c.Alert = alertStillSaid(steps); err != nil || also != nil || c.Alert == "" {
		return errors.Join(err, also)
	}
	return put(tx, domain.CasesTable, id, string(id), c)
}

// alert returns the alert of the case, and whether b says anything about it.
func (b Bundle) alert() (string, bool) {
	said, _, found := alertInWords(b.Steps)
	if b.Case.Alert != "" || !found || b.KeepsAlert && strings.HasPrefix(said, "- ") {
		return b.Case.Alert, b.KeepsAlert
	}
	return said, true
}

// correctionFromWords makes a field of the line that names the replaced note. Anybody can type it, so it counts
// only if both notes have one author, as mayCorrect asks.
func (m *merger) correctionFromWords(n *domain.Note, came []domain.Note) error {
	for _, text := range []*string{&n.Text, &n.Response, &n.FollowUp} {
		line := correctionPattern.FindStringSubmatch(*text)
		if line == nil {
			continue
		}
		var old domain.Note
		if i := slices.IndexFunc(came, func(c domain.Note) bool { return string(c.ID) == line[1] }); i >= 0 {
			old = came[i]
		} else if _, err := domain.NotesTable.Get(m.tx, m.c.ID, line[1], &old); err != nil {
			return err
		}
		rest := strings.TrimPrefix(*text, line[0])
		ours := string(n.Corrects) == line[1] || n.Corrects == "" && old.ID != "" && old.ID != n.ID && old.By == n.By && old.Balai == n.Balai
		if ours && (text != &n.Text || domain.Visible(rest) != "") {
			n.Corrects, *text = domain.NoteID(line[1]), rest
			return nil
		}
	}
	return nil
}
