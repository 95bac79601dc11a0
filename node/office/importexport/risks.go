package importexport

import (
	"slices"
	"strings"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// A column of risks marks the person of an open case as in danger. Words in a note may be about anybody, so they
// only mark the row and give a task.
const (
	markRisk       = "marks this person as at high risk; the supervisor is told, and a safety plan is asked for"
	markDanger     = "may tell of a risk; this sets no mark of high risk, but the worker gets a task to check it today"
	markPastDanger = "may tell of a risk; the stay has ended, so nobody gets a task"
	markUntold     = "may tell of a risk, and nobody is told while the row is held; tell the person's worker yourself"
	markAllergy    = "may tell of an allergy that is not recorded; enter it with the person's medicines"

	markUntoldAllergy = "tells of an allergy, and nobody is told while the row is held; say whose row this is"
)

var (
	highRisk       = wordsOf("tinggi sangattinggi risikotinggi resikotinggi risti high veryhigh berat kritis darurat berisiko beresiko")
	allergyPhrases = []string{"alergi", "allerg"}
	riskHeadings   = wordsOf("risiko resiko berisiko beresiko risk risks danger peringatan warning kewaspadaan")
	noRisk         = wordsOf(`aman rendah low normal disangkal tidakberisiko tidakadarisiko tidakalergi tidakadaalergi
		tidakadariwayat tidakadariwayatalergi belumdiketahui belumtahu unknown`)
)

func mentionsDanger(text string) bool { return danger.MentionedIn(text) != "" }

func deniesRisk(cell string) bool { return saysNo(cell) || noRisk[foldKey(cell)] }

// A riskColumn may tell of a danger or an allergy, in its heading or in its cells.
type riskColumn struct {
	column              int
	ofDanger, ofAllergy bool // by its heading
}

func riskColumnsOf(u Upload, signs []signColumn) (all []riskColumn) {
	for i, t := range u.Targets {
		words := foldWords(cellAt(u.Headings, i))
		heading := strings.Join(words, " ")
		c := riskColumn{
			column:    i,
			ofDanger:  t == "alert" || riskHeadings.any(words) || mentionsDanger(heading),
			ofAllergy: danger.Affirms(heading, allergyPhrases),
		}
		isText := (t == "note" || t == "need" || t == "marks") && !signs[i].isName && !slices.Contains(words, "alamat")
		if t != Ignored && t != "allergy" && (c.ofDanger || c.ofAllergy || isText) {
			all = append(all, c)
		}
	}
	return all
}

// markRisks keeps a danger or an allergy from passing as an ordinary note.
func (r *rowReader) markRisks() {
	for _, c := range r.riskColumns {
		r.column = c.column
		cell := cellAt(r.row.Cells, c.column)
		affirmed := (c.ofDanger || c.ofAllergy) && clean(cell) != "" && !deniesRisk(clean(cell))
		if c.ofDanger && affirmed {
			r.readDanger(clean(cell))
		} else if mentionsDanger(cell) {
			r.doubtDanger()
		}
		if c.ofAllergy && affirmed || danger.Affirms(cell, allergyPhrases) {
			r.doubt(markAllergy)
		}
	}
}

// readDanger is for a cell in a column of risks. One that names no known danger, such as "putus sekolah", only marks the row.
func (r *rowReader) readDanger(cell string) {
	kind := danger.MentionedIn(cell)
	named := kind != ""
	if !named && (saysYes(cell) || highRisk[foldKey(cell)]) {
		kind = danger.MentionedIn(strings.Join(foldWords(r.heading()), " "))
		named = true
	}
	if !named || !r.legacy.Ended.IsZero() {
		r.doubtDanger()
		return
	}
	r.legacy.Dangers = danger.Sorted(append(r.legacy.Dangers, kind.Known()))
	r.doubt(markRisk)
}

// doubtDanger marks the row, and has the worker of its case check it on the day of the import.
func (r *rowReader) doubtDanger() {
	if !r.legacy.Ended.IsZero() {
		r.doubt(markPastDanger)
		return
	}
	r.doubt(markDanger)
	r.legacy.Doubtful = true
}

// promises reports whether a mark says what importing its row will do about a danger.
func promises(d CellFault) bool { return d.Words == markRisk || d.Words == markDanger }

func isAboutDanger(d CellFault) bool {
	return promises(d) || d.Words == markPastDanger || d.Words == markUntold
}

func isAboutAllergy(d CellFault) bool { return d.Words == markAllergy || d.Words == markUntoldAllergy }

func (r *rowReader) markUntoldAllergy() {
	if r.legacy.Allergies != "" {
		r.seek("allergy")
		r.doubt(markUntoldAllergy)
	}
}

// withdrawPromises is for a row that is not imported. If it was compared with a case, its news says what will happen.
func (r *ImportRow) withdrawPromises() {
	if r.isPassedOn() {
		r.Doubts = slices.DeleteFunc(r.Doubts, func(d CellFault) bool { return isAboutDanger(d) || isAboutAllergy(d) })
	}
	for i, d := range r.Doubts {
		if promises(d) {
			r.Doubts[i].Words = markUntold
		}
	}
}

func (r *rowReader) readAlert(cell string) {
	r.keepAsNote()
	if !deniesRisk(cell) {
		r.extendLine(&r.legacy.Intake.Alert, r.heading()+": "+cell)
	}
}

func (r *rowReader) readAllergy(cell string) {
	switch {
	case deniesRisk(cell):
		r.keepAsNote()
	case saysYes(cell) || !hasLetter(cell): // it does not say to what
		r.noteAndMark(markAllergy)
	default:
		r.extendLine(&r.legacy.Allergies, cell)
	}
}

// extendLine adds to a field of one line that several columns may fill.
func (r *rowReader) extendLine(line *string, more string) {
	joined := strings.TrimPrefix(*line+"; "+singleSpaced(more), "; ")
	if n := utf8.RuneCountInString(joined); n > domain.MaxValue {
		r.noteAndMark("has %d characters; at most %d are possible", n, domain.MaxValue)
		return
	}
	*line = joined
}
