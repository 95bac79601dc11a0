package careui

import (
	"errors"
	"net/http"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/ui"
)

func (v *pageRequest) singleDosePage() error { return v.showSingleDose(v.Form(), nil) }

// showSingleDose is the form for one dose of a medicine that is not on the list. holds have refused what was sent.
func (v *pageRequest) showSingleDose(f *ui.Form, holds []care.DoseHold) error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	if !m.Gives {
		return v.Redirect(m.show.Path)
	}
	status := http.StatusOK
	if len(holds) > 0 {
		status = http.StatusUnprocessableEntity // the holds are those of the name that was typed
	}
	slot := care.Slot{Name: f.Trim("unlisted"), Holds: holds}
	v.prefillGivenAt(f, slot)
	return v.showOwn(status, ui.PageProps{Title: v.T("dose.single"), Form: f}, singleDoseBody(v, f, m, slot))
}

func (v *pageRequest) writeSingleDose() error {
	f := v.Form()
	err := v.saveSingleDose(f)
	if held, isHeld := errors.AsType[medicines.HeldError](err); isHeld {
		return v.showSingleDose(f, held.Holds)
	}
	again := func(f *ui.Form) error { return v.showSingleDose(f, nil) }
	return v.Finish(f, err, again, v.backToRound(v.ownHome("obat")), v.T("dose.saved.taken"))
}

func (v *pageRequest) saveSingleDose(f *ui.Form) error {
	in := medicines.NewDose{
		Unlisted: f.Trim("unlisted"), Amount: f.Trim("amount"), Giver: f.Trim("giver"), Remark: f.Trim("remark"),
		Outcome: care.DoseTaken, IfOffered: true, Despite: doseparts.Despite(f, "despite"),
	}
	if in.Unlisted == "" {
		return domain.JoinFieldErrors(domain.FieldError{Field: "unlisted", Words: "is missing"})
	}
	if err := v.readGivenAt(f, &in); err != nil {
		return err
	}
	_, err := v.medicines().WriteDose(v.Ctx, v.By, v.CaseID(), in)
	return err
}
