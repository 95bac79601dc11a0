package casecare

import (
	"errors"
	"net/http"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/internal/medicines"
	"serasi/node/web/internal/doseparts"
	"serasi/node/web/ui"
)

func singleDosePage(v *visit) error { return showSingleDose(v, v.Form(), nil) }

// showSingleDose is the form for one dose of a medicine that is not on the list. holds have refused what was sent.
func showSingleDose(v *visit, f *ui.Form, holds []care.DoseHold) error {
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
	prefillGivenAt(v, f, slot)
	return v.showOwn(status, ui.PageProps{Title: v.T("dose.single"), Form: f}, singleDoseBody(v, f, m, slot))
}

func writeSingleDose(v *visit) error {
	f := v.Form()
	err := saveSingleDose(v, f)
	if held, isHeld := errors.AsType[medicines.HeldError](err); isHeld {
		return showSingleDose(v, f, held.Holds)
	}
	again := func(f *ui.Form) error { return showSingleDose(v, f, nil) }
	return v.Finish(f, err, again, v.backToRound(v.ownHome("obat")), v.T("dose.saved.taken"))
}

func saveSingleDose(v *visit, f *ui.Form) error {
	in := medicines.NewDose{
		Unlisted: f.Trim("unlisted"), Amount: f.Trim("amount"), Giver: f.Trim("giver"), Remark: f.Trim("remark"),
		Outcome: care.DoseTaken, IfOffered: true, Despite: doseparts.Despite(f, "despite"),
	}
	if in.Unlisted == "" {
		return casework.Faulty(casework.Fault{Field: "unlisted", Words: "is missing"})
	}
	if err := readGivenAt(v, f, &in); err != nil {
		return err
	}
	_, err := v.medicines().WriteDose(v.Ctx, v.By, v.CaseID(), in)
	return err
}
