package caseload

import (
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
)

type allergyRecord = care.Record[care.Allergies]

// PersonAllergies is all that the known cases of a person say about allergies.
type PersonAllergies struct {
	List       allergyRecord // the current lists as one, of the case from which it is seen; without an ID if nobody has asked
	Current    []care.ID     // the records that List is made of
	Unlisted   []AllergyMention
	Incomplete bool // the last entries of the balai before have not arrived
	Copy       referral.Copy

	inherited []care.ID // those of Current that are of other cases
	periods   []medchart.Allergy
	reported  []ReportedRecord // of all known cases
}

// An AllergyMention is an allergy that a warning or a form names, or that a partner has reported.
type AllergyMention struct {
	ID     care.ID `json:"id"`
	To     string  `json:"to"`
	Source string  `json:"source,omitempty" doc:"The partner that reported it. The entry of reported with this id has the details"`

	Confidentiality domain.ConfidentialityGroup `json:"-"` // of its section, if that is more confidential than the case
	since           time.Time
}

// replaces reports whether a list ends an earlier one. A list that names none of its own case is from release 0.5 or
// earlier, and ends all of them with a lower step.
func replaces(list, earlier allergyRecord, all []allergyRecord) bool {
	if slices.Contains(list.Data.Replaces, earlier.ID) {
		return true
	}
	if len(list.Data.Replaces) > 0 && list.Balai != earlier.Balai { // that balai may have retracted the one that it names
		return false
	}
	isOwnAndNamed := func(r allergyRecord) bool { return r.Case == list.Case && slices.Contains(list.Data.Replaces, r.ID) }
	return list.Case == earlier.Case && list.Data.Step > earlier.Data.Step && !slices.ContainsFunc(all, isOwnAndNamed)
}

// allergies merges the lists that nobody has replaced. Its step is the sum of theirs, so that nobody writes over an
// allergy that they have not seen.
func (p personFile) allergies() (a PersonAllergies, _ error) {
	var all []allergyRecord
	for _, c := range p.Known() {
		lists, err := care.RecordsOf(p.Rows, care.AllergiesTable, c.ID)
		if err != nil {
			return a, err
		}
		all = append(all, lists...)
	}
	a.mergeLists(p.own(), all)
	mentions, err := p.allergyMentions()
	if err != nil {
		return a, err
	}
	a.addMentions(mentions, all)
	if a.reported, err = p.reported(); err != nil {
		return a, err
	}
	a.addReported(all)
	a.Copy, err = copyOf(p.Rows, p.own())
	a.Incomplete = a.Copy.MayLackEntries()
	return a, err
}

func (a *PersonAllergies) mergeLists(own domain.Case, all []allergyRecord) {
	var merged care.Allergies
	for _, r := range all {
		next, isReplaced := domain.First(all, func(next allergyRecord) bool { return replaces(next, r, all) })
		a.periods = append(a.periods, medchart.Allergy{ID: r.ID, To: r.Data.To, Period: medchart.Period{From: r.Written, Until: next.Written}})
		if isReplaced {
			continue
		}
		merged.To = care.MergeAllergies(merged.To, r.Data.To)
		merged.Step += r.Data.Step
		a.Current = append(a.Current, r.ID)
		if !r.Written.Before(a.List.Written) {
			a.List = r
		}
		if r.Case != own.ID {
			a.inherited = append(a.inherited, r.ID)
		}
	}
	a.List.Data = merged
	if len(a.inherited) > 0 {
		a.List.ID = care.ID(signID("allergies", own.Handle, a.inherited, merged.Step))
		a.List.Case, a.List.By, a.List.Handoff = own.ID, "", ""
	}
}

func (a *PersonAllergies) addMentions(mentions []AllergyMention, lists []allergyRecord) {
	namesOne := a.List.Data.To != "" ||
		slices.ContainsFunc(mentions, func(m AllergyMention) bool { return m.To != forms.UnnamedAllergy && m.Confidentiality == "" })
	for _, m := range mentions {
		if isStruckOut(m.ID, lists) || a.List.Data.Covers(m.To) || m.To == forms.UnnamedAllergy && namesOne {
			continue
		}
		a.Unlisted = append(a.Unlisted, m)
		a.periods = append(a.periods, medchart.Allergy{ID: m.ID, To: m.To, Period: medchart.Period{From: m.since}})
	}
}

func isStruckOut(mention care.ID, lists []allergyRecord) bool {
	return slices.ContainsFunc(lists, func(r allergyRecord) bool { return slices.Contains(r.Data.Replaces, mention) })
}

func (p personFile) allergyMentions() (mentions []AllergyMention, _ error) {
	add := func(source string, items []string, m AllergyMention) {
		for _, item := range items {
			m.ID, m.To = care.ID(signID("allergy", source, strings.ToLower(item))), item
			mentions = append(mentions, m)
		}
	}
	warnings, err := p.warnings()
	if err != nil {
		return nil, err
	}
	for _, w := range warnings {
		if w.Source == "" { // an allergy in a partner's warning was stored as a reported one
			add(p.own().Handle+w.Text, forms.AllergiesIn(w.Text), AllergyMention{})
		}
	}
	mayPrefill := func(group domain.ConfidentialityGroup) bool { return copyrules.MayPrefill(p.own(), group) }
	for _, c := range p.Known() {
		filled, err := filledForms(p.Rows, c.ID)
		if err != nil {
			return nil, err
		}
		err = eachLatestAnswer(p.Rows, c.ID, filled, func(form forms.Classified, section forms.Section, a forms.SavedSection) {
			_, open := form.Open(section, a, mayPrefill)
			named := form.Allergies(section, open.Values)
			add(string(a.Sheet)+a.Section, named, AllergyMention{since: a.At})
			closed := slices.DeleteFunc(form.Allergies(section, a.Values), func(item string) bool { return slices.Contains(named, item) })
			group, _ := domain.First(form.SectionProtection(section, a).Groups, func(g domain.ConfidentialityGroup) bool { return !mayPrefill(g) })
			add(string(a.Sheet)+a.Section, closed, AllergyMention{since: a.At, Confidentiality: group})
		})
		if err != nil {
			return nil, err
		}
	}
	return mentions, nil
}

// eachLatestAnswer visits closed answers too.
func eachLatestAnswer(
	tx domain.Tx, id domain.CaseID, filled forms.FilledForms, visit func(forms.Classified, forms.Section, forms.SavedSection),
) error {
	for _, sheet := range filled.Sheets {
		form, err := forms.ClassifiedOfCase(tx, id, sheet.Form)
		if err != nil {
			return err
		}
		latest := forms.Latest(filled.Answers, sheet.ID)
		for _, section := range form.Sections {
			if answer, found := latest[section.Key]; found {
				visit(form, section, answer)
			}
		}
	}
	return nil
}

// Shown returns the list with what warnings, forms and partners add, and without what would give away a closed group.
// It is nil if nobody has asked, and wherever "no allergies" might be untrue.
func (a PersonAllergies) Shown(closed func(domain.ConfidentialityGroup) bool) *allergyRecord {
	list := a.List
	for _, m := range a.Unlisted {
		if m.Confidentiality == "" {
			list.Data.To = care.MergeAllergies(list.Data.To, m.To)
		}
	}
	if list.Data.To == "" && (list.ID == "" || a.Incomplete || len(a.Unlisted) > 0) {
		return nil
	}
	return care.LatestAllergies(care.AllergiesWithout([]allergyRecord{list}, closed))
}
