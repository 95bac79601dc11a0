package importexport

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/input/namematch"
)

// Values of addressRank.
const (
	villageRank = iota + 5
	subdistrictRank
	regencyRank
	provinceRank
)

var originHeadings = wordsOf("asaldaerah daerahasal")

// takeLonePlaces finds a village or a kabupaten that is the person's, and no part of an address.
func (j *columnJudge) takeLonePlaces() {
	for i := range j.columns {
		c := &j.columns[i]
		t := map[int]Target{villageRank: "village", regencyRank: "regency"}[addressRank(c.words)]
		if originHeadings[foldKey(c.heading)] {
			t = "regency"
		}
		if t == Ignored || c.taken != "note" || c.hidden || !c.shows("address") || j.holder(t) >= 0 {
			continue
		}
		inRun := i > 0 && isAddressPart(j.columns[i-1].words) && !originHeadings[foldKey(c.heading)]
		inAddress := isAddressPart(c.words) && (j.holder("address") >= 0 || j.holder("domicile") >= 0)
		if !inRun && !inAddress && !j.isOfAnotherPlace(i) {
			j.take(i, t)
		}
	}
}

// seekAddressPart moves to the column with one part of an address, and returns its text.
func (r *rowReader) seekAddressPart(of Target, rank int) string {
	for _, c := range r.addressColumns {
		if c.rank != rank || c.of != of {
			continue
		}
		if s := clean(cellAt(r.row.Cells, c.column)); hasLetter(s) && !saysNo(s) {
			r.column = c.column
			return singleSpaced(s)
		}
	}
	return ""
}

// readAddress keeps the village in the text too, because older nodes drop the field.
func (r *rowReader) readAddress(t Target) {
	s := r.address(t)
	if s == "" {
		return
	}
	in := &r.legacy.Intake
	next := len(in.Claims)
	r.claim(domain.DetailKind(t), s, domain.Stated)
	if len(in.Claims) > next {
		in.Claims[next].Village = straightApostrophes(r.seekAddressPart(t, villageRank))
	}
}

// matchOrigin moves to the cell that names the origin. It returns its text, and its code unless that is unclear.
// The domicile is no origin: for a resident it is the balai.
func (r *rowReader) matchOrigin() (text, code string) {
	if text = r.seek("region"); text != "" {
		return text, r.regionCode(text)
	}
	place := namematch.Place{
		Subdistrict: r.seekAddressPart("address", subdistrictRank),
		Province:    r.seekAddressPart("address", provinceRank),
	}
	place.Regency = r.seek("regency")
	if place.Regency == "" || saysNo(place.Regency) {
		place.Regency = r.seekAddressPart("address", regencyRank)
	}
	if place.Regency != "" && !hasLetter(place.Regency) {
		return place.Regency, r.regionCode(place.Regency)
	}
	return place.Regency, r.regions.Match(place)
}

func (r *rowReader) unclearOrigin() string {
	text, code := r.matchOrigin()
	if code != "" {
		return ""
	}
	return text
}

func (t *tableReader) regionQuestion(v unclearValue) ImportQuestion {
	q := v.question
	row := t.RowName(q.Rows[0])
	q.Field, q.ID, q.EN = "region", "Daerah mana yang dimaksud di baris "+row+"?", "Which region is meant in row "+row+"?"
	for _, r := range t.regions.Candidates(v.text) {
		province, _, _ := strings.Cut(r.Code, ".")
		name := strings.Join(slices.Compact([]string{domain.Place(r.Code), domain.Place(province)}), ", ")
		q.Choices = append(q.Choices, AnswerChoice{Code: r.Code, ID: name, EN: name})
	}
	q.Choices = append(q.Choices, AnswerChoice{Code: answerNone, ID: "Tidak diketahui", EN: "Not known"})
	return q
}

func (r *rowReader) readOrigin() {
	text, code := r.matchOrigin()
	switch {
	case text == "":
		code = r.regions.MatchAddress(r.person().Value(domain.DetailAddress))
	case code == "":
		code = r.answeredOrigin(text)
	}
	if code != "" {
		r.claim(domain.DetailRegion, code, domain.Stated)
	}
}

// answeredOrigin keeps an unclear origin as it was written, and returns the code that somebody gave for it, or "".
func (r *rowReader) answeredOrigin(text string) string {
	answer, _ := r.answerTo(valueKey(AskRegion, text))
	if r.target() != "address" {
		r.keepAsNote()
	}
	if answer == "" && r.target() == "region" {
		r.doubt("%s", domain.UnclearPlaceWords)
		if !slices.Contains(r.Targets, "domicile") && hasLetter(text) {
			r.claim(domain.DetailDomicile, singleSpaced(text), domain.Stated)
		}
	}
	if cmp.Or(answer, answerNone) == answerNone {
		return ""
	}
	return answer
}
