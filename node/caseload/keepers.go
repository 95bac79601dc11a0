package caseload

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/internal/oldfacts"
	"serasi/node/room"
)

// Keepers look after drafts, the files of documents, and what points to other cases.
func (cs *Cases) Keepers() []room.Keeper {
	return []room.Keeper{
		{
			Table:  table.Drafts,
			Label:  casework.Label{ID: "Isian yang belum disimpan", EN: "A form that was not saved"},
			Search: room.Each(table.Drafts, aboutDraft),
			Sweep:  func(ctx context.Context) error { _, err := cs.Drafts().Sweep(ctx); return err },
		},
		{Table: table.BedNights, Mend: cs.noteEarlierNights},
		{Table: table.Deaths, Mend: cs.oldFacts().Run},
		{Table: table.Documents, Files: documentFiles},
		{Table: table.RetractedRows, Files: retractedFiles, Sweep: cs.SweepRetracted, Mend: cs.clearEarlierMoves},
		{Table: table.Changes, Sweep: cs.sweepChanges, Mend: cs.findLostRecords},
		room.PointingTo(table.Decisions, func(d casework.PairDecision) []casework.CaseID { return d.Cases[:] }),
		room.PointingTo(table.Relations, func(r Relation) []casework.CaseID { return []casework.CaseID{r.Other} }),
		room.PointingTo(table.FamilyLinks, func(r LinkRow) []casework.CaseID { return []casework.CaseID{r.Other} }),
		room.PointingTo(table.SenderNumbers, func(id casework.CaseID) []casework.CaseID { return []casework.CaseID{id} }),
	}
}

// aboutDraft does not know the fields of a form, so each may be anything.
func aboutDraft(_ casework.Tx, d Draft, r *room.Row) error {
	typed := slices.Concat(slices.Collect(maps.Values(d.Fields))...)
	text := strings.Join(typed, " ")
	r.Links, r.Day = []string{d.Form, text}, casework.DayOf(d.At)
	r.NIKs = slices.Concat(typed, strings.FieldsFunc(text, func(c rune) bool { return !unicode.IsDigit(c) }))
	if d.Case == "" {
		r.Text, r.Numbers = text, d.Fields["who"]
	}
	return nil
}

func documentFiles(tx casework.Tx, keep func(string)) error {
	return stored.All(tx, table.Documents, func(_, _ string, d casework.Document) error {
		keep(d.Blob)
		return nil
	})
}

func (cs *Cases) oldFacts() oldfacts.Upgrade {
	noteDeath := func(tx casework.Tx, c casework.Case, day casework.Day, noted time.Time) error {
		return cs.caseIn(tx, c, "").noteDeath(day, noted)
	}
	return oldfacts.Upgrade{
		Store: cs.cfg.Store, Balai: cs.cfg.Balai, Facts: cs.cfg.Facts, Load: cs.loadFile,
		AskToConfirm: askToConfirm, WhyNewEpisode: whyNewEpisode,
		IsClosedByDeath: isClosedByDeath, NoteDeath: noteDeath, LeaveOneBed: cs.leaveOneBed,
	}
}
