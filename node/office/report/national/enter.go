package national

import (
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/report"
)

const (
	maxTables  = 100
	maxEntered = 50_000
	maxUpload  = 1 << 20
)

// A BalaiTable is the month of a balai that has no node, as that balai has counted it.
type BalaiTable struct {
	Balai   string         `json:"balai" doc:"Its code or name"`
	Region  string         `json:"region,omitempty" doc:"Where it is; needed only for a balai that is on no list"`
	Figures map[string]int `json:"figures" doc:"By the code of a column; open, in, out and close are needed. to.BALAI is a route"`

	row int // of a file
}

// Enter signs the tables of balai that cannot sign themselves, all or none, and returns how these balai
// stand now. Small counts are hidden as in this balai's own month. A table that differs from an earlier
// one is a correction, and one that does not add up is flagged.
//
// The error is Invalid, Forbidden, Conflict or Unavailable.
func (s *Service) Enter(ctx context.Context, by domain.Actor, m report.Month, tables []BalaiTable) ([]CountryBalai, error) {
	return s.enter(ctx, by, m, func() ([]BalaiTable, error) { return tables, nil }, func(i int, f domain.FieldError) domain.FieldError {
		f.Field = domain.IndexedFieldName("tables", i) + "." + f.Field
		return f
	})
}

// enter asks for the tables only after the authorizer. where says which of them a fault is in.
func (s *Service) enter(
	ctx context.Context, by domain.Actor, m report.Month, read func() ([]BalaiTable, error),
	where func(int, domain.FieldError) domain.FieldError,
) (lines []CountryBalai, err error) {
	if err := domain.JoinFieldErrors(m.Check()...); err != nil {
		return nil, err
	}
	r, err := s.roll()
	if err != nil {
		return nil, err
	}
	if err := s.cfg.ViewImpersonal(func(tx domain.Tx) error { return s.cfg.Authorizer.Check(tx, by, domain.SignReport, nil) }); err != nil {
		return nil, s.cfg.Deny(ctx, by.Did(domain.SignReport, "enter national "+string(m)), err)
	}
	tables, err := read()
	switch {
	case err != nil:
		return nil, err
	case m < firstMonth || m >= report.MonthOf(s.cfg.Now()):
		return nil, domain.Conflict.Because("only a month that has ended can be entered, and none before 2020")
	case len(tables) == 0 || len(tables) > maxTables:
		return nil, domain.Invalid.Because("enter the figures of 1 to %d balai at a time", maxTables)
	}
	err = s.cfg.Write(ctx, by, domain.SignReport, "enter national "+string(m), func(tx *domain.GuardedTx) (err error) {
		lines, err = s.enterAll(tx, m, r, tables, where)
		return err
	})
	return lines, err
}

func (s *Service) enterAll(tx domain.Tx, m report.Month, r roll, tables []BalaiTable,
	where func(int, domain.FieldError) domain.FieldError) ([]CountryBalai, error) {
	all, err := s.shelfOf(tx, m)
	if err := errors.Join(err, s.mayCorrect()); err != nil {
		return nil, err
	}
	now, before := current(all.now), current(all.earlier)
	r = r.with(now).with(before)
	var faults []domain.FieldError
	var balai []listed
	for i, t := range tables {
		b, f := r.balaiOf(t)
		if st, found := now[b.id]; found && !st.entered() || b.id == string(s.cfg.Balai) {
			f.Addf("balai", "signs its months itself")
		} else if slices.ContainsFunc(balai, func(o listed) bool { return o.id == b.id }) {
			f.Addf("balai", "stands in the table twice")
		} else if _, found := r.find(b.id); !found && len(f) == 0 {
			r = append(r, b)
		}
		for _, fault := range f {
			faults = append(faults, where(i, fault))
		}
		balai = append(balai, b)
	}
	for i, t := range tables {
		c, f := t.counts(m, r, balai[i])
		for _, fault := range f {
			faults = append(faults, where(i, fault))
		}
		if len(faults) > 0 {
			continue
		}
		h, err := s.historyOf(tx, all, balai[i], m)
		if err == nil && !h.says(c) {
			err = s.say(tx, h, c)
		}
		if err != nil {
			return nil, err
		}
	}
	after, err := s.statementsOf(tx, m)
	if err != nil || len(faults) > 0 {
		return nil, errors.Join(err, domain.JoinFieldErrors(faults...))
	}
	return slices.DeleteFunc(linesOf(r, current(after), before), func(line CountryBalai) bool {
		return !slices.ContainsFunc(balai, func(b listed) bool { return b.id == line.ID })
	}), nil
}

// balaiOf adds a balai only with its region, so that a slip in a name does not found one.
func (r roll) balaiOf(t BalaiTable) (b listed, f domain.Checker) {
	name := strings.TrimSpace(t.Balai)
	if f.Need("balai", name, maxName); len(f) > 0 {
		return b, f
	}
	if b, found := r.find(name); found {
		return b, nil
	}
	b = listed{id: slug(name), name: name, region: domain.RegionCode(strings.TrimSpace(t.Region))}
	if b.region == "" || !balaiShape.MatchString(b.id) || domain.IsBalai(domain.BalaiCode(b.id)) {
		f.Addf("balai", "is on no list; correct the name, or give its region to add it")
	}
	f.Region("region", b.region)
	return b, f
}

// counts takes a cluster that is left out as empty if any is given.
func (t BalaiTable) counts(m report.Month, r roll, from listed) (c counts, f domain.Checker) {
	c = counts{}
	columns, routed := columnsOf(m), 0
	for _, code := range slices.Sorted(maps.Keys(t.Figures)) {
		n, field := t.Figures[code], "figures."+code
		name, isRoute := strings.CutPrefix(code, routePrefix)
		to, found := r.find(name)
		switch {
		case isRoute && (!found || to.id == from.id):
			f.Addf("figures", "has a route to no other balai that is known here")
		case !isRoute && !slices.ContainsFunc(columns, func(d described) bool { return d.code == code }):
			f.Addf("figures", "names a figure that the form does not have")
		case n < 0 || n > maxEntered:
			f.Addf(field, "must be a whole number from 0 to %d", maxEntered)
		case isRoute:
			c[routePrefix+to.id] += n
			routed += n
		default:
			c[code] = n
		}
	}
	for _, d := range flowColumns {
		if _, given := t.Figures[d.code]; !given {
			f.Addf("figures."+d.code, "is missing")
		}
	}
	_, hasBeds := c[Beds]
	if _, hasFree := c[Free]; hasBeds != hasFree {
		f.Addf("figures."+Free, "needs the number of beds beside it, and they need it")
	}
	if _, given := c[Moved]; !given && routed > 0 {
		c[Moved] = routed
	}
	if len(withPrefix(c, clusterPrefix)) > 0 {
		for _, d := range clusterColumns(m) {
			c[d.code] += 0
		}
	}
	return c, f
}

// Withdraw takes back a table that was entered by mistake: the balai is missing again.
// The error is that of Enter, or NotFound.
func (s *Service) Withdraw(ctx context.Context, by domain.Actor, m report.Month, balai string) error {
	if err := domain.JoinFieldErrors(m.Check()...); err != nil {
		return err
	}
	return s.cfg.Write(ctx, by, domain.SignReport, "withdraw national "+string(m), func(tx *domain.GuardedTx) error {
		all, err := s.shelfOf(tx, m)
		if err != nil {
			return err
		}
		st, found := statementFor(current(all.now), balai, balai)
		if !found || !st.entered() || st.Balai == string(s.cfg.Balai) {
			return domain.NotFound.Because("no table of this balai was entered for this month")
		}
		h, err := s.historyOf(tx, all, listed{id: st.Balai, name: st.Name, region: st.Region}, m)
		if err := errors.Join(err, s.mayCorrect()); err != nil {
			return err
		}
		return s.say(tx, h, nil)
	})
}

// EnterFile is Enter for an XLSX, ODS or CSV with the columns of Blank. Rows without a figure are passed over.
// A fault in a cell has a field such as rows.7.figures.close.
func (s *Service) EnterFile(ctx context.Context, by domain.Actor, m report.Month, file io.Reader) ([]CountryBalai, error) {
	var tables []BalaiTable
	read := func() ([]BalaiTable, error) {
		content, err := io.ReadAll(io.LimitReader(file, maxUpload+1))
		if err != nil {
			return nil, err
		}
		if len(content) > maxUpload {
			return nil, fileFault("is larger than 1 MiB")
		}
		sheets, err := s.cfg.ReadSheets(content)
		if err == nil {
			tables, err = tablesIn(m, sheets)
		}
		return tables, err
	}
	return s.enter(ctx, by, m, read, func(i int, f domain.FieldError) domain.FieldError {
		f.Field = domain.IndexedFieldName("rows", tables[i].row) + "." + f.Field
		return f
	})
}

func fileFault(words string) error {
	return domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: words})
}

// tablesIn reads the first table whose headings are those of Blank.
func tablesIn(m report.Month, sheets [][][]string) (tables []BalaiTable, err error) {
	for _, rows := range sheets {
		for i, row := range rows {
			codes := make([]string, len(row))
			for j, heading := range row {
				codes[j] = codeOfHeading(m, heading)
			}
			if slices.Contains(codes, balaiHeading.code) && slices.Contains(codes, Closing) {
				return tablesBelow(codes, rows, i)
			}
		}
	}
	return nil, fileFault("lacks the columns of the empty table; download that, and fill it in")
}

// routeHeadings begin the heading of a route, which ends in the name of a balai.
var routeHeadings = []string{"ke ", "to ", routePrefix}

func codeOfHeading(m report.Month, heading string) string {
	heading = strings.ToLower(strings.TrimSpace(heading))
	for _, d := range append(columnsOf(m), balaiHeading, regionHeading) {
		if heading == d.code || heading == strings.ToLower(d.name.ID) || heading == strings.ToLower(d.name.EN) {
			return d.code
		}
	}
	for _, word := range routeHeadings {
		if name, isRoute := strings.CutPrefix(heading, word); isRoute {
			return routePrefix + name
		}
	}
	return ""
}

func tablesBelow(codes []string, rows [][]string, heading int) (tables []BalaiTable, err error) {
	for i, row := range rows[heading+1:] {
		if len(row) > 0 && (row[0] == meaningsTitle.ID || row[0] == meaningsTitle.EN) { // a CSV has all sheets in one
			break
		}
		t := BalaiTable{Figures: map[string]int{}, row: heading + i + 2}
		for j, cell := range row[:min(len(row), len(codes))] {
			switch cell = strings.TrimSpace(cell); {
			case cell == "" || cell == "-" || codes[j] == "":
			case codes[j] == balaiHeading.code:
				t.Balai = cell
			case codes[j] == regionHeading.code:
				t.Region = cell
			default:
				t.Figures[codes[j]] = WholeNumber(cell)
			}
		}
		if len(t.Figures) > 0 {
			tables = append(tables, t)
		}
	}
	if len(tables) == 0 {
		return nil, fileFault("has no row with figures")
	}
	return tables, nil
}

// WholeNumber reads a count as people here write it, 12 or 1.234. Anything else is -1, which Enter refuses.
func WholeNumber(text string) int {
	groups := strings.Split(strings.TrimSpace(text), ".")
	for i, group := range groups {
		if !domain.IsDigits(group) || i > 0 && len(group) != 3 {
			return -1
		}
	}
	if n, err := strconv.Atoi(strings.Join(groups, "")); err == nil {
		return n
	}
	return -1
}
