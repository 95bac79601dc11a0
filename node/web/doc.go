// Package web serves the pages. The server renders them, and they work without
// script. The package knows no store and no rule: a page calls a use case, which
// decides and writes the audit line, and shows the answer.
//
// The pages of a new room get a package of their own: see Section. To add a page
// to this one, with partners.go as the model:
//
//  1. Add its routes to the routes function of its file; routes.go calls these. Each
//     names the REST calls that do the same, and its right: see Route.
//  2. Write the handlers as methods of visit. A returned error becomes an error
//     page. A step-up needs no code: the site asks for the password and repeats
//     the request.
//  3. Write the body in a templ file from the components of package ui.
//     visit.show adds the frame, the h1, the summary of faults and the flash.
//  4. Put every text into words/catalogue, in both languages; a test checks this.
//  5. Run go generate ./node/web/... and commit what it writes. Add a row to
//     node/e2e/pages_test.go.
//
// A handler that stores a form looks like this:
//
//	f := v.form("mitra", "") // what was sent, else the draft
//	p, err := v.cfg.Partners.Add(v.ctx, v.by, ui.Read[partner.Details](f))
//	return v.finish(f, err, showForm, "/mitra/"+string(p.Code), v.t("partner.saved"))
//
// ui.Read and ui.Fill match form fields to JSON names, so a new text, day or check
// box of a partner needs no Go code here, only a line in partners.templ.
package web

//go:generate go tool templ generate
//go:generate go run ./gen
