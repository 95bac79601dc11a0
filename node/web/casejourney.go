package web

import (
	"cmp"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/i18n"
)

// A transferNotice stands on every tab of a case whose transfer is under way, or has left its person somewhere else.
type transferNotice struct {
	title, more string
	handoff     domain.HandoffID
}

// transferNotices say how far the transfers of a case have come, in the words of their own pages. There are two if a new
// offer is open while an ended transfer still says where the person is.
func (v *PageRequest) transferNotices(c domain.Case) (notices []transferNotice) {
	ended := cmp.Or(c.Lapsed, c.Unsettled)
	if c.Died == "" && ended != "" && c.State != domain.Closed {
		if notice, speaks := v.endedTransferNotice(c, ended); speaks {
			notices = append(notices, notice)
		}
	}
	isUnderWay := c.State == domain.OnOffer || c.State == domain.Arriving
	if isUnderWay && (c.Handoff != ended || len(notices) == 0) {
		notices = append(notices, v.openTransferNotice(c))
	}
	return notices
}

func (v *PageRequest) openTransferNotice(c domain.Case) transferNotice {
	n := transferNotice{title: v.T("casefile.frozen"), more: v.T("casefile.frozen.more"), handoff: c.Handoff}
	if c.State == domain.Arriving {
		n.title, n.more = v.T("status.head.transfer.in", "balai", v.SpokenBalai(c.From)), v.arrivalWords(c)
	}
	h, err := v.site.cfg.Handoffs.Get(v.Ctx, v.By, c.Handoff)
	if err != nil {
		return n
	}
	n.title = v.transferTitle(h)
	if h.Stage == "received" { // the handover took effect after the case was read
		n.more = ""
	}
	return n
}

// arrivalWords say what can be done in an arriving case until the handover.
func (v *PageRequest) arrivalWords(c domain.Case) string {
	sender := v.SpokenBalai(c.From)
	switch {
	case c.Died != "":
		return ""
	case c.AwaitsHandover():
		return i18n.Sentences(v.T("status.where.arrived", "time", i18n.Time(v.Ctx, c.Arrived)), v.T("casefile.arrived.more", "balai", sender))
	}
	return v.T("casefile.arriving.more", "balai", sender)
}

// endedTransferNotice reports false if a move of a later transfer says where the person is.
func (v *PageRequest) endedTransferNotice(c domain.Case, id domain.HandoffID) (_ transferNotice, speaks bool) {
	n := transferNotice{title: v.T("status.ended.died"), handoff: id}
	h, err := v.site.cfg.Handoffs.Get(v.Ctx, v.By, id)
	if err != nil {
		return n, true
	}
	n.title = v.transferTitle(h)
	other, j := v.BalaiName(otherEnd(h)), journey.Of(h)
	switch {
	case journey.IsOver(h):
		return n, false
	case j.Place == journey.Disputed:
		n.more = v.T("journey.both", "balai", other)
	case c.Lapsed == "":
		n.more = v.T("status.locate.more")
	case h.Stage == "cancelled":
		n.more = v.T("cancel."+string(h.Box), "balai", other)
	case h.Box == referral.In:
		n.more = v.T("lapse.in", "balai", other)
	default:
		n.more = v.T("lapse.case")
	}
	return n, true
}

// transferTitle names a transfer, and says its stage and whose turn it is.
func (v *PageRequest) transferTitle(h referral.Handoff) string {
	other, stage := v.BalaiName(otherEnd(h)), journey.Stage(h)
	if h.Undelivered() {
		stage = "queued"
	}
	turn := v.T("status.turn."+string(journey.Of(h).Turn()), "balai", other)
	return i18n.Dotted(v.T("status.head.transfer."+string(h.Box), "balai", other), v.Code("handoff.stage", stage), turn)
}

func otherEnd(h referral.Handoff) domain.BalaiCode {
	if h.Box == referral.In {
		return h.From
	}
	return h.To
}

// DutyPhoneOf is the number at which another balai can be reached at any hour, or "".
func (v *PageRequest) DutyPhoneOf(balai domain.BalaiCode) string {
	return v.site.cfg.Names.Of(balai).Phone
}

// goneTitle says why another balai has the case.
func (v *PageRequest) goneTitle(f CaseFile) string {
	if f.Stub != nil && f.Stub.NoHandover {
		return v.T("casefile.unmoved", "balai", v.SpokenBalai(f.Case.To))
	}
	return v.T("casefile.gone", "balai", v.SpokenBalai(f.Case.To))
}

// HasMovedOn reports whether a case that has left this balai has also left the one that it went to.
func (f CaseFile) HasMovedOn() bool { return f.Stub != nil && f.Stub.MovedOn }
