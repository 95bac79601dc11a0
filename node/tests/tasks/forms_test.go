package tasks_test

import (
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"

	"serasi/node/tests/nodetest/dom"
)

// namesOf returns what a story may call a link or a button. Labels are not among them, because they get reworded.
func namesOf(n *html.Node) []string {
	form := dom.Ancestor(n, "form")
	if n.Data == "a" || form == nil {
		return []string{dom.Attr(n, "href")}
	}
	names := []string{dom.Attr(form, "action"), dom.Attr(n, "name") + "=" + dom.Attr(n, "value")}
	for _, input := range dom.Elements(form, "input") {
		if dom.Attr(input, "type") == "hidden" && !strings.HasPrefix(dom.Attr(input, "name"), "_") {
			names = append(names, dom.Attr(input, "name")+"="+dom.Attr(input, "value"))
		}
	}
	if controls := dom.Controls(form); len(controls) > 0 {
		names = append(names, dom.Attr(controls[0], "name"))
	}
	if dom.HasClass(n, "main") && !strings.HasPrefix(names[0], "/bahaya/") { // that one stands on every page of a case
		names = append(names, "main")
	}
	return names
}

var dateParts = map[string]string{".d": "2", ".m": "1", ".y": "2006"}

// answerRequired fills in the empty fields of a button's form that are neither optional nor folded away.
func answerRequired(button *html.Node, values url.Values) {
	form := dom.Ancestor(button, "form")
	for _, n := range dom.Controls(form) {
		name, question := dom.Attr(n, "name"), dom.Ancestor(n, "field")
		singleBox := dom.IsChoice(n) && dom.Ancestor(n, "choices") == nil
		if question == nil || singleBox || isFolded(n, button) || dom.WithClass(question, "optional") != nil || values.Get(name) != "" {
			continue
		}
		switch choices := dom.Choices(form, name); {
		case slices.Contains(choices, "no"):
			values.Set(name, "no")
		case choices != nil:
			values.Set(name, choices[0])
		case dateParts[path.Ext(name)] != "":
			values.Set(name, time.Now().In(jakarta).Format(dateParts[path.Ext(name)]))
		case dom.Attr(n, "type") == "tel":
			values.Set(name, "0271000000")
		case dom.Attr(n, "inputmode") != "":
			values.Set(name, "1")
		default:
			values.Set(name, "sudah dibicarakan")
		}
	}
}

func isFolded(control, button *html.Node) bool {
	fold := dom.Ancestor(control, "details")
	return fold != nil && !dom.HasAttr(fold, "open") && !slices.Contains(dom.Elements(fold, "button"), button)
}

// typeInto sets a field, or the three parts of a date. The value * is the first choice.
func typeInto(form *html.Node, values url.Values, name string, typed []string) error {
	day, notADay := time.Parse(time.DateOnly, typed[0])
	choices := dom.Choices(form, name)
	switch {
	case notADay == nil && values.Has(name+".d"):
		for part, layout := range dateParts {
			values.Set(name+part, day.Format(layout))
		}
	case choices != nil && typed[0] == "*":
		values.Set(name, choices[0])
	case choices != nil && typed[0] == "":
		values.Del(name)
	case slices.Contains(choices, typed[0]), values.Has(name) && choices == nil:
		values[name] = typed
	default:
		return fmt.Errorf("the form does not take %s=%s; it offers %q", name, typed[0], choices)
	}
	return nil
}
