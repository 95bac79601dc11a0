package report

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/refdata"
)

// Formats a report is downloaded in.
var formats = map[string]string{
	"csv": "text/csv; charset=utf-8", "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}

// Download returns the report of a month as a file, in the words of l. It says
// nothing of any person; to read it is enough to read the report, and the trail
// says that it was taken out.
func (svc *Service) Download(ctx context.Context, by domain.Actor, month Month, format string, outside bool,
	l domain.Language) (paging.File, error) {
	media, ok := formats[format]
	if !ok {
		return paging.File{}, domain.JoinFieldErrors(domain.FieldError{Field: "format", Words: "must be csv or xlsx"})
	}
	r, err := svc.get(ctx, by, month, outside, "export "+string(month)+" "+format)
	if err != nil {
		return paging.File{}, err
	}
	all, caption := append(sheets(r, l), svc.aboutSheet(r, l)), captionOf(r, svc.cfg, l)
	for i := range all {
		all[i].Header = caption
	}
	all[0].Beside = caption
	return svc.file(fmt.Sprintf("laporan-%s-%s.%s", svc.cfg.Balai, month, format), media, format, all)
}

func (svc *Service) file(name, media, format string, sheets []Worksheet) (paging.File, error) {
	var b bytes.Buffer
	if err := svc.cfg.Spread(&b, format, sheets); err != nil {
		return paging.File{}, fmt.Errorf("write a worksheet: %w", err)
	}
	return paging.File{Name: name, Media: media, Content: b.Bytes()}, nil
}

var headings = map[domain.Language]map[string][]string{
	domain.Indonesian: {
		"figures": {"No", "Kode", "Indikator", "Nilai", "Satuan", "Keterangan"},
		"flows":   {"Rincian", "Kelompok", "Awal", "Masuk", "Keluar", "Akhir", "Pindah masuk", "Pindah keluar"},
		"changes": {"Ralat", "Tertulis", "Sekarang", "Bertambah", "Berkurang"},
		"people":  {"Nomor kasus", "Nama", "NIK", "Jenis kelamin", "Lahir", "Klaster", "PPKS", "Tahap", "Dibuka"},
		"things":  {"Kode", "Nama", "Tanggal", "Nilai"},
		"words":   {"Indikator", "Rincian", "Ralat", "diisi tangan", "belum diisi", "disembunyikan (<5)", "belum diketahui", "Daftar"},
	},
	domain.English: {
		"figures": {"No", "Code", "Indicator", "Value", "Unit", "Remark"},
		"flows":   {"Breakdown", "Group", "Opening", "In", "Out", "Closing", "Moved in", "Moved out"},
		"changes": {"Correction", "Signed", "Now", "Added", "Gone"},
		"people":  {"Case number", "Name", "NIK", "Sex", "Born", "Cluster", "PPKS", "Stage", "Opened"},
		"things":  {"Code", "Name", "Date", "Value"},
		"words":   {"Indicators", "Breakdowns", "Corrections", "entered by hand", "not entered yet", "hidden (<5)", "not known", "List"},
	},
}

func sheets(r Report, l domain.Language) []Worksheet {
	h := headings[l.Base()]
	if h == nil {
		l, h = domain.Indonesian, headings[domain.Indonesian]
	}
	w := h["words"]
	const codeColumn = 1
	figures := Worksheet{Title: w[0], Columns: h["figures"], Hidden: []int{codeColumn}}
	for _, f := range r.Figures {
		i, _ := IndicatorOf(f.Code)
		value, remark := NumberCell(f.Value), ""
		switch {
		case !f.Known && r.Outside:
			value, remark = TextCell(""), w[5]
		case !f.Known && !f.ByHand: // a median or a rate of nothing
			value, remark = TextCell(""), remarkNone.In(l)
		case !f.Known:
			value, remark = TextCell(""), w[4]
		case f.Text != "":
			value, remark = TextCell(f.Text), w[3]
		case f.ByHand:
			remark = w[3]
		}
		remark = cmp.Or(r.remarkOn(f, l), remark)
		figures.Rows = append(figures.Rows, []Cell{
			NumberCell(float64(i.No)), TextCell(f.Code), TextCell(i.NameIn(r.Month, l)), value, TextCell(i.UnitName(l)), TextCell(remark),
		})
	}
	out := []Worksheet{figures, flowSheet(r, l, w, h["flows"])}
	if len(r.Corrections) > 0 {
		changes := Worksheet{Title: w[2], Columns: h["changes"]}
		for _, c := range r.Corrections {
			name := c.Code
			if i, ok := IndicatorOf(c.Code); ok {
				name = i.NameIn(r.Month, l)
			}
			changes.Rows = append(changes.Rows, []Cell{
				TextCell(name), TextCell(c.Was), TextCell(c.Now), NumberCell(float64(c.Added)), NumberCell(float64(c.Gone)),
			})
		}
		out = append(out, changes)
	}
	return out
}

var breakdownNames = map[string]domain.Label{
	BySex:     {ID: "Jenis kelamin", EN: "Sex"},
	ByAge:     {ID: "Umur", EN: "Age"},
	ByCluster: {ID: "Klaster", EN: "Cluster"},
	ByPPKS:    {ID: "Kategori PPKS", EN: "PPKS category"},
	ByRagam:   {ID: "Ragam disabilitas", EN: "Kind of disability"},
	ByRegion:  {ID: "Kab/kota asal", EN: "District of origin"},
	BySource:  {ID: "Cara masuk", EN: "How people came"},
}

// englishGroups translates the groups whose codes are Indonesian words or letters.
var englishGroups = map[string]map[string]string{
	BySex:   {"L": "male", "P": "female"},
	ByAge:   {AgeChild: "children", AgeAdult: "adults", AgeOld: "older people"},
	ByRagam: {"fisik": "physical", "intelektual": "intellectual", "sensorik": "sensory", "ganda": "multiple"},
}

func sheetGroupName(l domain.Language, by, group string) string {
	if name := englishGroups[by][group]; name != "" && l.Base() == domain.English {
		return name
	}
	return GroupName(l, by, group)
}

func flowSheet(r Report, l domain.Language, w, columns []string) Worksheet {
	flows := Worksheet{Title: w[1], Columns: columns}
	for _, b := range r.Breakdowns {
		for _, f := range b.Rows {
			group := cmp.Or(sheetGroupName(l, b.By, f.Group), w[6])
			row := []Cell{TextCell(cmp.Or(breakdownNames[b.By].In(l), b.By)), TextCell(group)}
			for _, n := range []int{f.Opening, f.In, f.Out, f.Closing, f.MovedIn, f.MovedOut} {
				cell := NumberCell(float64(n))
				if f.Hidden {
					cell = TextCell("<5")
				}
				row = append(row, cell)
			}
			flows.Rows = append(flows.Rows, row)
		}
	}
	return flows
}

var errNoneToExport = domain.Forbidden.Because("there is no such case, or it needs a grant that you do not have")

// People returns the list behind a figure as a file with names and NIK, the NIK
// as text. It is an export of every case in it: each asks the authorizer for it and
// has its line in the trail. Cases that by may not export are left out.
//
// The error is that of Behind; Forbidden if by may export none of them.
func (svc *Service) People(ctx context.Context, by domain.Actor, month Month, code, format string, l domain.Language) (paging.File, error) {
	media, ok := formats[format]
	faults := month.CheckPeriod()
	if !ok {
		faults = append(faults, domain.FieldError{Field: "format", Words: "must be csv or xlsx"})
	}
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return paging.File{}, err
	}
	h := headings[l.Base()]
	if h == nil {
		h = headings[domain.Indonesian]
	}
	sheet := Worksheet{Title: h["words"][7], Columns: h["people"]}
	what := "export list " + string(month) + " " + code
	var lines []domain.AuditEntry
	err := svc.cfg.Read(ctx, by, domain.ReadReport, what, func(tx *domain.GuardedTx) error {
		behind, err := svc.listed(ctx, tx, by, month, code)
		if err != nil {
			return err
		}
		if len(behind.cases) == 0 && len(behind.things) > 0 {
			sheet.Columns = h["things"]
			sheet.Rows, err = thingRows(tx, behind.things)
			return err
		}
		var refused error
		for _, id := range behind.cases {
			row, err := svc.exported(tx, by, id, l, &lines)
			switch {
			case errors.Is(err, domain.Forbidden):
				refused = err
			case errors.Is(err, domain.NotFound): // secret or erased; an empty file would pass for an empty list
				refused = cmp.Or(refused, errNoneToExport)
			case err != nil:
				return err
			default:
				sheet.Rows = append(sheet.Rows, row)
			}
		}
		if len(sheet.Rows) == 0 && refused != nil {
			return refused
		}
		return nil
	})
	if err == nil {
		err = svc.cfg.RecordApart(ctx, lines...)
	}
	if err != nil {
		return paging.File{}, err
	}
	return svc.file(fmt.Sprintf("daftar-%s-%s.%s", svc.cfg.Balai, month, format), media, format, []Worksheet{sheet})
}

func thingRows(tx domain.Tx, things []Thing) (rows [][]Cell, err error) {
	things, err = withNames(tx, things)
	for _, one := range things {
		value := TextCell("")
		if one.Value != nil {
			value = NumberCell(*one.Value)
		}
		rows = append(rows, []Cell{TextCell(one.ID), TextCell(one.Name), TextCell(string(one.Day)), value})
	}
	return rows, err
}

// exported reads one row of People and adds its audit line to lines.
func (svc *Service) exported(
	r *domain.GuardedTx, by domain.Actor, id domain.CaseID, l domain.Language, lines *[]domain.AuditEntry,
) ([]Cell, error) {
	_, listed, err := r.Listed(domain.Export, id)
	if err == nil && !listed { // only the reason is wanted: the line of the list names no case
		probe := *r
		_, err = probe.Case(domain.Export, id)
	}
	if err != nil {
		return nil, err
	}
	permit, err := disclosure.AuthorizeDisclosure(r, id, disclosure.CarriedOut(), svc.now())
	if err != nil {
		return nil, err
	}
	line := by.Did(domain.Export, "list of a report")
	line.Case, line.Person = id, permit.Case().Person
	*lines = append(*lines, line)
	return svc.personRow(r, permit, l)
}

// stageNames are those by which an import knows the stages, so that the list comes back whole.
var stageNames = sync.OnceValue(func() map[domain.Stage]domain.Label {
	names := map[domain.Stage]domain.Label{}
	for _, r := range refdata.Of("import_words", func(r refdata.Row) refdata.Row { return r })() {
		if n, err := strconv.Atoi(r["code"]); err == nil && r["list"] == "stage" {
			names[domain.Stage(n)] = domain.Label{ID: r["id"], EN: r["en"]}
		}
	}
	return names
})

func (svc *Service) personRow(tx domain.Tx, permit disclosure.DisclosurePermit, l domain.Language) ([]Cell, error) {
	c := permit.Case()
	p, err := domain.PersonOf(tx, c)
	var categories []string
	for _, code := range c.PPKS {
		categories = append(categories, GroupName(l, ByPPKS, code))
	}
	text := TextCell
	return []Cell{
		text(c.Number), text(p.Name()), text(p.Value(domain.DetailNIK)), text(p.Value(domain.DetailSex)), text(p.Value(domain.DetailBorn)),
		text(GroupName(l, ByCluster, c.EffectiveCluster())), text(strings.Join(categories, "; ")), text(stageNames()[c.Stage].In(l)),
		text(c.Opened.In(svc.cfg.Zone).Format(time.DateOnly)),
	}, err
}
