// Package carepages reads what the Indonesian pages of daily care say of a resident.
package carepages

import (
	"slices"
	"strings"

	"golang.org/x/net/html"

	"serasi/node/care/shift"
	"serasi/node/domain"
	"serasi/node/domain/care/medchart"
	"serasi/node/tests/nodetest/dom"
)

// Rows returns the rows of a round or a roll call.
func Rows(page *html.Node) map[domain.CaseID]*html.Node {
	rows := map[domain.CaseID]*html.Node{}
	for n := range page.Descendants() {
		if id, isRow := strings.CutPrefix(dom.Attr(n, "id"), "pm-"); isRow {
			rows[domain.CaseID(id)] = n
		}
	}
	return rows
}

// SaysPresent reports whether "present" is chosen in a row of a roll call, which may be nil.
func SaysPresent(row *html.Node) bool {
	isChosen := func(n *html.Node) bool { return dom.Attr(n, "value") == shift.Present && dom.HasAttr(n, "selected") }
	return row != nil && slices.ContainsFunc(dom.Elements(row, "option"), isChosen)
}

// NamesNextDose reports whether a page or a row, which may be nil, says when a medicine is due next.
func NamesNextDose(n *html.Node) bool {
	return n != nil && strings.Contains(dom.Text(n), "· berikutnya ")
}

// HasNextDose is NamesNextDose for the data of a row.
func HasNextDose(row shift.Resident) bool {
	m := row.Medicines
	return m != nil && (m.Next != "" || slices.ContainsFunc(m.Status.Lines, func(l medchart.LineStatus) bool { return l.Next != nil }))
}
