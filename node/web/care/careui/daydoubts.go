package careui

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/ui"
)

func (v *visit) askIfSureOfDay(f *ui.Form) error {
	return caseparts.AskIfSureOfDay(v.Visit, f, v.cases.DayDoubts)
}

// askIfSureOfEnd is for the last day of a stay or a case.
func (v *visit) askIfSureOfEnd(f *ui.Form) error {
	return caseparts.AskIfSureOfDay(v.Visit, f, v.cases.Care().EndDoubts)
}

// askIfSureOfAbsence questions an absence that begins before the last return. It may be an earlier one that is entered late.
func (v *visit) askIfSureOfAbsence(f *ui.Form, a care.Absence) error {
	file, err := careparts.ReadPart(v.Visit, v.care, care.PartStay)
	if err != nil {
		return err
	}
	stay := care.LatestStay(file.Care.Stays, file.Here).Data
	if f.Value("sure") == "" && a.From.Valid() && stay.BeginsBeforeReturn(a, v.Now()) {
		return domain.Faulty(domain.Fault{Field: "sure", Words: "that time is before the person's last return"})
	}
	return nil
}
