// Package web is the server of the HTML pages: sessions, routing, error pages and the page frame.
// Pages are rendered on the server and work without script. They know no store and no rule: a
// handler calls a use case, which decides and writes the audit line, and shows the answer.
//
// Each area's pages are a package below this one, with their handlers, templates and tests. Its
// function Pages takes a struct Deps with the services that it uses, and returns a [Section]. No area
// imports another one; what several show is under parts. To add a page, with package partnerui as the model:
//
//  1. Add its route to the area's [Router], with the REST calls that do the same and its right.
//     A form also says in waysback.txt how it is taken back.
//  2. Write the handler as a method of the area's type pageRequest, which embeds [PageRequest] and Deps. A returned
//     error becomes an error page. If the use case wants the password again, the server asks for
//     it and repeats the request.
//  3. Write the body in a templ file from the components of package ui. [PageRequest.Show] adds the
//     frame, the heading, the summary of faults and the flash message.
//  4. Put every text into i18n/catalogue, in both languages.
//  5. Run go generate ./node/web/... and commit what it writes.
//  6. Test it with package node/tests/webtest, and add a row to node/tests/browser/pages_test.go.
//
// A handler that stores a form looks like this:
//
//	f := v.DraftForm("mitra", "") // what was sent, else the draft
//	p, err := v.Partners.Add(v.Ctx, v.By, ui.Read[partner.Details](f))
//	return v.Finish(f, err, showForm, "/mitra/"+string(p.Code), v.T("partner.saved"))
//
// ui.Read and ui.Fill match form fields to JSON names, so a new text, day or check box of a
// partner needs only a line in partnerui/partners.templ. README.md lists the areas.
package web

//go:generate go tool templ generate
//go:generate go run ./gen
