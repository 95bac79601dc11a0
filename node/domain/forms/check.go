package forms

import (
	"maps"
	"regexp"
	"slices"
	"time"

	"serasi/node/domain"
)

// Limits on a form that a balai writes for itself.
const (
	maxSections = 60
	maxFields   = 80 // of one section
	maxOptions  = 200
)

// Check returns what is wrong with f as a definition. A form comes from a
// person who edits JSON, and from other balai inside a case file.
func (f Form) Check() []domain.FieldError {
	var out domain.Checker
	if !formCode.MatchString(f.Code) {
		out.Addf("code", "is not the code of a form such as F3")
	}
	if f.Version < 1 || f.Version > 9999 {
		out.Addf("version", "must be 1 to %d", 9999)
	}
	if f.Balai != "" && !domain.IsBalai(f.Balai) {
		out.Addf("balai", "is not the code of a balai")
	}
	checkValidity(&out, "", f.From, f.Until, true)
	checkLabel(&out, "title", f.Title, true)
	checkLabel(&out, "hint", f.Hint, false)
	if f.Stage != 0 && !f.Stage.Valid() {
		out.Addf("stage", "must be 1 to 7")
	}
	if len(f.Sections) == 0 || len(f.Sections) > maxSections {
		out.Addf("sections", "must be 1 to %d", maxSections)
	}
	for name, list := range f.Lists {
		checkKey(&out, "lists", name)
		checkOptions(&out, "lists."+name, list)
	}
	for i, s := range f.Sections {
		out.Within(domain.IndexedFieldName("sections", i), s.check(f))
		if slices.ContainsFunc(f.Sections[:i], func(o Section) bool { return o.Key == s.Key }) {
			out.Addf(domain.IndexedFieldName("sections", i)+".key", "is there twice")
		}
	}
	for i, s := range f.Scores {
		out.Within(domain.IndexedFieldName("scores", i), s.check(f))
	}
	f.checkGoals(&out)
	return out
}

func (s Section) check(f Form) []domain.FieldError {
	var out domain.Checker
	checkKey(&out, "key", s.Key)
	checkLabel(&out, "title", s.Title, true)
	checkLabel(&out, "hint", s.Hint, false)
	out.OneOfOrEmpty("class", string(s.Class), string(domain.Common), string(domain.Specific), string(domain.Secret))
	out.OneOfOrEmpty("domain", s.Domain, Biological, Psychological, Social, Spiritual)
	if (s.Class == domain.Secret) != (s.Confidentiality != "") {
		out.Addf("secrecy", "goes with the class %s, and the class with it", string(domain.Secret))
	}
	groups := domain.StringsOf(domain.ConfidentialityGroups...)
	out.OneOfOrEmpty("secrecy", string(s.Confidentiality), groups...)
	out.Codes("for.secrecy", domain.StringsOf(s.For.Confidentiality...), func(c string) bool { return slices.Contains(groups, c) })
	out.Codes("for.clusters", s.For.Clusters, domain.IsCluster)
	out.Codes("for.ppks", s.For.PPKS, domain.IsPPKS)
	if len(s.Fields) == 0 || len(s.Fields) > maxFields {
		out.Addf("fields", "must be 1 to %d", maxFields)
		return out
	}
	for i, field := range s.Fields {
		out.Within(domain.IndexedFieldName("fields", i), field.check(f, s.Fields[:i]))
	}
	return out
}

func (f Field) check(form Form, before []Field) []domain.FieldError {
	var out domain.Checker
	checkKey(&out, "key", f.Key)
	checkLabel(&out, "label", f.Label, true)
	checkLabel(&out, "hint", f.Hint, false)
	out.Text("unit", f.Unit, 20)
	kinds := domain.StringsOf(FieldText, FieldLong, FieldNumber, FieldDate, FieldChoice, FieldMulti, FieldYesNo, FieldScore, FieldScale, FieldRows)
	out.OneOf("kind", string(f.Kind), kinds...)
	if slices.ContainsFunc(before, func(o Field) bool { return o.Key == f.Key }) {
		out.Addf("key", "is there twice")
	}
	if f.When != nil && !slices.ContainsFunc(before, func(o Field) bool { return o.Key == f.When.Field }) {
		out.Addf("when.field", "is not a field before this one")
	}
	if f.When != nil && len(f.When.Is) == 0 {
		out.Addf("when.is", "is missing")
	}
	if f.Min != nil && f.Max != nil && *f.Min > *f.Max {
		out.Addf("max", "is less than min")
	}
	if f.Kind == FieldScale && (f.Min == nil || f.Max == nil || *f.Max-*f.Min > 20) {
		out.Addf("max", "and min are needed for a scale, at most 20 apart")
	}
	out.Within("only", f.Only.check())
	f.checkOptions(&out, form)
	f.checkColumns(&out, form)
	f.checkDangers(&out, form)
	return out
}

// checkColumns checks the questions of each row. A row in a row would be a form
// of its own, and a score is of a case, not of one of its rows.
func (f Field) checkColumns(out *domain.Checker, form Form) {
	switch n := len(f.Fields); {
	case f.Kind != FieldRows && n > 0:
		out.Addf("fields", "are only for a field of rows")
		return
	case f.Kind == FieldRows && (n == 0 || n > maxColumns):
		out.Addf("fields", "must be 1 to %d", maxColumns)
		return
	}
	for i, column := range f.Fields {
		if column.Kind == FieldRows || column.Kind == FieldScore || column.Only != (Applies{}) {
			out.Addf(domain.IndexedFieldName("fields", i)+".kind", "is not for a question of a row")
			continue
		}
		out.Within(domain.IndexedFieldName("fields", i), column.check(form, f.Fields[:i]))
	}
}

func (f Field) checkOptions(out *domain.Checker, form Form) {
	listed := f.Kind == FieldChoice || f.Kind == FieldMulti || f.Kind == FieldScore
	switch {
	case !listed && (f.List != "" || len(f.Options) > 0):
		out.Addf("options", "are not for this kind of field")
	case listed && (f.List != "") == (len(f.Options) > 0):
		out.Addf("options", "are needed, or the name of a list")
	case f.List != "" && form.Lists[f.List] == nil:
		out.OneOf("list", f.List, slices.Sorted(maps.Keys(form.Lists))...)
	}
	checkOptions(out, "options", f.Options)
}

func (s Score) check(f Form) []domain.FieldError {
	var out domain.Checker
	checkKey(&out, "key", s.Key)
	checkLabel(&out, "title", s.Title, true)
	out.OneOf("how", string(s.How), string(Sum), string(Mean), string(Percent), string(Worst))
	checkDangers(&out, s.Danger, nil)
	section, ok := f.Section(s.Section)
	if !ok {
		out.Addf("section", "is not a section of this form")
		return out
	}
	for i, key := range s.Fields {
		if _, ok := section.Field(key); !ok {
			out.Addf(domain.IndexedFieldName("fields", i), "is not a field of that section")
		}
	}
	for i, b := range s.Bands {
		checkLabel(&out, domain.IndexedFieldName("bands", i), domain.Label{ID: b.ID, EN: b.EN}, true)
		if i > 0 && b.From <= s.Bands[i-1].From {
			out.Addf(domain.IndexedFieldName("bands", i)+".from", "must be more than the band before")
		}
	}
	return out
}

func checkKey(f *domain.Checker, field, s string) {
	if !keyShape.MatchString(s) {
		f.Addf(field, "is not a key: small letters, digits and _, a letter first")
	}
}

func checkLabel(f *domain.Checker, field string, l domain.Label, needed bool) {
	for _, one := range [][2]string{{".id", l.ID}, {".en", l.EN}} {
		if needed {
			f.Need(field+one[0], one[1], domain.MaxValue)
		} else {
			f.Text(field+one[0], one[1], 2*domain.MaxValue)
		}
	}
}

func checkValidity(f *domain.Checker, field, from, until string, needed bool) {
	for _, one := range [][2]string{{"from", from}, {"until", until}} {
		if one[1] == "" && (one[0] == "until" || !needed) {
			continue
		}
		if _, err := time.Parse(time.DateOnly, one[1]); err != nil {
			f.Addf(field+one[0], "is not a date such as 2026-08-17")
		}
	}
	if until != "" && until < from {
		f.Addf(field+"until", "is before the first day")
	}
}

func checkOptions(f *domain.Checker, field string, list []Option) {
	if len(list) > maxOptions {
		f.Addf(field, "has %d codes; at most %d are possible", len(list), maxOptions)
		return
	}
	for i, o := range list {
		at := domain.IndexedFieldName(field, i)
		f.Need(at+".code", o.Code, 60)
		checkLabel(f, at, o.Label(), true)
		checkValidity(f, at+".", o.From, o.Until, false)
		if o.Code == domain.NotYet || slices.ContainsFunc(list[:i], func(b Option) bool { return b.Code == o.Code }) {
			f.Addf(at+".code", "is there twice")
		}
	}
}

var keyShape = regexp.MustCompile(`^[a-z][a-z0-9_]{0,39}$`)
