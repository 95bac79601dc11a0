package ui

import "github.com/a-h/templ"

// An Act is something to press. GoTo, PostTo and Press make one, so it always has a
// label. The zero Act is not drawn.
type Act struct {
	label       string
	href        string
	action      string
	fields      []string // names and values, by turns
	name, value string
	about       string
	filled      bool
	danger      bool
	quiet       bool // a plain link
}

// GoTo leads to a page. It is not drawn for a reader who may not open that page.
func GoTo(href, label string) Act { return Act{href: href, label: label} }

// Leave is the way out beside the buttons of a form: a plain link.
func Leave(href, label string) Act { return Act{href: href, label: label, quiet: true} }

// PostTo is a form of one button, so it cannot stand inside another form.
// Pairs are the names and values of its hidden fields.
func PostTo(action, label string, pairs ...string) Act {
	return Act{action: action, label: label, fields: pairs}
}

// Press sends the form that it stands in, with name=value unless name is empty.
func Press(name, value, label string) Act { return Act{name: name, value: value, label: label} }

// Buttons holds the ways on from a page, the main one first: acts, then children. It is absent without any.
func Buttons(acts ...Act) templ.Component {
	if len(acts) == 0 {
		return orElse(templ.NopComponent, buttons(nil))
	}
	return buttons(acts)
}

// IsZero reports whether a is no act, and so draws no button.
func (a Act) IsZero() bool { return a.label == "" }

// Filled marks the one act of a form or panel that most people want.
func (a Act) Filled() Act {
	a.filled = true
	return a
}

// Unfilled takes that mark away, for a panel in which another act comes first.
func (a Act) Unfilled() Act {
	a.filled = false
	return a
}

// Dangerous marks an act that cannot be taken back.
func (a Act) Dangerous() Act {
	a.danger = true
	return a
}

// About tells a screen reader which of several acts with the same label this is.
func (a Act) About(subject string) Act {
	a.about = subject
	return a
}

// LeadsTo reports whether a is a link to the page at path.
func (a Act) LeadsTo(path string) bool { return a.href == path }
