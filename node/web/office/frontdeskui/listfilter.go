package frontdeskui

import (
	"maps"
	"net/url"
	"slices"

	"serasi/node/domain"
	"serasi/node/office/caselist"
	"serasi/node/web/ui"
)

// commonFilters share the first filter page. Every attribute also has a page of its own.
var commonFilters = []string{caselist.ServiceDay, caselist.Served, "sex", "age-group", "disability", "regency", caselist.Worker}

// A filterField is an attribute with the values that it offers.
type filterField struct {
	caselist.CaseAttribute
	options []ui.Option
}

// A linkGroup leads to further attributes.
type linkGroup struct {
	title string
	links []ui.NavItem
}

// filterPage shows the common filters, one attribute (atribut), or the questions of the form that has a question (formulir).
func (v *listVisit) filterPage(a listAddress) error {
	all, err := v.Lists.Attributes(v.Ctx, v.By, v.Lang)
	if err != nil {
		return err
	}
	if question, found := attributeNamed(all, v.Query("formulir")); found && question.Form != "" {
		return v.Show(ui.PageProps{Title: question.Form}, questionsBody(v, a, attributeLinks(a, all, question.Form)))
	}
	page := ui.PageProps{Title: v.T("find.filter")}
	if attribute, found := attributeNamed(all, v.Query("atribut")); found {
		field, err := v.filterField(a, attribute)
		return v.Present(err, page, attributeBody(v, a, field))
	}
	var fields []filterField
	for _, name := range commonFilters {
		attribute, _ := attributeNamed(all, name)
		field, err := v.filterField(a, attribute)
		if err != nil {
			return err
		}
		if name != "disability" { // "any" and "none" would clutter this page
			field.options = slices.DeleteFunc(field.options, func(o ui.Option) bool {
				return (o.Value == caselist.Any || o.Value == caselist.Unknown) && !slices.Contains(a.ValuesOf(name), o.Value)
			})
		}
		fields = append(fields, field)
	}
	others := linkGroup{v.T("caselist.others"), attributeLinks(a, all, "")[0].links}
	return v.Show(page, filtersBody(v, a, fields, []linkGroup{others, {v.T("caselist.forms"), formLinks(a, all)}}))
}

// filterHint tells the two periods apart, or names the section of a question.
func (v *listVisit) filterHint(field filterField) string {
	switch field.Name {
	case caselist.ServiceDay:
		return v.T("caselist.hint.served")
	case caselist.Served:
		return v.T("caselist.hint.beneficiary")
	}
	return field.Section
}

func attributeNamed(all []caselist.CaseAttribute, name string) (caselist.CaseAttribute, bool) {
	return domain.First(all, func(one caselist.CaseAttribute) bool { return one.Name == name })
}

// filterField offers the fixed values, or else those that the user's cases have. What the address has chosen stays.
func (v *listVisit) filterField(a listAddress, attribute caselist.CaseAttribute) (filterField, error) {
	field := filterField{CaseAttribute: attribute}
	offer := func(value, label string) {
		if !slices.ContainsFunc(field.options, func(o ui.Option) bool { return o.Value == value }) {
			field.options = append(field.options, ui.Option{Value: value, Label: label})
		}
	}
	offer(caselist.Any, v.T("caselist.any"))
	if attribute.Name == caselist.Worker {
		offer(caselist.Me, v.T("find.mine"))
	}
	for _, value := range attribute.Values {
		offer(value.Value, value.Label)
	}
	if len(attribute.Values) == 0 && attribute.Kind != caselist.Number {
		inUse, err := v.Lists.Count(v.Ctx, v.By, caselist.Query{By: []string{attribute.Name}}, v.Lang)
		if err != nil {
			return field, err
		}
		for _, row := range inUse.Rows {
			if row.Group.Value != caselist.Hidden {
				offer(row.Group.Value, row.Group.Label)
			}
		}
	}
	offer(caselist.Unknown, v.T("caselist.unknown"))
	for _, value := range a.ValuesOf(attribute.Name) {
		offer(value, value)
	}
	return field, nil
}

// attributeLinks leads to the attributes of one form, by section.
func attributeLinks(a listAddress, all []caselist.CaseAttribute, form string) (groups []linkGroup) {
	for _, one := range all {
		if one.Form != form {
			continue
		}
		at := slices.IndexFunc(groups, func(g linkGroup) bool { return g.title == one.Section })
		if at < 0 {
			at = len(groups)
			groups = append(groups, linkGroup{title: one.Section})
		}
		groups[at].links = append(groups[at].links, ui.NavItem{Href: a.on(filterPath, "atribut", one.Name), Label: one.Label})
	}
	return groups
}

func formLinks(a listAddress, all []caselist.CaseAttribute) (links []ui.NavItem) {
	for _, one := range all {
		if one.Form != "" && !slices.ContainsFunc(links, func(l ui.NavItem) bool { return l.Label == one.Form }) {
			links = append(links, ui.NavItem{Href: a.on(filterPath, "formulir", one.Name), Label: one.Form})
		}
	}
	return links
}

// attributeActs are the other uses of an attribute.
func (v *listVisit) attributeActs(a listAddress, field filterField) []ui.Act {
	listed, counted := a.uncounted(), a
	columnLabel := v.T("caselist.column.add")
	listed.Columns = append(slices.Clip(a.Columns), field.Name)
	if slices.Contains(a.Columns, field.Name) {
		columnLabel = v.T("caselist.column.remove")
		listed.Columns = slices.DeleteFunc(listed.Columns, func(name string) bool { return name == field.Name })
	}
	counted.By = append([]string{field.Name}, a.By[:min(1, len(a.By))]...)
	return []ui.Act{ui.GoTo(listed.on(listPath), columnLabel), ui.GoTo(counted.on(countPath), v.T("caselist.countby"))}
}

// formOf has the values of an address, for a form that changes it.
func (v *listVisit) formOf(a listAddress) *ui.Form {
	f := v.Form()
	f.Values = a.values()
	return f
}

// hiddenFields returns the names and values that a form must pass on, because it has no fields for them.
func hiddenFields(values url.Values, shown []string) (fields [][2]string) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		for _, value := range values[name] {
			if !slices.Contains(shown, name) {
				fields = append(fields, [2]string{name, value})
			}
		}
	}
	return fields
}
