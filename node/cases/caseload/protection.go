package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// ofWarningEnded is stored in the audit trail.
const ofWarningEnded = "warning ended"

// A Protection is what staff must heed about a person, from all cases that this one may reveal.
type Protection struct {
	Warnings     []PersonWarning `json:"warnings,omitempty"`
	Allergies    *care.Allergies `json:"allergies,omitempty" doc:"Absent: nobody has asked, or you do not work with health"`
	Bans         []ContactBan    `json:"bans,omitempty" doc:"Who must not be contacted"`
	Confidential []CaseLink      `json:"confidential,omitempty" doc:"Confidential cases of the person that you may read, and that hold more"`
}

// A PersonWarning is something that must be known at once.
type PersonWarning struct {
	ID        string `json:"id,omitempty" doc:"Of an inherited warning, to end it"`
	Text      string `json:"text"`
	Inherited bool   `json:"inherited,omitempty" doc:"It was written in another case of the person, or a partner reported it"`
	Source    string `json:"source,omitempty" doc:"The name of that partner"`

	keys []string // one for each case that has it
}

// A CaseLink names a case.
type CaseLink struct {
	ID     domain.CaseID `json:"id"`
	Number string        `json:"number"`
}

const warningSeparator = "; "

// Warning returns all warnings in one line.
func (p Protection) Warning() string {
	var texts []string
	for _, w := range p.Warnings {
		texts = append(texts, w.Text)
	}
	return strings.Join(texts, warningSeparator)
}

// own is the case from which the file is seen.
func (p personFile) own() domain.Case { return p.Cases[0].Case }

// only narrows p to one of its cases.
func (p personFile) only(c domain.Case) personFile {
	p.Cases = []personCase{{Case: c, Known: true}}
	return p
}

// protectionFor is for somebody who has opened c to read it.
func (cs *Cases) protectionFor(tx domain.Tx, by domain.Actor, c domain.Case) (out Protection, err error) {
	p, err := personFileOf(tx, c)
	if err != nil {
		return out, err
	}
	out.Warnings, err = p.warnings()
	if err != nil {
		return out, err
	}
	out.Confidential, err = p.confidentialLinks(func(other domain.Case) bool {
		return cs.authorizer.Check(tx, by, domain.ReadCase, &other) == nil
	})
	seesHealth := cs.authorizer.MaySee(tx, by, c, domain.Specific, "") == nil
	if err != nil || !seesHealth {
		return out, err
	}
	allergies, err := p.allergies()
	if err != nil {
		return out, err
	}
	closed := func(g domain.ConfidentialityGroup) bool {
		return cs.authorizer.MaySee(tx, by, c, domain.Secret, g) != nil
	}
	if shown := allergies.Shown(closed); shown != nil {
		out.Allergies = &shown.Data
	}
	out.Bans, err = p.bannedNames()
	return out, err
}

func (p personFile) confidentialLinks(reads func(domain.Case) bool) (links []CaseLink, _ error) {
	for _, other := range p.Hidden() {
		if !reads(other.Case) || !slices.ContainsFunc(other.Links, reads) {
			continue
		}
		holds, err := p.only(other.Case).holdsProtection()
		if err != nil {
			return nil, err
		}
		if holds {
			links = append(links, CaseLink{other.ID, other.Number})
		}
	}
	return links, nil
}

// holdsProtection reports whether there is any warning, allergy or ban.
func (p personFile) holdsProtection() (bool, error) {
	warnings, err1 := p.warnings()
	allergies, err2 := p.allergies()
	bans, err3 := p.bannedNames()
	return len(warnings)+len(bans) > 0 || allergies.List.Data.To != "" || len(allergies.Unlisted) > 0, errors.Join(err1, err2, err3)
}

// entries returns the rows of table.Protections in the known cases, and the keys that they end.
func (p personFile) entries() (all []care.Record[care.ProtectionEntry], ended []string, _ error) {
	for _, c := range p.Known() {
		rows, err := care.RecordsOf(p.Rows, care.ProtectionsTable, c.ID)
		if err != nil {
			return nil, nil, err
		}
		all = append(all, rows...)
	}
	for _, r := range all {
		ended = append(ended, r.Data.Ends...)
	}
	return all, ended, nil
}

// warnings lists each warning once, beginning with that of the case itself.
func (p personFile) warnings() (list []PersonWarning, _ error) {
	entries, ended, err := p.entries()
	if err != nil {
		return nil, err
	}
	entries, err = p.withoutAllergyWarnings(entries)
	if own := p.own().Alert; own != "" {
		list = append(list, PersonWarning{Text: own})
	}
	inherit := func(key, text, source string) {
		i := slices.IndexFunc(list, func(w PersonWarning) bool { return w.includes(text) })
		switch {
		case text == "" || slices.Contains(ended, key):
		case i >= 0:
			list[i].keys = append(list[i].keys, key)
		default:
			list = append(list, PersonWarning{ID: key, Text: text, Inherited: true, Source: source, keys: []string{key}})
		}
	}
	for _, c := range slices.Backward(p.Known()[1:]) {
		inherit(signID("warning", c.Handle, c.Alert), c.Alert, "")
	}
	for _, r := range entries {
		inherit(string(r.ID), r.Data.Warning, r.Data.Source)
	}
	return list, err
}

// includes reports whether text is w, or one of the warnings that a handoff has joined into it.
func (w PersonWarning) includes(text string) bool {
	delimited := func(s string) string { return warningSeparator + strings.ToLower(s) + warningSeparator }
	return strings.Contains(delimited(w.Text), delimited(text))
}

// warningOf returns all warnings about the person of c in one line.
func warningOf(tx domain.Tx, c domain.Case) (string, error) {
	p, err := personFileOf(tx, c)
	if err != nil {
		return "", err
	}
	list, err := p.warnings()
	return Protection{Warnings: list}.Warning(), err
}

// EndWarning says that an inherited warning holds no longer. The case that it came from is not changed.
// The error is Invalid without a reason, NotFound if the warning does not stand, or one of Edit.
func (cs *Cases) EndWarning(ctx context.Context, by domain.Actor, id domain.CaseID, warning, why string) error {
	return cs.write(ctx, by, domain.WriteCase, ofWarningEnded, id, func(f *caseTx) error {
		var faults domain.Checker
		faults.Need("why", why, domain.MaxValue)
		p, err := personFileOf(f.tx, f.c)
		if err := cmp.Or(err, cs.editable(f.c), domain.JoinFieldErrors(faults...)); err != nil {
			return err
		}
		list, err := p.warnings()
		w, found := domain.First(list, func(w PersonWarning) bool { return w.Inherited && w.ID == warning })
		if err != nil || !found {
			return cmp.Or(err, domain.NotFound.Because("there is no such record"))
		}
		if err := f.endProtections(w.keys, why); err != nil {
			return err
		}
		if w.Source != "" {
			return f.writeHistory("Peringatan dari mitra diakhiri: " + why)
		}
		return f.writeHistory("Peringatan dari kasus lain diakhiri: " + why)
	})
}

func (f *caseTx) endProtections(keys []string, why string) error {
	if len(keys) == 0 {
		return nil
	}
	return saveRecord(f, care.ProtectionsTable, newRecord(f, care.ProtectionEntry{Ends: keys, Why: why}))
}

// died returns the day of death that was written down in any case, confidential or not. Case.Died is a copy of it.
func (p personFile) died() (domain.Day, error) {
	for _, c := range p.Cases {
		if c.Died == "" {
			continue
		}
		written, err := deathsTable.Get(p.Rows, c.ID, c.ID, new(deathRow))
		if err != nil || written {
			return c.Died, err
		}
	}
	return "", nil
}

// deathNoted is zero unless one of the known cases has recorded a death.
func (p personFile) deathNoted() (time.Time, error) {
	for _, c := range p.Known() {
		if c.Died == "" {
			continue
		}
		row, err := deathsTable.Row(p.Rows, c.ID, c.ID)
		if err != nil || !row.Noted.IsZero() {
			return row.firstWritten(), err
		}
	}
	return time.Time{}, nil
}

// askToPassOn gives a task to the lead of each confidential case whose protections c must not show.
// Only a person can decide how to pass them on.
func (f *caseTx) askToPassOn(c domain.Case, what string) error {
	p, err := personFileOf(f.tx, c)
	if err != nil || c.Died != "" {
		return err
	}
	for _, other := range p.Hidden() {
		if other.State == domain.HandedOver || !f.Knows(other.Case, c) {
			continue
		}
		holds, err := p.only(other.Case).holdsProtection()
		if err == nil && holds {
			err = casewrite.Of(f).AskIn(other.ID, "pass on "+c.Handle+string(c.Handoff), what)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
