package demo

import (
	"cmp"
	"encoding/json"
	"os"
	"path/filepath"
	"time"

	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

const pastDays = 31

// pastEvents are the invented health events of the last month. No fault touches today, which is left to the visitor.
// balai is an index into the demo's nodes.
var pastEvents = []struct {
	balai               int
	hoursAgo, minutes   int
	kind, cause, detail string
}{
	{2, 35, 95, "outage", "power", ""},
	{0, 35, 0, "leader", "election", ""},
	{1, 19, 180, "planned", "maintenance", ""},
	{4, 31, 60, "backup-failed", "backup.failed", "The last backup failed"},
	{3, 70, 240, "fault", "disk.full", "The disk is full: nothing is written"},
	{3, 142, 72 * 60, "warning", "disk.low", "The disk is getting full"},
	{2, 290, 310, "partition", "network", ""},
	{2, 315, 45, "partition", "network", ""},
	{1, 500, 30 * 60, "warning", "clock.off", "The clock of this machine is wrong"},
	{2, 650, 25, "outage", "power", ""},
}

// giveAPast leaves a node the health history, and the daily bars of its own balai, as it would have noted them.
func (d *Cluster) giveAPast(n *Node) error {
	now := cmp.Or(d.day, time.Now()).UTC().Truncate(time.Minute)
	dayOf := func(t time.Time) string { return t.In(format.WIB).Format(time.DateOnly) }
	days := map[string]string{}
	for i := range pastDays {
		days[dayOf(now.AddDate(0, 0, -1-i))] = "."
	}
	months := map[string][]client.HealthEvent{}
	for _, past := range pastEvents {
		if past.balai >= len(d.State.Nodes) {
			continue
		}
		e := client.HealthEvent{Balai: d.State.Nodes[past.balai].Code, Kind: past.kind, Cause: past.cause, Detail: past.detail}
		e.Start = now.Add(-time.Duration(past.hoursAgo) * time.Hour)
		e.End = e.Start.Add(time.Duration(past.minutes) * time.Minute)
		month := e.Start.Format("2006-01")
		months[month] = append(months[month], e)
		letter := map[string]string{"outage": "G", "partition": "G", "fault": "G", "warning": "m", "backup-failed": "m"}[e.Kind]
		for t := e.Start; e.Balai == n.Code && letter != "" && t.Before(e.End); t = t.Add(time.Hour) {
			if days[dayOf(t)] != "G" {
				days[dayOf(t)] = letter
			}
		}
	}
	begun, members := now.AddDate(0, 0, -pastDays), map[string]any{}
	for _, member := range d.State.Nodes {
		members[member.Code] = map[string]any{"since": begun}
	}
	all := map[string]map[string]any{
		"days.json":                {"balai": map[string]any{n.Code: days}},
		"health-events/state.json": {"state": map[string]any{"begun": begun, "members": members}},
	}
	for month, events := range months {
		all["health-events/"+month+".json"] = map[string]any{"events": events}
	}
	return writePast(d.Folder(n.Code), all)
}

func writePast(dir string, all map[string]map[string]any) error {
	if err := os.MkdirAll(filepath.Join(dir, "health-events"), 0o700); err != nil {
		return err
	}
	for name, content := range all {
		content["v"] = 1
		body, err := json.Marshal(content)
		if err != nil {
			return err
		}
		if err := files.Write(filepath.Join(dir, name), body, 0o600); err != nil {
			return err
		}
	}
	return nil
}
