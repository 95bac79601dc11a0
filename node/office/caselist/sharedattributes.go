package caselist

import (
	"slices"
	"strconv"
	"time"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/domain/question"
	"serasi/node/office/report"
)

// SharedAttributes lists what a question to all balai may use beside its period. Each has all the values that may
// leave the balai, and the last of them is Unknown. It depends on no case.
func SharedAttributes(tx domain.Tx, lang domain.Language, now time.Time) (list []CaseAttribute, err error) {
	ofForms, err := sharedQuestions(tx)
	if err != nil {
		return nil, err
	}
	group, province := clientGroup(now), *fixedAttribute(question.Province)
	group.name, province.choices = question.ClientGroup, provinceChoices()
	fixed := []*attribute{fixedAttribute(question.Sex), fixedAttribute(question.AgeGroup), group, &province, fixedAttribute(question.Service)}
	for _, a := range slices.Concat(fixed, ofForms) {
		described := a.describe(lang)
		if a != group { // it has a value for those in no group
			described.Values = append(described.Values, AttributeValue{Unknown, generalLabels[Unknown].In(lang)})
		}
		list = append(list, described)
	}
	return list, nil
}

func provinceChoices() (c choices) {
	for number := 11; number < 100; number++ {
		code := strconv.Itoa(number)
		if name := domain.Place(code); name != code {
			c.fixed = append(c.fixed, choice{code, label(name, name)})
		}
	}
	return c
}

// sharedQuestions are the choices in the ordinary sections of the forms that circulars have brought. They go by their
// section and key, which are the same at every balai.
func sharedQuestions(tx domain.Tx) (list []*attribute, err error) {
	all, err := forms.Available(tx)
	if err != nil {
		return nil, err
	}
	here := &catalogue{tx: tx}
	for _, version := range slices.DeleteFunc(all, func(f forms.Form) bool { return f.Balai != forms.National }) {
		form, err := forms.Classify(tx, version)
		if err != nil {
			return nil, err
		}
		form.Form = version
		for _, a := range attributesOfForm(form) {
			if list, err = here.appendIfShared(list, a); err != nil {
				return nil, err
			}
		}
	}
	return list, nil
}

// appendIfShared leaves out a question that any version here keeps confidential, also one of the balai's own.
func (c *catalogue) appendIfShared(list []*attribute, a *attribute) ([]*attribute, error) {
	if a.kind != Choice || a.level != inFile {
		return list, nil
	}
	inAllVersions, err := c.attribute(a.name)
	if err != nil {
		return nil, err
	}
	if inAllVersions.level != inFile {
		return list, nil
	}
	a.name = a.aliases[0]
	earlier, isListed := domain.First(list, func(other *attribute) bool { return other.name == a.name })
	if !isListed {
		return append(list, a), nil
	}
	added := slices.DeleteFunc(a.choices.fixed, func(one choice) bool { return earlier.choices.position(one.code) >= 0 })
	earlier.choices.fixed = append(earlier.choices.fixed, added...)
	return list, nil
}

// clientGroupName differs from that of the list's own attribute, which does not set confidential categories apart.
const clientGroupName = "client-group"

// clientGroup has the rows of the national totals.
func clientGroup(now time.Time) *attribute {
	a := &attribute{name: clientGroupName, label: label("Klaster", "Client group"), kind: Choice, level: inReport}
	for _, c := range domain.Clusters(now) {
		if report.IsOpenCluster(c.Code) {
			a.choices.fixed = append(a.choices.fixed, choice{c.Code, c.Name})
		}
	}
	a.choices.fixed = append(a.choices.fixed,
		choice{report.SecretGroup, label("Kategori rahasia", "Confidential categories")},
		choice{report.OtherGroup, label("Tanpa klaster", "No client group")})
	a.fromTasks = func(req *request) bitmaps { return req.clientGroups(a.choices) }
	return a
}

func (x *index) clientGroups(known choices) bitmaps {
	confidential, others := roaring.New(), x.everybody()
	for v, cases := range x.columns["category"][inReport] {
		if category, _ := domain.CategoryOf(v.code); category.Confidentiality != "" || v.code == report.SecretGroup {
			confidential.Or(cases)
		}
	}
	clusters := x.columns["cluster"][inReport]
	for v, cases := range clusters {
		if !report.IsOpenCluster(v.code) {
			confidential.Or(cases)
		}
	}
	groups := bitmaps{codeValue(report.SecretGroup): confidential, codeValue(report.OtherGroup): others}
	others.AndNot(confidential)
	for v, cases := range clusters {
		if known.position(v.code) >= 0 {
			bitmapIn(groups, v).Or(roaring.AndNot(cases, confidential))
			others.AndNot(cases)
		}
	}
	return groups
}

// everybody returns a new bitmap of all cases.
func (x *index) everybody() *roaring.Bitmap {
	all := roaring.New()
	for _, cases := range x.byAccess {
		all.Or(cases)
	}
	return all
}
