package careui

import (
	"cmp"
	"strings"

	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/ui"
)

func (v *pageRequest) inputProps(in careparts.Input) ui.FieldProps {
	p := ui.FieldProps{Optional: in.Optional}
	if id := "care.h." + in.Word(); i18n.Has(v.Ctx, id) {
		p.Hint = v.T("care.h." + in.Word())
	}
	switch in.Kind {
	case careparts.InNumber:
		p.InputMode, p.Width = "numeric", "short"
	case careparts.InTime:
		p.InputMode, p.Width = "decimal", "short"
	case careparts.InText, careparts.InLines:
		p.Rows = cmp.Or(in.Lines, 3)
	}
	return p
}

// inputOptions are the choices of a pick.
func (v *pageRequest) inputOptions(in careparts.Input, f care.File) []ui.Option {
	var out []ui.Option
	switch in.Kind {
	case careparts.InUser:
		return web.PeopleOptions(v.Assignees(f.Case.ID), v.T("care.lead"))
	case careparts.InBed:
		return v.bedOptions(f)
	case careparts.InGoal:
		out = append(out, ui.Option{Label: v.T("care.goal.none")})
		if f.Plan.Current != nil {
			for _, g := range f.Plan.Current.Data.Goals {
				out = append(out, ui.Option{Value: string(g.ID), Label: i18n.Dotted(g.Activity, v.Code("care.component", g.Component))})
			}
		}
		return out
	}
	if out = web.WithBlank(v.T("care.choose"), nil); in.Optional {
		out = v.WithEmpty(nil)
	}
	if in.List == "programme" {
		out = append(out, careparts.OwnProgrammeOptions(v.PageRequest, v.Programmes)...)
	}
	return append(out, v.Options("care."+in.List, in.Codes...)...)
}

// fillCare puts a record into the fields of a form that are still empty.
func fillCare(f *ui.Form, inputs []careparts.Input, data any) {
	fields := web.FlatFields(data)
	for _, in := range inputs {
		switch stored := fields[in.Name]; {
		case in.Kind == careparts.InLines:
			f.Set(in.Name, strings.ReplaceAll(stored, ", ", "\n"))
		case in.Kind != careparts.InNumber && in.Kind != careparts.InLevel:
			ui.Fill(f, data, in.Name)
		case stored != "0":
			f.Set(in.Name, stored)
		}
	}
}

// pairLabel is the name of a field that differs in a stale edit.
func (v *pageRequest) pairLabel(inputs []careparts.Input, name string) string {
	for _, in := range inputs {
		if in.Name == name {
			return careparts.InputLabel(v.PageRequest, in)
		}
	}
	return i18n.Code(v.Ctx, "field", name)
}

// inputRows splits the fields of a form into the rows that stand first and those that are folded.
func inputRows(inputs []careparts.Input) (first, folded [][]careparts.Input) {
	for _, in := range inputs {
		rows := &first
		if in.Optional && !in.Shown && !in.Names && !in.Unfolded {
			rows = &folded
		}
		if n := len(*rows); in.Beside && n > 0 {
			(*rows)[n-1] = append((*rows)[n-1], in)
		} else {
			*rows = append(*rows, []careparts.Input{in})
		}
	}
	return first, folded
}

// servicesUnder are the services proposed under a component.
func servicesUnder(all []care.CatalogueLine, component string) (out []string) {
	for _, l := range all {
		if l.Component == component {
			out = append(out, l.Name)
		}
	}
	return out
}
