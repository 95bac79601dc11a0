package importexport

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/importexport/rowmatch"
)

// An ImportPerson tells the person of a row or a case from a namesake. What is not known is empty.
// It is made for one reader, and never stored.
type ImportPerson struct {
	Name         string     `json:"name,omitempty"`
	Sex          string     `json:"sex,omitempty" doc:"L or P"`
	Age          string     `json:"age,omitempty" doc:"In years, or from and to: 34, 9-11"`
	AgeEstimated bool       `json:"ageEstimated,omitempty" doc:"The age comes from an estimate, and not from a birth date"`
	Address      string     `json:"address,omitempty" doc:"As on the identity card, or else the domicile"`
	Found        string     `json:"found,omitempty" doc:"Where the person was found"`
	Intake       domain.Day `json:"intake,omitempty" doc:"The day of intake"`
	Number       string     `json:"number,omitempty" doc:"In the imported register"`
}

func importPersonOf(p domain.Person, agedUntil time.Time) *ImportPerson {
	born, _ := p.Current(domain.DetailBorn)
	age := domain.Card{}.Known(p, agedUntil).Age
	return &ImportPerson{
		Name:         cmp.Or(p.Value(domain.DetailName), p.Value(domain.DetailAlias)),
		Sex:          p.Value(domain.DetailSex),
		Age:          age,
		AgeEstimated: age != "" && born.Standing == domain.Estimated,
		Address:      cmp.Or(p.Value(domain.DetailAddress), p.Value(domain.DetailDomicile)),
		Found:        p.Value(domain.DetailFound),
	}
}

func (r *rowReader) importPerson() *ImportPerson {
	l, agedUntil := r.legacy, r.today
	if r.stayOf().Died {
		agedUntil = l.Ended
	}
	p := importPersonOf(r.person(), agedUntil)
	p.Number = l.FormerNumber
	if !l.Intake.At.Equal(l.Ended) { // else the day of leaving stands in for it
		p.Intake = r.stayOf().From
	}
	return p
}

// hasIntakeDay is false if a register had none, so that the time of the import or the day of leaving stands in for it.
func hasIntakeDay(c domain.Case, p domain.Person) bool {
	isTimeOfImport := slices.ContainsFunc(p.Claims, func(claim domain.IdentityDetail) bool {
		return claim.Source == importSource && claim.At.Equal(c.Opened)
	})
	return !isTimeOfImport && !c.Opened.Equal(c.Ended)
}

// A shownCase is what one reader may see of a case: nothing, its card, or its card and its person.
type shownCase struct {
	card   *domain.Card
	person *ImportPerson
}

// peopleView says for one reader whom the questions of an import mean.
type peopleView struct {
	svc    *Service
	tx     *domain.GuardedTx
	by     domain.Actor
	reader *tableReader
	rows   map[int]ImportRow           // only those that the reader may read
	cases  map[domain.CaseID]shownCase // many questions may name one case
}

// showPeople says whom each question about a row means. u must not be stored afterwards.
func (svc *Service) showPeople(tx *domain.GuardedTx, by domain.Actor, u *Upload) error {
	if u.State != ImportChecked {
		return nil
	}
	rows, err := svc.readableRows(tx, by, *u, u.rowsAskedAbout())
	if err != nil {
		return err
	}
	view := peopleView{svc: svc, tx: tx, by: by, reader: svc.reader(*u), rows: rows, cases: map[domain.CaseID]shownCase{}}
	for n := range u.Questions {
		if q := &u.Questions[n]; q.About == AskPerson {
			if err := view.fill(q); err != nil {
				return err
			}
		}
	}
	return nil
}

// rowsAskedAbout returns the rows of the questions about people, and those that their choices name.
func (u Upload) rowsAskedAbout() []int {
	numbers := map[int]bool{}
	for _, q := range u.Questions {
		if q.About != AskPerson {
			continue
		}
		numbers[q.Rows[0]] = true
		for _, choice := range q.Choices {
			if no, isRow := choice.row(); isRow {
				numbers[no] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(numbers))
}

// row reads what rowmatch.Target.Code writes for a row.
func (c AnswerChoice) row() (no int, isRow bool) {
	digits, isRow := strings.CutPrefix(c.Code, "row-")
	no, err := strconv.Atoi(digits)
	return no, isRow && err == nil
}

// readableRows leaves out the rows that are closed to by, and those that were erased.
func (svc *Service) readableRows(tx domain.Tx, by domain.Actor, u Upload, numbers []int) (map[int]ImportRow, error) {
	var rows []ImportRow
	for _, no := range numbers {
		r, err := importRowsTable.Row(tx, u.ID, rowID(no))
		if err != nil {
			return nil, err
		}
		rows = append(rows, r)
	}
	if err := svc.hideClosedRows(tx, by, u, rows); err != nil {
		return nil, err
	}
	readable := map[int]ImportRow{}
	for _, r := range rows {
		if len(r.Cells) > 0 && r.Aside == "" {
			readable[r.No] = r
		}
	}
	return readable, nil
}

// fill leaves a question about a closed row as it is, because its candidates would tell who the row is.
func (v peopleView) fill(q *ImportQuestion) error {
	r, isReadable := v.rows[q.Rows[0]]
	if !isReadable {
		return nil
	}
	q.Person = v.reader.read(r).importPerson()
	for i, choice := range q.Choices {
		no, isRow := choice.row()
		if other, isReadable := v.rows[no]; isRow && isReadable {
			q.Choices[i].Person = v.reader.read(other).importPerson()
		}
	}
	for _, id := range r.Twins {
		choice := q.choiceOfCase(id)
		if choice == nil {
			continue
		}
		shown, err := v.caseOf(id)
		if err != nil {
			return err
		}
		choice.Card, choice.Person = shown.card, shown.person
	}
	return nil
}

// choiceOfCase returns nil if the case is none of the choices.
func (q *ImportQuestion) choiceOfCase(id domain.CaseID) *AnswerChoice {
	code := rowmatch.Target{Case: id}.Code()
	at := slices.IndexFunc(q.Choices, func(choice AnswerChoice) bool { return choice.Code == code })
	if at < 0 {
		return nil
	}
	return &q.Choices[at]
}

func (v peopleView) caseOf(id domain.CaseID) (shownCase, error) {
	if shown, isRead := v.cases[id]; isRead {
		return shown, nil
	}
	card, err := v.card(id)
	if err != nil || card == nil {
		return shownCase{}, err
	}
	person, err := v.person(id)
	if err != nil {
		return shownCase{}, err
	}
	v.cases[id] = shownCase{card, person}
	return v.cases[id], nil
}

// card is the one that a search gives, or nil if the reader may not find the case.
func (v peopleView) card(id domain.CaseID) (*domain.Card, error) {
	_, mayFind, err := v.tx.Listed(domain.Find, id)
	if err != nil {
		return nil, err
	}
	if !mayFind {
		return nil, nil
	}
	card, err := v.svc.cfg.Cases.FindCard(v.tx, v.by, id)
	return &card, err
}

// person is nil if the reader may not open the case. Otherwise the audit line covers the case.
func (v peopleView) person(id domain.CaseID) (*ImportPerson, error) {
	c, mayOpen, err := v.tx.Listed(domain.ReadCase, id)
	if err != nil || !mayOpen {
		return nil, err
	}
	p, err := domain.PersonFor(v.tx, v.svc.cfg.Authorizer, v.by, c)
	if err != nil {
		return nil, err
	}
	v.tx.Shows(id)
	shown := importPersonOf(p, c.AgedUntil(v.svc.cfg.Now()))
	shown.Number = c.FormerNumber
	if hasIntakeDay(c, p) {
		shown.Intake = domain.DayOf(c.Opened.In(v.svc.cfg.Zone))
	}
	return shown, nil
}
