package forms

import (
	"cmp"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

//go:embed builtin/*.json
var formFiles embed.FS

// Codes of forms that rules ask for.
const (
	Intake     = "F1"
	Rapid      = "F2"
	Assessment = "F3"
	Agreement  = "F4"
)

// Keys of the intake and of the rapid assessment that rules ask for.
const (
	fieldDecision = "putusan" // layani, rujuk, informasi, tolak
	toServe       = "layani"
)

// BuiltIn returns the forms that come with the program, by code. All callers share their sections
// and lists: do not change them.
func BuiltIn() []Form { return slices.Clone(builtInForms()) }

// BuiltInByRef returns a form that comes with the program.
func BuiltInByRef(ref Ref) (Form, bool) {
	return domain.First(builtInForms(), func(f Form) bool { return f.Ref() == ref })
}

// builtInForms reads the embedded forms once. They are part of the program, so a
// broken one is a broken build: it panics, and the first test that asks says so.
var builtInForms = sync.OnceValue(func() []Form {
	names, err := fs.Glob(formFiles, "builtin/*.json")
	if err != nil {
		panic(err)
	}
	var out []Form
	for _, name := range names {
		raw, err := formFiles.ReadFile(name)
		if err != nil {
			panic(err)
		}
		f, err := Read(raw)
		if err != nil {
			panic(fmt.Errorf("%s: %w", name, err))
		}
		out = append(out, f)
	}
	slices.SortFunc(out, compareForms)
	return out
})

// compareForms orders by code, F2 before F10, then by version.
func compareForms(a, b Form) int {
	if d := len(a.Code) - len(b.Code); d != 0 && a.Code[:1] == b.Code[:1] {
		return d
	}
	return cmp.Or(cmp.Compare(a.Code, b.Code), a.Version-b.Version)
}

// Read reads the JSON of a form and checks it. A field it does not know is
// refused: somebody meant something by it.
func Read(raw []byte) (Form, error) {
	var f Form
	d := json.NewDecoder(strings.NewReader(string(raw)))
	d.DisallowUnknownFields()
	if err := d.Decode(&f); err != nil {
		return f, jsonMistake(raw, err)
	}
	if d.More() {
		return f, domain.Invalid.Because("there is more than one form in this JSON")
	}
	return f, domain.JoinFieldErrors(f.CheckUnnumbered()...)
}

// CheckUnnumbered is Check for a form that may still wait for its version.
func (f Form) CheckUnnumbered() []domain.FieldError {
	f.Version = cmp.Or(f.Version, 1)
	return f.Check()
}

// jsonMistake names the line at which the decoder gave up, if it tells where.
func jsonMistake(raw []byte, err error) error {
	var (
		syntax *json.SyntaxError
		kind   *json.UnmarshalTypeError
	)
	switch {
	case errors.As(err, &syntax):
		raw = raw[:min(max(int(syntax.Offset)-1, 0), len(raw))]
	case errors.As(err, &kind):
		raw = raw[:min(int(kind.Offset), len(raw))]
	case !errors.Is(err, io.ErrUnexpectedEOF):
		return domain.Invalid.Because("this is not the JSON of a form: %s", err.Error())
	}
	line := 1 + strings.Count(string(raw), "\n")
	return domain.Invalid.Because("this is not the JSON of a form; check commas, quotes and brackets in line %d", line)
}

// OfCase returns the form that a sheet of a case was begun with: the program's,
// this balai's own, or one that came with the case. The error is NotFound.
func OfCase(tx domain.Tx, id domain.CaseID, ref Ref) (Form, error) {
	if f, ok := BuiltInByRef(ref); ok {
		return f, nil
	}
	var f Form
	for _, at := range []struct {
		table stored.Table[Form]
		owner domain.CaseID
	}{{FormsTable, domain.NodeOwner}, {FormsThereTable, id}} {
		found, err := at.table.Get(tx, at.owner, ref, &f)
		if err != nil {
			return f, fmt.Errorf("read a form: %w", err)
		}
		if found {
			return f, nil
		}
	}
	return f, domain.NotFound.Because("form %s is not known here", string(ref))
}

// National stands in place of a balai in a form that the officers published for all. It has the shape of a
// balai's code, so earlier releases take such a form with a case as they take any other balai's.
const National domain.BalaiCode = "NASIONAL"

// IsOwn reports whether f is the version of one balai.
func (f Form) IsOwn() bool { return f.Balai != "" && f.Balai != National }

// Current returns the form of all that is filled in on the day of at under a code: the newest of a balai's
// own, unless the newest that the officers published begins later; else the newest that came with the program.
func Current(all []Form, code string, at time.Time) (Form, bool) {
	newest := func(whose func(Form) bool) (best Form) {
		for _, f := range all {
			if f.Code == code && f.InForce(at) && whose(f) && (best.Code == "" || f.Version > best.Version) {
				best = f
			}
		}
		return best
	}
	best := newest(Form.IsOwn)
	if national := newest(func(f Form) bool { return f.Balai == National }); national.From > best.From {
		best = national
	}
	if best.Code == "" {
		best = newest(func(f Form) bool { return f.Balai == "" })
	}
	return best, best.Code != ""
}
