package batchui

import (
	"cmp"
	"net/url"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/input/spelling"
	"serasi/node/office/batch"
	"serasi/node/referrals/programme"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const (
	peoplePerPage = 50
	reloadSeconds = 3
)

// outcomes are in the order of batch.Batch.Items.
var outcomes = []batch.Outcome{batch.Kept, batch.LeftOut, batch.Ready, batch.Done, batch.TakenBack}

func (v *pageRequest) listPage() error {
	page, err := v.Batches.List(v.Ctx, v.By, v.Query("dari"), web.PerPage)
	return v.Present(err, ui.PageProps{Title: v.T("batch.list"), Lead: v.T("batch.list.lead")}, listBody(v, page))
}

func (v *pageRequest) batchPage() error {
	b, err := v.Batches.Get(v.Ctx, v.By, v.Part("batch"), v.Query("dari"), peoplePerPage)
	if err != nil {
		return err
	}
	page := ui.PageProps{Title: v.T("batch.action." + b.Action), Lead: v.N("batch.selected", b.Selected)}
	if b.State.Busy() && v.Query("diam") == "" {
		page.Again = reloadSeconds
	}
	facts, err := v.factsOf(b)
	return v.Present(err, page, batchBody(v, b, facts))
}

func (v *pageRequest) start() error {
	return v.showResult(v.Batches.Start(v.Ctx, v.By, v.Part("batch")))
}

func (v *pageRequest) undo() error {
	return v.showResult(v.Batches.Undo(v.Ctx, v.By, v.Part("batch")))
}

func (v *pageRequest) showResult(b batch.Batch, err error) error {
	if err != nil {
		return err
	}
	return v.Redirect(batchPath(b.ID))
}

func (v *pageRequest) receiptPage() error {
	list, err := v.Batches.Receipts(v.Ctx, v.By, v.Part("batch"), domain.CaseID(v.Query("kasus")))
	return v.Present(err, ui.PageProps{Title: v.T("batch.receipt"), OwnHead: true, Print: true}, receiptBody(v, list))
}

// headline says how many of the selected cases have reached the goal of the batch's state.
func (v *pageRequest) headline(b batch.Batch) string {
	n := b.Counts
	switch b.State {
	case batch.Previewed:
		return v.T("batch.count.ready", "some", n[batch.Ready], "all", b.Selected)
	case batch.Running, batch.Finished:
		return v.T("batch.count.done", "some", n[batch.Done], "all", b.Selected)
	default:
		return v.T("batch.count.undone", "some", n[batch.TakenBack], "all", n[batch.TakenBack]+n[batch.Kept]+n[batch.Done])
	}
}

func (v *pageRequest) nextActs(b batch.Batch) []ui.Act {
	at := batchPath(b.ID)
	change := ui.PostTo(formPath, v.T("ui.change"), "aksi", b.Action, "ubah", b.ID)
	isDone := b.State == batch.Finished && b.Counts[batch.Done] > 0
	switch {
	case b.Action == batch.Refer:
		return v.letterActs(b)
	case b.State == batch.Previewed && (b.Counts[batch.Ready] == 0 || b.Input == nil):
		return []ui.Act{change}
	case b.State == batch.Previewed:
		return []ui.Act{ui.PostTo(at, v.N("batch.start", b.Counts[batch.Ready])).Filled(), change}
	case b.State.Busy() && v.Query("diam") == "": // reloading interrupts a screen reader
		return []ui.Act{ui.GoTo(at+"?diam=1", v.T("import.refresh.stop"))}
	case b.State.Busy():
		return []ui.Act{ui.GoTo(at+"?diam=1", v.T("import.refresh"))}
	case b.State == batch.Undone:
		return []ui.Act{ui.PostTo(formPath, v.T("batch.again"), "aksi", b.Action, "ubah", b.ID)}
	case isDone && b.Action == batch.RecordService:
		return []ui.Act{ui.GoTo(at+"/tanda-terima", v.T("batch.receipt")).Filled()}
	case isDone && b.Action == batch.Propose:
		return []ui.Act{ui.GoTo("/usulan?keadaan=draft", v.T("proposal.title")).Filled()}
	}
	return nil
}

func (v *pageRequest) letterActs(b batch.Batch) (acts []ui.Act) {
	for i, group := range b.Groups {
		query := url.Values{"kasus": domain.StringsOf(group...), "untuk": v.Request.URL.Query()["untuk"]}
		href := paths.WithQuery("/rujukan/kolektif", query)
		if len(b.Groups) == 1 {
			return []ui.Act{ui.GoTo(href, v.T("batch.letter")).Filled()}
		}
		acts = append(acts, ui.GoTo(href, v.T("batch.letter.numbered", "number", i+1)))
	}
	return acts
}

func (v *pageRequest) personLine(it batch.SelectedCase) (string, ui.LineProps) {
	line := ui.LineProps{Note: it.Card.Number, What: i18n.Dotted(sliceutil.Map(it.Reasons, v.Say)...)}
	line.What = i18n.Dotted(line.What, careparts.EarlierAidWords(v.PageRequest, it.Earlier))
	if !it.Card.Shut {
		line.Href = "/kasus/" + string(it.Card.ID)
	}
	if it.Card.State == domain.Closed {
		line.Tag = v.T("batch.closed")
	}
	if it.Worker != "" {
		line.When = v.NameOf(it.Worker)
	}
	return cmp.Or(it.Card.Name, it.Card.Number), line
}

func itemsWith(b batch.Batch, outcome batch.Outcome) []batch.SelectedCase {
	return sliceutil.Filter(b.Items, func(it batch.SelectedCase) bool { return it.Outcome == outcome })
}

// factsOf repeats what was typed, for a last check.
func (v *pageRequest) factsOf(b batch.Batch) (facts parts.Facts, _ error) {
	for worker, n := range b.Shares {
		facts.Add(v.NameOf(worker), v.N("batch.cases", n))
	}
	slices.SortFunc(facts, func(a, b ui.Fact) int { return spelling.CompareLabels(a.Label, b.Label) })
	if b.Input == nil || b.State != batch.Previewed || b.Action == batch.Assign {
		return facts, nil
	}
	form, typed := recordForms[b.Action], fieldsOf(*b.Input)
	for _, in := range form.inputs() {
		if value := typed[form.prefix+in.Name]; value != "" && in.Name != "value" {
			facts.Add(careparts.InputLabel(v.PageRequest, in), careparts.Cell(v.PageRequest, in, map[string]string{in.Name: value}))
		}
	}
	options, err := v.optionsFor(b.Action)
	switch in := b.Input; b.Action {
	case batch.RecordService:
		facts.Add(v.T("care.f.each.value"), v.rupiah(in.Service.Value))
		facts.Add(v.T("batch.total"), v.rupiah(in.Service.Value*int64(b.Counts[batch.Ready])))
	case batch.Propose:
		facts.Add(v.T("proposal.programme"), programme.Title(in.Proposal.Programme))
		facts.Add(v.T("proposal.office"), labelOf(options, string(in.Proposal.Partner)))
		facts.Add(v.T("refer.basis"), parts.BasisName(v.PageRequest, cmp.Or(in.Proposal.Basis, domain.ByConsent)))
	case batch.Review:
		facts.Add(v.T("care.f.day"), v.Day(in.Meeting.Day))
		facts.Add(v.T("care.f.people"), i18n.Dotted(sliceutil.Map(in.Meeting.Staff, v.NameOf)...))
	case batch.Enrol:
		facts.Add(v.T("course.name"), labelOf(options, string(in.Course)))
	}
	return facts, err
}

func labelOf(options []ui.Option, value string) string {
	option, _ := domain.First(options, func(o ui.Option) bool { return o.Value == value })
	return option.Label
}

// rupiah is empty for 0, which means that no value was recorded.
func (v *pageRequest) rupiah(value int64) string {
	if value == 0 {
		return ""
	}
	return i18n.Of(v.Ctx).Rupiah(value)
}

func (v *pageRequest) signer(l batch.ReceiptLine) ui.Signer {
	quantity := ""
	if l.Amount > 0 {
		quantity = i18n.Of(v.Ctx).Int(l.Amount) + " " + l.Unit
	}
	return ui.Signer{
		Name: l.Name, NameNote: i18n.Dotted(l.Number, l.Village),
		What: i18n.Dotted(l.What, quantity), WhatNote: i18n.Dotted(v.rupiah(l.Value), v.Day(l.Day)),
	}
}
