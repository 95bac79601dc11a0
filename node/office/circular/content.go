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
)

// The kinds of circular. The words are signed.
const (
	Form     = "form"
	Laws     = "laws"
	Holidays = "holidays"
	Services = "services"
)

// Kinds are all that can be published from a file. See also Withdrawal.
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

	withdraws *Text
}

func (c Content) name() string {
	switch {
	case c.withdraws != nil:
		return c.withdraws.ID()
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

// Read checks the file of a circular: a form as JSON, all else as CSV. The error is Invalid.
func Read(kind string, file []byte) (c Content, err error) {
	if len(file) > MaxFile {
		return c, domain.Invalid.Because("the file of a circular has at most %d KiB", MaxFile>>10)
	}
	switch file = bytes.TrimPrefix(file, []byte("\ufeff")); kind {
	case Form:
		c.Form = new(forms.Form)
		*c.Form, err = forms.Read(file)
	case Laws:
		c.Laws, err = readLaws(file)
	case Holidays:
		c.Holidays, err = readHolidays(file)
	case Services:
		c.Services, err = readServices(file)
	case Withdrawal:
		c.withdraws, err = readWithdrawal(file)
	default:
		err = domain.Invalid.Because("this program does not know that kind of circular")
	}
	if err != nil {
		return Content{}, err
	}
	return c, nil
}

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

// rowsOf reads a table that begins with these columns. Spreadsheets in Indonesia put semicolons between them.
func rowsOf(file []byte, most int, columns ...string) ([][]string, error) {
	r := csv.NewReader(bytes.NewReader(file))
	if bytes.HasPrefix(file, []byte(columns[0]+";")) {
		r.Comma = ';'
	}
	rows, err := r.ReadAll()
	if err != nil || len(rows) < 2 || len(rows) > most+1 || !slices.Equal(rows[0], columns) {
		return nil, domain.Invalid.Because("this must be CSV with 1 to %d rows below the heading %s", most, strings.Join(columns, ","))
	}
	for _, row := range rows {
		for i := range row {
			row[i] = strings.TrimSpace(row[i])
		}
	}
	return rows[1:], nil
}

// line names a row as a spreadsheet counts it.
func line(i int) string { return "line " + strconv.Itoa(i+2) }

func readHolidays(file []byte) (days []care.Holiday, err error) {
	rows, err := rowsOf(file, maxHolidays, "day", "name", "kind")
	if err != nil {
		return nil, err
	}
	var f domain.Checker
	for i, row := range rows {
		h := care.Holiday{Day: domain.Day(row[0]), Name: row[1], Kind: row[2]}
		f.NeedDay(line(i)+" day", h.Day)
		f.Need(line(i)+" name", h.Name, domain.MaxValue)
		f.OneOf(line(i)+" kind", h.Kind, care.DecreedKinds...)
		if slices.ContainsFunc(days, func(other care.Holiday) bool { return other.Day == h.Day }) {
			f.Addf(line(i)+" day", "is there twice")
		}
		if days = append(days, h); yearOf(h) != yearOf(days[0]) {
			f.Addf(line(i)+" day", "is of another year than the first")
		}
	}
	if year, _ := strconv.Atoi(yearOf(days[0])); len(f) == 0 && !(care.Calendar{Holidays: days}).Knows(year) {
		return nil, domain.Invalid.Because("this is not the whole year: it has no national holiday whose date moves")
	}
	return days, domain.Faulty(f...)
}

var isYear = regexp.MustCompile(`^\d{4}$`).MatchString

func readLaws(file []byte) (laws []letter.Law, err error) {
	rows, err := rowsOf(file, maxRows, "code", "title", "use", "valid_from", "valid_until", "replaced_by", "certainty")
	var f domain.Checker
	for i, row := range rows {
		l := letter.Law{Code: row[0], Title: row[1], Use: strings.Fields(row[2]), From: row[3], Until: row[4], ReplacedBy: row[5], Certainty: row[6]}
		f.Need(line(i)+" code", l.Code, 80)
		f.Need(line(i)+" title", l.Title, domain.MaxValue)
		for _, use := range l.Use {
			f.OneOf(line(i)+" use", use, letter.LawUses...)
		}
		if !isYear(l.From) {
			f.NeedDay(line(i)+" valid_from", domain.Day(l.From))
		}
		f.Day(line(i)+" valid_until", domain.Day(l.Until))
		f.InOrder(line(i)+" valid_until", domain.Day(l.From), domain.Day(l.Until))
		f.Text(line(i)+" replaced_by", l.ReplacedBy, 80)
		f.OneOf(line(i)+" certainty", l.Certainty, "official", "practice", "assumed")
		if slices.ContainsFunc(laws, func(other letter.Law) bool { return strings.EqualFold(other.Code, l.Code) }) {
			f.Addf(line(i)+" code", "is there twice")
		}
		laws = append(laws, l)
	}
	if err != nil {
		return nil, err
	}
	return laws, domain.Faulty(f...)
}

func readServices(file []byte) (lines []care.CatalogueLine, err error) {
	rows, err := rowsOf(file, maxRows, "component", "name", "valid_from", "valid_until")
	if err != nil {
		return nil, err
	}
	var f domain.Checker
	for i, row := range rows {
		l := care.CatalogueLine{Component: row[0], Name: row[1], From: domain.Day(row[2]), Until: domain.Day(row[3])}
		f.OneOf(line(i)+" component", l.Component, care.Components...)
		f.Need(line(i)+" name", l.Name, 80)
		f.Day(line(i)+" valid_from", l.From)
		f.Day(line(i)+" valid_until", l.Until)
		f.InOrder(line(i)+" valid_until", l.From, l.Until)
		if slices.ContainsFunc(lines, func(other care.CatalogueLine) bool {
			return other.Component == l.Component && strings.EqualFold(other.Name, l.Name)
		}) {
			f.Addf(line(i)+" name", "is there twice")
		}
		lines = append(lines, l)
	}
	return lines, domain.Faulty(f...)
}

// use puts content into use at this balai.
func (s *Service) use(tx domain.Tx, c Content) error {
	switch {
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
