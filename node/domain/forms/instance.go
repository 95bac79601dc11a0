package forms

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// InstanceID names one form as it was filled in for one case.
type InstanceID string

// A FormInstance is one form filled in for one case. Its answers lie beside it, one
// row for each time a section was saved: what an auditor is shown two years
// later is what was written.
type FormInstance struct {
	ID         InstanceID       `json:"id"`
	Case       domain.CaseID    `json:"case"`
	Form       Ref              `json:"form"`
	At         time.Time        `json:"at"` // when it was begun
	By         domain.UserID    `json:"by,omitempty"`
	Balai      domain.BalaiCode `json:"balai"`
	After      InstanceID       `json:"after,omitempty"` // the sheet whose answers it began with
	Signatures []Signature      `json:"signatures,omitempty"`
	Handoff    domain.HandoffID `json:"handoff,omitempty"` // the transfer under way when it was begun, if any: then it is an addendum
}

var FormSheetsTable = stored.Table[FormInstance]{Name: table.FormSheets}

// A Signature names somebody who vouches for a sheet: the social worker who ends it, and members
// of the team of other professions.
type Signature struct {
	By         domain.UserID    `json:"by"`             // who entered it
	Name       string           `json:"name,omitempty"` // of the member of the team, if somebody else entered it
	Profession string           `json:"profession"`
	At         time.Time        `json:"at"`
	Balai      domain.BalaiCode `json:"balai"`

	Signer  string      `json:"signer,omitempty" doc:"Name of the account that signed for itself"`
	TypedBy string      `json:"typedBy,omitempty" doc:"Who typed name; of another balai perhaps only its code. The person named has not signed here"`
	Role    domain.Role `json:"role,omitempty" doc:"Of the signer, where the list of professions has no word for it"`
	Section string      `json:"section,omitempty" doc:"The one section that was signed; absent: the sheet"`
	Version uint64      `json:"version,omitempty" doc:"Of the answer to that section"`
}

// SignatureOf begins the signature of a role. Earlier releases refuse a file with a profession that is
// not among Signers, so a carer signs as one who accompanies.
func SignatureOf(as domain.Role) Signature {
	if slices.Contains(Signers, string(as)) {
		return Signature{Profession: string(as)}
	}
	return Signature{Profession: "pendamping", Role: as}
}

// SocialWorker is the one of Signers whose signature ends a sheet.
const SocialWorker = "pekerja sosial"

// Signers are the professions that may sign a sheet.
var Signers = []string{SocialWorker, "psikolog", "perawat", "dokter", "terapis", "konselor adiksi", "instruktur", "pendamping"}

// Ended returns when the social worker signed fi; zero: it is still open.
func (fi FormInstance) Ended() time.Time {
	for _, g := range fi.Signatures {
		if g.Profession == SocialWorker {
			return g.At
		}
	}
	return time.Time{}
}

// A SavedSection is one section of a sheet as it was saved once. Rows are only ever
// added; the highest version is the one that counts.
type SavedSection struct {
	Sheet           InstanceID                  `json:"sheet"`
	Case            domain.CaseID               `json:"case"`
	Section         string                      `json:"section"`
	Version         uint64                      `json:"version"` // 1, 2, ... for each section
	Values          Values                      `json:"values"`
	Confidentiality domain.ConfidentialityGroup `json:"secrecy,omitempty"` // the group whose grant it needs, whatever becomes of the form
	At              time.Time                   `json:"at"`
	By              domain.UserID               `json:"by,omitempty"`
	Balai           domain.BalaiCode            `json:"balai"`
}

var FormAnswersTable = stored.Table[SavedSection]{Name: table.FormAnswers}

// RowID is the id of s's row: versions of one section follow one another.
func (s SavedSection) RowID() string {
	return fmt.Sprintf("%s.%s.%08d", s.Sheet, s.Section, s.Version%100_000_000)
}

// InstanceView is a sheet as somebody may read it.
type InstanceView struct {
	Sheet    FormInstance  `json:"sheet"`
	Form     Form          `json:"form"` // with the sections that are asked of the case
	Sections []SectionView `json:"sections"`
	Open     bool          `json:"open"`            // may still be filled in
	Team     int           `json:"team,omitempty"`  // signatures of other professions
	Domains  int           `json:"domains"`         // domains of an assessment that are filled in
	Ready    bool          `json:"ready,omitempty"` // nothing that must be answered is missing
	Requests []Request     `json:"requests,omitempty" doc:"Colleagues who were asked for a section, oldest first"`
}

// SectionView is one section of a sheet.
type SectionView struct {
	Key     string        `json:"key"`
	State   Completion    `json:"state"`
	Hidden  bool          `json:"hidden,omitempty"` // needs a grant that the reader does not have
	Answer  *SavedSection `json:"answer,omitempty"` // nil: nothing yet, or hidden
	Missing []string      `json:"missing,omitempty"`
	Scores  []Result      `json:"scores,omitempty"`
}

// InstanceCard is a sheet in a list.
type InstanceCard struct {
	Sheet FormInstance `json:"sheet"`
	Title domain.Label `json:"title"`
	Ended time.Time    `json:"ended,omitzero"`

	ToSign bool `json:"toSign,omitempty" doc:"Its form ends with a signature"`
}

// Check returns what is wrong with fi, which another balai made.
func (fi FormInstance) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedID("id", string(fi.ID))
	if _, _, _, ok := fi.Form.Split(); !ok {
		f.Addf("form", "is not a form such as F3/1")
	}
	f.ID("after", string(fi.After))
	f.ID("by", string(fi.By))
	f.NeedBalai("balai", fi.Balai)
	if fi.At.IsZero() {
		f.Addf("at", "is missing")
	}
	if len(fi.Signatures) > domain.MaxCodes {
		f.Addf("signatures", "must be 1 to %d", domain.MaxCodes)
	}
	for i, g := range fi.Signatures {
		f.Within(domain.IndexedFieldName("signatures", i), g.Check())
	}
	return f
}

// Check returns what is wrong with g, except for what the node sets.
func (g Signature) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("profession", g.Profession, Signers...)
	f.Text("name", g.Name, domain.MaxValue)
	f.Text("signer", g.Signer, domain.MaxValue)
	f.Text("typedBy", g.TypedBy, domain.MaxValue)
	f.Text("role", string(g.Role), domain.MaxValue)
	f.Text("section", g.Section, domain.MaxValue)
	if g.Name == "" && g.Profession != SocialWorker && g.By == "" {
		f.Addf("name", "is missing")
	}
	return f
}

// Check returns what is wrong with s, which another balai made. Its codes are
// not checked: the form it was given to travels beside it, and a code is text.
func (s SavedSection) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedID("sheet", string(s.Sheet))
	checkKey(&f, "section", s.Section)
	if s.Version < 1 || s.Version > 99_999_999 {
		f.Addf("version", "must be 1 to %d", 99999999)
	}
	f.OneOfOrEmpty("secrecy", string(s.Confidentiality), domain.StringsOf(domain.ConfidentialityGroups...)...)
	f.ID("by", string(s.By))
	f.NeedBalai("balai", s.Balai)
	if len(s.Values) > maxCells {
		f.Addf("values", "has %d answers; at most %d are possible", len(s.Values), maxCells)
		return f
	}
	for key, list := range s.Values {
		_, row, _, inRow := cellOf(key)
		if !inRow && !keyShape.MatchString(key) || row >= MaxRows || len(list) > domain.MaxCodes {
			f.Addf("values", "has a field that no form could have")
			continue
		}
		for _, v := range list {
			f.Text("values."+key, v, domain.MaxText)
		}
	}
	return f
}

// Latest returns the newest answer of each section of a sheet among rows.
func Latest(rows []SavedSection, sheet InstanceID) map[string]SavedSection {
	out := map[string]SavedSection{}
	for _, a := range rows {
		if a.Sheet == sheet && a.Version > out[a.Section].Version {
			out[a.Section] = a
		}
	}
	return out
}

// CompareInstances orders sheets by when they were begun, the newest first.
func CompareInstances(a, b FormInstance) int {
	return cmp.Or(b.At.Compare(a.At), cmp.Compare(b.ID, a.ID))
}

// DomainsOf counts the domains of f that are filled in.
func (f Form) DomainsOf(latest map[string]SavedSection) int {
	var seen []string
	for _, s := range f.Sections {
		if s.Domain != "" && s.Completion(latest[s.Key].Values) == Filled && !slices.Contains(seen, s.Domain) {
			seen = append(seen, s.Domain)
		}
	}
	return len(seen)
}

// FilledForms are the forms of a case as they travel with it: what was
// answered, and the definitions it was answered to, so that the balai that
// receives it reads the questions too.
type FilledForms struct {
	Forms   []Form         `json:"forms,omitempty"` // of balai, and later versions of the program's, which an older program lacks
	Sheets  []FormInstance `json:"sheets,omitempty"`
	Answers []SavedSection `json:"answers,omitempty"`
}

// Addenda returns the sheets that were begun while a transfer was under way, with
// their answers and the forms they need.
func (f FilledForms) Addenda() (out FilledForms) {
	sheets, forms := map[InstanceID]bool{}, map[Ref]bool{}
	for _, s := range f.Sheets {
		if s.Handoff != "" {
			sheets[s.ID], forms[s.Form] = true, true
			out.Sheets = append(out.Sheets, s)
		}
	}
	for _, a := range f.Answers {
		if sheets[a.Sheet] {
			out.Answers = append(out.Answers, a)
		}
	}
	for _, form := range f.Forms {
		if forms[form.Ref()] {
			out.Forms = append(out.Forms, form)
		}
	}
	return out
}

// IsZero reports whether f holds nothing.
func (f FilledForms) IsZero() bool { return len(f.Forms)+len(f.Sheets)+len(f.Answers) == 0 }

// Check returns what is wrong with f, which another balai made.
func (f FilledForms) Check() []domain.FieldError {
	var out domain.Checker
	if n := len(f.Sheets) + len(f.Answers); n > domain.MaxRows || len(f.Forms) > domain.MaxRows {
		out.Addf("filled", "has %d records; at most %d are possible", n+len(f.Forms), domain.MaxRows)
		return out
	}
	for i, form := range f.Forms {
		out.Within(domain.IndexedFieldName("filled.forms", i), form.Check())
	}
	known := map[InstanceID]bool{}
	for i, s := range f.Sheets {
		out.Within(domain.IndexedFieldName("filled.sheets", i), s.Check())
		known[s.ID] = true
	}
	for i, a := range f.Answers {
		at := domain.IndexedFieldName("filled.answers", i)
		out.Within(at, a.Check())
		if !known[a.Sheet] {
			out.Addf(at+".sheet", "is not a sheet of this case")
		}
	}
	return out
}

// CaseForms are the forms of one case.
type CaseForms struct {
	Case    domain.Case    `json:"case"`
	Sheets  []InstanceCard `json:"sheets"`  // newest first
	Offered []Card         `json:"offered"` // what may be begun today
}

// A Card is a form in a list, without its questions.
type Card struct {
	Form  Ref          `json:"form"`
	Code  string       `json:"code"`
	Title domain.Label `json:"title"`
	Hint  domain.Label `json:"hint,omitzero"`
	Stage domain.Stage `json:"stage,omitempty"`
}
