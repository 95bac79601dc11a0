package caseload

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
)

// This file puts what a partner reports about safety into a case, and reads it from there.

// A ReportedRecord is a row of table.ReportedFacts.
type ReportedRecord = care.Record[care.ReportedFact]

// AddReport files the allergies, medicines and warnings that a partner has reported. It removes nothing and orders
// nothing. A warning gives the lead a task for today. The caller has checked the right to do so.
//
// The error is NotFound, or Conflict if the case is at another balai.
func (cs *Cases) AddReport(tx domain.Tx, id domain.CaseID, source string, report care.SafetyReport) error {
	if report.IsEmpty() {
		return nil
	}
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	if f.c.State != domain.Closed { // aftercare goes on in a closed case
		if _, err := cs.addition(f.c, true); err != nil {
			return err
		}
	}
	var facts []care.ReportedFact
	for _, a := range report.Allergies {
		facts = append(facts, care.ReportedFact{Source: source, Allergy: &a})
	}
	for _, m := range report.Medicines {
		facts = append(facts, care.ReportedFact{Source: source, Medicine: &m})
	}
	for _, text := range report.Warnings {
		// Carers and escorts read a warning too, so words that give away a confidential group stay on the chart.
		if fact := (care.ReportedFact{Source: source, Warning: text}); fact.Tells(f.isMoreConfidential) {
			facts, text = append(facts, fact), discreetWarning(text)
		}
		if err := putNewRecord(f, care.ProtectionsTable, care.ProtectionEntry{Warning: text, Source: source}); err != nil {
			return err
		}
	}
	for _, fact := range facts {
		if err := putNewRecord(f, care.ReportedFactsTable, fact); err != nil {
			return err
		}
	}
	if len(report.Warnings) > 0 {
		if err := f.askToCheckOnce(); err != nil {
			return err
		}
	}
	return f.Save(true)
}

func putNewRecord[T any](f *caseTx, t stored.Table[care.Record[T]], data T) error {
	r := newRecord(f, data)
	return put(f.tx, t, f.c.ID, string(r.ID), r)
}

func (f *caseTx) isMoreConfidential(g domain.ConfidentialityGroup) bool {
	return !copyrules.MayPrefill(f.c, g)
}

// discreetWarning stands for a warning whose words are confidential. It still names the danger, if there is a known one.
func discreetWarning(text string) string {
	const whomToAsk = "Ada peringatan dari perujuk. Tanyakan kepada perawat atau penanggung jawab kasus"
	if kind := danger.MentionedIn(text); kind != "" {
		return kind.Name().ID + ". " + whomToAsk
	}
	return whomToAsk
}

// askToCheckOnce is askToCheck, unless the case is closed or the lead has that task already.
func (f *caseTx) askToCheckOnce() error {
	tasks, err := care.RecordsOf(f.tx, care.TasksTable, f.c.ID)
	if err != nil {
		return err
	}
	isOpenCheck := func(t care.Record[care.Task]) bool { return t.Data.What == danger.ToCheck && t.Data.Done.IsZero() }
	if f.c.State == domain.Closed || slices.ContainsFunc(tasks, isOpenCheck) {
		return nil
	}
	return f.askToCheck()
}

// HasReports reports whether the chart of c has any report of a partner. The caller has opened c.
func HasReports(tx domain.Tx, c domain.Case) (bool, error) {
	p, err := personFileOf(tx, c)
	if err != nil {
		return false, err
	}
	reported, err := p.reported()
	return len(reported) > 0, err
}

// reported returns the rows of the case itself, and the allergies of the other known cases, oldest first.
func (p personFile) reported() (all []ReportedRecord, _ error) {
	for i, c := range p.Known() {
		rows, err := care.RecordsOf(p.Rows, care.ReportedFactsTable, c.ID)
		if err != nil {
			return nil, err
		}
		for _, r := range rows {
			counts := i == 0 || r.Data.Allergy != nil || len(r.Data.Compared) > 0
			isCopy := i > 0 && slices.ContainsFunc(all, func(has ReportedRecord) bool { return has.ID == r.ID })
			if counts && !isCopy {
				all = append(all, r)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b ReportedRecord) int { return a.Written.Compare(b.Written) })
	return all, nil
}

// addReported counts each reported allergy as unconfirmed, until the list has its substance or a nurse strikes it out.
func (a *PersonAllergies) addReported(lists []allergyRecord) {
	for _, r := range a.reported {
		allergy := r.Data.Allergy
		if allergy == nil || allergy.Refuted {
			continue
		}
		isListed := allergy.Substance != "" && a.List.Data.Covers(allergy.Substance)
		if isListed || isStruckOut(r.ID, lists) {
			continue
		}
		to := cmp.Or(allergy.Substance, forms.UnnamedAllergy)
		a.Unlisted = append(a.Unlisted, AllergyMention{ID: r.ID, To: to, Source: r.Data.Source, since: r.Written})
		// Without a substance, any word of the details may be one.
		a.periods = append(a.periods, medchart.Allergy{
			ID: r.ID, To: cmp.Or(allergy.Substance, allergy.Detail), Period: medchart.Period{From: r.Written}, Unconfirmed: true,
		})
	}
}

// Reported returns what partners have reported, oldest first.
func (a PersonAllergies) Reported() []ReportedRecord {
	return slices.DeleteFunc(slices.Clone(a.reported), func(r ReportedRecord) bool { return len(r.Data.Compared) > 0 })
}

// IsUnconfirmed reports whether a reported allergy still waits for a nurse.
func (a PersonAllergies) IsUnconfirmed(id care.ID) bool {
	return slices.ContainsFunc(a.Unlisted, func(m AllergyMention) bool { return m.ID == id })
}

// IsCompared reports whether a nurse has compared a reported fact with the chart.
func (a PersonAllergies) IsCompared(id care.ID) bool {
	return slices.ContainsFunc(a.reported, func(r ReportedRecord) bool { return slices.Contains(r.Data.Compared, id) })
}

// addReportedAllergies adds the unconfirmed allergies that were reported in the person's other cases. Release 1.1 drops
// table.ReportedFacts and checks orders against warnings, so each unconfirmed allergy also goes as a warning.
func (b *Bundle) addReportedAllergies(p personFile) error {
	reported, err := p.reported()
	if err != nil {
		return err
	}
	if len(reported) == 0 {
		return nil
	}
	all, err := p.allergies()
	if err != nil {
		return err
	}
	for _, r := range reported {
		if !all.IsUnconfirmed(r.ID) {
			continue
		}
		if err := b.addAllergyAsWarning(r); err != nil {
			return err
		}
		if r.Case == b.Case.ID {
			continue
		}
		r.Case, r.Balai, r.Handoff = b.Case.ID, b.Balai, ""
		if err := addRecord(b, care.ReportedFactsTable, r); err != nil {
			return err
		}
	}
	return nil
}

// addAllergyAsWarning leaves out a substance that gives away a confidential group, because carers read warnings too.
func (b *Bundle) addAllergyAsWarning(r ReportedRecord) error {
	const unconfirmed = ". Dilaporkan perujuk, belum dikonfirmasi"
	substance := care.ReportedFact{Allergy: &care.ReportedAllergy{Substance: r.Data.Allergy.Substance}}
	isConfidential := substance.Tells(func(g domain.ConfidentialityGroup) bool { return !copyrules.MayPrefill(b.Case, g) })
	text := []rune("Alergi " + r.Data.Allergy.Substance)
	if r.Data.Allergy.Substance == "" || isConfidential {
		text = []rune("Ada alergi")
	}
	text = text[:min(len(text), domain.MaxValue-len(unconfirmed))]
	return b.addWarningEntry(PersonWarning{ID: allergyWarningID(r.ID), Text: string(text) + unconfirmed})
}

func allergyWarningID(fact care.ID) string { return signID("reported allergy", fact) }

// withoutAllergyWarnings leaves out the entries of addAllergyAsWarning whose reports are here too.
func (p personFile) withoutAllergyWarnings(entries []care.Record[care.ProtectionEntry]) ([]care.Record[care.ProtectionEntry], error) {
	if len(entries) == 0 {
		return nil, nil
	}
	reported, err := p.reported()
	if err != nil {
		return nil, err
	}
	copies := map[care.ID]bool{}
	for _, r := range reported {
		copies[care.ID(allergyWarningID(r.ID))] = true
	}
	return slices.DeleteFunc(entries, func(e care.Record[care.ProtectionEntry]) bool { return copies[e.ID] }), nil
}

// addReported adds what a referral letter must pass on of the partners' reports.
func (s *Summary) addReported(p personFile, allergies PersonAllergies, closed func(domain.ConfidentialityGroup) bool) error {
	for _, r := range allergies.Reported() {
		medicine := r.Data.Medicine
		isTaken := medicine != nil && !medicine.Stopped && !allergies.IsCompared(r.ID)
		switch {
		case r.Data.Tells(closed):
		case r.Data.Tells(s.reveals):
			if isTaken {
				s.Withheld++
			}
		case isTaken:
			s.reported.Medicines = append(s.reported.Medicines, *medicine)
		case allergies.IsUnconfirmed(r.ID):
			s.reported.Allergies = append(s.reported.Allergies, *r.Data.Allergy)
		}
	}
	warnings, err := p.warnings()
	if err != nil {
		return err
	}
	for _, w := range warnings {
		if w.Source != "" {
			s.reported.Warnings = append(s.reported.Warnings, w.Text)
		}
	}
	return nil
}

// reportedOpening begins each sentence of a letter about a partner's report. It does not name the partner, because
// the letter is read before the other balai may know who the person is.
const reportedOpening = "Perujuk sebelumnya melaporkan "

// reportedTexts returns three sentences for HealthText. Each may be empty.
func (s Summary) reportedTexts() (allergies, medicines, warnings string) {
	sentence := func(what string, items []string) string {
		if len(items) == 0 {
			return ""
		}
		return reportedOpening + what + ", yaitu " + strings.TrimSuffix(strings.Join(items, "; "), ".") + "."
	}
	var allergyItems, medicineItems []string
	for _, a := range s.reported.Allergies {
		allergyItems = append(allergyItems, a.String())
	}
	for _, m := range s.reported.Medicines {
		medicineItems = append(medicineItems, m.String())
	}
	return sentence("alergi yang belum dikonfirmasi", allergyItems),
		sentence("obat yang belum dibandingkan dengan daftar obat", medicineItems),
		sentence("peringatan", s.reported.Warnings)
}
