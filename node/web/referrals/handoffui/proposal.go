package handoffui

import (
	"slices"
	"strconv"

	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// A proposal is a step of a handoff that a colleague has prepared for the head. While it waits, it is the state of
// the handoff's page. The head may decide otherwise, but only on a form that has shown the proposal.

// waitingProposal is nil unless a proposal waits for the head.
func waitingProposal(h referral.Handoff) *referral.Draft {
	if h.Proposal == nil || h.Proposal.State != referral.PreparedWaiting {
		return nil
	}
	return h.Proposal
}

// decidesProposal reports whether a proposal waits, and the reader may take its step.
func decidesProposal(h referral.Handoff) bool {
	p := waitingProposal(h)
	return p != nil && slices.Contains(h.Actions, p.What.Act)
}

// needsHead is false for the steps that workers take themselves.
func needsHead(act string) bool {
	return !slices.Contains([]string{"depart", "receive", "lay-aside"}, act)
}

// seenField is the hidden field that says which proposal stood on the page of a form.
const seenField = "_usulan"

// proposalMark changes with each version of the waiting proposal. It is empty if none waits.
func proposalMark(h referral.Handoff) string {
	p := waitingProposal(h)
	if p == nil {
		return ""
	}
	return p.ID + strconv.FormatUint(p.Version, 16)
}

// overlooksProposal reports whether a step would be signed by somebody whose form did not show the waiting proposal.
func overlooksProposal(h referral.Handoff, act, seenMark string) bool {
	return decidesProposal(h) && needsHead(act) && seenMark != proposalMark(h)
}

// hasLostProposal reports whether a form showed a proposal that no longer waits, although the offer is still unanswered.
func hasLostProposal(h referral.Handoff, seenMark string) bool {
	return seenMark != "" && waitingProposal(h) == nil && h.Awaits(referral.PhaseAnswer)
}

// A stateBoxHead is what the state box of a handoff says in large, and its buttons.
type stateBoxHead struct {
	turn, headline string
	acts           []ui.Act
	displaced      string // the headline of another step that can be taken while a proposal waits
}

// withProposal returns the box as an open proposal changes it.
func (v *pageRequest) withProposal(h handoffView, box stateBoxHead) stateBoxHead {
	p := h.Proposal
	if p == nil {
		return box
	}
	var acts []ui.Act
	switch {
	case decidesProposal(h.Handoff):
		acts = v.signerActs(h, *p)
	case p.By == v.By.User:
		acts = []ui.Act{v.proposalAct(*p, "batal", v.T("proposed.drop"))}
	}
	if waitingProposal(h.Handoff) == nil {
		box.acts = append(box.acts, acts...)
		return box
	}
	head := stateBoxHead{turn: v.T("status.turn.ours"), headline: v.T("prepared.state.waiting"), acts: acts}
	if decidesProposal(h.Handoff) {
		head.turn, head.headline = v.T("status.turn.yours"), v.T("proposed.read")
	}
	if !h.Deadline.IsZero() && h.nextNeedsHead() {
		head.turn = i18n.Dotted(head.turn, v.T("status.due", "time", i18n.Time(v.Ctx, h.Deadline)))
	}
	if !h.nextNeedsHead() {
		head.displaced = box.headline
		head.acts = append(head.acts, unfilled(box.acts)...)
	}
	return head
}

// nextNeedsHead reports whether the step that would be next without the proposal is one that the head signs.
func (h handoffView) nextNeedsHead() bool {
	act := string(h.status.Action)
	return needsHead(act) && slices.Contains(slices.Concat(h.Actions, h.Prepares), act)
}

func unfilled(acts []ui.Act) []ui.Act {
	plain := make([]ui.Act, len(acts))
	for i, act := range acts {
		plain[i] = act.Unfilled()
	}
	return plain
}

func (v *pageRequest) signerActs(h handoffView, p referral.Draft) (acts []ui.Act) {
	if len(p.Obstacles) == 0 {
		acts = append(acts, v.proposalAct(p, "kirim", v.T("prepared.sign")).Filled())
	}
	if p.By == v.By.User {
		return append(acts, v.proposalAct(p, "batal", v.T("proposed.drop")))
	}
	return append(acts, ui.GoTo(h.path()+"?jawab="+sendBackSlug+"#"+sendBackID, v.T("prepared.return")))
}

// sendBackSlug opens the form that sends a proposal back, and sendBackID names that form.
const sendBackSlug, sendBackID = "usulan", "usulan"

func (v *pageRequest) proposalAct(p referral.Draft, button, label string) ui.Act {
	return ui.PostTo(preparedPath(p), label, "buat", button, "_versi", strconv.FormatUint(p.Version, 10))
}

// proposalFacts say what was proposed, by whom and why.
func (v *pageRequest) proposalFacts(p referral.Draft) (f parts.Facts) {
	f.Add(v.T("proposed.what"), preparedName(v, p))
	f.Add(v.T("proposed.by"), i18n.Dotted(p.Name, v.DayAndTime(p.Changed)))
	f = append(f, v.saidFacts(p.What.Said)...)
	f.Add(v.T("handoff.worker"), v.NameOf(p.What.Said.Worker))
	f.Prose(v.T("prepared.note"), p.What.Note)
	for _, aside := range p.Talk {
		f.Prose(v.T("proposed.returned", "name", aside.Name), aside.Text)
	}
	return f
}

// proposalHint tells whoever waits for the head who that is.
func (v *pageRequest) proposalHint(h referral.Handoff) string {
	if waitingProposal(h) == nil || decidesProposal(h) {
		return ""
	}
	return v.awaitedWords(tasklist.ToSign, taskPath(*h.Proposal))
}

// sendBackForm is the form that sends the waiting proposal back. Its draft goes into f, from which the page draws all fields.
func (v *pageRequest) sendBackForm(f *ui.Form, h handoffView) (form *ui.Form, begun bool) {
	form = v.DraftForm("siapan-"+h.Proposal.ID, h.Case)
	form.Action = preparedPath(*h.Proposal)
	f.Set("text", form.Value("text"))
	return form, form.Found || h.begun == sendBackSlug
}

// taskPath is the page on which p is decided: that of its handoff for a step, and its own for an offer.
func taskPath(p referral.Draft) string {
	if p.What.Handoff != "" {
		return "/rujukan/" + string(p.What.Handoff)
	}
	return preparedPath(p)
}

// showProposal shows an open proposal on the page of its handoff. sent is the form that was refused, or nil.
func (v *pageRequest) showProposal(sent *ui.Form, h referral.Handoff) error {
	if sent == nil {
		return v.Redirect("/rujukan/" + string(h.ID))
	}
	begun := ""
	if sent.Value("buat") == "kembalikan" {
		begun = sendBackSlug
	}
	return v.showHandoff(sent, h, begun, web.NewStamper(v.PageRequest))
}

// whyNotNow says why a step was refused with a conflict. A second try to propose one leads to the first.
func (v *pageRequest) whyNotNow(h referral.Handoff, conflict error) string {
	if waitingProposal(h) != nil && !decidesProposal(h) {
		return v.T("proposed.already")
	}
	return v.ErrorText(conflict)
}
