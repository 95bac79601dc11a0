// Package dom reads parsed pages and their forms, for tests that need no browser.
package dom

import (
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// Elements returns the elements below root that have one of the tags, or all of them.
func Elements(root *html.Node, tags ...string) (found []*html.Node) {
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

// Ancestor returns the nearest element above n with this tag or class, or nil.
func Ancestor(n *html.Node, tagOrClass string) *html.Node {
	for above := range n.Ancestors() {
		if above.Data == tagOrClass || HasClass(above, tagOrClass) {
			return above
		}
	}
	return nil
}

// WithClass returns the first element below root that has the class, or nil.
func WithClass(root *html.Node, class string) *html.Node {
	for _, n := range Elements(root) {
		if HasClass(n, class) {
			return n
		}
	}
	return nil
}

// Attr returns the value of an attribute, or "".
func Attr(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}

// HasAttr reports whether n has an attribute, even an empty one.
func HasAttr(n *html.Node, key string) bool {
	return slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key })
}

// HasClass reports whether n has a class.
func HasClass(n *html.Node, class string) bool {
	return slices.Contains(strings.Fields(Attr(n, "class")), class)
}

// Text returns the words below root, separated by single spaces.
func Text(root *html.Node) string {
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

// Controls returns the fields that a user can fill in.
func Controls(form *html.Node) []*html.Node {
	return slices.DeleteFunc(Elements(form, "input", "textarea", "select"), func(n *html.Node) bool { return Attr(n, "type") == "hidden" })
}

// IsChoice reports whether n is a radio button or a check box.
func IsChoice(n *html.Node) bool { return Attr(n, "type") == "radio" || Attr(n, "type") == "checkbox" }

// Values returns what a browser would send of an untouched form.
func Values(form *html.Node) url.Values {
	values := url.Values{}
	for _, n := range Elements(form, "input", "textarea", "select") {
		name, options := Attr(n, "name"), Elements(n, "option")
		switch {
		case n.Data == "textarea" && n.FirstChild != nil:
			values.Add(name, n.FirstChild.Data)
		case options != nil:
			chosen := slices.IndexFunc(options, func(o *html.Node) bool { return HasAttr(o, "selected") })
			values.Add(name, Attr(options[max(chosen, 0)], "value"))
		case !IsChoice(n) || HasAttr(n, "checked"):
			values.Add(name, Attr(n, "value"))
		}
	}
	return values
}

// Choices returns the possible answers of a list or of a group of boxes.
func Choices(form *html.Node, name string) (choices []string) {
	for _, n := range Controls(form) {
		if Attr(n, "name") != name {
			continue
		}
		for _, o := range append(Elements(n, "option"), n) {
			if Attr(o, "value") != "" && (o != n || IsChoice(n)) {
				choices = append(choices, Attr(o, "value"))
			}
		}
	}
	return choices
}
