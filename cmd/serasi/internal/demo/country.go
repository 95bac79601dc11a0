package demo

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// MinistryLogin is the role, and the login at the first balai.
const MinistryLogin = "kementerian"

// An InventedBalai makes the tables of one balai, month after month.
type InventedBalai struct {
	name, Region string
	to           string // where most of its people move
	people       int
	dice         *rand.Rand
}

func InventBalai(names []string) (all []*InventedBalai) {
	for i, name := range names {
		dice := rand.New(rand.NewPCG(31, uint64(i)))
		all = append(all, &InventedBalai{name: name, to: names[(i+1)%len(names)], people: 70 + dice.IntN(110), dice: dice})
	}
	return all
}

func (b *InventedBalai) NextMonth() client.BalaiTable {
	in, out := 12+b.dice.IntN(19), 10+b.dice.IntN(13)
	f := map[string]int{"open": b.people, "in": in, "out": out, "close": b.people + in - out}
	b.people = f["close"]
	about := func(percent int) int { return b.people * percent * (60 + b.dice.IntN(80)) / 10_000 }
	f["cluster.disabilitas"] = b.people
	for _, share := range []struct {
		code    string
		percent int
	}{
		{"cluster.anak", 22}, {"cluster.lansia", 18}, {"cluster.rentan", 12}, {"cluster.kbk", 6}, {"cluster.rahasia", 9},
		{"k1", 70}, {"k2", 45}, {"k3", 30}, {"k4", 58}, {"k5", 14}, {"k6", 24}, {"k7", 12}, {"free", 10}, {"got.waiting", 6}, {"devices.queued", 9},
	} {
		if f[share.code] = about(share.percent); strings.HasPrefix(share.code, "cluster.") {
			f["cluster.disabilitas"] -= f[share.code]
		}
	}
	f["beds"], f["to."+b.to] = f["free"]+about(55), b.dice.IntN(out)*b.dice.IntN(3)/2
	return client.BalaiTable{Balai: b.name, Region: b.Region, Figures: f}
}

func MonthBefore(now time.Time, back int) string {
	return time.Date(now.Year(), now.Month()-time.Month(back), 1, 0, 0, 0, 0, format.WIB).Format("2006-01")
}

// reportTheCountry enters three months of all other balai, none of which had a node then. In the last, two
// have not reported, one does not add up, and one sends a correction.
func (d *Cluster) reportTheCountry(ctx context.Context) error {
	code, now := d.State.Nodes[0].Code, d.now().In(format.WIB)
	c := d.As(code, Head)
	country, err := c.GetLatestCountry(ctx)
	if err != nil {
		return err
	}
	var names []string
	for _, b := range country.Balai {
		if b.ID != code {
			names = append(names, b.ID)
		}
	}
	balai := InventBalai(names)
	var tables []client.BalaiTable
	for back := 3; back > 0 && err == nil; back-- {
		tables = nil
		for _, b := range balai {
			if t := b.NextMonth(); back > 1 || b.name != "efata" && b.name != "alyatama" {
				if back == 1 && b.name == "meohai" {
					t.Figures["close"] += 90
				}
				tables = append(tables, t)
			}
		}
		_, err = c.EnterBalaiTables(ctx, MonthBefore(now, back), client.EnterBalaiTablesInput{Tables: tables})
	}
	if err != nil {
		return err
	}
	tables = slices.DeleteFunc(tables, func(t client.BalaiTable) bool { return t.Balai != "kartini" })
	for _, code := range []string{"in", "close", "cluster.anak"} {
		tables[0].Figures[code] += 2
	}
	if _, err := c.EnterBalaiTables(ctx, MonthBefore(now, 1), client.EnterBalaiTablesInput{Tables: tables}); err != nil {
		return err
	}
	_, err = d.As(code, Admin).CreateUser(ctx, client.NewUser{Login: MinistryLogin, Name: "Wulan Contoh", Roles: []string{MinistryLogin}, Password: d.State.Password})
	return err
}

// showTheCountry ends the stories. A folder of an earlier release has nothing to show.
func (d *Cluster) showTheCountry(ctx context.Context) {
	first := d.State.Nodes[0]
	c, err := d.As(first.Code, Head).GetLatestCountry(ctx)
	if err != nil || c.Total.Counted < 2 {
		return
	}
	d.narrate("")
	d.scene(first.Code, MinistryLogin, d.T("melihat seluruh Indonesia, %s: paling sedikit %d orang di %d dari %d balai: %s",
		"sees the whole country, %s: at least %d people in %d of %d balai: %s"),
		c.Month, c.Total.Figures["close"].N, c.Total.Counted, c.Total.Expected, "http://"+first.People+"/nasional")
}
