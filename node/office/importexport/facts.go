package importexport

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
)

// factsOf returns what a row says about its person, for the comparison with a case. A row that was exported from
// that case has many columns which the program has computed, and which are no news.
func (r *rowReader) factsOf(isExported bool) []registerimport.Fact {
	facts := r.allFacts()
	if !isExported {
		return facts
	}
	return slices.DeleteFunc(facts, func(f registerimport.Fact) bool {
		heading := foldWords(f.Label)
		if f.Claim.Kind != "" {
			return isAddressPart(heading) || f.Claim.Kind == domain.DetailRegion
		}
		isField := f.Allergy || f.Leaving != "" || f.Group != ""
		return !isField && !addedToExports.any(heading)
	})
}

var (
	addedToExports = wordsOf("keterangan ket catatan remark remarks note notes risiko resiko peringatan alergi obat")
	ofMedicines    = wordsOf(`obat obatnya pengobatan resep dosis medikasi medicine medicines medication medications
		mg mcg tablet kapsul suntik suntikan injeksi insulin`)
)

func tellsOfMedicine(f registerimport.Fact) bool {
	words := strings.FieldsFunc(strings.ToLower(f.Line()), func(r rune) bool { return !unicode.IsLetter(r) })
	return ofMedicines.any(words) && !saysNo(f.Text)
}

// isAboutPerson is false for the line of a sheet or a row number, which change while the person does not.
func (r *rowReader) isAboutPerson(line noteLine) bool {
	isRowNumber := func(i int) bool {
		if r.Targets[i] == "number" {
			return line.label == formerNumberLabel
		}
		return line == noteLine{cmp.Or(r.Headings[i], "Catatan"), cleanText(cellAt(r.row.Cells, i))}
	}
	return line.label != "Lembar" && !slices.ContainsFunc(r.RowNumbers, isRowNumber)
}

func (r *rowReader) allFacts() (facts []registerimport.Fact) {
	kindUnder, in := r.kindsByHeading(), r.legacy.Intake
	add := func(f registerimport.Fact) {
		f.Kind = cmp.Or(f.Kind, kindUnder[f.Label], registerimport.FactOther)
		isFreeText := f.Kind == registerimport.FactOther && f.Claim.Kind == "" && f.Category == ""
		if isFreeText && tellsOfMedicine(f) {
			f.Kind = registerimport.FactMedicine
		}
		facts = append(facts, f)
	}
	for _, line := range r.notes {
		if r.isAboutPerson(line) {
			add(registerimport.Fact{Label: line.label, Text: line.text})
		}
	}
	if in.Need != "" {
		add(registerimport.Fact{Label: r.headingOf("need"), Text: in.Need})
	}
	for _, c := range in.Claims {
		if c.Standing == domain.Stated {
			add(registerimport.Fact{Label: r.headingOf(Target(c.Kind)), Text: c.Value, Claim: c})
		}
	}
	for _, code := range in.PPKS {
		add(registerimport.Fact{Label: r.headingOf("ppks"), Text: codeName("ppks", code, domain.Indonesian), Category: code})
	}
	if r.legacy.Allergies != "" {
		add(registerimport.Fact{Kind: registerimport.FactAllergy, Label: r.headingOf("allergy"), Text: r.legacy.Allergies, Allergy: true})
	}
	for _, group := range in.Case().Groups() {
		add(registerimport.Fact{Kind: registerimport.FactSecret, Label: "Kelompok rahasia", Text: string(group), Group: group})
	}
	return slices.Concat(facts, r.factsOfStay(), r.factsFromAbove())
}

// headingOf is the heading of a target's column, or else the target's own name.
func (r *rowReader) headingOf(t Target) string {
	if heading := cellAt(r.Headings, slices.Index(r.Targets, t)); heading != "" {
		return heading
	}
	if column, isListed := columnOf(r.Kind, t); isListed {
		return column.ID
	}
	return string(t)
}

// kindsByHeading names the cells that tell of a danger, an allergy, a death or a leaving.
func (r *rowReader) kindsByHeading() map[string]registerimport.FactKind {
	kinds := map[string]registerimport.FactKind{}
	set := func(column int, kind registerimport.FactKind) {
		if r.column = column; column >= 0 && kinds[r.heading()] != registerimport.FactDanger {
			kinds[r.heading()] = kind
		}
	}
	for _, d := range r.doubts {
		if isAboutDanger(d) {
			set(d.Column, registerimport.FactDanger)
		} else if d.Words == markAllergy {
			set(d.Column, registerimport.FactAllergy)
		}
	}
	for i, c := range r.signColumns {
		signs := c.signs(cellAt(r.row.Cells, i))
		hasLeft := slices.Contains(signs, signLeft) || r.Targets[i] == "reason" && !saysNotLeft(r.seek("reason"))
		if slices.Contains(signs, signDied) {
			set(i, registerimport.FactDeath)
		} else if hasLeft && kinds[r.Headings[i]] == "" {
			set(i, registerimport.FactLeaving)
		}
	}
	r.column = -1
	return kinds
}

func (r *rowReader) factsOfStay() (facts []registerimport.Fact) {
	s := r.stayOf()
	if s.From != "" && s.From != s.Until {
		facts = append(facts, registerimport.Fact{
			Kind: registerimport.FactOther, Label: r.headingOf("opened"), Text: string(s.From), Began: s.From,
		})
	}
	if s.Until == "" {
		return facts
	}
	left := registerimport.Fact{Kind: registerimport.FactLeaving, Label: r.headingOf("ended"), Leaving: s.Until}
	left.Text = strings.Join([]string{string(s.Until), r.legacy.Reason}, ", ")
	if s.Died {
		left.Kind = registerimport.FactDeath
	}
	return append(facts, left)
}

// factsFromAbove come from a title or a group. A danger is worded as in the first note of an imported case.
func (r *rowReader) factsFromAbove() (facts []registerimport.Fact) {
	if slices.Contains(r.row.Signs, signDanger) && r.legacy.Ended.IsZero() {
		text := domain.Indonesian.Words(markDanger)
		facts = append(facts, registerimport.Fact{Kind: registerimport.FactDanger, Label: "Perlu dilihat, baris", Text: text})
	}
	if slices.Contains(r.row.Signs, signDied) && r.gone {
		facts = append(facts, registerimport.Fact{Kind: registerimport.FactDeath, Label: "Judul atau kelompok", Text: reasonDied})
	}
	if text := r.leavingFromAbove(); text != "" {
		facts = append(facts, registerimport.Fact{Kind: registerimport.FactLeaving, Label: "Perlu dilihat, baris", Text: text})
	}
	return facts
}

// leavingFromAbove is the mark of a row that is struck through, or stands among those who have left.
func (r *rowReader) leavingFromAbove() string {
	mark, _ := domain.First(r.doubts, func(d CellFault) bool {
		isLeaving := d.Words == markStruck || d.Words == markLeft
		return d.Column < 0 && isLeaving
	})
	return domain.Indonesian.Words(mark.Words)
}
