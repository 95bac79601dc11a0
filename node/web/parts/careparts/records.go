package careparts

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/referrals/programme"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// ReadPart reads the part of the care that a page shows.
func ReadPart(v *web.PageRequest, careService *caseload.Care, name string) (care.File, error) {
	file, err := careService.File(v.Ctx, v.By, v.CaseID(), name)
	if err == nil {
		v.NameCase(file.Case, file.Person, "")
	}
	return file, err
}

// endFields are the fields that a later balai may fill in a record of a sheet: see care.Lasting.
var endFields = map[string][]string{"incidents": {"done", "told"}}

// InputsOf returns the fields of a record that can be changed now, which may be none.
func (k Sheet) InputsOf(file care.File, r Row) []Input {
	switch c := file.Case; {
	case file.Write != nil, c.Freezes(r.Balai, r.handoff):
		return nil
	case r.Balai == file.Here, k.Part == care.PartMembers, isCurrentState(file.Care, r.Id):
		return k.Inputs
	}
	var open []Input
	for _, in := range k.Inputs {
		if slices.Contains(endFields[k.Name], in.Name) && web.FlatFields(r.Data)[in.Name] == "" {
			in.Unfolded = true
			open = append(open, in)
		}
	}
	return open
}

// isCurrentState reports whether a record is the last word on a device, a training, a paper or a programme.
func isCurrentState(c care.Care, id care.ID) bool {
	return hasRecord(care.CurrentProvisions(c.Provisions), id) || hasRecord(care.CurrentPapers(c.Civil), id) ||
		hasRecord(care.CurrentProgrammes(c.Programmes), id)
}

func hasRecord[T any](list []care.Record[T], id care.ID) bool {
	return slices.ContainsFunc(list, func(r care.Record[T]) bool { return r.ID == id })
}

// withStoredWords completes what was typed into the short form of an inherited record.
func withStoredWords[T care.Checked](v *web.PageRequest, sheet care.Sheet[T], name string, row care.ID, typed T) (T, error) {
	if endFields[name] == nil {
		return typed, nil
	}
	all, err := sheet.List(v.Ctx, v.By, v.CaseID())
	r, found := domain.First(all, func(r care.Record[T]) bool { return r.ID == row })
	if stored, lasts := any(r.Data).(care.Lasting[T]); found && lasts && r.Balai != v.Balai {
		return stored.EndedAs(typed), err
	}
	return typed, err
}

// OwnProgrammeOptions is empty if the list cannot be read: the built-in programmes still work.
func OwnProgrammeOptions(v *web.PageRequest, proposals *programme.Service) []ui.Option {
	own, err := proposals.Lists(v.Ctx, v.By)
	v.WarnIf(err, "the balai's own programmes cannot be read")
	return web.NamedOptions(own.Programmes, programme.Title)
}
