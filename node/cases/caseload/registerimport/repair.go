package registerimport

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/input/namematch"
)

// Earlier releases imported current clients as applicants, and kept their worker and their kabupaten as text.

const (
	servedSinceIntake = "counted as served since the day of intake"
	repairBatch       = 50 // cases in one transaction
)

// An EarlierImport is the people whom an earlier release imported on one day, and who are not corrected yet.
type EarlierImport struct {
	Day       domain.Day `json:"day"`
	People    int        `json:"people"`
	Uncounted int        `json:"uncounted" doc:"Of them, those whom the report does not count from their day of intake"`

	cases     []domain.CaseID
	addresses []string
}

// An ImportRepair says what RepairEarlierImports has changed.
type ImportRepair struct {
	People   int `json:"people"`
	Assigned int `json:"assigned" doc:"Got the social worker whom the register named"`
	Origins  int `json:"origins" doc:"Got the region that their address names"`
}

// EarlierImports lists them, oldest first. It covers the cases that by may assign.
func (s *Service) EarlierImports(ctx context.Context, by domain.Actor) ([]EarlierImport, error) {
	byDay := map[domain.Day]EarlierImport{}
	err := s.cfg.ForReading().Read(ctx, by, domain.PrepareImport, PartImport, func(r *domain.GuardedTx) error {
		ids, err := s.cfg.AllCases(r)
		for _, id := range ids {
			old, err := s.importedEarlier(r, by, id)
			if err != nil {
				return err
			}
			if old == nil {
				continue
			}
			batch := byDay[old.imported]
			batch.Day, batch.cases = old.imported, append(batch.cases, id)
			if address := old.person.Value(domain.DetailAddress); address != "" {
				batch.addresses = append(batch.addresses, address)
			}
			batch.People++
			if !old.opening.Stage.NeedsAgreement() {
				batch.Uncounted++
			}
			byDay[old.imported] = batch
		}
		return err
	})
	return stored.ZeroOnError(slices.SortedFunc(maps.Values(byDay), func(a, b EarlierImport) int { return cmp.Compare(a.Day, b.Day) }), err)
}

// RepairEarlierImports makes existing clients of the people who were imported on some days, or on all if days is empty.
// If it is interrupted, a second call does the rest. The error is Invalid, Forbidden, or Conflict while the node starts.
func (s *Service) RepairEarlierImports(ctx context.Context, by domain.Actor, days []domain.Day) (done ImportRepair, err error) {
	var faults domain.Checker
	for i, day := range days {
		faults.NeedDay(domain.IndexedFieldName("days", i), day)
	}
	var leads []domain.Colleague
	err = s.cfg.Authorize(ctx, by, domain.Import, PartImport, func(tx domain.Tx) (err error) {
		leads, err = PossibleLeads(tx)
		return cmp.Or(err, domain.JoinFieldErrors(faults...))
	})
	if err != nil {
		return done, err
	}
	all, err := s.EarlierImports(ctx, by)
	repair := importRepairer{service: s, by: by, leads: leads, regions: namematch.Regions{}}
	for _, batch := range all {
		if len(days) > 0 && !slices.Contains(days, batch.Day) {
			continue
		}
		repair.hadRegencyColumn = repair.regions.EndInRegencies(batch.addresses)
		for some := range slices.Chunk(batch.cases, repairBatch) {
			err := s.cfg.Write(ctx, by, domain.Import, PartImport, func(r *domain.GuardedTx) error { return repair.cases(r, some) })
			if err != nil {
				return done, err
			}
		}
	}
	return repair.done, err
}

// An earlierCase is one that an earlier release imported.
type earlierCase struct {
	File
	opening  timeline.Row
	imported domain.Day
	person   domain.Person
}

// importedEarlier returns nil for a case that needs no repair, or cannot take one now. What the register or
// the staff have said against serving somebody stands.
func (s *Service) importedEarlier(r *domain.GuardedTx, by domain.Actor, id domain.CaseID) (*earlierCase, error) {
	c, may, err := r.Listed(domain.Assign, id)
	if !may || s.cfg.CheckEditable(c) != nil || c.Reason == domain.EndedHere || c.Reason == "tidak memenuhi kriteria" {
		return nil, err
	}
	opening, at, err := importStep(r, c, s.cfg.Balai)
	fromArchive := c.NumberThere != "" && c.From == ""
	needsRepair := opening.Stage == domain.Access || opening.Stage.NeedsAgreement() && c.State == domain.Open
	if err != nil || at.IsZero() || !opening.Imported.At.IsZero() || fromArchive || !needsRepair {
		return nil, err
	}
	opening.Imported = care.Imported{At: at}
	f := s.cfg.Open(r, c, by.User)
	old := &earlierCase{File: f, opening: opening, imported: f.Day(at)}
	w, err := old.StageWork().All()
	if !w.Has(domain.ToBeServed) {
		return nil, err
	}
	old.person, err = domain.PersonOf(r, c)
	return old, err
}

type importRepairer struct {
	service *Service
	by      domain.Actor
	leads   []domain.Colleague
	regions namematch.Regions
	done    ImportRepair

	hadRegencyColumn bool // of the import that is being repaired
}

func (p *importRepairer) cases(r *domain.GuardedTx, ids []domain.CaseID) error {
	for _, id := range ids {
		old, err := p.service.importedEarlier(r, p.by, id)
		if err != nil {
			return err
		}
		if old == nil { // it has changed since it was listed
			continue
		}
		if err := p.assign(old); err != nil {
			return err
		}
		if err := p.addOrigin(old); err != nil {
			return err
		}
		if err := old.countAsServed(); err != nil {
			return err
		}
		r.AlsoAbout(id)
		p.done.People++
	}
	return nil
}

// assign reads only the note of the import, which was written with the case.
func (p *importRepairer) assign(f *earlierCase) error {
	if f.Case().Lead != "" || f.Case().State != domain.Open {
		return nil
	}
	notes, err := domain.NotesTable.Rows(f.Tx(), f.Case().ID)
	note, _ := domain.First(notes, func(n domain.Note) bool { return n.Written.Equal(f.opening.Imported.At) })
	if worker, found := namematch.WorkerInNote(p.leads, note.Text); found {
		f.Case().Lead, f.Case().Unit = worker.ID, cmp.Or(worker.Unit, f.Case().Unit)
		p.done.Assigned++
	}
	return err
}

func (p *importRepairer) addOrigin(f *earlierCase) error {
	address := f.person.Value(domain.DetailAddress)
	code := p.regions.MatchAddress(address)
	if code == "" && p.hadRegencyColumn {
		code = p.regions.MatchLastPart(address)
	}
	if code == "" || f.person.Value(domain.DetailRegion) != "" {
		return nil
	}
	p.done.Origins++
	return f.AddToPerson(domain.IdentityDetail{Kind: domain.DetailRegion, Value: code, Source: "impor"})
}

// countAsServed corrects the opening step, by which the report counts. It adds no move, which would count as work done.
func (f *earlierCase) countAsServed() error {
	switch {
	case f.opening.Stage != domain.Access:
	case f.Case().Stage == domain.Assessment || f.Case().Stage == domain.Planning: // its worker has begun, and goes on from there
		f.opening.Stage = domain.Assessment
	default:
		f.opening.Stage = domain.Implementation
		if err := f.skipIntake(); err != nil {
			return err
		}
	}
	step := domain.HistoryEntry{What: domain.WasEdited, Words: servedSinceIntake}
	inDanger, err := f.HasSignsOfDanger()
	if err != nil {
		return err
	}
	f.opening.Imported.Backlog = BacklogDay(f, inDanger)
	if err := casewrite.Put(f, timeline.StepsTable, f.opening.ID, f.opening); err != nil {
		return err
	}
	if err := f.Step(step); err != nil {
		return err
	}
	return f.Save(true)
}

// skipIntake takes a case from stage 1 or 2 to stage 5. Its moves stay in the history as edits: the last dated step must
// name the stage of the case.
func (f *earlierCase) skipIntake() error {
	if f.Case().State != domain.Open || f.Case().Stage > domain.Agreement {
		return nil
	}
	f.Case().Stage = domain.Implementation
	rows, err := f.Timeline().DatedSteps()
	if err != nil {
		return err
	}
	for _, row := range rows {
		row.Stage, row.ByWork = max(row.Stage, f.Case().Stage), false
		if row.What == domain.WasMoved {
			row.What = domain.WasEdited
		}
		if err := casewrite.Put(f, timeline.StepsTable, row.ID, row); err != nil {
			return err
		}
	}
	return nil
}
