package importexport

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/access"
)

// may reports whether by may do act with a case. A case that cannot be read allows nothing.
func (svc *Service) may(tx domain.Tx, by domain.Actor, act domain.Action, id domain.CaseID) bool {
	c, err := domain.UnopenedCase(tx, id)
	return err == nil && c.May(tx, svc.cfg.Authorizer, by, act) == nil
}

// workerOf returns in whose name an import runs, with the grants that hold now. They count only for
// one's own upload: the uploader knows every row, and would learn from the findings who is secret here.
func (svc *Service) workerOf(tx domain.Tx, u Upload) (by domain.Actor, err error) {
	if by = u.Worker.Actor(); by.User != "" && by.User == u.By {
		by.Grants, err = access.GroupsGranted(tx, by.User, svc.now())
	}
	return by, err
}

// hideClosedRows empties the rows that by may not read. Whatever shows a stored row must pass it through here.
func (svc *Service) hideClosedRows(tx domain.Tx, by domain.Actor, u Upload, rows []ImportRow) error {
	for i := range rows {
		svc.hideOutcome(tx, by, &rows[i])
	}
	if u.By != by.User {
		if err := svc.hideFromColleague(tx, by, u, rows); err != nil {
			return err
		}
	}
	if err := svc.hideNowConfidential(tx, by, u, rows); err != nil {
		return err
	}
	for i := range rows {
		rows[i].concealHiddenCase()
	}
	return nil
}

// closed returns what is left of a row for somebody who may not read it.
func (r ImportRow) closed(why CellFault) ImportRow {
	return ImportRow{No: r.No, State: r.State, Faults: []CellFault{why}}
}

// hideFromColleague empties the rows of a colleague's upload whose protection by does not pass, and those for a case that by may not read.
func (svc *Service) hideFromColleague(tx domain.Tx, by domain.Actor, u Upload, rows []ImportRow) error {
	grants, err := access.GroupsGranted(tx, u.By, u.Changed)
	if err != nil {
		return err
	}
	reader, uploader := svc.reader(u), domain.Actor{User: u.By, Roles: by.Roles, Grants: grants}
	for i, r := range rows {
		if r.Aside != "" && r.Aside != AsideSheet {
			continue
		}
		read := reader.read(r)
		p := protectionOf(r, read)
		if u.OfPeople() && lacksAny(by, grants) { // the dry run may be older than a case, or still to come
			twins, err := svc.visibleMatches(tx, uploader, read.person())
			if err != nil {
				return err
			}
			p.Cases = append(p.Cases, casesOf(twins)...)
		}
		opens, err := p.OpensTo(tx, svc.cfg.Authorizer, by)
		if err != nil {
			return err
		}
		isOfFile := r.For != "" && r.Known != knownHandedOver
		if !opens || isOfFile && !svc.may(tx, by, domain.ReadCase, r.For) {
			rows[i] = r.closed(CellFault{Column: -1, Words: "you may not read this row; whoever uploaded the file can"})
		}
	}
	return nil
}

// hideOutcome keeps it from a reader without the grant whether an ungranted row opened a case or found one.
func (svc *Service) hideOutcome(tx domain.Tx, by domain.Actor, r *ImportRow) {
	if !r.Ungranted {
		return
	}
	lacksGrant := slices.ContainsFunc(r.Signs, func(group string) bool {
		return !slices.Contains(by.Grants, domain.ConfidentialityGroup(group))
	})
	if lacksGrant || !svc.may(tx, by, domain.Find, cmp.Or(r.Case, r.For)) {
		r.Case, r.For, r.Number, r.Why, r.Mark = "", "", "", "", caseload.VersionStamp{}
	}
}

// protectionOf counts only the matches that the uploader may know of. Colleagues often have the file too,
// and a row that closed for any other match would tell them both who has a confidential case.
func protectionOf(r ImportRow, read *rowReader) disclosure.Protection {
	p := disclosure.Protection{Groups: slices.Clone(read.legacy.Intake.Case().Confidentiality), Cases: slices.Clone(r.Twins)}
	if r.Case == "" && !r.Ungranted {
		return p
	}
	for _, sign := range r.Signs {
		p.Groups = append(p.Groups, domain.ConfidentialityGroup(sign))
	}
	if r.Case != "" && r.State != RowUndone {
		p.Cases = append(p.Cases, r.Case)
	}
	return p
}

func lacksAny(by domain.Actor, groups []domain.ConfidentialityGroup) bool {
	return !(domain.Case{Confidentiality: groups}).OpensTo(by.Grants)
}

// mayOpenSecrets keeps a colleague from making rows ordinary, and so readable, that are closed to them.
func mayOpenSecrets(by domain.Actor, u Upload, after []ImportQuestion) error {
	for i, q := range after {
		lacksGrant := lacksAny(by, q.Groups)
		was := u.Questions[i].Answer
		opens := q.Answer == answerNo && was != answerNo && lacksGrant ||
			q.About == AskRemarks && q.Answer != was && namesConfidentiality(was) && !slices.Contains(by.Grants, domain.ConfidentialityGroup(was))
		if opens && u.By != by.User {
			return domain.Forbidden.Because("only whoever uploaded the file, or has the grant, can say that these cases are not confidential")
		}
	}
	return nil
}

// mayReplaceUploader keeps a colleague with fewer grants from mapping the columns, and from importing possible duplicates.
// The rows or cases that then open would be those of the people who are secret here.
func (svc *Service) mayReplaceUploader(tx domain.Tx, by domain.Actor, u Upload) error {
	if u.By == by.User {
		return nil
	}
	groups, err := access.GroupsGranted(tx, u.By, u.Changed)
	if lacksAny(by, groups) {
		return domain.Forbidden.Because("this file was checked with a grant that you do not have; upload it yourself")
	}
	return err
}
