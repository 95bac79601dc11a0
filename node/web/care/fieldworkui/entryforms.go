package fieldworkui

import (
	"serasi/node/care/fieldwork"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/web/parts"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// entryForms has the questions of each kind of entry as a section, so that the phone draws and checks them like any form.
// Their keys are those that package fieldwork reads.
func (v *pageRequest) entryForms() forms.Form {
	section := func(kind fieldwork.EntryKind, hint string, fields ...forms.Field) forms.Section {
		day := required(question("day", forms.FieldDate, v.T("fieldwork.day")))
		return forms.Section{Key: string(kind), Title: label(v.kindName(kind)), Hint: label(hint), Fields: append([]forms.Field{day}, fields...)}
	}
	return forms.Form{Sections: []forms.Section{
		section(fieldwork.KindVisit, "",
			required(question("text", forms.FieldLong, v.T("offline.text"))), question("followUp", forms.FieldLong, v.T("fieldwork.followup")),
			choice("danger", v.T("danger.urgent.which"), v.dangerOptions())),
		section(fieldwork.KindIncident, "", v.incidentQuestions()...),
		section(fieldwork.KindService, "", v.serviceQuestions()...),
		section(fieldwork.KindForm, v.T("fieldwork.form.hint")),
		section(fieldwork.KindPhoto, "", text("title", v.T("fieldwork.caption"))),
		section(fieldwork.KindConsent, v.T("fieldwork.consent.hint"), v.consentQuestions()...),
		section(fieldwork.KindPerson, "", v.personQuestions()...),
	}}
}

func (v *pageRequest) kindName(kind fieldwork.EntryKind) string {
	return v.T("fieldwork.kind." + string(kind))
}

// dangerOptions are what a worker can see or hear on a visit. The first has no value, so the phone chooses it at the start.
func (v *pageRequest) dangerOptions() []ui.Option {
	options := []ui.Option{{Label: v.T("fieldwork.danger.none")}}
	kinds := []danger.Kind{danger.SuicidePlan, danger.SuicideThoughts, danger.Medical, danger.Violence, danger.Harm, danger.Other}
	for _, kind := range kinds {
		options = append(options, ui.Option{Value: string(kind), Label: format.Capitalize(kind.Name().In(v.Lang))})
	}
	return options
}

func (v *pageRequest) incidentQuestions() []forms.Field {
	return []forms.Field{
		required(choice("incident", v.T("incident.event"), v.Options("event", caseload.IncidentEvents()...))),
		required(question("text", forms.FieldLong, v.T("incident.account"))),
		question("done", forms.FieldLong, v.T("incident.done")),
		question("serious", forms.FieldYesNo, v.T("incident.serious")),
		text("place", v.T("casefile.note.place")),
	}
}

func (v *pageRequest) serviceQuestions() []forms.Field {
	return []forms.Field{
		required(text("activity", v.T("care.f.activity"))),
		required(choice("component", v.T("care.f.component"), v.Options("care.component", care.Components...))),
		required(choice("base", v.T("care.f.base"), v.Options("care.base", care.Bases...))),
		text("item", v.T("care.f.service.item")),
		wholeNumber("amount", v.T("care.f.each.amount"), 1e6),
		text("unit", v.T("care.f.unit")),
		wholeNumber("value", v.T("care.f.each.value"), 1e12),
		question("remark", forms.FieldLong, v.T("care.f.remark")),
	}
}

func (v *pageRequest) consentQuestions() []forms.Field {
	giver, way := consentparts.Choices(v.PageRequest)
	answer := consentparts.YesOrNo(v.PageRequest)
	scope := choice("scope", v.T("consent.scope"), v.Options("consent.scope", domain.ConsentScopes...))
	return []forms.Field{
		required(choice("answer", answer.Label, answer.Options)),
		onlyIf(required(scope), "answer", caseload.Agrees, caseload.Refuses),
		onlyIf(required(text("partner", v.T("fieldwork.partner"))), "scope", domain.ForSharing),
		onlyIf(required(text("purpose", v.T("consent.purpose"))), "answer", caseload.Agrees),
		required(choice("givenBy", giver.Label, giver.Options)),
		onlyIf(required(text("name", v.T("consent.name"))), "givenBy", "guardian", "family"),
		text("witness", v.T("consent.witness")),
		required(choice("how", way.Label, way.Options)),
	}
}

func (v *pageRequest) personQuestions() []forms.Field {
	urgencies := domain.StringsOf(domain.NotUrgent, domain.Within3d, domain.Within24h)
	return []forms.Field{
		text("name", v.T("claim.name")),
		choice("sex", v.T("claim.sex"), v.Options("care.house.sex", "L", "P")),
		question("born", forms.FieldDate, v.T("claim.born")),
		wholeNumber("age", v.T("fieldwork.age"), 130),
		text("nik", v.T("claim.nik")),
		text("mother", v.T("claim.mother")),
		text("domicile", v.T("claim.domicile")),
		text("village", v.T("claim.village")),
		text("phone", v.T("claim.phone")),
		required(question("need", forms.FieldLong, v.T("field.need"))),
		required(choice("urgency", v.T("field.urgency"), v.Options("urgency.within", urgencies...))),
		choice("cluster", v.T("field.cluster"), parts.Clusters(v.PageRequest)),
		several(choice("ragam", v.T("field.ragam"), v.Options("ragam", domain.Ragams...))),
		several(choice("ppks", v.T("field.ppks"), v.PPKSOptions())),
	}
}

// label holds a text that is in the reader's language already.
func label(words string) domain.Label { return domain.Label{ID: words, EN: words} }

func question(key string, kind forms.FieldKind, words string) forms.Field {
	return forms.Field{Key: key, Kind: kind, Label: label(words)}
}

func text(key, words string) forms.Field { return question(key, forms.FieldText, words) }

func wholeNumber(key, words string, most float64) forms.Field {
	f := question(key, forms.FieldScale, words)
	f.Min, f.Max = new(0.0), &most
	return f
}

func choice(key, words string, options []ui.Option) forms.Field {
	f := question(key, forms.FieldChoice, words)
	for _, o := range options {
		f.Options = append(f.Options, forms.Option{Code: o.Value, ID: o.Label, EN: o.Label})
	}
	return f
}

func several(f forms.Field) forms.Field {
	f.Kind = forms.FieldMulti
	return f
}

func required(f forms.Field) forms.Field {
	f.Required = true
	return f
}

func onlyIf(f forms.Field, key string, answers ...string) forms.Field {
	f.When = &forms.When{Field: key, Is: answers}
	return f
}
