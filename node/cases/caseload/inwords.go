package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A node of 0.1.0 keeps only the fields that it knows, and hands on only those. What must not
// get lost there is also written into a text that it keeps. People read it there. Of an alert and a
// correction a later node makes a field again: these wordings are read by programs and never change.

const (
	alertLead      = alertLabel + ": "
	correctionLine = "[Ralat: menggantikan catatan %s, %s]\n"
	timeInWords    = "02-01-2006 15.04 UTC"
)

var correctionPattern = regexp.MustCompile(`^\[Ralat: menggantikan catatan [^,\n]*, ([0-9a-f]{32})\]\n`)

// InWords returns b as it travels: its history ends with its alert and with what else 0.1.0 has no
// field for, and each correction says which note it replaces.
func (b Bundle) InWords() Bundle {
	b = b.withoutEarlierVersions()
	b.Notes, b.Steps = correctionsInWords(b.Notes), b.ownSteps()
	say := func(at time.Time, words string) {
		b.Steps = append(b.Steps, domain.HistoryEntry{
			ID: idOfWords(b.Case, at, words), Case: b.Case.ID, At: at, Balai: b.Balai, What: domain.WasEdited, Stage: b.Case.Stage, Words: words,
		})
	}
	b.Case.Alert = cmp.Or(b.Case.Alert, alertStillSaid(b.Steps))
	if said, since, _ := alertInWords(b.Steps); said != b.Case.Alert {
		at := b.Case.Changed
		if !at.After(since) { // the newest line counts, whatever the clocks of other balai showed
			at = since.Add(time.Millisecond)
		}
		say(at, alertLine(b.Case.Alert))
	}
	for i, text := range b.droppedInWords() {
		say(b.Case.Changed.Add(time.Duration(i)), text)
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

// TakeAlertsFromWords gives their alert to the cases that arrived while this node ran 0.1.0. It
// reads the cases once, at the first start after an upgrade.
func (cs *Cases) TakeAlertsFromWords(ctx context.Context) error {
	mayLack := func(_ domain.Tx, c domain.Case) bool {
		return c.From != "" && c.Alert == "" && c.State != domain.HandedOver
	}
	return upgradeCasesOnce(ctx, cs.cfg.Store, "alerts from words", mayLack, takeAlertFromWords)
}

// upgradeCasesOnce calls upgrade for the cases that wants accepts, unless doneRow in Settings says that this was done.
func upgradeCasesOnce(
	ctx context.Context, store domain.Store, doneRow string,
	wants func(domain.Tx, domain.Case) bool, upgrade func(domain.Tx, domain.CaseID) error,
) error {
	var done bool
	var ids []domain.CaseID
	err := store.View(func(tx domain.Tx) error {
		if _, err := tx.Get(table.Settings, domain.NodeOwner, doneRow, &done); done || err != nil {
			return err
		}
		return tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
			var c domain.Case
			if decode(&c) == nil && wants(tx, c) { // doctor tells of damage
				ids = append(ids, c.ID)
			}
			return true, ctx.Err()
		})
	})
	if done || err != nil {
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
	if err != nil {
		return err
	}
	return store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Settings, domain.NodeOwner, doneRow, true) })
}

// takeAlertFromWords leaves the revision: the file says nothing new, and may be on offer.
func takeAlertFromWords(tx domain.Tx, id domain.CaseID) error {
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) || c.Alert != "" { // erased or edited meanwhile
		return nil
	}
	steps, also := stored.Rows[domain.HistoryEntry](tx, table.Steps, id)
	if c.Alert = alertStillSaid(steps); err != nil || also != nil || c.Alert == "" {
		return errors.Join(err, also)
	}
	return put(tx, table.Cases, id, string(id), &c)
}

// alert returns the alert of the case, and whether b says anything about it.
func (b Bundle) alert() (string, bool) {
	said, _, found := alertInWords(b.Steps)
	if b.Case.Alert != "" || !found || b.KeepsAlert && strings.HasPrefix(said, "- ") {
		return b.Case.Alert, b.KeepsAlert
	}
	return said, true
}

// longTexts are the fields of n that can begin with a line of ours.
func longTexts(n *domain.Note) []*string { return []*string{&n.Text, &n.Response, &n.FollowUp} }

// correctionsInWords returns the notes with a line in each correction that names the note which
// it replaces.
func correctionsInWords(all []domain.Note) []domain.Note {
	list := slices.Clone(all)
	for i, n := range list {
		if n.Corrects == "" {
			continue
		}
		when := "sebelumnya"
		if j := slices.IndexFunc(all, func(old domain.Note) bool { return old.ID == n.Corrects }); j >= 0 {
			when = all[j].At.UTC().Format(timeInWords)
		}
		line := fmt.Sprintf(correctionLine, when, n.Corrects)
		for _, text := range longTexts(&list[i]) {
			if correctionPattern.MatchString(*text) {
				break
			}
			if utf8.RuneCountInString(line+*text) <= domain.MaxText {
				*text = line + *text
				break
			}
		}
	}
	return list
}

// correctionFromWords makes a field of that line. Anybody can type it, so it counts only if both
// notes have one author, as mayCorrect asks.
func (m *merger) correctionFromWords(n *domain.Note, came []domain.Note) error {
	for _, text := range longTexts(n) {
		line := correctionPattern.FindStringSubmatch(*text)
		if line == nil {
			continue
		}
		var old domain.Note
		if i := slices.IndexFunc(came, func(c domain.Note) bool { return string(c.ID) == line[1] }); i >= 0 {
			old = came[i]
		} else if _, err := m.tx.Get(table.Notes, string(m.c.ID), line[1], &old); err != nil {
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
