package fhir

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
)

// An element is a part of a resource as it arrived. It has no Go type, because whatever FHIR allows
// may stand in it. A part that is missing or of another shape reads as empty.
type element struct{ value any }

type object = map[string]any

// What a body may hold. That bounds the memory that it takes once it is decoded, and the time to read it.
const (
	maxElements = 100_000
	maxFields   = 200     // of one object; no type of FHIR has as many
	maxString   = 100_000 // bytes of a text that is no document
)

func decode(body []byte) (element, error) {
	if bytes.Count(body, []byte(","))+bytes.Count(body, []byte("{"))+bytes.Count(body, []byte("[")) > maxElements {
		return element{}, apigateway.WithStatus(http.StatusRequestEntityTooLarge, domain.Invalid.Because("the body has more than %d elements; send only what the referral needs", maxElements))
	}
	var e element
	in := json.NewDecoder(bytes.NewReader(bytes.TrimPrefix(body, []byte("\ufeff"))))
	in.UseNumber() // a decimal keeps its zeros
	if err := in.Decode(&e.value); err == nil {
		if _, err := in.Token(); err == io.EOF {
			return e, e.checkSizes()
		}
	}
	return element{}, badRequest(domain.Invalid.Because("the body is not JSON, or it breaks off"))
}

func (e element) checkSizes() error {
	isLong := func(item element) bool {
		text, _ := item.value.(string)
		return len(text) > maxString
	}
	if _, found := e.find(func(o element) bool {
		names := o.fields()
		return len(names) > maxFields || slices.ContainsFunc(names, func(name string) bool {
			return name != "data" && name != "div" && !strings.HasSuffix(name, "Base64Binary") && slices.ContainsFunc(o.list(name), isLong)
		})
	}); found {
		return apigateway.WithStatus(http.StatusRequestEntityTooLarge, domain.Invalid.Because("an element is too large; send a long text as a document"))
	}
	return nil
}

// get follows names downwards. Of a list on the way it takes the first item.
func (e element) get(names ...string) element {
	for _, name := range names {
		if list, ok := e.value.([]any); ok && len(list) > 0 {
			e.value = list[0]
		}
		fields, _ := e.value.(map[string]any)
		e.value = fields[name]
	}
	return e
}

// list returns the items of a field. A single value counts as a list of one.
func (e element) list(names ...string) (items []element) {
	switch v := e.get(names...).value.(type) {
	case nil:
	case []any:
		for _, item := range v {
			items = append(items, element{item})
		}
	default:
		items = []element{{v}}
	}
	return items
}

// text returns a primitive as one line that every check of the register takes.
func (e element) text(names ...string) string {
	switch v := e.get(names...).value.(type) {
	case string:
		return domain.Visible(v)
	case json.Number:
		return v.String()
	}
	return ""
}

func (e element) exists() bool { return e.value != nil }

// fields returns the names in an object, in an order that is the same each time.
func (e element) fields() []string {
	fields, _ := e.value.(map[string]any)
	return slices.Sorted(maps.Keys(fields))
}

// choice returns the field name, or name[x] of whatever type.
func (e element) choice(name string) element {
	if plain := e.get(name); plain.exists() {
		return plain
	}
	for _, field := range e.fields() {
		if kind, ok := strings.CutPrefix(field, name); ok && kind != "" && kind[0] >= 'A' && kind[0] <= 'Z' {
			return e.get(field)
		}
	}
	return element{}
}

// hasCode reports whether a CodeableConcept has one of codes.
func (e element) hasCode(codes ...string) bool {
	return slices.ContainsFunc(e.list("coding"), func(c element) bool { return slices.Contains(codes, c.text("code")) })
}

var fieldName = regexp.MustCompile(`^_?[a-z][A-Za-z]{0,39}$`)

// maxPath ends the way to an element that lies absurdly deep.
const maxPath = 300

// find returns the way to the first object in e that is wanted, as the end of a FHIRPath. The way
// goes into an error, so it repeats no name that FHIR could not have.
func (e element) find(wanted func(element) bool) (path string, found bool) {
	under := func(step, rest string) (string, bool) {
		if len(rest) > maxPath {
			rest = ""
		}
		return step + rest, true
	}
	switch v := e.value.(type) {
	case []any:
		for i, item := range v {
			if rest, found := (element{item}).find(wanted); found {
				return under(fmt.Sprintf("[%d]", i), rest)
			}
		}
	case map[string]any:
		if wanted(e) {
			return "", true
		}
		for _, name := range e.fields() {
			if rest, found := e.get(name).find(wanted); found && fieldName.MatchString(name) {
				return under("."+name, rest)
			} else if found {
				return "", true
			}
		}
	}
	return "", false
}

// checkModifiers refuses what may turn the meaning of a resource around. This API knows no modifier extension.
func checkModifiers(root string, e element) error {
	if path, found := e.find(func(e element) bool { return len(e.list("modifierExtension")) > 0 }); found {
		return at(root+path+".modifierExtension",
			domain.Invalid.Because("a modifier extension changes the meaning in a way that this balai does not know; send it without"))
	}
	if path, found := e.find(func(e element) bool { return e.text("implicitRules") != "" }); found {
		return at(root+path+".implicitRules", domain.Invalid.Because("implicitRules names rules that this balai does not know; send it without"))
	}
	forbids := func(e element) bool { return e.get("doNotPerform").value == true || e.text("doNotPerform") == "true" }
	if path, found := e.find(forbids); found {
		return at(root+path+".doNotPerform",
			domain.Invalid.Because("a request not to do something would be read here as a request to do it; say it in a note"))
	}
	return nil
}
