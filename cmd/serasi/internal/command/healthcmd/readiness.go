package healthcmd

import (
	"fmt"
	"strings"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/cluster/health"
)

// readinessText is the readiness list: a line for each item, and for an open one who must do what.
func (a Commands) readinessText(items []health.ReadinessItem) string {
	states := map[health.ItemState]string{
		health.ItemOK:            a.T("beres", "ok"),
		health.ItemNotApplicable: a.T("tak perlu", "n/a"),
		health.ItemTodo:          a.T("belum", "to do"),
		health.ItemWaiting:       a.T("menunggu", "waiting"),
		health.ItemUnknown:       a.T("tak pasti", "unknown"),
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
