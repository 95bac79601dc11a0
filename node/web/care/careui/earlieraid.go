package careui

import (
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/ui"
)

// fieldRepeat confirms aid that the person already got.
const fieldRepeat = "repeat"

// earlierAid returns when the person got the item that a form names. An edit that keeps the item asks nothing again.
func (v *pageRequest) earlierAid(k careparts.Sheet, f *ui.Form) ([]care.ReceivedAid, error) {
	if k.Name != "services" {
		return nil, nil
	}
	typed, _ := careparts.Read[care.Service](f, k.Inputs) // saving reports its faults
	if !typed.IsAid() {
		return nil, nil
	}
	earlier, err := v.Care.EarlierAid(v.Ctx, v.By, v.CaseID(), typed.AidItem())
	isEdited := func(aid care.ReceivedAid) bool { return string(aid.Entry) == v.Part("row") }
	if errors.Is(err, domain.Invalid) || slices.ContainsFunc(earlier, isEdited) {
		return nil, nil
	}
	return earlier, err
}

// askIfSureOfAid returns a fault at fieldRepeat if the person already got the item, until that is ticked.
func (v *pageRequest) askIfSureOfAid(k careparts.Sheet, f *ui.Form) error {
	if f.Value(fieldRepeat) != "" {
		return nil
	}
	earlier, err := v.earlierAid(k, f)
	if len(earlier) == 0 {
		return err
	}
	return domain.JoinFieldErrors(domain.FieldError{Field: fieldRepeat, Words: "this person already got this item"})
}

// withoutAidReason leaves out the field for a reason, unless the form changes aid or was refused for the lack of one.
func withoutAidReason(inputs []careparts.Input, f *ui.Form, isEdit bool) []careparts.Input {
	if isEdit && f.Value("item")+f.Value("value")+f.Value("why")+f.Fault("why") != "" {
		return inputs
	}
	return slices.DeleteFunc(slices.Clone(inputs), func(in careparts.Input) bool { return in.Label == "service.why" })
}
