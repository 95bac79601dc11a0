package importexport

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
)

// A dryRun tries every row of an import and writes nothing but what it found.
type dryRun struct {
	svc      *Service
	reader   *tableReader
	by       domain.Actor
	firstRow map[string]int             // by double key
	here     map[string]bool            // double keys of what the balai has already
	cases    map[string][]domain.CaseID // by number, NIK and folded name
	words    wordTally
	forecast ImportForecast
	people   knownPeople

	houses      map[string][]*dormitoryWithRoom // by bareDormitoryName
	houseColumn int
}

func (svc *Service) check(ctx context.Context, by domain.Actor, u Upload) error {
	d := &dryRun{
		svc:      svc,
		by:       by,
		firstRow: map[string]int{},
		here:     map[string]bool{},
		cases:    map[string][]domain.CaseID{},
		words:    wordTally{at: map[string]int{}},
	}
	var rows, changed []ImportRow
	var wasPlain []bool
	err := svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		if rows, _, err = appendRows(make([]ImportRow, 0, u.Rows+batch), tx, u.ID, 0, allRows, nil); err != nil {
			return err
		}
		for i := range rows {
			wasPlain = append(wasPlain, rows[i].isPlain())
		}
		if err := u.loadChoices(tx); err != nil {
			return err
		}
		u.judgeRows(rows, svc.cfg.Now())
		taught, err := loadTaught(tx)
		d.reader = svc.reader(u)
		d.reader.taught = taught.Codes
		if err != nil {
			return err
		}
		return d.loadExisting(tx, rows)
	})
	if err != nil {
		return err
	}
	u.resetCounts()
	left := len(rows)
	for some := range slices.Chunk(rows, batch) {
		changed = changed[:0]
		for i := range some {
			r := &some[i]
			if err := svc.cfg.Store.View(func(tx domain.Tx) error { return d.checkRow(tx, r) }); err != nil {
				return err
			}
			if u.count(*r, 1); !r.outsideTable() {
				u.Done++
			}
			if !wasPlain[len(rows)-left+i] || !r.isPlain() {
				changed = append(changed, *r)
			}
		}
		if left -= len(some); left == 0 {
			d.conclude(&u)
		}
		if err := svc.saveProgress(ctx, &u, changed); err != nil {
			return err
		}
		clear(some) // frees their cells
	}
	return nil
}

func (d *dryRun) conclude(u *Upload) {
	u.State, u.Words, u.Forecast = ImportChecked, d.words.toKeep(), d.forecast
	if u.comparesPeople() {
		u.askAboutRows(d.people.comparison, d.people.urgent)
	}
}

func (u *Upload) resetCounts() {
	u.Good, u.Marked, u.Bad, u.Doubles, u.Aside, u.Done = 0, 0, 0, 0, 0, 0
	u.News, u.Unchanged, u.Known = 0, 0, 0
}

// count adds n to the figures that a checked row belongs to.
func (u *Upload) count(r ImportRow, n int) {
	switch r.State {
	case RowGood:
		if u.Good += n; len(r.Doubts) > 0 {
			u.Marked += n
		}
	case RowDouble:
		u.Doubles += n
		if r.Known != "" {
			u.Known = max(0, u.Known+n) // 0.7 did not count them
		}
		switch r.Known {
		case knownWithNews:
			u.News += n
		case knownUnchanged:
			u.Unchanged += n
		}
	case RowAside:
		u.Aside += n
	case RowBad:
		u.Bad += n
	}
}

// loadExisting reads what rows are compared with.
func (d *dryRun) loadExisting(tx domain.Tx, rows []ImportRow) error {
	switch d.reader.Kind {
	case OfPartners:
		return noteKeys(d, tx, partner.PartnersTable, "", func(p partner.Partner) []string { return []string{foldKey(p.Name)} })
	case OfStaff:
		return noteKeys(d, tx, registers.StaffTable, "", func(s registers.Staff) []string { return []string{foldKey(s.Name)} })
	case OfHouses:
		return noteKeys(d, tx, care.HousesTable, "", bedKeys)
	case OfPlans, OfDocuments, OfProgrammes:
		for _, r := range rows {
			for _, key := range d.reader.read(r).caseKeys() {
				d.cases[key] = nil
			}
		}
		return d.loadCases(tx)
	}
	if d.reader.comparesPeople() {
		c, err := d.svc.compare(tx, d.reader, rows)
		if err != nil {
			return err
		}
		d.people = newKnownPeople(d.svc, c, d.by)
	}
	return d.loadDormitories(tx)
}

// noteKeys notes the double keys of the rows of a case, or of the node.
func noteKeys[T any](d *dryRun, tx domain.Tx, t stored.Table[T], of domain.CaseID, keys func(T) []string) error {
	all, err := t.Rows(tx, cmp.Or(of, domain.NodeOwner))
	for _, one := range all {
		for _, key := range keys(one) {
			d.here[key] = true
		}
	}
	return err
}

// caseKeys are the number, the NIK and the name that a row gives for its case.
func (r *rowReader) caseKeys() [3]string { return caseKeysOf(r.seek("case"), r.person()) }

func caseKeysOf(number string, p domain.Person) [3]string {
	return [3]string{foldKey(number), foldKey(p.Value(domain.DetailNIK)), foldKey(p.Value(domain.DetailName))}
}

// loadCases finds the open cases that rows name. Secret ones count, too: else their papers
// would go into the file of a namesake.
func (d *dryRun) loadCases(tx domain.Tx) error {
	delete(d.cases, "")
	states := []domain.State{domain.Open}
	if d.reader.Kind == OfProgrammes {
		states = append(states, domain.OnOffer, domain.Closed)
	}
	return domain.CasesTable.ScanAll(tx, func(_, _ string, decode func(*domain.Case) error) (bool, error) {
		var c domain.Case
		if err := decode(&c); err != nil || !slices.Contains(states, c.State) {
			return true, err
		}
		p, err := domain.PersonOf(tx, c)
		for _, key := range caseKeysOf(c.Number, p) {
			if ids, wanted := d.cases[key]; wanted {
				d.cases[key] = append(ids, c.ID)
			}
		}
		return true, err
	})
}

func (d *dryRun) checkRow(tx domain.Tx, r *ImportRow) (err error) {
	if len(r.Cells) == 0 { // see Forget
		return nil
	}
	r.State, r.Faults, r.Doubts, r.Twins, r.Same, r.For, r.House = RowAside, nil, nil, nil, 0, "", nil
	r.Known, r.News, r.FirstRow = "", nil, 0
	if r.Aside != "" {
		return nil
	}
	read := d.reader.read(*r)
	switch d.reader.Kind {
	case OfPlans, OfDocuments:
		r.For, err = d.findCase(tx, read)
	case OfProgrammes:
		r.For, err = d.findOutcomeCase(tx, read)
	}
	if err != nil {
		return err
	}
	d.words.add(read.unlisted)
	if r.State, r.Faults, r.Doubts = RowBad, read.faults, read.doubts; len(r.Faults) > 0 {
		r.withdrawPromises()
		return nil
	}
	if d.reader.comparesPeople() {
		err = d.people.check(tx, read, r)
	} else {
		err = d.findDoubles(tx, read, r)
	}
	if err != nil {
		return err
	}
	if r.State == RowGood {
		d.forecast.add(read)
	}
	if r.State == RowGood || r.Known == "" {
		r.House = d.findDormitory(read, r.State == RowGood)
	}
	if r.Doubts = read.doubts; r.State == RowDouble {
		r.withdrawPromises()
	}
	return nil
}

// findDoubles is for records other than people, and for the one person of an archive.
func (d *dryRun) findDoubles(tx domain.Tx, read *rowReader, r *ImportRow) error {
	known := false
	for _, key := range read.doubleKeys(r.For) {
		r.Same, known = cmp.Or(r.Same, d.firstRow[key]), known || d.here[key]
		if len(d.firstRow) < 5*MaxRows { // a row may ask for hundreds of beds
			d.firstRow[key] = cmp.Or(d.firstRow[key], r.No)
		}
	}
	if d.reader.OfPeople() {
		matches, err := d.svc.visibleMatches(tx, d.by, read.person())
		if err != nil {
			return err
		}
		r.Twins, known = casesOf(matches), len(matches) > 0
	}
	r.State = RowGood
	if known || r.Same != 0 {
		r.State = RowDouble
	}
	return nil
}

// visibleMatches leaves out the cases that the importer may not find, and must not learn of.
func (svc *Service) visibleMatches(tx domain.Tx, by domain.Actor, p domain.Person) (out []caseload.Match, err error) {
	for _, m := range svc.cfg.FindDuplicates(p, 5) {
		c, err := domain.UnopenedCase(tx, m.Case)
		if err != nil && !errors.Is(err, domain.NotFound) {
			return nil, err
		}
		if err == nil && c.May(tx, svc.cfg.Authorizer, by, domain.Find) == nil {
			out = append(out, m)
		}
	}
	return out, nil
}

func casesOf(matches []caseload.Match) (ids []domain.CaseID) {
	for _, m := range matches {
		ids = append(ids, m.Case)
	}
	return ids
}

// findCase returns the one case that fits all that a row says. A paper in the wrong file is a leak, so it never guesses.
func (d *dryRun) findCase(tx domain.Tx, r *rowReader) (domain.CaseID, error) {
	keys := r.caseKeys()
	found := slices.DeleteFunc(slices.Clone(d.cases[cmp.Or(keys[:]...)]), func(id domain.CaseID) bool {
		return slices.ContainsFunc(keys[:], func(key string) bool { return key != "" && !slices.Contains(d.cases[key], id) })
	})
	if r.column = -1; len(found) != 1 || !d.svc.may(tx, d.by, domain.Find, found[0]) {
		r.fault("number, NIK and name must together fit exactly one open case")
		return "", nil
	}
	if keys[0]+keys[1] == "" {
		r.doubt("the case was found by the name alone")
	}
	c, err := domain.CaseOf(tx, found[0])
	if err == nil {
		err = d.svc.cfg.Authorizer.Check(tx, d.by, rightOf[r.Kind], &c)
	}
	if isRefusal(err) {
		_, words := domain.Explain(err)
		r.fault("%s", words)
		return "", nil
	}
	if err != nil {
		return c.ID, err
	}
	keysOf := func(x domain.Document) []string { return []string{string(c.ID) + x.Digest} }
	if err := noteKeys(d, tx, domain.DocumentsTable, c.ID, keysOf); err != nil {
		return c.ID, err
	}
	return c.ID, noteKeys(d, tx, care.PlansTable, c.ID, func(p care.Record[care.Plan]) (keys []string) {
		for _, g := range p.Data.Goals {
			keys = append(keys, goalKey(c.ID, g))
		}
		return keys
	})
}
