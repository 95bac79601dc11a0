package privacy

import (
	"context"
	"regexp"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// A DataSubject is what the privacy desk knows of the person of a case, without reading the case.
type DataSubject struct {
	Case     domain.CaseID   `json:"case"`
	Number   string          `json:"number"`
	Initials string          `json:"initials,omitempty" doc:"Absent for a confidential case whose grant you lack"`
	Cases    []domain.CaseID `json:"cases" doc:"The cases of this person that you may know of"`
}

// A SubjectQuery names a case by its number.
type SubjectQuery struct {
	Number string `json:"number" maxLength:"200" doc:"Such as SRK-2026-00012. Letter case, separators and leading zeros do not matter"`
}

// caseNumber finds the balai's code, the year and the serial number in what somebody typed or pasted.
var caseNumber = regexp.MustCompile(`([A-Z][A-Z0-9]*?)[^A-Z0-9]*(\d{4})[^A-Z0-9]+0*(\d{1,9})\b`)

// tidyNumber returns the case number in a text as it is stored, or "".
func tidyNumber(text string) string {
	parts := caseNumber.FindStringSubmatch(strings.ToUpper(text))
	if parts == nil {
		return ""
	}
	const digits = 5
	return parts[1] + "-" + parts[2] + "-" + strings.Repeat("0", max(0, digits-len(parts[3]))) + parts[3]
}

// FindSubject finds a case by its number, and records that in its audit trail. Without the grant,
// only the data protection officer finds a confidential case. The error is Invalid, NotFound or Forbidden.
func (p *Service) FindSubject(ctx context.Context, by domain.Actor, q SubjectQuery) (s DataSubject, err error) {
	missing := domain.NotFound.Because("there is no such case, or it needs a grant that you do not have")
	err = p.guard.ForReading().Read(ctx, by, domain.KeepPrivacy, "search", func(r *domain.GuardedTx) error {
		number := tidyNumber(q.Number)
		if number == "" {
			return domain.JoinFieldErrors(domain.FieldError{Field: "number", Words: "is not a case number such as SRK-2026-00012"})
		}
		id, err := caseNumbered(r, number)
		if err != nil {
			return err
		}
		if id == "" {
			return missing
		}
		c, err := r.CaseBehind(domain.KeepPrivacy, id, missing)
		if err != nil {
			return err
		}
		if access.ConfidentialityHides(by, c) {
			return missing
		}
		s, err = subjectOf(r, by, c)
		return err
	})
	return stored.ZeroOnError(s, err)
}

// caseNumbered returns "" if no case has this number.
func caseNumbered(r *domain.GuardedTx, number string) (domain.CaseID, error) {
	ids, err := access.CasesIn(r, table.Cases)
	for _, id := range ids {
		if c, _, err := r.Listed(domain.KeepPrivacy, id); err != nil || c.Number == number {
			return id, err
		}
	}
	return "", err
}

// Subjects returns what FindSubject would for each of some cases. It leaves out those that it would not find.
func (p *Service) Subjects(ctx context.Context, by domain.Actor, ids ...domain.CaseID) (map[domain.CaseID]DataSubject, error) {
	all := map[domain.CaseID]DataSubject{}
	err := p.guard.Read(ctx, by, domain.Oversee, "requests", func(r *domain.GuardedTx) error {
		for _, id := range ids {
			c, there, err := r.Listed(domain.Oversee, id)
			if there && !access.ConfidentialityHides(by, c) {
				all[id], err = subjectOf(r, by, c)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	return stored.ZeroOnError(all, err)
}

func subjectOf(tx domain.Tx, by domain.Actor, c domain.Case) (DataSubject, error) {
	s := DataSubject{Case: c.ID, Number: c.Number}
	if !access.ReadsReasons(by, c) {
		s.Cases = []domain.CaseID{c.ID}
		return s, nil
	}
	cases, err := c.OwnCases(tx)
	for _, one := range cases {
		s.Cases = append(s.Cases, one.ID)
	}
	if err != nil || !(access.Authorizer{}).Ever(by, domain.KeepPrivacy) { // an auditor has nobody to recognise
		return s, err
	}
	person, err := domain.PersonOf(tx, c)
	s.Initials = person.Initials()
	return s, err
}
