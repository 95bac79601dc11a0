package handoffui

import (
	"slices"
	"time"

	"serasi/node/domain/referral"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// On the page of a group, a proposal only fills in the fields of its person beforehand. The head signs what stands in
// the fields, and nothing is taken from the proposal afterwards.

// fillProposed does nothing to a form that was sent, because the head may have emptied a field on purpose.
func (v *pageRequest) fillProposed(f *ui.Form, row groupRow) {
	p := waitingProposal(row.Handoff)
	if p == nil || f.Values.Has(row.field(seenField)) {
		return
	}
	said := p.What.Said
	for name, value := range map[string]string{
		"text":       said.Text,
		"worker":     string(said.Worker),
		"separation": said.Separation,
		"reason":     said.Reason,
		"redirect":   string(said.Redirect),
	} {
		if value != "" {
			f.Values.Set(row.field(name), value)
		}
	}
	if !said.Expected.IsZero() {
		f.SetDate(row.field("expected"), said.Expected.In(v.Zone).Format(time.DateOnly))
	}
}

// leadOptions has the proposed lead too, who may not be among those whom the page suggests for the group.
func (v *pageRequest) leadOptions(g groupView, row groupRow) []ui.Option {
	options := web.WithBlank(v.T("group.same"), g.workers[1:])
	p := waitingProposal(row.Handoff)
	if p == nil {
		return options
	}
	proposed := p.What.Said.Worker
	if slices.ContainsFunc(options, func(o ui.Option) bool { return o.Value == string(proposed) }) {
		return options
	}
	return append(options, ui.Option{Value: string(proposed), Label: v.NameOf(proposed)})
}

// readRefusal adds to one person's answer the fields of their row that go with a decline or the waiting list.
func (v *pageRequest) readRefusal(own *ui.Form, p *referral.GroupPerson) {
	switch p.Act {
	case "wait":
		p.Said.Expected, _ = time.ParseInLocation(time.DateOnly, own.Date("expected"), v.Zone) // questionRefusal has checked it
	case "decline":
		refusal := ui.Read[referral.StepInput](own, "reason", "redirect")
		p.Said.Reason, p.Said.Redirect = refusal.Reason, refusal.Redirect
		if refusal.Redirect != "" {
			p.Act = "redirect"
		}
	}
}

// questionRefusal asks the head to choose if a person's row and the fields for the whole group give two reasons or two days.
// Either may be the one that the head has typed, and a decline is final.
func (v *pageRequest) questionRefusal(f *ui.Form, prefix string) {
	var name, own, shared string
	switch f.Value(prefix + "act") {
	case "decline":
		name, own, shared = "reason", f.Value(prefix+"reason"), f.Value("reason")
	case "wait":
		name, own, shared = "expected", f.Date(prefix+"expected"), f.Date("expected")
		if _, err := time.Parse(time.DateOnly, own); err != nil && own != "" {
			f.AddFault(prefix+name, v.T("group.answer.noday"))
			return
		}
	}
	areBothGiven := own != "" && shared != ""
	if areBothGiven && own != shared {
		f.AddFault(prefix+name, v.T("group.answer.differs"))
	}
}
