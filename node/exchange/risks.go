package exchange

import (
	"slices"
	"strings"
	"unicode/utf8"

	"serasi/node/casework"
)

// An import raises no mark of danger: that alerts the staff on duty, and a register may be years old. It fills the
// case's warning and allergies, and marks the row.
const (
	markDanger  = "may tell of a danger; an import sets no mark of danger, so have the person assessed"
	markAllergy = "may tell of an allergy that is not recorded; enter it with the person's medicines"
)

var (
	dangerPhrases = []string{
		"bunuh diri", "gantung diri", "melukai", "menyakiti diri", "mengakhiri hidup", "suicid", "suisid", "self harm", "self-harm",
		"bahaya", "mengamuk", "agresif", "diancam", "mengancam", "ancaman", "kejang", "epilepsi",
	}
	allergyPhrases = []string{"alergi", "allerg"}
	riskHeadings   = wordsOf("risiko resiko berisiko beresiko risk risks danger peringatan warning kewaspadaan")
	noRisk         = wordsOf(`aman rendah low normal disangkal tidakberisiko tidakadarisiko tidakalergi tidakadaalergi
		tidakadariwayat tidakadariwayatalergi belumdiketahui belumtahu unknown`)
	afterNegation = wordsOf("ada punya memiliki pernah riwayat ber mem")
)

// mentions reports whether a text has one of some phrases, other than as in "tidak ada riwayat alergi".
func mentions(text string, phrases []string) bool {
	text = strings.ToLower(text)
	for _, phrase := range phrases {
		before, rest, found := strings.Cut(text, phrase)
		for ; found; before, rest, found = strings.Cut(rest, phrase) {
			clause := before[strings.LastIndexAny(before, ",;.\n")+1:]
			words := slices.DeleteFunc(foldWords(clause), afterNegation.has)
			if !negators[cellAt(words, len(words)-1)] {
				return true
			}
		}
	}
	return false
}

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
			ofDanger:  t == "alert" || riskHeadings.any(words) || mentions(heading, dangerPhrases),
			ofAllergy: mentions(heading, allergyPhrases),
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
		if c.ofDanger && affirmed || mentions(cell, dangerPhrases) {
			r.doubt(markDanger)
		}
		if c.ofAllergy && affirmed || mentions(cell, allergyPhrases) {
			r.doubt(markAllergy)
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
	if n := utf8.RuneCountInString(joined); n > casework.MaxValue {
		r.noteAndMark("has %d characters; at most %d are possible", n, casework.MaxValue)
		return
	}
	*line = joined
}
