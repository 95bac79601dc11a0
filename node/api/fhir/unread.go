package fhir

import (
	"slices"
	"strings"
)

// This file finds what a resource says and staff cannot read, so that its sender is not told that it was kept.

// envelopeFields say which resource it is, and about whom. They tell staff nothing more. A narrative is judged apart.
var envelopeFields = strings.Fields(
	"resourceType id meta language text contained identifier groupIdentifier subject patient for beneficiary encounter context")

// technicalFields are the parts of a data type that programs need, and people do not.
var technicalFields = strings.Fields("id system version userSelected use linkId")

// unreadFields returns the fields of a kept resource that staff cannot read in full.
func (a *arrival) unreadFields(e *entry) []string {
	fields := a.ownUnreadFields(e)
	isLostPart := func(inner *entry) bool {
		return strings.HasPrefix(inner.at, e.at+".") && (inner.fate == passedOver || len(a.ownUnreadFields(inner)) > 0)
	}
	switch {
	case !slices.ContainsFunc(a.all, isLostPart):
	case e.kind == "Bundle":
		fields = append(fields, "entry")
	default:
		fields = append(fields, "contained")
	}
	return fields
}

func (a *arrival) ownUnreadFields(e *entry) (fields []string) {
	isSummarised := e.fate == noted && !e.isWhole && e.kind != "Bundle"
	if !isSummarised {
		return nil
	}
	if ownNarrativeIn(e.element) != "" {
		fields = append(fields, "text")
	}
	for _, field := range without(e.fields(), envelopeFields...) {
		switch {
		case a.isSaid(e, e.get(field)):
		case fieldName.MatchString(field):
			fields = append(fields, field)
		default: // an answer repeats no name that FHIR could not have
			fields = append(fields, "unknown fields")
		}
	}
	return slices.Compact(fields)
}

// isSaid reports whether the words that staff read of an entry have all that one of its elements says.
func (a *arrival) isSaid(in *entry, e element) bool {
	switch v := e.value.(type) {
	case bool:
		return strings.Contains(in.said, yesOrNo(v))
	case []any:
		return !slices.ContainsFunc(v, func(item any) bool { return !a.isSaid(in, element{item}) })
	case map[string]any:
		return a.isObjectSaid(in, e)
	}
	return strings.Contains(in.said, e.text())
}

func (a *arrival) isObjectSaid(in *entry, e element) bool {
	fields := without(e.fields(), technicalFields...)
	if e.get("reference").exists() {
		if to := a.resolve(in, e); to != nil {
			return to.fate != passedOver && to.fate != foreign
		}
	}
	if e.get("display").exists() || e.get("unit").exists() { // it says in words what these say to programs
		fields = without(fields, "code", "reference", "identifier", "type")
	}
	return !slices.ContainsFunc(fields, func(field string) bool { return !a.isSaid(in, e.get(field)) })
}
