package caseload

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"

	"serasi/node/cases/caseload/internal/backfill"
	"serasi/node/cases/caseload/internal/formdrafts"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// tableHooks look after drafts, the files of documents, and what points to other cases.
func (cs *Cases) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{
		{
			Table:  table.Drafts,
			Label:  domain.Label{ID: "Isian yang belum disimpan", EN: "A form that was not saved"},
			Search: feature.Each(formdrafts.DraftsTable, cs.aboutDraft),
			Sweep:  func(ctx context.Context) error { _, err := cs.Drafts().Sweep(ctx); return err },
		},
		{Table: table.Documents, Files: documentFiles},
		{Table: table.RetractedRows, Files: retractedFiles, Sweep: cs.SweepRetracted},
		{Table: table.Changes, Sweep: cs.sweepChanges},
		feature.PointingTo(domain.DecisionsTable, func(d domain.PairDecision) []domain.CaseID { return d.Cases[:] }),
		feature.PointingTo(RelationsTable, func(r Relation) []domain.CaseID { return []domain.CaseID{r.Other} }),
		feature.PointingTo(FamilyLinksTable, func(r LinkRow) []domain.CaseID { return []domain.CaseID{r.Other} }),
		feature.PointingTo(senderNumbersTable, func(id domain.CaseID) []domain.CaseID { return []domain.CaseID{id} }),
	}
}

// aboutDraft does not know the fields of a form, so each may be anything.
func (cs *Cases) aboutDraft(_ domain.Tx, d Draft, r *feature.Row) error {
	typed := slices.Concat(slices.Collect(maps.Values(d.Fields))...)
	text := strings.Join(typed, " ")
	r.Links = slices.AppendSeq([]string{d.Form, text}, maps.Keys(d.Fields)) // the name of a field may hold an id
	r.Day = domain.DayOf(d.At.In(cs.cfg.Zone))
	r.NIKs = slices.Concat(typed, strings.FieldsFunc(text, func(c rune) bool { return !unicode.IsDigit(c) }))
	if d.Case == "" {
		r.Text, r.Numbers = text, d.Fields["who"]
	}
	return nil
}

func documentFiles(tx domain.Tx, keep func(string)) error {
	return domain.DocumentsTable.All(tx, func(_, _ string, d domain.Document) error {
		keep(d.Blob)
		return nil
	})
}

// RaiseOldFacts applies the consequences of the deaths and merged records that earlier releases stored without them.
func RaiseOldFacts(ctx context.Context, cs *Cases) error {
	noteDeath := func(tx domain.Tx, c domain.Case, day domain.Day, noted time.Time) error {
		return cs.caseIn(tx, c, "").noteDeath(day, noted)
	}
	return backfill.Upgrade{
		Store: cs.cfg.Store, Balai: cs.cfg.Balai, Facts: cs.cfg.Facts, Load: cs.loadFile,
		AskToConfirm: askToConfirm, WhyNewEpisode: whyNewEpisode,
		IsClosedByDeath: isClosedByDeath, NoteDeath: noteDeath, LeaveOneBed: cs.leaveOneBed,
	}.Run(ctx)
}
