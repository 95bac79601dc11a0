package simyear

import (
	"bytes"
	"context"
	"encoding/csv"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

const bedsPerHouse, bedsPerRoom = 24, 4

// moveIn is the first day of a balai: houses, desks and partners, then the register of clients.
func (c *Clerk) moveIn(ctx context.Context, o *office) error {
	for _, ward := range slices.Sorted(maps.Keys(wardNames)) {
		if err := o.addHouses(ctx, ward); err != nil {
			return err
		}
	}
	if err := o.addDesks(ctx); err != nil {
		return err
	}
	if err := o.addPartners(ctx); err != nil {
		return err
	}
	listed := slices.DeleteFunc(slices.Clone(o.balai.Episodes), func(e *truth.Episode) bool { return e.Arrival != truth.InRegister })
	// The import fills each house in the order of the rows, and assignBeds in the order of admission.
	slices.SortStableFunc(listed, func(a, b *truth.Episode) int { return int(a.Admitted - b.Admitted) })
	register := o.register(listed, c.year.First)
	if o.balai.Careless {
		register = o.carelessRegister(listed, c.year)
	}
	var table bytes.Buffer
	if err := csv.NewWriter(&table).WriteAll(register); err != nil {
		return err
	}
	u, err := c.runImport(ctx, o.head(), table.Bytes())
	if err != nil {
		return fmt.Errorf("import the register: %w", err)
	}
	rows := client.All(func(cursor string) (client.Page[client.ImportRow], error) {
		return o.head().ListImportRows(ctx, u.ID, client.ListImportRowsQuery{Cursor: cursor, Limit: 100, Detail: "brief"})
	})
	for row, err := range rows {
		if err != nil {
			return err
		}
		if row.Aside != "" {
			continue
		}
		if row.Case == "" {
			return fmt.Errorf("line %d of the register was not imported: %s %v", row.Line, row.State, row.Faults)
		}
		c.files[listed[row.Line-2]].id = row.Case
	}
	return nil
}

// runImport accepts all that the import proposes.
func (c *Clerk) runImport(ctx context.Context, head *client.Client, table []byte) (client.Upload, error) {
	u, err := head.UploadTable(ctx, client.UploadTableInput{}, client.File{Name: "daftar-pm.csv", Content: bytes.NewReader(table)})
	if err != nil {
		return u, err
	}
	await := func(state string) error {
		return c.env.Wait(ctx, "the import to be "+state, func() (bool, error) {
			u, err = head.GetImport(ctx, u.ID)
			return u.State == state, err
		})
	}
	mapping := client.MapImportInput{Targets: u.Targets, Urgency: u.Defaults.Urgency, Basis: u.Defaults.Basis}
	if _, err := head.MapImport(ctx, u.ID, u.Version, mapping); err != nil {
		return u, err
	}
	if err := await("checked"); err != nil {
		return u, err
	}
	if _, err := head.RunImport(ctx, u.ID, u.Version, client.RunImportInput{Doubles: true}); err != nil {
		return u, err
	}
	err = await("done")
	return u, err
}

// register writes the table as a balai keeps it: with names for workers and regions, and without stages.
func (o *office) register(listed []*truth.Episode, today truth.Day) [][]string {
	rows := [][]string{{
		"Nama", "NIK", "L/P", "Tgl Lahir", "Desa", "Kabupaten", "Klaster", "Kategori PPKS", "Ragam disabilitas",
		"Cara masuk", "Tgl Masuk", "Pekerja sosial", "Wisma", "Tanggal keluar", "Alasan keluar",
	}}
	for _, e := range listed {
		var house, left, why string
		p := e.Person
		if e.Resident {
			house = houseName(e.Ward, e.Bed)
		}
		if e.Left < today {
			left, why = date(e.Left), string(e.Exit)
		}
		rows = append(rows, []string{
			p.Name, p.NIK, p.Sex, date(p.Born), p.Village, p.Regency.Name, p.Cluster, p.Category, strings.Join(p.Disabilities, ", "),
			e.Source, date(e.Admitted), o.Workers[e.Worker].Name, house, left, why,
		})
	}
	return rows
}

func date(d truth.Day) string { return d.At(0).Format("02-01-2006") }

var categoryNames = map[string]string{
	"02": "Anak Terlantar", "05": "Anak dengan Kedisabilitasan", "08": "Lansia Terlantar", "09": "Penyandang Disabilitas",
	"11": "Gelandangan", "21": "Korban Bencana Alam",
}

// carelessRegister has its own numbers and no clusters, and says in three ways that somebody is still here.
func (o *office) carelessRegister(listed []*truth.Episode, year *Year) [][]string {
	rows := [][]string{{
		"No Induk", "Nama", "L/P", "Tgl Lahir", "Kategori", "Ragam disabilitas", "Tgl Masuk", "Pekerja sosial", "Wisma",
		"Tanggal keluar", "Alasan keluar", "Risiko",
	}}
	for i, e := range listed {
		var house, why, risk string
		p, left := e.Person, []string{"", "masih", date(year.First + 200)}[i%3]
		if e.Resident {
			house = houseName(e.Ward, e.Bed)
		}
		if e.Left < year.First {
			left, why = date(e.Left), string(e.Exit)
		}
		if e == year.lifelong[o.balai] {
			risk = "pernah percobaan bunuh diri"
		}
		rows = append(rows, []string{
			fmt.Sprintf("%03d/PM", i+1), p.Name, p.Sex, date(p.Born), categoryNames[p.Category], strings.Join(p.Disabilities, ", "),
			date(e.Admitted), o.Workers[e.Worker].Name, house, left, why, risk,
		})
	}
	return rows
}

// wardNames has men, women, boys and girls, who each have dormitories of their own. A code begins with the sex.
var wardNames = map[string]string{"L": "Merapi", "P": "Kenanga", "LA": "Merbabu", "PA": "Mawar"}

func houseName(ward string, bed int) string {
	return fmt.Sprintf("Wisma %s %d", wardNames[ward], 1+bed/bedsPerHouse)
}

func (o *office) addHouses(ctx context.Context, ward string) error {
	for first := 0; first < o.balai.Beds[ward]; first += bedsPerHouse {
		plan := client.HousePlan{Name: houseName(ward, first), Sex: ward[:1]}
		for i := range min(bedsPerHouse, o.balai.Beds[ward]-first) {
			plan.Beds = append(plan.Beds, client.Bed{Room: strconv.Itoa(1 + i/bedsPerRoom), Name: fmt.Sprintf("%s%03d", ward, first+i+1)})
		}
		house, err := o.head().AddHouse(ctx, plan)
		if err != nil {
			return fmt.Errorf("add a house: %w", err)
		}
		for _, bed := range house.Beds {
			o.beds[ward] = append(o.beds[ward], bed.ID)
		}
	}
	return nil
}
