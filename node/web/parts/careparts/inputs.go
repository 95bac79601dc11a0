package careparts

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// The kinds of a Input.
const (
	inLine       = "" // the usual one
	InText       = "text"
	InLines      = "lines" // one entry a line
	InDay        = "day"
	InTime       = "time" // of the day
	InPick       = "pick"
	InNumber     = "number"
	InLevel      = "level" // a pick whose codes are stored as numbers
	InCheck      = "check"
	InGoal       = "goal"        // a line of the plan in force
	InUser       = "user"        // somebody who works here
	InBed        = "bed"         // a free bed
	InFamilyBeds = "family beds" // one for each other member of a family
	InPeople     = "people"      // who took part
)

// A Input is one field of a form about care. Its name is that of the field
// in the record, so that faults find it. Its label is "care.f." and label, or
// name.
type Input struct {
	Name, Kind string
	Label      string
	List       string   // of a pick: the catalogue's name of the codes
	Codes      []string // of a pick
	Lines      int      // of a text; 3 if zero
	Optional   bool
	Shown      bool // in the list of records
	Names      bool // it is shown there as the title of its record
	Unfolded   bool // optional, but most people need it
	Beside     bool // in one row with the field before
}

func (in Input) Word() string {
	return cmp.Or(in.Label, in.Name)
}

// InputLabel is the label of a field.
func InputLabel(v *web.PageRequest, in Input) string { return v.T("care.f." + in.Word()) }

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

// Read makes a record of what stands in the fields of a form. It reports a number
// that does not parse as a fault; the use case judges everything else.
func Read[T any](f *ui.Form, inputs []Input) (T, error) {
	var out T
	fields := map[string]any{}
	var faults []domain.FieldError
	for _, in := range inputs {
		switch typed := f.Trim(in.Name); in.Kind {
		case InDay:
			fields[in.Name] = f.Date(in.Name)
		case InTime:
			fields[in.Name] = parts.TypedTimeOfDay(typed)
		case InLines:
			fields[in.Name] = format.Entries(typed)
		case InCheck:
			fields[in.Name] = typed != ""
		case InFamilyBeds:
			fields[in.Name] = sliceutil.Filter(f.Values[in.Name], func(bed string) bool { return bed != "" })
		case InPeople:
			fields[in.Name] = ReadPeople(f)
		case InNumber, InLevel:
			n, err := strconv.ParseInt(format.PlainAmount(typed), 10, 64)
			if err != nil && typed != "" {
				faults = append(faults, domain.FieldError{Field: in.Name, Words: "is not a number"})
			}
			fields[in.Name] = n
		default:
			fields[in.Name] = typed
		}
	}
	raw, err := json.Marshal(fields)
	if err == nil {
		err = json.Unmarshal(raw, &out)
	}
	if err != nil {
		return out, fmt.Errorf("read a form: %w", err)
	}
	return out, domain.JoinFieldErrors(faults...)
}

func ReadPeople(f *ui.Form) []care.Participant {
	return sliceutil.Filter(ui.Read[care.Conference](f, "people").People, func(p care.Participant) bool { return p.Name+p.Agency != "" })
}

// Cell is how a field of a record is written in a list.
func Cell(v *web.PageRequest, in Input, fields map[string]string) string {
	s := fields[in.Name]
	switch in.Kind {
	case InDay:
		return v.Day(domain.Day(s))
	case InPick:
		return i18n.Code(v.Ctx, "care."+in.List, s)
	case InUser:
		return v.NameOf(domain.UserID(s))
	case InNumber:
		if s == "0" {
			return ""
		}
	}
	return s
}

// conferenceRoles are what somebody may be at a conference.
func conferenceRoles(v *web.PageRequest) []ui.Option {
	return web.WithBlank(v.T("care.choose"), v.Options("care.role", care.ConferenceRoles...))
}

// RecordLine returns the arguments of ui.Line for a record.
func RecordLine(v *web.PageRequest, k Sheet, file care.File, r Row) (title string, line ui.LineProps) {
	title = v.T("care." + k.Name)
	fields := web.FlatFields(r.Data)
	var details []string
	for _, in := range k.Inputs {
		switch text := Cell(v, in, fields); {
		case !in.Shown && !in.Names || fields[in.Name] == "" || text == "":
		case in.Names:
			title = text
		case in.Kind == InDay:
			line.Note = text
		case in.Optional:
			details = append(details, InputLabel(v, in)+": "+text)
		default:
			details = append(details, text)
		}
	}
	line.What, line.WhenNote = strings.Join(details, " · "), v.Author(r.by, r.Balai, r.written)
	if k.InputsOf(file, r) != nil {
		line.Act = ui.GoTo(paths.Case(file.Case.ID, k.Path+"/"+string(r.Id)), v.T("ui.change")).About(title + ", " + line.Note)
	}
	return title, line
}
