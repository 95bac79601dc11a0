package caseload

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// A node of 0.1.0 keeps only the fields that it knows, and hands on only those. What must not
// get lost there is also written into a text that it keeps. People read it there, and a later node
// makes a field of it again. The wordings are read by programs: they never change.

const (
	alertLead      = alertLabel + ": "
	correctionLine = "[Ralat: menggantikan catatan %s, %s]\n"
)

var correctionPattern = regexp.MustCompile(`^\[Ralat: menggantikan catatan [^,\n]*, ([0-9a-f]{32})\]\n`)

// InWords returns b as it travels: its history ends with its alert, and each correction says
// which note it replaces.
func (b Bundle) InWords() Bundle {
	b.Notes = correctionsInWords(b.Notes)
	if said, since, _ := alertInWords(b.Steps); said != b.Case.Alert {
		at := b.Case.Changed
		if !at.After(since) { // the newest line counts, whatever the clocks of other balai showed
			at = since.Add(time.Millisecond)
		}
		id := sha256.Sum256(fmt.Append(nil, b.Case.Handle, at.UnixNano(), b.Case.Alert))
		b.Steps = append(slices.Clone(b.Steps), casework.Step{
			ID:    fmt.Sprintf("%x", id[:16]),
			Case:  b.Case.ID,
			At:    at,
			Balai: b.Balai,
			What:  casework.WasEdited,
			Stage: b.Case.Stage,
			Words: alertLine(b.Case.Alert),
		})
	}
	return b
}

func alertLine(alert string) string { return alertLead + cmp.Or(alert, "-") }

// alertInWords returns the alert as the newest line of a history has it.
func alertInWords(steps []casework.Step) (alert string, at time.Time, found bool) {
	for _, s := range steps {
		if words, is := strings.CutPrefix(s.Words, alertLead); is && s.What == casework.WasEdited && !s.At.Before(at) {
			alert, at, found = words, s.At, true
		}
	}
	if alert == "-" {
		alert = ""
	}
	letters := []rune(alert) // the reason of an edit may follow it
	return string(letters[:min(len(letters), casework.MaxValue)]), at, found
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
func longTexts(n *casework.Note) []*string { return []*string{&n.Text, &n.Response, &n.FollowUp} }

// correctionsInWords returns the notes with a line in each correction that names the note which
// it replaces.
func correctionsInWords(all []casework.Note) []casework.Note {
	list := slices.Clone(all)
	for i, n := range list {
		if n.Corrects == "" {
			continue
		}
		when := "sebelumnya"
		if j := slices.IndexFunc(all, func(old casework.Note) bool { return old.ID == n.Corrects }); j >= 0 {
			when = all[j].At.UTC().Format("02-01-2006 15.04 UTC")
		}
		line := fmt.Sprintf(correctionLine, when, n.Corrects)
		for _, text := range longTexts(&list[i]) {
			if correctionPattern.MatchString(*text) {
				break
			}
			if utf8.RuneCountInString(line+*text) <= casework.MaxText {
				*text = line + *text
				break
			}
		}
	}
	return list
}

// correctionFromWords makes a field of that line. Anybody can type it, so it counts only if both
// notes have one author, as mayCorrect asks.
func (m *merger) correctionFromWords(n *casework.Note, came []casework.Note) error {
	for _, text := range longTexts(n) {
		line := correctionPattern.FindStringSubmatch(*text)
		if line == nil {
			continue
		}
		var old casework.Note
		if i := slices.IndexFunc(came, func(c casework.Note) bool { return string(c.ID) == line[1] }); i >= 0 {
			old = came[i]
		} else if _, err := m.tx.Get(table.Notes, string(m.c.ID), line[1], &old); err != nil {
			return err
		}
		rest := strings.TrimPrefix(*text, line[0])
		ours := string(n.Corrects) == line[1] || n.Corrects == "" && old.ID != "" && old.ID != n.ID && old.By == n.By && old.Balai == n.Balai
		if ours && (text != &n.Text || casework.Visible(rest) != "") {
			n.Corrects, *text = casework.NoteID(line[1]), rest
			return nil
		}
	}
	return nil
}
