package importexport

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/office/importexport/rowmatch"
	"serasi/node/platform/access"
)

func (svc *Service) reportDouble(tx domain.Tx, older, newer domain.CaseID) error {
	if newer == "" {
		return nil
	}
	return unlessRefused(svc.cfg.Cases.ReportDouble(tx, older, newer))
}

func unlessRefused(err error) error {
	if isRefusal(err) || errors.Is(err, domain.Frozen) {
		return nil
	}
	return err
}

// A peopleRun does one batch of rows inside its transaction.
type peopleRun struct {
	*comparison
	svc *Service
	tx  domain.Tx
	by  domain.Actor
	u   *Upload
}

func (p peopleRun) do(read *rowReader, r ImportRow) error {
	result := p.visible[r.No]
	p.u.count(r, -1)
	p.recheck(&r, read, result)
	p.u.count(r, 1)
	read.row = r
	var err error
	if p.u.imports(r) {
		err = p.open(read, &r)
	} else {
		err = p.hold(read, &r, result)
	}
	if err != nil {
		return err
	}
	if err := p.tellOthers(read, r); err != nil {
		return err
	}
	return putRow(p.tx, p.u.ID, r)
}

// recheck follows what has changed since the dry run. It never releases a row that the preview has held.
func (p peopleRun) recheck(r *ImportRow, read *rowReader, result rowmatch.Result) {
	wasHeld, was := r.State == RowDouble, *r
	r.follow(result)
	switch {
	case p.formerlyOrdinary[r.No] != "": // tellOthers passes on its news
		r.followHidden(p.formerlyOrdinary[r.No])
	case result.Verdict == rowmatch.Known:
		r.Known, r.News = knownNotCompared, nil
		isAsChecked := wasHeld && r.For == was.For && r.Same == was.Same
		if isAsChecked && was.Known != "" {
			r.Known, r.News = was.Known, was.News
		}
	case wasHeld && was.Known != "":
		r.State, r.Known, r.Doubts = RowDouble, knownGone, read.doubts
	case wasHeld:
		r.State, r.Known, r.For = RowDouble, "", ""
	}
}

func (p peopleRun) open(read *rowReader, r *ImportRow) (err error) {
	before, hidden := *r, p.hidden[r.No]
	r.Ungranted = p.ungranted[r.No]
	isKnown := hidden.Verdict == rowmatch.Known && hidden.Case != ""
	if r.Ungranted && isKnown {
		r.For = hidden.Case
		err = p.recordMatch(hidden.Case)
	} else {
		err = p.enter(read, r)
	}
	if err := p.u.noteEntered(read, r, before, err); err != nil || r.State != RowOpened {
		return err
	}
	if r.Case == "" && hidden.Exported {
		return nil
	}
	return read.remember(p.tx, cmp.Or(r.Case, r.For))
}

// recordMatch is refused like a new case while the node is behind, or the refusals would tell who is known.
// The line is the node's, because people read their own lines of the audit trail.
func (p peopleRun) recordMatch(id domain.CaseID) error {
	if err := restorestate.NotBehind(p.tx); err != nil {
		return err
	}
	line := domain.Actor{Via: "node"}.Did(domain.Import, "import")
	line.Case, line.Why = id, "import "+string(p.u.ID)
	return p.svc.cfg.Record(p.tx, line)
}

func (p peopleRun) enter(read *rowReader, r *ImportRow) (err error) {
	if r.Ungranted {
		if r.FirstRow != 0 { // the uploader knows from the file that the two stays are one person's
			p.by.Grants = slices.Concat(p.by.Grants, read.legacy.Intake.Case().Groups())
		}
		if read.legacy.Unattributed, err = p.headSees(read.legacy.Intake.Case()); err != nil {
			return err
		}
	}
	if err := p.svc.enterRow(p.tx, p.by, read, r); err != nil {
		return err
	}
	p.cases.own[r.Case] = true
	return nil
}

// headSees reports whether a new case needs no access by its importer, because its lead or a head can open it.
func (p peopleRun) headSees(c domain.Case) (bool, error) {
	if c.Lead != "" {
		return true, nil
	}
	staff, err := access.StaffOf(p.tx)
	for _, u := range staff {
		if u.Disabled || !slices.Contains(u.Roles, domain.Head) {
			continue
		}
		grants, err := access.GroupsGranted(p.tx, u.ID, p.svc.now())
		if err != nil || c.OpensTo(grants) {
			return err == nil, err
		}
	}
	return false, err
}

// hold passes on the news of a row that is not imported, or else says that nobody was told.
func (p peopleRun) hold(read *rowReader, r *ImportRow, result rowmatch.Result) error {
	p.u.count(*r, -1)
	if result.Verdict == rowmatch.Known && r.Known != knownHandedOver {
		err := p.update(read, r, result)
		if unlessRefused(err) != nil {
			return err
		}
		isDiscreet := result.Row != 0 && p.comesLast(result.Row)
		if err != nil && !isDiscreet {
			r.Known, r.News, r.Doubts = knownGone, nil, read.doubts
		}
	}
	r.withdrawPromises()
	r.Settled = true
	p.u.count(*r, 1)
	return nil
}

func (p peopleRun) update(read *rowReader, r *ImportRow, result rowmatch.Result) error {
	id, err := caseOfKnown(p.tx, p.u.ID, *r)
	if err != nil {
		return err
	}
	if id == "" {
		return domain.NotFound.Because("there is no such case")
	}
	news, err := p.passOn(read, id, result.Exported)
	if err != nil {
		return err
	}
	if r.For != "" && p.svc.showsNews(p.tx, p.by, *p.u, id) {
		r.setNews(news)
	}
	if result.Exported {
		return nil
	}
	return read.remember(p.tx, id)
}

// passOn compares again, because the case may have changed since the dry run.
func (p peopleRun) passOn(read *rowReader, id domain.CaseID, isExported bool) ([]registerimport.Fact, error) {
	news, err := p.svc.cfg.Cases.RegisterImport().News(p.tx, id, read.factsOf(isExported))
	if err != nil || len(news) == 0 {
		return nil, err
	}
	if id, err = caseInCare(p.tx, id); err != nil {
		return nil, err
	}
	return news, p.svc.cfg.Cases.RegisterImport().PassOnNews(p.tx, p.by, id, read.RowName(read.row.No), news)
}

// tellOthers gives the news to the further cases of the person, and has somebody who may see both look at each double.
func (p peopleRun) tellOthers(read *rowReader, r ImportRow) error {
	visible, hidden := p.visible[r.No], p.hidden[r.No]
	if visible.Exported { // it says nothing of any other case
		return nil
	}
	sure := slices.Concat(visible.Doubles, hidden.Doubles)
	if hidden.Verdict == rowmatch.Known && hidden.Case != "" {
		sure = append(sure, hidden.Case)
	}
	for _, id := range sure {
		if _, err := p.passOn(read, id, hidden.Exported); unlessRefused(err) != nil {
			return err
		}
	}
	if r.Case != "" {
		sure = append(sure, casesAmong(append(hidden.Candidates, hidden.Target))...)
	}
	for _, id := range sure {
		if err := p.svc.reportDouble(p.tx, id, cmp.Or(r.Case, r.For)); err != nil {
			return err
		}
	}
	return nil
}

// caseOfKnown returns the case that a row was matched with, or that an earlier row has opened or found since.
func caseOfKnown(tx domain.Tx, id ImportID, r ImportRow) (domain.CaseID, error) {
	first := cmp.Or(r.FirstRow, r.Same)
	if r.For != "" || first == 0 {
		return r.For, nil
	}
	row, err := importRowsTable.Row(tx, id, rowID(first))
	if row.State != RowOpened {
		return "", err
	}
	return cmp.Or(row.Case, row.For), err
}

// caseInCare returns the episode of a case's person that is open, or else that case.
func caseInCare(tx domain.Tx, id domain.CaseID) (domain.CaseID, error) {
	c, err := domain.CaseOf(tx, id)
	if err != nil || c.InCare() {
		return id, err
	}
	episodes, err := domain.EpisodesIncludingConfidential(tx, c)
	for _, e := range episodes {
		isEquallyConfidential := e.Case.Covers(c) && c.Covers(e.Case)
		if e.Case.InCare() && isEquallyConfidential {
			return e.Case.ID, nil
		}
	}
	return id, err
}
