package caseload

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// otherProgramme is the code of a programme that has only a name. Older nodes know no further codes.
const otherProgramme = "lainnya"

// An Outcome is how a person stands with a social programme or an identity paper. It is stored as a
// care.Programme or a care.CivilPaper, so it travels with the case and counts in the report.
type Outcome struct {
	ID        care.ID
	Programme string // one of BuiltInProgrammes or OwnProgrammes
	State     string // one of care.ProgrammeStates
	Day       domain.Day
	Source    string
	Number    string
	Decile    int
}

// The states of an Outcome that offices decide.
const (
	OutcomeProposed = "diusulkan"
	OutcomeGranted  = "diterima"
	OutcomeVerified = "terverifikasi"
	OutcomeNone     = "tidak"
)

var (
	paperStates   = map[string]string{OutcomeProposed: "diajukan", OutcomeNone: "belum ada"}
	paperOutcomes = map[string]string{"terbit": OutcomeGranted, "belum ada": OutcomeNone}
)

// BuiltInProgrammes are the codes of the programmes and identity papers that every balai knows.
func BuiltInProgrammes() []string {
	all := slices.Concat(care.ProgrammeCodes, care.CivilKinds)
	return slices.DeleteFunc(all, func(code string) bool { return code == otherProgramme })
}

// OwnProgrammes returns the names of the programmes that this balai added.
func OwnProgrammes(tx domain.Tx) ([]string, error) {
	var own letter.OwnLists
	_, err := letter.OwnListsRow.Get(tx, &own)
	return own.Programmes, err
}

// validateProgramme also takes the name of one of OwnProgrammes as a code.
func validateProgramme(f *caseTx, p *care.Programme) ([]domain.FieldError, error) {
	own, err := OwnProgrammes(f.tx)
	if slices.Contains(own, p.Code) {
		p.Code, p.Name = otherProgramme, p.Code
	}
	faults := f.futureDayFieldErrors("seen", p.Seen)
	if p.Name != "" && p.Code != otherProgramme {
		faults = append(faults, domain.FieldError{Field: "name", Words: "is only for a programme that is not in the list"})
	}
	return faults, err
}

// OutcomesOf returns what a case holds about one programme, oldest first.
func OutcomesOf(tx domain.Tx, id domain.CaseID, programme string) (out []Outcome, err error) {
	if slices.Contains(care.CivilKinds, programme) {
		papers, err := care.RecordsOf(tx, care.CivilPapersTable, id)
		for _, r := range papers {
			if p := r.Data; p.Kind == programme {
				state := cmp.Or(paperOutcomes[p.State], OutcomeProposed)
				out = append(out, Outcome{ID: r.ID, Programme: programme, State: state, Day: p.Since, Source: p.Office})
			}
		}
		return out, err
	}
	all, err := care.RecordsOf(tx, care.ProgrammesTable, id)
	for _, r := range all {
		if p := r.Data; strings.EqualFold(cmp.Or(p.Name, p.Code), programme) {
			out = append(out, Outcome{r.ID, programme, p.State, p.Seen, p.Source, p.Number, p.Decile})
		}
	}
	return out, err
}

// changeOutcomes also works on a closed case: offices often answer after the person has gone home.
func (cs *Cases) changeOutcomes(tx domain.Tx, by domain.Actor, act domain.Action, what string, id domain.CaseID, change func(*caseTx) error) error {
	return cs.writeIn(tx, by, act, what, id, func(f *caseTx) error {
		if err := checkResponsible(f.c); err != nil {
			return err
		}
		return change(f)
	})
}

// EnterOutcome adds o to a case, if by may do act to it. The receipt is for WithdrawOutcome.
func (cs *Cases) EnterOutcome(
	tx domain.Tx, by domain.Actor, act domain.Action, id domain.CaseID, o Outcome,
) (number string, receipt []string, err error) {
	err = cs.changeOutcomes(tx, by, act, ofProgramme, id, func(f *caseTx) (err error) {
		number = f.c.Number
		receipt, err = f.addOutcome(o)
		return err
	})
	return number, receipt, err
}

func (f *caseTx) addOutcome(o Outcome) (receipt []string, err error) {
	if source := []rune(o.Source); len(source) > domain.MaxValue {
		o.Source = string(source[:domain.MaxValue])
	}
	if err := domain.JoinFieldErrors(f.futureDayFieldErrors("day", o.Day)...); err != nil {
		return nil, err
	}
	if slices.Contains(care.CivilKinds, o.Programme) {
		return addWithReceipt(f, care.CivilPapersTable, care.CivilPaper{
			Kind:   o.Programme,
			State:  cmp.Or(paperStates[o.State], "terbit"),
			Since:  o.Day,
			Office: o.Source,
			Remark: o.Number,
		})
	}
	p := care.Programme{Code: o.Programme, State: o.State, Seen: o.Day, Source: o.Source, Number: o.Number, Decile: o.Decile}
	if !slices.Contains(care.ProgrammeCodes, p.Code) {
		p.Code, p.Name = otherProgramme, p.Code
	}
	return addWithReceipt(f, care.ProgrammesTable, p)
}

func addWithReceipt[T care.Checked](f *caseTx, t stored.Table[care.Record[T]], data T) ([]string, error) {
	if err := domain.JoinFieldErrors(data.Check()...); err != nil {
		return nil, err
	}
	r := newRecord(f, data)
	return []string{string(t.Name), string(r.ID)}, saveRecord(f, t, r)
}

// WithdrawOutcome removes an entered outcome, unless it was edited or its case is on offer.
func (cs *Cases) WithdrawOutcome(tx domain.Tx, by domain.Actor, id domain.CaseID, receipt []string) error {
	return cs.changeOutcomes(tx, by, domain.AddToCase, ofImport+" undone", id, func(f *caseTx) error {
		var r care.Record[json.RawMessage]
		if found, err := care.JSONRecords(table.Name(receipt[0])).Get(tx, id, receipt[1], &r); err != nil || !found {
			return err
		}
		if r.Version > 1 || f.c.State == domain.OnOffer {
			return usedSinceImport()
		}
		if err := tx.Delete(table.Name(receipt[0]), string(id), receipt[1]); err != nil {
			return err
		}
		return f.Save(true)
	})
}

// A Nomination is a row of table.Nominees: one person in one proposal.
type Nomination struct {
	Proposal  string           `json:"proposal"`
	Case      domain.CaseID    `json:"case"`
	Programme string           `json:"programme"`
	Partner   domain.BalaiCode `json:"partner"`
	State     string           `json:"state"` // Draft, Sent, LeftOut or Withdrawn
	Basis     domain.Basis     `json:"basis"`
	BasisWhy  string           `json:"basisWhy,omitempty"`
	By        domain.UserID    `json:"by"`
	At        time.Time        `json:"at"`
	Sent      domain.Day       `json:"sent,omitempty"`
	Due       domain.Day       `json:"due,omitempty"`
	Earlier   []care.ID        `json:"earlier,omitempty"` // outcomes from before the letter, which cannot answer it

	Signed *SignedEntry `json:"signed,omitempty"` // nil in a draft, and in what an earlier release signed
}

var nomineesTable = stored.Table[Nomination]{Name: table.Nominees}

// A SignedEntry is what a signed list of names says of one person. It lies under the case, and is erased with it.
type SignedEntry struct {
	Claims map[domain.DetailKind]string  `json:"claims"`
	Decile string                        `json:"decile,omitempty"`
	Place  int                           `json:"place"` // in the list, from 1
	Of     int                           `json:"of"`    // people in the list
	At     time.Time                     `json:"at"`
	Groups []domain.ConfidentialityGroup `json:"groups,omitempty"` // in which the case was then
}

// proposedTo reports whether a signed proposal named the person to a partner.
func (f *caseTx) proposedTo(partner domain.BalaiCode) (bool, error) {
	all, err := nomineesTable.Rows(f.tx, f.c.ID)
	return slices.ContainsFunc(all, func(n Nomination) bool { return n.Partner == partner && n.Sent != "" }), err
}
