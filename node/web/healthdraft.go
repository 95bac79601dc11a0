package web

import (
	"context"
	"maps"
	"net/url"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/parts/sliceutil"
)

// The form of a collective offer has a health text for each person. Each edited text is a draft of its own under that
// person's case, so that it is sealed and erased with the case. The form's draft names those cases in fieldHealths.
const fieldHealths = "_kesehatan"

// healthDraft begins with an underscore, which keeps it off the list of tasks.
func healthDraft(form string) string { return "_kesehatan " + form }

// saveWithHealths saves the draft of a form, and each of its health texts apart. No health text is kept unless the
// form's draft names it, so the limit of drafts also limits them.
func (v *PageRequest) saveWithHealths(d caseload.Draft) error {
	drafts := v.site.cfg.Cases.Drafts()
	healths := takeHealths(d.Fields)
	was, err := drafts.Begun(v.By, d.Form, d.Case)
	if err != nil {
		return err
	}
	for _, id := range caseIDs(was.Fields[fieldHealths]) {
		if healths[id] != nil {
			continue
		}
		if err := drafts.Drop(v.Ctx, v.By, healthDraft(d.Form), id); err != nil {
			return err
		}
	}
	if err := drafts.Save(v.Ctx, v.By, d.Form, d.Case, d.Fields); err != nil {
		return err
	}
	for _, id := range caseIDs(d.Fields[fieldHealths]) {
		if err := drafts.Save(v.Ctx, v.By, healthDraft(d.Form), id, healths[id]); err != nil {
			return err
		}
	}
	return nil
}

// takeHealths removes the health texts from the fields of a draft. It returns the edited ones, and names them in fieldHealths.
func takeHealths(fields url.Values) map[domain.CaseID]url.Values {
	byCase := map[domain.CaseID]url.Values{}
	for name, values := range fields {
		_, id, isHealth := strings.Cut(name, referral.HealthField(""))
		if !isHealth {
			continue
		}
		if byCase[domain.CaseID(id)] == nil {
			byCase[domain.CaseID(id)] = url.Values{}
		}
		byCase[domain.CaseID(id)][name] = values
		delete(fields, name)
	}
	fields.Del(fieldHealths)
	edited := map[domain.CaseID]url.Values{}
	ids := slices.Sorted(maps.Keys(byCase))
	for _, id := range ids[:min(len(ids), referral.MaxGroup)] {
		if domain.IsID(string(id)) && !isAsPrefilled(byCase[id]) {
			edited[id] = byCase[id]
			fields.Add(fieldHealths, string(id))
		}
	}
	return edited
}

// isAsPrefilled reports whether a text and the hidden copy of its prefill are the same.
func isAsPrefilled(pair url.Values) bool {
	var texts []string
	for name := range pair {
		texts = append(texts, strings.Join(strings.Fields(pair.Get(name)), " "))
	}
	return len(texts) == 2 && texts[0] == texts[1]
}

// addHealths puts the health texts back into the fields of a draft, as far as the visitor may still read their cases.
func (v *PageRequest) addHealths(form string, fields url.Values) error {
	if !fields.Has(fieldHealths) {
		return nil
	}
	cards, err := v.site.cfg.Cases.Cards(v.Ctx, v.By, caseIDs(fields[fieldHealths]))
	if err != nil {
		return err
	}
	for _, card := range cards {
		if card.Shut {
			continue
		}
		part, err := v.site.cfg.Cases.Drafts().Begun(v.By, healthDraft(form), card.ID)
		if err != nil {
			return err
		}
		maps.Copy(fields, part.Fields)
	}
	return nil
}

func caseIDs(ids []string) []domain.CaseID {
	return sliceutil.Map(ids, func(id string) domain.CaseID { return domain.CaseID(id) })
}

// dropWithHealths drops a draft and the health texts that it names.
func (v *PageRequest) dropWithHealths(ctx context.Context, form string, id domain.CaseID) error {
	drafts := v.site.cfg.Cases.Drafts()
	d, err := drafts.Begun(v.By, form, id)
	if err != nil {
		return err
	}
	for _, person := range caseIDs(d.Fields[fieldHealths]) {
		if err := drafts.Drop(ctx, v.By, healthDraft(form), person); err != nil {
			return err
		}
	}
	return drafts.Drop(ctx, v.By, form, id)
}
