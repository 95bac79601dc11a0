package main

import (
	"context"
	"fmt"
	"strings"

	"serasi/node"
	"serasi/node/client"
)

// readinessText is the readiness list: a line for each item, and for an open one who must do what.
func (a *app) readinessText(items []node.ReadinessItem) string {
	states := map[node.ItemState]string{
		node.ItemOK:            a.t("beres", "ok"),
		node.ItemNotApplicable: a.t("tak perlu", "n/a"),
		node.ItemTodo:          a.t("belum", "to do"),
		node.ItemWaiting:       a.t("menunggu", "waiting"),
		node.ItemUnknown:       a.t("tak pasti", "unknown"),
	}
	assignees := map[string]string{
		"admin":       a.t("Admin IT", "IT admin"),
		"other-balai": a.t("Balai lain", "Another balai"),
		"staff":       a.t("Pegawai", "Staff"),
		"node":        a.t("Otomatis", "Automatic"),
	}
	var text strings.Builder
	detail := func(label, value string) {
		if value != "" {
			fmt.Fprintf(&text, "%12s%s: %s\n", "", label, plainText(value))
		}
	}
	for i, item := range items {
		colour := amber
		if item.Holds() {
			colour = green
		}
		state := a.paint(colour, fmt.Sprintf("%-9s", states[item.State]))
		fmt.Fprintf(&text, "  %s %s\n", state, plainText(fmt.Sprintf("%s (%s): %s", item.Title, item.ID, item.Evidence)))
		if !item.Since.IsZero() {
			detail(a.t("Sejak", "Since"), when(item.Since))
		}
		if i+1 < len(items) && items[i+1].Step == item.Step {
			continue // a step that several items share is printed once, after the last
		}
		detail(assignees[string(item.Who)], item.Step)
		detail(a.t("Perintah", "Command"), item.Command)
		detail(a.t("Halaman", "Page"), item.Page)
	}
	return text.String()
}

// warnOfUnprovenAddress says so if an invitation holds an address that must be corrected. It is no refusal: balai that
// share a private network do reach each other.
func (a *app) warnOfUnprovenAddress(ctx context.Context, c *client.Client) {
	checkup, _ := c.Health(ctx) // the invitation is shown only once, so advice must not fail it
	for _, item := range checkup.Readiness {
		if node.ItemID(item.ID) != node.ItemAddress || !strings.HasPrefix(item.Command, "serasi address") {
			continue
		}
		a.tell("%s %s.", a.paint(amber, a.t("Perhatian:", "Warning:")), plainText(item.Evidence))
		a.tell("%s", plainText(item.Step))
		a.tell(a.t("Jalankan %s, lalu undang lagi.", "Run %s, then invite again."), a.command("address", "HOST:PORT"))
	}
}
