package caselist

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/forms"
	"serasi/node/office/report"
	"serasi/node/office/report/xlsx"
)

// An exportedCase is what the index knows of a case for the workbook.
type exportedCase struct {
	id    domain.CaseID
	cells []CaseListCell
}

// A workbook is an export in the making.
type workbook struct {
	*Service
	by      domain.Actor
	lang    domain.Language
	matches selection // only its conditions may be used, because the index is no longer locked
	columns []*attribute
	lines   []domain.AuditEntry

	contents                         Contents
	book                             xlsx.Book
	people, services, answers, notes *xlsx.Table
}

// Contents says how much of each case an export has.
type Contents int

// The contents of an export.
const (
	WithServicesAndAnswers Contents = iota
	PeopleOnly
)

// Export returns a workbook of the matches. If only names cases, the other matches are left out.
// Each case needs the permission to export and gets its line in the audit trail. The last sheet lists the refused.
func (s *Service) Export(
	ctx context.Context, by domain.Actor, q Query, only []domain.CaseID, contents Contents, lang domain.Language,
) (paging.File, error) {
	w := &workbook{Service: s, by: by, lang: lang, contents: contents}
	var cases []exportedCase
	err := s.ask(ctx, by, q, lang, "list", func(matches selection) (err error) {
		if len(only) > 0 {
			matches.cases = roaring.And(matches.cases, matches.bitmapOf(only))
		}
		cases, err = w.begin(matches, q)
		return err
	})
	if err != nil {
		return paging.File{}, err
	}
	err = s.cfg.Read(ctx, by, domain.ReadReport, "export list", func(r *domain.GuardedTx) error {
		if err := r.May(domain.Export, &domain.Case{State: domain.Open}); err != nil {
			return err
		}
		for _, c := range cases {
			if err := ctx.Err(); err != nil {
				return err
			}
			if err := w.addCase(r, c); err != nil {
				return err
			}
		}
		return nil
	})
	if err == nil {
		err = s.cfg.RecordApart(ctx, w.lines...)
	}
	if err != nil {
		return paging.File{}, err
	}
	var content bytes.Buffer
	if err := w.book.Write(&content); err != nil {
		return paging.File{}, fmt.Errorf("write the workbook: %w", err)
	}
	return paging.File{
		Name:    fmt.Sprintf("kasus-%s-%s.xlsx", s.cfg.Balai, w.matches.today),
		Media:   xlsx.Media,
		Content: content.Bytes(),
	}, nil
}

// sheet takes a title and the headings, separated by "|", and further headings.
func (w *workbook) sheet(indonesian, english string, further ...string) *xlsx.Table {
	words := strings.Split(label(indonesian, english).In(w.lang), "|")
	sheet := report.Worksheet{
		Title: words[0], Columns: append(words[1:], further...), Header: fmt.Sprintf("%s · %s", w.cfg.Balai, w.matches.today),
	}
	if w.cfg.Invented {
		sheet.Footer = report.InventedFooter
	}
	return w.book.Table(sheet)
}

func (w *workbook) addSheets() {
	var headings []string
	for _, a := range w.columns {
		headings = append(headings, a.label.In(w.lang))
	}
	w.people = w.sheet("Orang|Nomor kasus|Nama|NIK|Lahir", "People|Case number|Name|NIK|Born", headings...)
	if w.contents == WithServicesAndAnswers {
		w.services = w.sheet(
			"Layanan|Nomor kasus|Nama|Tanggal|Layanan|Kegiatan|Barang|Jumlah|Satuan|Nilai (Rp)",
			"Services|Case number|Name|Date|Service|Activity|Item|Quantity|Unit|Value (Rp)")
		w.answers = w.sheet(
			"Jawaban|Nomor kasus|Nama|Tanggal|Formulir|Bagian|Pertanyaan|Jawaban",
			"Answers|Case number|Name|Date|Form|Section|Question|Answer")
	}
	w.notes = w.sheet("Keterangan|Nomor kasus|Keterangan", "Notes|Case number|Note")
}

func (w *workbook) begin(matches selection, q Query) (cases []exportedCase, err error) {
	w.matches = matches
	var names []string
	for _, a := range attributes {
		if a.isExported() {
			names = append(names, a.name)
		}
	}
	if w.columns, err = matches.attributes(append(names, q.Columns...)); err != nil {
		return nil, err
	}
	if w.contents == PeopleOnly { // a list may show an answer as a column
		w.columns = slices.DeleteFunc(w.columns, func(a *attribute) bool { return a.form != domain.Label{} })
	}
	w.addSheets()
	for _, filter := range matches.scope().Filters {
		w.note("", filter.Label)
	}
	if q.LeavesOutAid() && w.contents == WithServicesAndAnswers {
		w.note("", noteOnlyBeneficiaries.In(w.lang))
	}
	order, err := matches.sorted(q.Sort)
	cells := matches.cells(w.columns)
	for _, id := range matches.idsOf(order) {
		cases = append(cases, exportedCase{id, cells[id]})
	}
	return cases, err
}

func (w *workbook) note(number, text string) {
	w.notes.Add(report.TextCells(number, text))
}

var (
	noteRefused = label("Tidak disertakan: datanya tidak boleh dibawa keluar.", "Left out: its data may not be taken out.")
	noteClosed  = label("Tanpa layanan dan jawaban: berkasnya sudah diserahkan.", "Without services and answers: the file was handed over.")
)

func (w *workbook) addCase(r *domain.GuardedTx, exported exportedCase) error {
	c, allowed, err := r.Listed(domain.Export, exported.id)
	if err != nil || !allowed { // erased or made confidential a moment ago
		return err
	}
	permit, err := disclosure.AuthorizeDisclosure(r, c.ID, disclosure.CarriedOut(), w.cfg.Now())
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.Conflict) {
		w.note(c.Number, noteRefused.In(w.lang))
		return nil
	}
	if err != nil {
		return err
	}
	person, err := domain.PersonOf(r, permit.Case())
	if err != nil {
		return err
	}
	line := w.by.Did(domain.Export, "case list")
	line.Case, line.Person = c.ID, c.Person
	w.lines = append(w.lines, line)
	w.addPerson(c, person, exported.cells)
	if w.contents == PeopleOnly {
		return nil
	}
	levels := w.levelsIn(r, w.by, c, false)
	if !slices.Contains(levels, inFile) {
		w.note(c.Number, noteClosed.In(w.lang))
		return nil
	}
	given, err := report.OwnServices(r, c, w.cfg.Balai)
	if err != nil {
		return err
	}
	w.addServices(c, person, given)
	sections, err := readAnswers(r, c.ID)
	for _, section := range sections {
		w.addAnswers(c, person, section, sightOf(levels))
	}
	return err
}

func (w *workbook) addPerson(c domain.Case, p domain.Person, cells []CaseListCell) {
	line := report.TextCells(c.Number, p.Name(), p.Value(domain.DetailNIK), p.Value(domain.DetailBorn))
	for i, cell := range cells {
		if n, isNumber := parseNumber(cell.String()); isNumber && w.columns[i].kind == Number {
			line = append(line, report.NumberCell(n.low))
		} else {
			line = append(line, report.TextCell(cell.String()))
		}
	}
	w.people.Add(line)
}

func (w *workbook) addServices(c domain.Case, p domain.Person, given []care.Record[care.Service]) {
	numberIfAny := func(n float64) report.Cell { return report.Cell{Number: n, IsNum: n != 0} }
	for _, record := range given {
		s := record.Data
		if !w.matches.wants(services, summarizeService(s).event()) {
			continue
		}
		component := w.matches.labelOf(fixedAttribute("service"), s.Component)
		line := report.TextCells(c.Number, p.Name(), string(s.Day), component, s.Activity, s.Item)
		line = append(line, numberIfAny(float64(s.Amount)), report.TextCell(s.Unit), numberIfAny(float64(s.Value)))
		w.services.Add(line)
	}
}

func (w *workbook) addAnswers(c domain.Case, p domain.Person, s answeredSection, sees forms.Sight) {
	begun := dayOf(s.sheet.At.In(w.cfg.Zone))
	if !w.matches.inPeriod(begun.value()) {
		return
	}
	start := report.TextCells(c.Number, p.Name(), begun.String(), s.title(w.lang), s.section.Title.In(w.lang))
	add := func(question domain.Label, answer report.Cell) {
		w.answers.Add(slices.Concat(start, []report.Cell{report.TextCell(question.In(w.lang)), answer}))
	}
	open, answer := s.form.Open(s.section, s.answer, sees)
	for _, field := range open.Fields {
		given := answer.Values[field.Key]
		if values := answerValues(field, given); len(values) == 1 && values[0].code == "" {
			add(field.Label, report.NumberCell(values[0].low))
		} else if field.Kind == forms.FieldDate && len(given) == 1 && domain.Day(given[0]).Valid() {
			add(field.Label, report.TextCell(given[0]))
		} else if text := s.form.Read(field, answer.Values, w.lang); text != "" {
			add(field.Label, report.TextCell(text))
		}
	}
	for _, score := range s.scores() {
		if s.form.ScoreProtection(score.Key, s.answer).OpenTo(sees) {
			add(score.Title, report.NumberCell(score.Value))
		}
	}
}
