package leaks_test

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"serasi/node/tests/nodetest/dom"
	"serasi/node/web"
)

// A proseCheck looks at every box for prose that a formSweep comes across. For signed-in staff, a box must keep a draft that
// comes back. A public or a partner's box must stand in a form that the script of the frame guards: it asks before the page
// is left. The browser test TestABoxKeepsADraftOrAsksAndCutsNothing shows that it does.
type proseCheck struct {
	tried        map[string]bool // by the page, the user, the form and the box
	kept, asking int
	faults       []string
}

// isSealedByThePhone reports whether a form is that for visits without a network. The node never gets it as a form.
func isSealedByThePhone(form *html.Node) bool {
	return dom.Attr(form.Parent, "data-seal") != ""
}

const proseMarker = "Tulisan yang belum disimpan"

// look checks the boxes of a page that by has got from link.
func (c *proseCheck) look(s *formSweep, by *account, link string, page *html.Node) {
	pageRoute, isPage := routeOf(s.gets, link)
	for _, box := range dom.Elements(page, "textarea", "input") {
		name, form := dom.Attr(box, "name"), dom.Ancestor(box, "form")
		if dom.HasAttr(box, "maxlength") {
			c.addFault(link, name, "cuts pasted text silently: use FieldProps.Max")
		}
		if box.Data != "textarea" {
			continue
		}
		if form == nil || dom.Attr(form, "method") != "post" || len(dom.Elements(page, "script")) == 0 {
			c.addFault(link, name, "neither keeps a draft nor asks: draw it in a ui.PostForm, on a page with the frame")
			continue
		}
		route, _ := routeOf(s.posts, resolve(link, dom.Attr(form, "action")))
		key := fmt.Sprint(pageRoute.Path, by.login, route.Path, numberedPart.ReplaceAllString("/"+name, ""))
		if c.tried[key] {
			continue
		}
		c.tried[key] = true
		isForStaff := !route.Open && !route.PublicPort && !isSealedByThePhone(form)
		switch hasDraft := dom.HasAttr(form, "data-draft"); {
		case !hasDraft && isForStaff:
			c.addFault(link, name, "keeps no draft for "+by.login)
		case !hasDraft:
			c.asking++
		case !isForStaff:
			c.addFault(link, name, "is public, and must keep no draft")
		case isPage && !dom.HasAttr(dom.Elements(page, "body")[0], "data-answer"):
			c.typeAndReturn(by, link, form, name)
		}
	}
}

// typeAndReturn saves a draft as the script does, opens the page again, and discards the draft.
func (c *proseCheck) typeAndReturn(by *account, link string, form *html.Node, name string) {
	fields := dom.Values(form)
	fields.Set(name, proseMarker)
	if saved := by.submit("/draf", fields); saved.status != http.StatusNoContent {
		c.addFault(link, name, fmt.Sprintf("promises a draft, which is refused to %s with %d", by.login, saved.status))
		return
	}
	if own := fields.Get(web.FieldDraftPage); own != "" { // each registration has an address of its own
		link = own
	}
	page, err := html.Parse(bytes.NewReader(by.get(link).body))
	if err != nil {
		by.t.Fatalf("%s: %v", link, err)
	}
	isBack := func(box *html.Node) bool {
		return dom.Attr(box, "name") == name && strings.Contains(dom.Text(box), proseMarker)
	}
	if !slices.ContainsFunc(dom.Elements(page, "textarea"), isBack) {
		c.addFault(link, name, "saves a draft that does not come back to "+by.login)
	}
	fields.Del(web.FieldNumber) // the story may still send a form of this page
	by.submit("/draf/buang", fields)
	c.kept++
}

func (c *proseCheck) addFault(link, name, what string) {
	fault := fmt.Sprintf("the box %q of %s %s", name, numberedPart.ReplaceAllString(link, "/{}"), what)
	if !slices.Contains(c.faults, fault) {
		c.faults = append(c.faults, fault)
	}
}

// noticesPlantedBoxes is the control: a check that never fails may not be looking.
func noticesPlantedBoxes(t *testing.T, s *formSweep) {
	for _, planted := range []string{
		`<textarea name="a"></textarea>`,
		`<form method="get"><textarea name="a"></textarea></form>`,
		`<form method="post" action="/kasus/baru"><input name="a" maxlength="9"></form>`,
		`<form method="post" action="/dampingan/1/kejadian"><textarea name="a"></textarea></form>`,
		`<form method="post" action="/loket"><textarea name="a"></textarea></form>`,
	} {
		page, err := html.Parse(strings.NewReader("<script></script>" + planted))
		if err != nil {
			t.Fatal(err)
		}
		check := proseCheck{tried: map[string]bool{}}
		if check.look(s, &account{t: t}, "/", page); len(check.faults) != 1 {
			t.Errorf("%s is not noticed", planted)
		}
	}
}
