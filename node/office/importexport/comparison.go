package importexport

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload/casenumbers"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport/rowmatch"
	"serasi/node/platform/access"
)

// A comparison says whose each row of one import is. The dry run makes one, and the run another.
//
// The cases that are hidden from the uploader are compared apart from the others, so that nothing which is shown
// depends on them. The one exception is in formerlyordinary.go.
type comparison struct {
	of    ImportID
	rows  []rowmatch.Row
	cases *knownCases
	given uint64 // case numbers, at the last catching up

	visible, hidden map[int]rowmatch.Result
	ungranted       map[int]bool // the rows that are confidential in a group for which the uploader has no grant

	formerlyOrdinary map[int]domain.CaseID // the hidden case of each row that was imported while that case was ordinary
}

// uploaderOf has the grants that hold now. Those of a colleague do not count: the uploader knows every row, and would
// learn from the findings who is confidential here.
func (svc *Service) uploaderOf(tx domain.Tx, u Upload) (by domain.Actor, err error) {
	by = u.Worker.Actor()
	u.By = cmp.Or(u.By, by.User)
	if by.User != u.By {
		user, err := domain.UsersTable.Row(tx, domain.NodeOwner, u.By)
		if err != nil {
			return by, err
		}
		by = domain.Actor{User: u.By, Roles: user.Roles, Unit: user.Unit, StepUp: true}
	}
	by.Grants, err = access.GroupsGranted(tx, u.By, svc.now())
	return by, err
}

// searchedClaims are those that the search for duplicates compares.
var searchedClaims = []domain.DetailKind{
	domain.DetailName, domain.DetailAlias, domain.DetailNIK, domain.DetailBorn, domain.DetailSex, domain.DetailMother,
	domain.DetailRegion,
}

func (svc *Service) compare(tx domain.Tx, reader *tableReader, rows []ImportRow) (*comparison, error) {
	uploader, err := svc.uploaderOf(tx, reader.Upload)
	if err != nil {
		return nil, err
	}
	c := &comparison{of: reader.ID, ungranted: map[int]bool{}}
	people, answers := map[int]domain.Person{}, reader.personAnswers()
	for _, r := range rows {
		if r.State == RowOpened {
			c.rows, c.ungranted[r.No] = append(c.rows, rowmatch.Row{No: r.No, Opened: cmp.Or(r.Case, r.For)}), r.Ungranted
		}
		if len(r.Cells) == 0 || r.Aside != "" {
			continue
		}
		read := reader.read(r)
		if len(read.faults) > 0 {
			continue
		}
		p := read.person()
		c.ungranted[r.No] = lacksAny(uploader, read.legacy.Intake.Case().Groups())
		c.rows = append(c.rows, rowmatch.Row{
			No: r.No, Identity: read.identity(), Spelling: p.Value(domain.DetailName), Stay: read.stayOf(), Answer: answers[r.No],
		})
		searched := slices.DeleteFunc(p.Claims, func(claim domain.IdentityDetail) bool { return !slices.Contains(searchedClaims, claim.Kind) })
		people[r.No] = domain.Person{Claims: slices.Clone(searched)}
	}
	uploader.Roles = reader.Worker.Actor().Roles // the uploader may have left since
	c.cases = &knownCases{
		zone: svc.cfg.Zone, authorizer: svc.cfg.Authorizer, uploader: uploader, matters: rowmatch.Concerning(c.rows),
		all: map[domain.CaseID]knownCase{}, own: map[domain.CaseID]bool{}, changed: true,
		follower: rowcache.Follower{Owners: table.Cases},
	}
	if err := c.catchUp(tx); err != nil {
		return nil, err
	}
	if err := svc.addSimilar(tx, c, people); err != nil {
		return nil, err
	}
	return c, c.catchUp(tx)
}

// addSimilar searches for other spellings, but only for the rows that the rule has not placed.
func (svc *Service) addSimilar(tx domain.Tx, c *comparison, people map[int]domain.Person) error {
	for i := range c.rows {
		r, result := &c.rows[i], c.visible[c.rows[i].No]
		isPlaced := result.Target != rowmatch.Target{} && result.Candidates == nil
		if r.Opened != "" {
			r.Similar = []domain.CaseID{r.Opened}
		} else if !isPlaced {
			r.Similar = casesOf(svc.cfg.FindDuplicates(people[r.No], mostSimilar))
		}
		for _, id := range r.Similar {
			c.cases.changed = true
			if err := c.cases.include(tx, id); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *comparison) catchUp(tx domain.Tx) (err error) {
	if err := c.cases.catchUp(tx); err != nil {
		return err
	}
	if c.cases.changed {
		visible := c.cases.list(false)
		c.visible, c.hidden = rowmatch.Match(c.rows, visible), rowmatch.MatchHidden(c.rows, c.cases.list(true), visible)
		c.findFormerlyOrdinary(visible)
		c.cases.changed = false
	}
	c.given, err = casenumbers.Given(tx)
	return err
}

// isCurrent is false if somebody was registered between the catching up and tx.
func (c *comparison) isCurrent(tx domain.Tx) (bool, error) {
	given, err := casenumbers.Given(tx)
	return given == c.given, err
}

// comesLast holds for the rows that may open no case, although they seem to. A gap in the case numbers of the other
// rows would give that away.
func (c *comparison) comesLast(row int) bool {
	for ; row != 0; row = c.visible[row].Row {
		if c.ungranted[row] {
			return true
		}
	}
	return false
}
