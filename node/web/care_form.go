package web

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// The kinds of a careInput.
const (
	inLine   = "" // the usual one
	inText   = "text"
	inLines  = "lines" // one entry a line
	inDay    = "day"
	inTime   = "time" // of the day
	inPick   = "pick"
	inNumber = "number"
	inCheck  = "check"
	inGoal   = "goal"   // a line of the plan in force
	inUser   = "user"   // somebody who works here
	inBed    = "bed"    // a free bed
	inPeople = "people" // who took part
)

// A careInput is one field of a form about care. Its name is that of the field
// in the record, so that faults find it. Its label is "care.f." and label, or
// name.
type careInput struct {
	name, kind string
	label      string
	list       string   // of a pick: the catalogue's name of the codes
	codes      []string // of a pick
	lines      int      // of a text; 3 if zero
	optional   bool
	shown      bool // in the list of records
	names      bool // it is shown there as the title of its record
	unfolded   bool // optional, but most people need it
	beside     bool // in one row with the field before
}

func (in careInput) word() string {
	return cmp.Or(in.label, in.name)
}

// inputLabel is the label of a field.
func (v *visit) inputLabel(in careInput) string { return v.t("care.f." + in.word()) }

func (v *visit) inputProps(in careInput) ui.FieldProps {
	p := ui.FieldProps{Optional: in.optional}
	if id := "care.h." + in.word(); words.Has(v.ctx, id) {
		p.Hint = v.t("care.h." + in.word())
	}
	switch in.kind {
	case inNumber:
		p.InputMode, p.Width = "numeric", "short"
	case inTime:
		p.InputMode, p.Width = "decimal", "short"
	case inText, inLines:
		p.Rows = cmp.Or(in.lines, 3)
	}
	return p
}

// inputOptions are the choices of a pick.
func (v *visit) inputOptions(in careInput, f care.File) []ui.Option {
	var out []ui.Option
	switch in.kind {
	case inUser:
		return peopleOptions(v.colleagues(), v.t("care.lead"))
	case inBed:
		return v.bedOptions(f.Person)
	case inGoal:
		out = append(out, ui.Option{Label: v.t("care.goal.none")})
		if f.Plan.Current != nil {
			for _, g := range f.Plan.Current.Data.Goals {
				out = append(out, ui.Option{Value: string(g.ID), Label: words.Dotted(g.Activity, v.code("care.component", g.Component))})
			}
		}
		return out
	}
	if out = withBlank(v.t("care.choose"), nil); in.optional {
		out = v.withEmpty(nil)
	}
	if in.list == "programme" {
		out = append(out, v.ownProgrammeOptions()...)
	}
	return append(out, v.options("care."+in.list, in.codes...)...)
}

// mostPeople is how many lines for people a conference shows; more are given
// once these are full.
const mostPeople = 4

// peopleLines is how many lines for people a form shows.
func peopleLines(f *ui.Form) int {
	n := 0
	for i := range care.MaxPeople {
		if f.Trim(fmt.Sprintf("people.%d.name", i)) != "" {
			n = i + 1
		}
	}
	return min(max(mostPeople, n+2), care.MaxPeople)
}

// fillCare puts a record into the fields of a form that are still empty.
func fillCare(f *ui.Form, inputs []careInput, data any) {
	fields := flatFields(data)
	for _, in := range inputs {
		switch stored := fields[in.name]; {
		case in.kind == inLines:
			f.Set(in.name, strings.ReplaceAll(stored, ", ", "\n"))
		case in.kind != inNumber:
			ui.Fill(f, data, in.name)
		case stored != "0":
			f.Set(in.name, stored)
		}
	}
}

// readCare makes a record of what stands in the fields of a form. It reports a number
// that does not parse as a fault; the use case judges everything else.
func readCare[T any](f *ui.Form, inputs []careInput) (T, error) {
	var out T
	fields := map[string]any{}
	var faults []casework.Fault
	for _, in := range inputs {
		switch typed := f.Trim(in.name); in.kind {
		case inDay:
			fields[in.name] = f.Date(in.name)
		case inTime:
			fields[in.name] = typedTimeOfDay(typed)
		case inLines:
			fields[in.name] = entries(typed)
		case inCheck:
			fields[in.name] = typed != ""
		case inPeople:
			fields[in.name] = readPeople(f)
		case inNumber:
			n, err := strconv.ParseInt(strings.NewReplacer(".", "", " ", "", "Rp", "").Replace(typed), 10, 64)
			if err != nil && typed != "" {
				faults = append(faults, casework.Fault{Field: in.name, Words: "is not a number"})
			}
			fields[in.name] = n
		default:
			fields[in.name] = typed
		}
	}
	raw, err := json.Marshal(fields)
	if err == nil {
		err = json.Unmarshal(raw, &out)
	}
	if err != nil {
		return out, fmt.Errorf("read a form: %w", err)
	}
	return out, casework.Faulty(faults...)
}

// typedTimeOfDay turns 9.30, 9,30 and 9 into the stored form. It leaves other text for the use case to refuse.
func typedTimeOfDay(typed string) string {
	for _, layout := range []string{"15:04", "15"} {
		if t, err := time.Parse(layout, strings.NewReplacer(".", ":", ",", ":").Replace(typed)); err == nil {
			return t.Format("15:04")
		}
	}
	return typed
}

// entries are the entries of a text with one a line.
func entries(s string) []string {
	return append([]string{}, linesOf(s)...)
}

func readPeople(f *ui.Form) []care.Participant {
	return where(ui.Read[care.Conference](f, "people").People, func(p care.Participant) bool { return p.Name+p.Agency != "" })
}

// cell is how a field of a record is written in a list.
func (v *visit) cell(in careInput, fields map[string]string) string {
	s := fields[in.name]
	switch in.kind {
	case inDay:
		return v.day(casework.Day(s))
	case inPick:
		return words.Code(v.ctx, "care."+in.list, s)
	case inUser:
		return v.nameOf(casework.UserID(s))
	case inNumber:
		if s == "0" {
			return ""
		}
	}
	return s
}

// conferenceRoles are what somebody may be at a conference.
func (v *visit) conferenceRoles() []ui.Option {
	return withBlank(v.t("care.choose"), v.options("care.role", care.ConferenceRoles...))
}

// pairLabel is the name of a field that differs in a stale edit.
func (v *visit) pairLabel(inputs []careInput, name string) string {
	for _, in := range inputs {
		if in.name == name {
			return v.inputLabel(in)
		}
	}
	return words.Code(v.ctx, "field", name)
}

// inputRows splits the fields of a form into the rows that stand first and those that are folded.
func inputRows(inputs []careInput) (first, folded [][]careInput) {
	for _, in := range inputs {
		rows := &first
		if in.optional && !in.shown && !in.names && !in.unfolded {
			rows = &folded
		}
		if n := len(*rows); in.beside && n > 0 {
			(*rows)[n-1] = append((*rows)[n-1], in)
		} else {
			*rows = append(*rows, []careInput{in})
		}
	}
	return first, folded
}

// recordLine returns the arguments of ui.Line for a record.
func (v *visit) recordLine(k careSheet, file care.File, r careRow) (title string, line ui.LineProps) {
	title = v.t("care." + k.name)
	fields := flatFields(r.data)
	var details []string
	for _, in := range k.inputs {
		switch text := v.cell(in, fields); {
		case !in.shown && !in.names || fields[in.name] == "" || text == "":
		case in.names:
			title = text
		case in.kind == inDay:
			line.Note = text
		case in.optional:
			details = append(details, v.inputLabel(in)+": "+text)
		default:
			details = append(details, text)
		}
	}
	line.What, line.WhenNote = strings.Join(details, " · "), v.nameOrBalai(r.by, r.balai)
	if k.inputsOf(file, r) != nil {
		line.Act = ui.GoTo(casePath(file.Case.ID, k.path+"/"+string(r.id)), v.t("ui.change")).About(title + ", " + line.Note)
	}
	return title, line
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
