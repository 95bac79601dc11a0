package importexport

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/referrals/programme"
)

const (
	keyRegister = "register"
	keyResult   = "result"
	keyDay      = "day"
	dtsen       = "DTSEN"
)

var (
	decilePattern = regexp.MustCompile(`(?i)^(?:desil *|d)?(?:(\d{1,2})(?:\.0)?|(\d{1,2}) *(?:-|–|s/?d|s\.d\.?) *(\d{1,2}))$`)
	// besideProgramme may stand with the name of a programme above a column of yes and no.
	besideProgramme = wordsOf("penerima kepesertaan peserta status bansos bantuan program terdaftar menerima dapat masuk jenis sosial di ya tidak")
	// otherRegisters ranked families before DTSEN, or beside it.
	otherRegisters = wordsOf("p3ke regsosek bdt pbdt ppls bkkbn")
	saysWhen       = wordsOf("tahun tanggal periode bulan waktu")
)

// programmeOf returns the programme that a heading names, or "".
func programmeOf(heading string, own []string) string {
	bare := slices.DeleteFunc(foldWords(heading), func(w string) bool { return besideProgramme[w] || domain.BirthYear(w) != 0 })
	for _, key := range []string{foldKey(heading), strings.Join(bare, "")} {
		if name, ok := domain.First(own, func(name string) bool { return foldKey(name) == key }); ok {
			return name
		}
		if codes := builtInWords()["programme"][key]; len(codes) == 1 && !slices.Contains(care.CivilKinds, codes[0]) {
			return codes[0]
		}
	}
	return ""
}

// resultOf reads a cell under the name of a programme.
func resultOf(cell string) string {
	switch codes, whole := matchWords("result", cell); {
	case whole && len(codes) == 1:
		return codes[0]
	case saysYes(cell) || cell == "1":
		return caseload.OutcomeVerified
	case saysNo(cell):
		return caseload.OutcomeNone
	}
	return ""
}

// takeProgrammes finds the columns of a list that has one for each programme.
func (j *columnJudge) takeProgrammes() {
	long := j.wholeFor("programme") >= 0
	for i := range j.columns {
		c := &j.columns[i]
		if !c.settled && programmeOf(c.heading, j.programmes) != "" && c.most(func(s string) bool { return resultOf(s) != "" }) &&
			(!long || !c.whole()) {
			j.take(i, "enrolled")
		}
	}
}

// judgeResults asks where a list seems to be of another register than DTSEN, or of an earlier year.
func (u *Upload) judgeResults(rows []ImportRow) {
	var register, day []ImportQuestion
	above := []string{u.Name}
	year, yearAt := 0, []int(nil)
	for _, s := range u.Sheets {
		above, year = append(above, s.Name), max(year, s.Year)
	}
	for _, r := range rows {
		if r.Aside == AsideTitle {
			above = append(above, r.Cells...)
		}
	}
	namesOther := func(text string) bool { return otherRegisters.any(foldWords(text)) }
	inHeading := slices.IndexFunc(u.Headings, namesOther)
	if at := slices.Index(u.Targets, "decile"); at >= 0 && (inHeading >= 0 || slices.ContainsFunc(above, namesOther)) {
		register = []ImportQuestion{{
			Key: keyRegister, Field: "decile",
			ID: "Berkas ini menyebut register lain. Apakah desilnya dari DTSEN?", EN: "This file names another register. Are its deciles those of DTSEN?",
			Choices: []AnswerChoice{
				{Code: answerYes, ID: "Ya, dari DTSEN", EN: "Yes, of DTSEN"},
				{Code: answerNo, ID: "Bukan: jangan dicatat sebagai DTSEN", EN: "No: do not enter them as DTSEN"},
			},
		}}
		if inHeading >= 0 {
			register[0].Columns = []int{at}
		}
	}
	year = max(year, yearIn(strings.ReplaceAll(u.Name, "-", " ")))
	for i, t := range u.Targets {
		if words := foldWords(u.Headings[i]); t == "enrolled" || t == "decile" {
			year = max(year, yearIn(u.Headings[i]))
		} else if t == Ignored && saysWhen.any(words) && !slices.Contains(words, "lahir") {
			if latest := latestYear(rows, i); latest > 0 {
				year, yearAt = latest, []int{i}
			}
		}
	}
	if u.Year = 0; !slices.Contains(u.Targets, "from") && year > 0 && year < u.At.Year() {
		u.Year, day = year, []ImportQuestion{{
			Key: keyDay, Columns: yearAt,
			ID: fmt.Sprintf("Berkas ini tampaknya dari tahun %d. Hasilnya menurut keadaan tanggal berapa?", year),
			EN: fmt.Sprintf("This file seems to be of %d. Of which day are its results?", year),
		}}
	}
	u.askAnew(AskRegister, register)
	u.askAnew(AskDay, day)
	u.askAnew(AskResult, u.askForResult(rows))
}

// askForResult is for a list that names programmes beside people, and does not say what became of them.
func (u Upload) askForResult(rows []ImportRow) []ImportQuestion {
	at := slices.Index(u.Targets, "programme")
	namesOther := func(r ImportRow) bool {
		codes, _ := matchWords("programme", cellAt(r.Cells, at))
		return r.Aside == "" && !slices.Equal(codes, []string{dtsen})
	}
	if at < 0 || slices.Contains(u.Targets, "result") || !slices.ContainsFunc(rows, namesOther) {
		return nil
	}
	q := ImportQuestion{
		Key: keyResult, Columns: []int{at},
		ID: "Tidak ada kolom hasil. Bagaimana keadaan program di kolom " + u.columnName(at) + "?",
		EN: "There is no column of results. How do the programmes in column " + u.columnName(at) + " stand?",
	}
	for _, c := range Choices("result") {
		q.Choices = append(q.Choices, AnswerChoice{Code: c.Code, ID: c.Name.ID, EN: c.Name.EN})
	}
	return []ImportQuestion{q}
}

func latestYear(rows []ImportRow, column int) (year int) {
	for _, r := range rows {
		if s := cellAt(r.Cells, column); r.Aside == "" && len(s) < 40 {
			year = max(year, yearIn(strings.NewReplacer("-", " ", "/", " ", ".", " ").Replace(s)))
		}
	}
	return year
}

// dayOfResults is the row's own, else the one that was answered, else today. The results of an old list must not
// pass for today's, so until somebody answers they are of the first day of its year.
func (r *rowReader) dayOfResults() domain.Day {
	day := r.dayOf("from")
	if answer, asked := r.answerTo(keyDay); asked {
		if day = domain.Day(answer); answer == "" {
			day = domain.Day(fmt.Sprint(r.Year, "-01-01"))
			r.doubt("the day of these results is not known; answer the question about it")
		}
		r.keep("from", string(day))
	}
	if day = cmp.Or(day, domain.DayOf(r.today)); day > domain.DayOf(r.today) {
		r.fault("is in the future")
	}
	return day
}

// readDecile puts a decile into o, and reports whether DTSEN has ranked the family. A range has no field of its own.
func (r *rowReader) readDecile(o *caseload.Outcome) (ranked bool) {
	s := r.seek("decile")
	m := decilePattern.FindStringSubmatch(s)
	number := func(i int) int {
		n, _ := strconv.Atoi(m[i]) // digits or nothing
		return n
	}
	switch answer, asked := r.answerTo(keyRegister); {
	case s == "" || answer == answerNo || saysNone.MatchString(s):
	case asked && answer == "":
		r.doubt("may be a decile of another register than DTSEN; answer the question about it")
	case m != nil && number(1) >= 1 && number(1) <= 10:
		o.Decile, ranked = number(1), true
		r.keep("decile", m[1])
	case m != nil && number(2) >= 1 && number(2) < number(3) && number(3) <= 10:
		o.Source, ranked = o.Source+", desil "+r.keep("decile", m[2]+"–"+m[3]), true
	default:
		r.doubt("must be 1 to 10")
		return true
	}
	return ranked
}

// readOutcomes reads what an office says of one person: the programmes that the row names, or one in each column.
// A decile in a table that names no programme in its rows is one of DTSEN.
func (r *rowReader) readOutcomes() {
	r.readWhose()
	plain := caseload.Outcome{Source: cmp.Or(r.textOf("source"), "impor tabel"), Day: r.dayOfResults()}
	ranking := plain
	ranking.Number = r.textOf("member")
	ranked := r.readDecile(&ranking)
	add := func(o caseload.Outcome, programme, state string) {
		have, twice := domain.First(r.record.outcomes, func(have caseload.Outcome) bool { return have.Programme == programme })
		if twice && have.State != state && programme != dtsen {
			r.doubt("differs from an earlier column for the same programme, which was taken")
		} else if !twice {
			o.Programme, o.State = r.keep("programme", programme), r.keep("result", state)
			r.record.outcomes = append(r.record.outcomes, o)
		}
	}
	wide := slices.Contains(r.Targets, "enrolled")
	for i, t := range r.Targets {
		if r.column = i; t == "enrolled" && clean(cellAt(r.row.Cells, i)) != "" {
			programme, state := programmeOf(r.Headings[i], r.Programmes), resultOf(clean(r.row.Cells[i]))
			switch {
			case programme == "":
				r.doubt("names no programme that this balai knows")
			case state == "":
				r.doubt("gives no result")
			case programme == dtsen:
				add(ranking, programme, state)
			default:
				add(plain, programme, state)
			}
		}
	}
	switch named := r.seek("programme"); {
	case r.column >= 0 || !wide && !slices.Contains(r.Targets, "decile"):
		programmes, state := r.programmesIn(named), r.oneCode("result", r.seek("result"))
		if answer, _ := r.answerTo(keyResult); answer != "" {
			state = answer
		}
		if state == "" && ranked && !slices.Contains(r.Targets, "result") && slices.Equal(programmes, []string{dtsen}) {
			state = caseload.OutcomeVerified
		} else if state == "" {
			r.fault("gives no result")
		}
		for _, programme := range programmes {
			add(ranking, programme, state)
		}
	case slices.Contains(r.Targets, "result"):
		if state := r.oneCode("result", r.seek("result")); state != "" && (ranked || r.seek("decile") == "") {
			add(ranking, dtsen, state)
		}
	case ranked:
		add(ranking, dtsen, caseload.OutcomeVerified)
	}
	if r.column = -1; len(r.record.outcomes) == 0 && len(r.faults) == 0 {
		r.fault("gives no result")
	}
}

// programmesIn reads a cell that names one programme, or several: "PKH, BPNT".
func (r *rowReader) programmesIn(cell string) []string {
	if own, ok := domain.First(r.Programmes, func(name string) bool { return foldKey(name) == foldKey(cell) }); ok {
		return []string{own}
	}
	if codes, whole := matchWords("programme", cell); whole && len(codes) > 1 {
		return codes
	}
	if code := r.oneCode("programme", cell); code != "" {
		return []string{code}
	}
	r.fault("names no programme that this balai knows")
	return nil
}

func outcomeKeys(of domain.CaseID, all []caseload.Outcome) (keys []string) {
	for _, o := range all {
		keys = append(keys, fmt.Sprint(of, "/", o.Programme, "/", o.State, "/", o.Day, "/", o.Decile))
	}
	return keys
}

// outcomeReceipt is how many words the receipt of one outcome has.
const outcomeReceipt = 2

func (svc *Service) enterOutcomes(tx domain.Tx, by domain.Actor, all []caseload.Outcome, r *ImportRow) error {
	for _, o := range all {
		number, receipt, err := svc.cfg.Cases.EnterOutcome(tx, by, domain.AddToCase, r.For, o)
		if err != nil {
			withdrawErr := svc.withdrawOutcomes(tx, by, *r)
			return errors.Join(err, withdrawErr)
		}
		r.Number, r.Made = number, append(r.Made, receipt...)
	}
	return nil
}

// withdrawOutcomes takes back all that it can, and returns why one stays.
func (svc *Service) withdrawOutcomes(tx domain.Tx, by domain.Actor, r ImportRow) (refused error) {
	for receipt := range slices.Chunk(r.Made, outcomeReceipt) {
		err := svc.cfg.Cases.WithdrawOutcome(tx, by, r.For, receipt)
		if err != nil && !isRefusal(err) {
			return err
		}
		refused = cmp.Or(refused, err)
	}
	return refused
}

// outcomeCase picks, among the cases of one NIK, the one that waits for this answer, else the open one.
// It looks only at cases that the importer may find, and returns no case if two fit equally. refuses says that
// a no meets a proposal that is under way.
func (d *dryRun) outcomeCase(tx domain.Tx, ids []domain.CaseID, all []caseload.Outcome) (best domain.Case, refuses bool, err error) {
	bestRank := 0
	for _, id := range ids {
		if !d.svc.may(tx, d.by, domain.Find, id) {
			continue
		}
		c, err := domain.CaseOf(tx, id)
		waits, refused := false, false
		for _, o := range all {
			pending, failed := programme.Pending(tx, id, o.Programme)
			waits, refused, err = waits || pending, refused || pending && o.State == caseload.OutcomeNone, cmp.Or(err, failed)
		}
		if err != nil {
			return best, false, err
		}
		rank := 1
		if waits {
			rank = 3
		} else if c.State != domain.Closed {
			rank = 2
		}
		if rank > bestRank {
			best, bestRank, refuses = c, rank, refused
		} else if rank == bestRank {
			best = domain.Case{}
		}
	}
	return best, refuses, nil
}

// findOutcomeCase matches by case number or NIK, never by name: offices spell names in their own way.
func (d *dryRun) findOutcomeCase(tx domain.Tx, r *rowReader) (domain.CaseID, error) {
	row := r.caseKeys()
	c, refuses, err := d.outcomeCase(tx, d.cases[cmp.Or(row[0], row[1])], r.record.outcomes)
	if r.seek("nik"); err != nil || c.ID == "" || row[0] == "" && len(row[1]) != 16 {
		r.fault("the NIK or the case number must fit exactly one case")
		return "", err
	}
	if err := d.svc.cfg.Authorizer.Check(tx, d.by, domain.AddToCase, &c); err != nil {
		_, words := domain.Explain(err)
		r.fault("%s", words)
		return "", nil
	}
	p, personErr := domain.PersonOf(tx, c)
	here := caseKeysOf(c.Number, p)
	if row[1] != "" && here[1] == "" {
		r.doubt("the case has no NIK yet; enter this one there")
	} else if row[1] != "" && here[1] != row[1] {
		r.fault("the NIK or the case number must fit exactly one case")
	}
	if r.seek("name"); row[2] != "" && row[2] != here[2] {
		r.doubt("differs from the name in the case")
	}
	if r.seek("result"); refuses {
		r.doubt("counts as the refusal of a proposal that is under way")
	}
	for _, o := range r.record.outcomes {
		known, failed := caseload.OutcomesOf(tx, c.ID, o.Programme)
		for _, key := range outcomeKeys(c.ID, known) {
			d.here[key] = true
		}
		err = cmp.Or(err, failed)
	}
	return c.ID, cmp.Or(personErr, err)
}
