package handoffui

import (
	"cmp"
	"net/url"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// Send back and Send on open the referral form of the case. They only fill in some of its fields, and name the
// transfer by which the person came.

// The two directions. They are also the names of their steps in the catalogue.
const (
	sendsBack = "kembalikan"
	sendsOn   = "teruskan"
)

// These stand in the address that opens the form, and are then hidden fields of it.
const (
	followsField   = "lanjutan"
	directionField = "arah"
)

func onwardPath(h referral.Handoff, direction string) string {
	return paths.WithQuery(paths.Case(h.Case, "rujuk"), url.Values{followsField: {string(h.ID)}, directionField: {direction}})
}

func directionOf(typed string) string {
	if typed == sendsBack {
		return sendsBack
	}
	return sendsOn
}

func isOnward(f *ui.Form) bool { return f.Value(followsField) != "" }

// referralForm gives each direction a draft of its own, so that an unfinished Send back never turns up in a later Refer.
func (v *pageRequest) referralForm() *ui.Form {
	sent := v.Form()
	if cmp.Or(v.Query(followsField), sent.Value(followsField)) == "" {
		return v.DraftForm(referDraft, v.CaseID())
	}
	direction := directionOf(cmp.Or(v.Query(directionField), sent.Value(directionField)))
	return v.DraftForm(referDraft+"-"+direction, v.CaseID())
}

// fillOnward does nothing unless the address names a transfer. It leaves the reason empty, because the problems in
// the case's plan do not say why the person goes on.
func (v *pageRequest) fillOnward(f *ui.Form) error {
	id := v.Query(followsField)
	if id == "" {
		return nil
	}
	h, err := v.Handoffs.Get(v.Ctx, v.By, domain.HandoffID(id))
	if err != nil {
		return err
	}
	if !h.MayGoOn() || h.Case != v.CaseID() {
		return domain.Conflict.Because("only somebody who was received here can be sent back or on")
	}
	direction := directionOf(v.Query(directionField))
	f.Values.Set(followsField, id)
	f.Values.Set(directionField, direction)
	f.Set("kind", string(referral.Transfer))
	f.Set("reason", "")
	if s := h.Summary; s != nil && slices.Contains(referral.AllBidang, s.Bidang) { // a newer node may know more fields
		f.Set("bidang", string(s.Bidang))
	}
	if direction == sendsBack {
		f.Set("to", string(h.From))
		f.Set("wanted", referral.WantedBack)
	}
	return nil
}
