package importexport

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport/sheet"
)

// ImportID names one upload of a table. It is an ID like the others.
type ImportID string

// How far an import is. The words are stored.
const (
	ImportMapping  = "mapping"  // uploaded; somebody says what the columns are
	ImportChecking = "checking" // the dry run is under way
	ImportChecked  = "checked"  // every row was tried, and nothing was written
	ImportRunning  = "running"
	ImportDone     = "done"
	ImportUndoing  = "undoing"
	ImportUndone   = "undone"
)

// An Upload is one table that was uploaded, and what became of it.
type Upload struct {
	ID       ImportID       `json:"id"`
	Name     string         `json:"name"` // of the file
	By       domain.UserID  `json:"by"`
	ByName   string         `json:"byName,omitempty"`
	At       time.Time      `json:"at"`
	State    string         `json:"state"`
	Headings []string       `json:"headings"`
	Targets  []Target       `json:"targets"` // of each column
	Defaults ImportDefaults `json:"defaults"`
	Rows     int            `json:"rows"`
	Done     int            `json:"done"` // rows the work under way has been through
	Good     int            `json:"good"` // can be opened
	Bad      int            `json:"bad"`
	Doubles  int            `json:"doubles"` // may be registered already
	Opened   int            `json:"opened"`
	Undone   int            `json:"undone"`
	Kept     int            `json:"kept"`           // were touched since, and stay
	Also     bool           `json:"also,omitempty"` // possible doubles are opened too
	Rounded  bool           `json:"rounded"`        // the NIK column was rounded by a spreadsheet
	American []int          `json:"american,omitempty" doc:"Columns, from 0, whose days are written with the month first, and read so"`
	Mixed    []int          `json:"mixed,omitempty" doc:"Columns, from 0, in which some days can only have the month first and others only the day"`
	Worker   *ImportWorker  `json:"worker,omitempty"` // in whose name it runs
	Version  uint64         `json:"version"`
	Changed  time.Time      `json:"changed"`

	Kind      string        `json:"kind,omitempty" doc:"people, partners, staff, houses, plans, documents or programmes; empty: people"`
	Format    FileFormat    `json:"format,omitzero" required:"false"`
	Sheets    []ImportSheet `json:"sheets,omitempty" doc:"All sheets of the file, also those left out"`
	Marked    int           `json:"marked,omitempty" doc:"Of the good rows, those with something to look at"`
	Aside     int           `json:"aside,omitempty" doc:"Titles, groups, totals and other rows that are nobody"`
	Unsure    []int         `json:"unsure,omitempty" doc:"Columns, from 0, of which only dayOrder can tell whether day or month comes first"`
	DayOrder  string        `json:"dayOrder,omitempty"`
	Words     []WordMeaning `json:"words,omitempty" doc:"Words that are in no list: the 20 most frequent, and those taught"`
	OnlyReady bool          `json:"onlyReady,omitempty" doc:"Marked rows were held back"`

	Questions     []ImportQuestion `json:"questions,omitempty" doc:"What the file alone cannot tell. Rows that depend on an open one are marked"`
	HiddenColumns []int            `json:"hiddenColumns,omitempty" doc:"Columns, from 0, that are hidden in the file"`
	Presence      []int            `json:"presence,omitempty" doc:"Columns, from 0, that say who is still here"`

	Year       int      `json:"year,omitempty" doc:"Of results: the earlier year that the file seems to be of"`
	Programmes []string `json:"programmes,omitempty" doc:"The balai's own, as they were at the dry run"`

	News      int `json:"news,omitempty" doc:"Of the possible duplicates, those whose case gets a note or a task"`
	Unchanged int `json:"unchanged,omitempty" doc:"Of the possible duplicates, those that say nothing new"`
	Known     int `json:"known,omitempty" doc:"Of the possible duplicates, all whose person is surely known. They never open a case"`

	RowNumbers []int `json:"rowNumbers,omitempty" doc:"Columns, from 0, that only count the rows, and so identify nobody"`
	LastRows   bool  `json:"lastRows,omitempty" doc:"The run has come to the rows for which the uploader lacks a grant"`

	Leads    []domain.Colleague `json:"leads,omitempty" doc:"Who could lead a case at the dry run"`
	Forecast ImportForecast     `json:"forecast,omitzero" required:"false"`
}

var importsTable = stored.Table[Upload]{Name: table.Imports}

// Holds returns which of ImportKinds u is.
func (u Upload) Holds() string { return cmp.Or(u.Kind, OfPeople) }

// OfPeople reports whether the rows of u become cases.
func (u Upload) OfPeople() bool { return u.Holds() == OfPeople }

// A FileFormat is the form in which a table came.
type FileFormat struct {
	Type      string `json:"type" doc:"xlsx, ods, html, csv, json or archive"`
	Separator string `json:"separator,omitempty"`
	From1904  bool   `json:"from1904,omitempty" doc:"The workbook counts days from 1904"`
}

// Why a sheet is left out. The words are stored.
const (
	SheetHidden    = "hidden"
	SheetNoTable   = "no table"
	SheetNotChosen = "not chosen"
)

// An ImportSheet is one sheet of an uploaded file.
type ImportSheet struct {
	Name  string     `json:"name"`
	Rows  int        `json:"rows"`
	Left  string     `json:"left,omitempty" doc:"Why it is left out: hidden, no table or not chosen"`
	After int        `json:"after,omitempty" doc:"The numbers of its rows go on from here"`
	Days  DayColumns `json:"days"`
	Sexes []SexCode  `json:"sexes,omitempty" doc:"Letters and digits that mean something of their own in its column of sexes"`
	Year  int        `json:"year,omitempty" doc:"The year that its title or name gives"`
}

// CanBeChosen reports whether the rows of s were kept.
func (s ImportSheet) CanBeChosen() bool { return s.Left == "" || s.Left == SheetNotChosen }

// A RunChoice says which rows are imported beside those that are ready.
type RunChoice struct {
	Doubles   bool // also those that may be registered already
	OnlyReady bool // not those with a mark
}

// An ImportWorker is the user who started the work, as it was decided then: the work goes on in
// that name after a restart.
type ImportWorker struct {
	User  domain.UserID `json:"user"`
	Name  string        `json:"name,omitempty"`
	Roles []domain.Role `json:"roles"`
	Unit  string        `json:"unit,omitempty"`
	Via   string        `json:"via,omitempty"`
}

// Actor returns the actor in whose name the work runs. They proved their identity when they started
// it.
func (w *ImportWorker) Actor() domain.Actor {
	if w == nil {
		return domain.Actor{}
	}
	return domain.Actor{User: w.User, Name: w.Name, Roles: w.Roles, Unit: w.Unit, Via: w.Via, StepUp: true}
}

// Working reports whether the node works on u by itself now.
func (u Upload) Working() bool {
	return u.State == ImportChecking || u.State == ImportRunning || u.State == ImportUndoing
}

// ImportDefaults fill in what the table does not say.
type ImportDefaults struct {
	Urgency domain.Urgency `json:"urgency"`
	Basis   domain.Basis   `json:"basis"`
	Cluster string         `json:"cluster,omitempty"`
	Source  string         `json:"source,omitempty"`
	Unit    string         `json:"unit,omitempty"`
	Lead    domain.UserID  `json:"lead,omitempty"`
}

// A Mapping is what somebody says about the columns of an import.
type Mapping struct {
	Targets  []Target       `json:"targets"`
	Defaults ImportDefaults `json:"defaults"`
	Sheets   []int          `json:"sheets"`   // to take, from 0; nil: as before
	DayOrder string         `json:"dayOrder"` // for Upload.Unsure
	Words    []WordMeaning  `json:"words"`    // to teach
	Answers  []ImportAnswer `json:"answers"`  // to Upload.Questions
}

// Check returns what is wrong with m for an upload.
func (m Mapping) Check(u Upload, known domain.Known) []domain.FieldError {
	f := m.checkAnswers(u)
	if columns := len(u.Headings); len(m.Targets) != columns {
		f.Addf("targets", "must be one for each of the %d columns", columns)
		return f
	}
	seen := map[Target]bool{}
	for i, t := range m.Targets {
		at := domain.IndexedFieldName("targets", i)
		switch _, listed := columnOf(u.Kind, t); {
		case !listed && t != Ignored:
			f.Addf(at, "is not in the list")
		case seen[t] && !t.repeats():
			f.Addf(at, "is there twice")
		case (t == "file") != (u.Targets[i] == "file"):
			f.Addf(at, "the column of files cannot be changed; correct the list and upload it again")
		}
		seen[t] = true
	}
	for _, t := range neededColumns[u.Kind] {
		if c, _ := columnOf(u.Kind, t); !seen[t] {
			f.Addf("targets", "name no column for %s", c.ID)
		}
	}
	if len(f) == 0 && !slices.ContainsFunc(m.Targets, Target.identifies) {
		f.Addf("targets", "name no column with a name, a NIK or a place where somebody was found")
	}
	d := m.Defaults
	c := domain.Case{
		Urgency: d.Urgency,
		Basis:   d.Basis,
		Cluster: d.Cluster,
		Source:  d.Source,
		Unit:    d.Unit,
		Lead:    d.Lead,
	}
	f.Within("defaults", c.Check(known))
	return f
}

var neededColumns = map[string][]Target{
	OfPartners: {"name"},
	OfStaff:    {"name"},
	OfHouses:   {"name"},
	OfPlans:    {"problem", "aim", "component", "activity", "base", "from", "until"},
}

func (m Mapping) checkAnswers(u Upload) (f domain.Checker) {
	f.OneOfOrEmpty("dayOrder", m.DayOrder, DayFirst, MonthFirst)
	u.checkAnswersTo(m.Answers, &f)
	if m.Sheets != nil && len(m.Sheets) == 0 {
		f.Addf("sheets", "is missing")
	}
	if slices.ContainsFunc(m.Sheets, func(i int) bool { return i < 0 || i >= len(u.Sheets) || !u.Sheets[i].CanBeChosen() }) {
		f.Addf("sheets", "is not in the list")
	}
	for i, w := range m.Words {
		at := domain.IndexedFieldName("words", i)
		f.Need(at, w.Word, domain.MaxValue)
		if !slices.ContainsFunc(Choices(w.List), func(c Choice) bool { return w.Code == "" || c.Code == w.Code }) {
			f.Addf(at, "is not in the list")
		}
	}
	return f
}

// What became of a row. The words are stored.
const (
	RowGood   = "good"
	RowBad    = "bad"
	RowDouble = "double"
	RowOpened = "opened"
	RowUndone = "undone"
	RowKept   = "kept"
	RowAside  = "aside"
)

// Beside the states, rows can be listed by these.
const (
	RowsReady   = "ready"   // good, without a mark
	RowsMarked  = "marked"  // good or imported, with a mark
	RowsNews    = "news"    // held, and with news for a case
	RowsUnclear = "unclear" // held, and nobody hears what it says

	RowsKnown     = "known"     // doubles whose person is surely known
	RowsUndecided = "undecided" // the other doubles, which may be registered already
)

// An ImportRow is one row of an uploaded table. Once its case is open only the
// case is kept of it.
type ImportRow struct {
	No     int                   `json:"no"` // of the row in the file, from 1; further sheets count on
	Cells  []string              `json:"cells,omitempty"`
	State  string                `json:"state,omitempty"`
	Faults []CellFault           `json:"faults,omitempty"`
	Doubts []CellFault           `json:"doubts,omitempty"` // to be looked at; they do not block
	Twins  []domain.CaseID       `json:"twins,omitempty"`  // who it may be
	Same   int                   `json:"same,omitempty"`   // an earlier row of the file that may be the same person
	Case   domain.CaseID         `json:"case,omitempty"`
	Number string                `json:"number,omitempty"` // of the case
	Mark   caseload.VersionStamp `json:"mark,omitzero"`    // of the case as it was opened
	Why    string                `json:"why,omitempty"`    // it stays

	Sheet      int           `json:"sheet,omitempty" doc:"From 0"`
	Line       int           `json:"line,omitempty" doc:"Number of the row in its sheet"`
	Kinds      string        `json:"kinds,omitempty" doc:"A letter for each cell: t text, n number, d day, x damaged, ? not said"`
	Places     []int         `json:"places,omitempty" doc:"For each column of its sheet the place among cells, where they differ"`
	Hidden     bool          `json:"hidden,omitempty"`
	Struck     []int         `json:"struck,omitempty" doc:"Columns, from 0, whose text is struck through"`
	Stray      bool          `json:"stray,omitempty" doc:"It stands apart from the list, and has nothing but a name to show that it is somebody"`
	Signs      []string      `json:"signs,omitempty" doc:"What its title, group, sheet or file name speaks of: a secrecy group, died, left or danger"`
	Overlong   bool          `json:"overlong,omitempty" doc:"It has more cells than there are headings"`
	Aside      string        `json:"aside,omitempty" doc:"Why it is nobody: title, headings, numbers, group, total, signature, remark, example, sheet or file"`
	Group      string        `json:"group,omitempty" doc:"The group or house that it stands under"`
	House      *RowDormitory `json:"house,omitempty" doc:"Where the person gets a bed"`
	For        domain.CaseID `json:"for,omitempty" doc:"The case that a goal or a document goes to, or that a known person has"`
	File       *RowFile      `json:"file,omitempty"`
	Made       []string      `json:"made,omitempty" doc:"What the node needs to take the row back"`
	Understood *Understood   `json:"understood,omitempty"`

	Known    string    `json:"known,omitempty" doc:"unchanged, news, not compared (closed to you), again (another stay), handed over or gone"`
	News     []RowNews `json:"news,omitempty"`
	FirstRow int       `json:"firstRow,omitempty" doc:"Of another stay: the row that has the person first"`

	Ungranted bool `json:"ungranted,omitempty" doc:"The uploader lacks its grant. It counts as imported, whether or not its case was new"`
	Settled   bool `json:"settled,omitempty" doc:"The run has held the row, and has done all that follows from it"`
}

var importRowsTable = stored.Table[ImportRow]{Name: table.ImportRows}

func (r ImportRow) kindAt(column int) sheet.Kind { return sheet.Kinds(r.Kinds).At(column) }

// isPlain reports whether a dry run has nothing to say of r. A row is stored so from its upload on, and most stay
// so: the dry run need not write them again.
func (r *ImportRow) isPlain() bool {
	return r.State == RowGood && r.Aside == "" && r.Group == "" && !r.Stray && r.Same == 0 && r.For == "" && r.House == nil &&
		len(r.Faults)+len(r.Doubts)+len(r.Twins)+len(r.Signs)+len(r.Known) == 0
}

// is reports whether r belongs in a list of rows; "" lists all below the headings.
func (r ImportRow) is(state string) bool {
	switch state {
	case "":
		return !r.outsideTable()
	case RowsReady:
		return r.State == RowGood && len(r.Doubts) == 0
	case RowsNews:
		return r.State == RowDouble && r.Known == knownWithNews
	case RowsUnclear:
		return r.State == RowDouble && !r.isPassedOn()
	case RowsKnown:
		return r.State == RowDouble && r.Known != ""
	case RowsUndecided:
		return r.isUnclear()
	case RowsMarked:
		return (r.State == RowGood || r.State == RowOpened) && len(r.Doubts) > 0
	}
	return r.State == state
}

// A CellFault is what is wrong with one cell. Words never repeat what it holds.
type CellFault struct {
	Column int    `json:"column"` // from 0; -1: the row as a whole
	Words  string `json:"words"`
}
