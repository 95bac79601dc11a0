package healthcmd

import (
	"fmt"
	"strings"

	"serasi/cmd/serasi/internal/format"
	"serasi/cmd/serasi/internal/terminal"
	"serasi/node"
)

// readinessText is the readiness list: a line for each item, and for an open one who must do what.
func (a Commands) readinessText(items []node.ReadinessItem) string {
	states := map[node.ItemState]string{
		node.ItemOK:            a.T("beres", "ok"),
		node.ItemNotApplicable: a.T("tak perlu", "n/a"),
		node.ItemTodo:          a.T("belum", "to do"),
		node.ItemWaiting:       a.T("menunggu", "waiting"),
		node.ItemUnknown:       a.T("tak pasti", "unknown"),
	}
	assignees := map[string]string{
		"admin":       a.T("Admin IT", "IT admin"),
		"other-balai": a.T("Balai lain", "Another balai"),
		"staff":       a.T("Pegawai", "Staff"),
		"node":        a.T("Otomatis", "Automatic"),
	}
	var text strings.Builder
	detail := func(label, value string) {
		if value != "" {
			fmt.Fprintf(&text, "%12s%s: %s\n", "", label, format.Plain(value))
		}
	}
	for i, item := range items {
		colour := terminal.Amber
		if item.Holds() {
			colour = terminal.Green
		}
		state := a.Paint(colour, fmt.Sprintf("%-9s", states[item.State]))
		title := fmt.Sprintf("%s (%s)", item.Title, item.ID)
		if a.ForPeople() && item.Holds() { // the id is for looking an open item up
			title = item.Title
		}
		fmt.Fprintf(&text, "  %s %s\n", state, format.Plain(title+": "+item.Evidence))
		if !item.Since.IsZero() {
			detail(a.T("Sejak", "Since"), a.Time(item.Since))
		}
		if i+1 < len(items) && items[i+1].Step == item.Step {
			continue // a step that several items share is printed once, after the last
		}
		detail(assignees[string(item.Who)], item.Step)
		detail(a.T("Perintah", "Command"), item.Command)
		detail(a.T("Halaman", "Page"), item.Page)
	}
	return text.String()
}
