package caseload

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// incidentRegister is the register of incidents, for the programs that know no other.
type incidentRegister struct{ *recordSheet[care.Incident] }

func (cs *Cases) incidentSheet() care.Sheet[care.Incident] {
	s := newSheet(cs, care.CareIncidentsTable, ofIncident, dated("day", func(x *care.Incident) domain.Day { return x.Day }))
	s.added = func(f *caseTx, r care.Record[care.Incident]) error {
		return f.incidentWaits(string(r.ID), r.Data.Kind, "")
	}
	return incidentRegister{s}
}

// List returns the rows of the register and, in their shape, the notes of incidents that by may read; newest first.
func (s incidentRegister) List(ctx context.Context, by domain.Actor, id domain.CaseID) ([]care.Record[care.Incident], error) {
	return read(ctx, s.cs, by, string(s.table.Name), id, func(r *domain.GuardedTx, c domain.Case) ([]care.Record[care.Incident], error) {
		index, err := noteindex.Of(r, id)
		if err != nil {
			return nil, err
		}
		list, err1 := care.RecordsOf(r, s.table, id)
		notes, err2 := s.cs.notesFor(r, by, c, index, index.Where(func(n *noteindex.Outline) bool { return n.Kind == incidentNote }))
		for _, n := range notes {
			if n.Corrected == "" && !n.Hidden {
				list = append(list, s.rowOf(n, index.FirstWording(n.ID)))
			}
		}
		slices.Reverse(list)
		slices.SortStableFunc(list, func(a, b care.Record[care.Incident]) int { return b.Written.Compare(a.Written) })
		return list, cmp.Or(err1, err2)
	})
}

// rowOf has the id of the first wording, so that a program does not take a correction for another incident.
func (s incidentRegister) rowOf(n domain.Note, first domain.NoteID) care.Record[care.Incident] {
	i := care.Incident{Day: domain.DayOf(n.At.In(s.cs.cfg.Zone)), Kind: n.Event, Place: n.Place, Account: n.Text, Done: doneIn(n)}
	if !slices.Contains(care.IncidentKinds, i.Kind) {
		i.Kind = "lainnya"
	}
	return care.Record[care.Incident]{
		ID: care.ID(first), Case: n.Case, By: n.By, Balai: n.Balai, Written: n.Written, Handoff: n.Handoff, Version: n.Version, Data: i,
	}
}
