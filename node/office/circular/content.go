package circular

import (
	"bytes"
	"encoding/csv"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/question"
)

// The kinds of circular. The words are signed.
const (
	Form     = "form"
	Laws     = "laws"
	Holidays = "holidays"
	Services = "services"
)

// Kinds are all that can be published from a file. See also Withdrawal and Question.
var Kinds = []string{Form, Laws, Holidays, Services}

const (
	maxRows     = 300
	maxHolidays = 60 // twice a usual year. A calendar has room for thirty such years
)

// Content is what the file of a circular says. It has one of these.
type Content struct {
	Form     *forms.Form          `json:"form,omitempty"`
	Laws     []letter.Law         `json:"laws,omitempty"`
	Holidays []care.Holiday       `json:"holidays,omitempty"`
	Services []care.CatalogueLine `json:"services,omitempty"`
	Question *question.Question   `json:"question,omitempty"`

	withdraws *Text
}

func (c Content) name() string {
	switch {
	case c.withdraws != nil:
		return c.withdraws.ID()
	case c.Question != nil:
		return nameOfQuestion(*c.Question)
	case c.Form != nil:
		return c.Form.Code
	case c.Holidays != nil:
		return yearOf(c.Holidays[0])
	case c.Services != nil:
		return Services
	}
	return Laws
}

func yearOf(h care.Holiday) string { return string(h.Day[:min(len(h.Day), len("2006"))]) }

// Read checks the signed file of a circular: a form as JSON, all else as CSV. Nodes of every release must find the same in
// those bytes, so Read decodes nothing; Prepare does that before the officers sign. The error is Invalid.
func Read(kind string, file []byte) (c Content, err error) {
	if len(file) > MaxFile {
		return c, errLargeFile
	}
	file = bytes.TrimPrefix(file, []byte(byteOrderMark))
	list, isList := listKinds[kind]
	switch {
	case isList:
		c, err = list.readSigned(file)
	case kind == Form:
		c.Form = new(forms.Form)
		*c.Form, err = forms.Read(file)
	case kind == Question:
		c.Question = new(question.Question)
		*c.Question, err = question.Read(file)
	case kind == Withdrawal:
		c.withdraws, err = readWithdrawal(file)
	default:
		err = domain.Invalid.Because("this program does not know that kind of circular")
	}
	if err != nil {
		return Content{}, err
	}
	return c, nil
}

const byteOrderMark = "\ufeff"

var errLargeFile = domain.Invalid.Because("the file of a circular has at most %d KiB", MaxFile>>10)

// contentOf reads the file that a text names.
func contentOf(t Text, file []byte) (Content, error) {
	c, err := Read(t.Kind, file)
	if err == nil && c.name() != t.Name {
		return Content{}, domain.Invalid.Because("the file is not about what the text of the circular names")
	}
	if c.Form != nil {
		c.Form.Balai, c.Form.Version = forms.National, t.Version
	}
	return c, err
}

// A listKind is a kind of circular whose file is a table.
type listKind struct {
	columns []string
	maxRows int
	read    func([]listRow) (Content, error)
}

var listKinds = map[string]listKind{
	Laws:     {[]string{"code", "title", "use", "valid_from", "valid_until", "replaced_by", "certainty"}, maxRows, readLaws},
	Holidays: {[]string{"day", "name", "kind"}, maxHolidays, readHolidays},
	Services: {[]string{"component", "name", "valid_from", "valid_until"}, maxRows, readServices},
}

// A listRow has one cell for each column of its listKind.
type listRow struct {
	no    int // as a spreadsheet shows it
	cells []string
}

// field names a cell in a fault.
func (r listRow) field(column string) string { return "line " + strconv.Itoa(r.no) + " " + column }

func (k listKind) readSigned(file []byte) (Content, error) {
	rows := k.signedRows(file)
	if len(rows) == 0 || len(rows) > k.maxRows {
		return Content{}, domain.Invalid.Because("this must be CSV with 1 to %d rows below the heading %s", k.maxRows, k.heading())
	}
	return k.read(rows)
}

func (k listKind) heading() string { return strings.Join(k.columns, ",") }

// signedRows returns the rows below the heading, and none unless the file is CSV that begins with it.
// Spreadsheets in Indonesia put semicolons between the columns.
func (k listKind) signedRows(file []byte) (rows []listRow) {
	r := csv.NewReader(bytes.NewReader(file))
	if bytes.HasPrefix(file, []byte(k.columns[0]+";")) {
		r.Comma = ';'
	}
	records, err := r.ReadAll()
	if err != nil {
		return nil
	}
	if len(records) == 0 || !slices.Equal(records[0], k.columns) {
		return nil
	}
	for i, cells := range records[1:] {
		for j := range cells {
			cells[j] = strings.TrimSpace(cells[j])
		}
		rows = append(rows, listRow{no: i + 2, cells: cells})
	}
	return rows
}

func readHolidays(rows []listRow) (Content, error) {
	var days []care.Holiday
	var f domain.Checker
	for _, r := range rows {
		row := r.cells
		h := care.Holiday{Day: domain.Day(row[0]), Name: row[1], Kind: row[2]}
		f.NeedDay(r.field("day"), h.Day)
		f.Need(r.field("name"), h.Name, domain.MaxValue)
		f.OneOf(r.field("kind"), h.Kind, care.DecreedKinds...)
		if slices.ContainsFunc(days, func(other care.Holiday) bool { return other.Day == h.Day }) {
			f.Addf(r.field("day"), "is there twice")
		}
		if days = append(days, h); yearOf(h) != yearOf(days[0]) {
			f.Addf(r.field("day"), "is of another year than the first")
		}
	}
	if year, _ := strconv.Atoi(yearOf(days[0])); len(f) == 0 && !(care.Calendar{Holidays: days}).Knows(year) {
		return Content{}, domain.Invalid.Because("this is not the whole year: it has no national holiday whose date moves")
	}
	return Content{Holidays: days}, domain.JoinFieldErrors(f...)
}

var isYear = regexp.MustCompile(`^\d{4}$`).MatchString

func readLaws(rows []listRow) (Content, error) {
	var laws []letter.Law
	var f domain.Checker
	for _, r := range rows {
		row := r.cells
		l := letter.Law{Code: row[0], Title: row[1], Use: strings.Fields(row[2]), From: row[3], Until: row[4], ReplacedBy: row[5], Certainty: row[6]}
		f.Need(r.field("code"), l.Code, 80)
		f.Need(r.field("title"), l.Title, domain.MaxValue)
		for _, use := range l.Use {
			f.OneOf(r.field("use"), use, letter.LawUses...)
		}
		if !isYear(l.From) {
			f.NeedDay(r.field("valid_from"), domain.Day(l.From))
		}
		f.Day(r.field("valid_until"), domain.Day(l.Until))
		f.InOrder(r.field("valid_until"), domain.Day(l.From), domain.Day(l.Until))
		f.Text(r.field("replaced_by"), l.ReplacedBy, 80)
		f.OneOf(r.field("certainty"), l.Certainty, "official", "practice", "assumed")
		if slices.ContainsFunc(laws, func(other letter.Law) bool { return strings.EqualFold(other.Code, l.Code) }) {
			f.Addf(r.field("code"), "is there twice")
		}
		laws = append(laws, l)
	}
	return Content{Laws: laws}, domain.JoinFieldErrors(f...)
}

func readServices(rows []listRow) (Content, error) {
	var lines []care.CatalogueLine
	var f domain.Checker
	for _, r := range rows {
		row := r.cells
		l := care.CatalogueLine{Component: row[0], Name: row[1], From: domain.Day(row[2]), Until: domain.Day(row[3])}
		f.OneOf(r.field("component"), l.Component, care.Components...)
		f.Need(r.field("name"), l.Name, 80)
		f.Day(r.field("valid_from"), l.From)
		f.Day(r.field("valid_until"), l.Until)
		f.InOrder(r.field("valid_until"), l.From, l.Until)
		if slices.ContainsFunc(lines, func(other care.CatalogueLine) bool {
			return other.Component == l.Component && strings.EqualFold(other.Name, l.Name)
		}) {
			f.Addf(r.field("name"), "is there twice")
		}
		lines = append(lines, l)
	}
	return Content{Services: lines}, domain.JoinFieldErrors(f...)
}

// use puts content into use at this balai.
func (s *Service) use(tx domain.Tx, c Content) error {
	switch {
	case c.Question != nil: // nothing happens until the head has agreed
		return nil
	case c.Holidays != nil:
		return s.cfg.Care.TakeDecree(tx, c.Holidays)
	case c.Services != nil:
		return s.cfg.Care.TakeCatalogue(tx, c.Services)
	case c.withdraws != nil:
		return withdrawForm(tx, *c.withdraws)
	case c.Laws != nil:
		return letter.PublishLaws(tx, c.Laws)
	}
	return forms.Publish(tx, *c.Form, s.cfg.Clock().UTC())
}
