package tasktest_test

import (
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"
)

func elements(root *html.Node, tags ...string) (found []*html.Node) {
	if root == nil {
		return nil
	}
	for n := range root.Descendants() {
		if n.Type == html.ElementNode && (tags == nil || slices.Contains(tags, n.Data)) {
			found = append(found, n)
		}
	}
	return found
}

func ancestor(n *html.Node, tagOrClass string) *html.Node {
	for above := range n.Ancestors() {
		if above.Data == tagOrClass || hasClass(above, tagOrClass) {
			return above
		}
	}
	return nil
}

func withClass(root *html.Node, class string) *html.Node {
	for _, n := range elements(root) {
		if hasClass(n, class) {
			return n
		}
	}
	return nil
}

func attr(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}

func hasAttr(n *html.Node, key string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key })
}

func hasClass(n *html.Node, class string) bool {
	return slices.Contains(strings.Fields(attr(n, "class")), class)
}

func textOf(root *html.Node) string {
	if root == nil {
		return ""
	}
	var words []string
	for n := range root.Descendants() {
		if n.Type == html.TextNode {
			words = append(words, strings.Fields(n.Data)...)
		}
	}
	return strings.Join(words, " ")
}

// namesOf returns what a story may call a link or a button. Labels are not among them, because they get reworded.
func namesOf(n *html.Node) []string {
	form := ancestor(n, "form")
	if n.Data == "a" || form == nil {
		return []string{attr(n, "href")}
	}
	names := []string{attr(form, "action"), attr(n, "name") + "=" + attr(n, "value")}
	for _, input := range elements(form, "input") {
		if attr(input, "type") == "hidden" && !strings.HasPrefix(attr(input, "name"), "_") {
			names = append(names, attr(input, "name")+"="+attr(input, "value"))
		}
	}
	if controls := controlsOf(form); len(controls) > 0 {
		names = append(names, attr(controls[0], "name"))
	}
	if hasClass(n, "main") && !strings.HasPrefix(names[0], "/bahaya/") { // that one stands on every page of a case
		names = append(names, "main")
	}
	return names
}

// controlsOf returns the fields that a user can fill in.
func controlsOf(form *html.Node) []*html.Node {
	return slices.DeleteFunc(elements(form, "input", "textarea", "select"), func(n *html.Node) bool { return attr(n, "type") == "hidden" })
}

func isChoice(n *html.Node) bool { return attr(n, "type") == "radio" || attr(n, "type") == "checkbox" }

// valuesOf returns what a browser would send of an untouched form.
func valuesOf(form *html.Node) url.Values {
	values := url.Values{}
	for _, n := range elements(form, "input", "textarea", "select") {
		name, options := attr(n, "name"), elements(n, "option")
		switch {
		case n.Data == "textarea" && n.FirstChild != nil:
			values.Add(name, n.FirstChild.Data)
		case options != nil:
			chosen := slices.IndexFunc(options, func(o *html.Node) bool { return hasAttr(o, "selected") })
			values.Add(name, attr(options[max(chosen, 0)], "value"))
		case !isChoice(n) || hasAttr(n, "checked"):
			values.Add(name, attr(n, "value"))
		}
	}
	return values
}

// choicesOf returns the possible answers of a list or of a group of boxes.
func choicesOf(form *html.Node, name string) (choices []string) {
	for _, n := range controlsOf(form) {
		if attr(n, "name") != name {
			continue
		}
		for _, o := range append(elements(n, "option"), n) {
			if attr(o, "value") != "" && (o != n || isChoice(n)) {
				choices = append(choices, attr(o, "value"))
			}
		}
	}
	return choices
}

var dateParts = map[string]string{".d": "2", ".m": "1", ".y": "2006"}

// answerRequired fills in the empty fields of a button's form that are neither optional nor folded away.
func answerRequired(button *html.Node, values url.Values) {
	form := ancestor(button, "form")
	for _, n := range controlsOf(form) {
		name, question := attr(n, "name"), ancestor(n, "field")
		singleBox := isChoice(n) && ancestor(n, "choices") == nil
		if question == nil || singleBox || isFolded(n, button) || withClass(question, "optional") != nil || values.Get(name) != "" {
			continue
		}
		switch choices := choicesOf(form, name); {
		case slices.Contains(choices, "no"):
			values.Set(name, "no")
		case choices != nil:
			values.Set(name, choices[0])
		case dateParts[path.Ext(name)] != "":
			values.Set(name, time.Now().In(jakarta).Format(dateParts[path.Ext(name)]))
		case attr(n, "type") == "tel":
			values.Set(name, "0271000000")
		case attr(n, "inputmode") != "":
			values.Set(name, "1")
		default:
			values.Set(name, "sudah dibicarakan")
		}
	}
}

func isFolded(control, button *html.Node) bool {
	fold := ancestor(control, "details")
	return fold != nil && !hasAttr(fold, "open") && !slices.Contains(elements(fold, "button"), button)
}

// typeInto sets a field, or the three parts of a date. The value * is the first choice.
func typeInto(form *html.Node, values url.Values, name string, typed []string) error {
	day, notADay := time.Parse(time.DateOnly, typed[0])
	choices := choicesOf(form, name)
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
