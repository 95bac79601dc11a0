package leaks_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"mime/multipart"
	"net/http"
	"net/textproto"
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// A filling is the body of one request in the making. Every text field gets a marker, unless a hint
// gives its value. Only where the node refuses the marker does testdata/values.txt give another
// value. So "from" is a day in a stay and a name in a complaint, and nobody has to say so.
type filling struct {
	w       *world
	of      *person
	call    *call
	label   string            // what the markers are named after: the call, and which use of it
	refused map[string]string // by place in the body: what stands there in place of a marker
	marked  map[string]spot   // by place: the markers in this body
	settled []string          // text fields that have a marker, a hint, or were refused one
}

const (
	leftOut = "-"                      // the value of a field that is not sent
	longer  = " dan seterusnya begitu" // follows a marker that was too short
	deepest = 6                        // levels of a body; a form's conditions can contain themselves
)

// A spot is a place in a body under its three names.
type spot struct {
	place   string // as a refusal names it: body.claims[1].value
	field   string // as the document has it: addClaims.claims.value
	written string // as the exceptions do: addClaims.claims.alias.value
	word    string // its marker, if it has one
}

func (at spot) below(name string) spot {
	return spot{at.place + "." + name, at.field + "." + name, at.written + "." + name, ""}
}

// fill returns nil for what is left out. A hint is laid over what the schema gives,
// null leaves a part out, and "*":null all parts that have no hint.
func (f *filling) fill(s *schema, at spot, hint any, required bool) any {
	switch s = f.w.document.resolve(s); {
	case hint == nil && strings.Count(at.place, ".") > deepest:
		return nil
	case s.kind() == "object":
		return f.fillObject(s, at, hint, required)
	case s.kind() == "array":
		return f.fillList(s, at, hint, required)
	case hint != nil && hint != "*":
		f.settled = append(f.settled, at.field)
		return hint
	case s.isText():
		return f.fillText(at)
	case !required:
		return nil
	case len(s.Enum) > 0:
		return s.Enum[0]
	case s.Format == "date-time":
		return f.w.begun
	case s.kind() == "boolean":
		return true
	}
	return 1
}

func (f *filling) fillText(at spot) any {
	f.settled = append(f.settled, at.field)
	switch value, refused := f.refused[at.place]; {
	case value == leftOut:
		return nil
	case refused && value != longer:
		return f.of.expand(value)
	}
	at.word = f.w.markers.word(f.of, at.written)
	f.marked[at.place] = at
	return at.word + f.refused[at.place]
}

func (f *filling) fillObject(s *schema, at spot, hint any, required bool) any {
	hints, _ := hint.(map[string]any)
	_, only := hints["*"]
	fields := map[string]any{}
	for name, hint := range hints {
		if of := s.values(); of != nil {
			fields[name] = f.fill(of, spot{at.place + "." + name, at.field, at.written + "." + anID.ReplaceAllString(name, "case"), ""}, hint, true)
		} else if s.Properties[name] == nil && name != "*" {
			f.w.t.Errorf("the story gives %s.%s, which the document does not know", at.field, name)
		}
	}
	for name, of := range s.Properties {
		if hint, hinted := hints[name]; name != "$schema" && (!hinted && !only || hint != nil) {
			fields[name] = f.fill(of, at.below(name), hint, slices.Contains(s.Required, name))
		}
	}
	maps.DeleteFunc(fields, func(_ string, v any) bool { return v == nil })
	if len(fields) == 0 && !required {
		return nil
	}
	return fields
}

func (f *filling) fillList(s *schema, at spot, hint any, required bool) any {
	hints, hinted := hint.([]any)
	if !hinted {
		hints = []any{nil}
	} else if len(hints) == 0 {
		f.settled = append(f.settled, at.field)
	}
	items := []any{}
	for i, hint := range hints {
		item := spot{fmt.Sprintf("%s[%d]", at.place, i), at.field, at.written, ""}
		if fields, _ := hint.(map[string]any); fields["kind"] != nil {
			item.written += fmt.Sprint(".", fields["kind"])
		}
		if v := f.fill(s.Items, item, hint, required); v != nil {
			items = append(items, v)
		}
	}
	if len(items) == 0 && !required {
		return nil
	}
	return items
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// learn reads which markers the node has refused, and reports whether the next body will be another.
func (f *filling) learn(refusal answer) (again bool) {
	var problem struct {
		Errors []struct{ Location, Message string }
	}
	if json.Unmarshal(refusal.body, &problem) != nil {
		return false
	}
	for _, fault := range problem.Errors {
		// The use cases name a place more loosely than the body does: without an index, or without what is around it.
		named := listIndex.ReplaceAllString(fault.Location[max(0, strings.LastIndex(fault.Location, ".")):], "")
		for place, at := range f.marked {
			field := at.field
			if place != fault.Location && (f.marked[fault.Location].word != "" || !strings.HasSuffix(field, named)) {
				continue
			}
			if strings.Contains(fault.Message, "needs at least") && f.refused[place] == "" {
				f.refused[place], again = longer, true
			} else if value, found := f.w.values.lookUp(field); found {
				f.refused[place], again = value, true
				delete(f.w.markers, strings.ToLower(at.word))
			}
		}
	}
	return again
}

// send makes the call, and again for as long as a refusal tells how to do better.
func (f *filling) send(by *account, address string, hints map[string]any) answer {
	var conflicts []byte
	for version := 0; ; {
		f.marked, f.settled = map[string]spot{}, nil
		f.w.sent++
		// With a key the node keeps its answer for a day, which an erasure has to reach too.
		header := http.Header{"Idempotency-Key": {fmt.Sprint("kunci", f.w.sent)}}
		if f.call.needsVersion() {
			header.Set("If-Match", fmt.Sprintf(`"%d"`, version))
		}
		body := f.encode(header, hints)
		got := by.send(f.call.method, address, header, body)
		if got.ok() {
			f.w.noteAccepted(acceptedCall{f.call, by, address, body})
		}
		if got.ok() && f.w.knocked != nil && !f.w.knocked[f.call.Name] {
			f.w.knocked[f.call.Name] = true
			f.knock(by, address, header, body)
		}
		switch {
		case got.ok() && f.of == f.w.common:
			return got
		case got.ok():
			f.w.filled[f.call.Name] = true
			for _, field := range f.settled {
				f.w.filled[field] = true
			}
			return got
		case got.status == http.StatusConflict && f.call.needsVersion() && version < 30:
			version++ // rows show their versions in many ways, and none of a story is higher
			if why := []byte(got.text("detail") + "; "); !bytes.Contains(conflicts, why) {
				conflicts = append(conflicts, why...)
			}
		case got.status != http.StatusUnprocessableEntity || !f.learn(got):
			got.body = append(conflicts, got.body...)
			return got
		}
	}
}

// knock looks whether anybody gets in who has none of the rights that the call names: the writer, or a
// reader with the same body. With any other body the call could be refused before its use case asks for a right.
func (f *filling) knock(writer *account, address string, header http.Header, body []byte) {
	header = header.Clone()
	header.Del("Idempotency-Key")
	for _, by := range append([]*account{writer}, f.w.readers[writer.balai.Code]...) {
		has := func(act domain.Action) bool {
			return act == "" || access.Authorizer{}.Ever(domain.Actor{User: "u", Roles: by.is.Roles}, act)
		}
		if !slices.ContainsFunc(f.call.Rights, has) && (by == writer || by.send(f.call.method, address, header, body).ok()) {
			f.w.t.Errorf("%s names %q, and lets %s in, who has none of them", f.call.Name, f.call.Rights, by.name)
		}
	}
}

func (f *filling) encode(header http.Header, hints map[string]any) []byte {
	s, upload := f.call.body()
	if s == nil {
		return nil
	}
	fields := f.fill(s, spot{"body", f.call.Name, f.label, ""}, hints, true).(map[string]any)
	if !upload {
		header.Set("Content-Type", "application/json")
		body, _ := json.Marshal(fields) // plain values
		return body
	}
	var body bytes.Buffer // takes every write
	form := multipart.NewWriter(&body)
	for name, value := range fields {
		if name != "file" {
			form.WriteField(name, fmt.Sprint(value))
		}
	}
	file, _ := form.CreatePart(textproto.MIMEHeader{
		"Content-Disposition": {`form-data; name="file"; filename="` + f.w.markers.word(f.of, f.label+".filename") + `.csv"`},
		"Content-Type":        {"text/plain"},
	})
	fmt.Fprint(file, fields["file"])
	form.Close()
	header.Set("Content-Type", form.FormDataContentType())
	return body.Bytes()
}

// unfilled names the writing calls that never succeeded and the text fields that were never
// given anything, unless testdata/unmarked.txt says why.
func (w *world) unfilled() (faults []string) {
	for _, c := range w.document.calls {
		if !c.writes() {
			continue
		}
		names := []string{c.Name}
		if s, _ := c.body(); s != nil && w.filled[c.Name] {
			names = w.document.textFields(s, c.Name)
		}
		for _, name := range names {
			if w.filled[name] {
				continue
			}
			if _, found := w.unmarked.lookUp(name); !found {
				faults = append(faults, name+" got no marker: give it a line in testdata/story.txt, or a reason in testdata/unmarked.txt")
			}
		}
	}
	return faults
}
