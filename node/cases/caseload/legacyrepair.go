package caseload

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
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
func (cs *Cases) EarlierImports(ctx context.Context, by domain.Actor) ([]EarlierImport, error) {
	byDay := map[domain.Day]EarlierImport{}
	err := cs.cfg.ForReading().Read(ctx, by, domain.PrepareImport, ofImport, func(r *domain.Reader) error {
		ids, err := cs.allIDs(r)
		for _, id := range ids {
			old, err := cs.importedEarlier(r, by, id)
			if err != nil {
				return err
			}
			if old == nil {
				continue
			}
			batch := byDay[old.imported]
			batch.Day, batch.cases = old.imported, append(batch.cases, id)
			if address := old.person.Value(domain.ClaimAddress); address != "" {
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
	return stored.UnlessFailed(slices.SortedFunc(maps.Values(byDay), func(a, b EarlierImport) int { return cmp.Compare(a.Day, b.Day) }), err)
}

func (cs *Cases) allIDs(tx domain.Tx) (all []domain.CaseID, _ error) {
	if !cs.indexer.IsReady() {
		return nil, domain.Conflict.Because("the node is still reading its cases; try again in a moment")
	}
	for q := (domain.Query{Limit: 100}); ; {
		ids, next, err := cs.ids(tx, q)
		all, q.Cursor = append(all, ids...), next
		if err != nil || next == "" {
			return all, err
		}
	}
}

// RepairEarlierImports makes existing clients of the people who were imported on some days, or on all if days is empty.
// If it is interrupted, a second call does the rest. The error is Invalid, Forbidden, or Conflict while the node starts.
func (cs *Cases) RepairEarlierImports(ctx context.Context, by domain.Actor, days []domain.Day) (done ImportRepair, err error) {
	var faults domain.Checker
	for i, day := range days {
		faults.NeedDay(domain.Indexed("days", i), day)
	}
	var leads []domain.Colleague
	err = cs.cfg.Ask(ctx, by, domain.Import, ofImport, func(tx domain.Tx) (err error) {
		leads, err = PossibleLeads(tx)
		return cmp.Or(err, domain.Faulty(faults...))
	})
	if err != nil {
		return done, err
	}
	all, err := cs.EarlierImports(ctx, by)
	repair := importRepairer{cs: cs, by: by, leads: leads, regions: namematch.Regions{}}
	for _, batch := range all {
		if len(days) > 0 && !slices.Contains(days, batch.Day) {
			continue
		}
		repair.hadRegencyColumn = repair.regions.EndInRegencies(batch.addresses)
		for some := range slices.Chunk(batch.cases, repairBatch) {
			err := cs.cfg.Write(ctx, by, domain.Import, ofImport, func(r *domain.Reader) error { return repair.cases(r, some) })
			if err != nil {
				return done, err
			}
		}
	}
	return repair.done, err
}

// An earlierCase is one that an earlier release imported.
type earlierCase struct {
	*caseTx
	opening  stepRow
	imported domain.Day
	person   domain.Person
}

// importedEarlier returns nil for a case that needs no repair, or cannot take one now. What the register or
// the staff have said against serving somebody stands.
func (cs *Cases) importedEarlier(r *domain.Reader, by domain.Actor, id domain.CaseID) (*earlierCase, error) {
	c, may, err := r.Listed(domain.Assign, id)
	if !may || cs.editableOrClosed(c) != nil || c.Reason == domain.EndedHere || c.Reason == "tidak memenuhi kriteria" {
		return nil, err
	}
	opening, at, err := importStep(r, c, cs.cfg.Balai)
	fromArchive := c.NumberThere != "" && c.From == ""
	needsRepair := opening.Stage == domain.Access || opening.Stage.NeedsAgreement() && c.State == domain.Open
	if err != nil || at.IsZero() || !opening.Imported.At.IsZero() || fromArchive || !needsRepair {
		return nil, err
	}
	opening.Imported = care.Imported{At: at}
	old := &earlierCase{caseTx: cs.caseIn(r, c, by.User), opening: opening, imported: cs.day(at)}
	w, err := old.stageWork().All()
	if !w.Has(domain.ToBeServed) {
		return nil, err
	}
	old.person, err = domain.PersonOf(r, c)
	return old, err
}

type importRepairer struct {
	cs      *Cases
	by      domain.Actor
	leads   []domain.Colleague
	regions namematch.Regions
	done    ImportRepair

	hadRegencyColumn bool // of the import that is being repaired
}

func (p *importRepairer) cases(r *domain.Reader, ids []domain.CaseID) error {
	for _, id := range ids {
		old, err := p.cs.importedEarlier(r, p.by, id)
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
	if f.c.Lead != "" || f.c.State != domain.Open {
		return nil
	}
	notes, err := stored.Rows[domain.Note](f.tx, table.Notes, f.c.ID)
	note, _ := domain.First(notes, func(n domain.Note) bool { return n.Written.Equal(f.opening.Imported.At) })
	if worker, found := namematch.WorkerInNote(p.leads, note.Text); found {
		f.c.Lead, f.c.Unit = worker.ID, cmp.Or(worker.Unit, f.c.Unit)
		p.done.Assigned++
	}
	return err
}

func (p *importRepairer) addOrigin(f *earlierCase) error {
	address := f.person.Value(domain.ClaimAddress)
	code := p.regions.MatchAddress(address)
	if code == "" && p.hadRegencyColumn {
		code = p.regions.MatchLastPart(address)
	}
	if code == "" || f.person.Value(domain.ClaimRegion) != "" {
		return nil
	}
	p.done.Origins++
	return f.addClaims(f.stampClaims([]domain.Claim{{Kind: domain.ClaimRegion, Value: code, Source: "impor"}}, f.by, f.now))
}

// countAsServed corrects the opening step, by which the report counts. It adds no move, which would count as work done.
func (f *earlierCase) countAsServed() error {
	switch {
	case f.opening.Stage != domain.Access:
	case f.c.Stage == domain.Assessment || f.c.Stage == domain.Planning: // its worker has begun, and goes on from there
		f.opening.Stage = domain.Assessment
	default:
		f.opening.Stage = domain.Implementation
		if err := f.skipIntake(); err != nil {
			return err
		}
	}
	step := domain.Step{What: domain.WasEdited, Words: servedSinceIntake}
	risks, err := DangersOf(f.tx, f.c, f.cfg.Balai)
	if err != nil {
		return err
	}
	f.opening.Imported.Backlog = f.backlogDay(risks.HasSigns())
	if err := put(f.tx, table.Steps, f.c.ID, f.opening.ID, f.opening); err != nil {
		return err
	}
	if err := f.step(step); err != nil {
		return err
	}
	return f.save(true)
}

// skipIntake takes a case from stage 1 or 2 to stage 5. Its moves stay in the history as edits: the last dated step must
// name the stage of the case.
func (f *earlierCase) skipIntake() error {
	if f.c.State != domain.Open || f.c.Stage > domain.Agreement {
		return nil
	}
	f.c.Stage = domain.Implementation
	rows, err := f.timeline().DatedSteps()
	if err != nil {
		return err
	}
	for _, row := range rows {
		row.Stage, row.ByWork = max(row.Stage, f.c.Stage), false
		if row.What == domain.WasMoved {
			row.What = domain.WasEdited
		}
		if err := put(f.tx, table.Steps, f.c.ID, row.ID, row); err != nil {
			return err
		}
	}
	return nil
}
