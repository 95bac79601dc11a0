package importexport

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// plannedYears is how far ahead a day of leaving may be planned. A later one is a slip.
const plannedYears = 5

var (
	planned = wordsOf("rencana direncanakan perkiraan estimasi target jadwal")
	// A cell says that somebody has not left if it has one of notLeft, and nothing but besideNotLeft.
	notLeft       = wordsOf("masih belum aktif sekarang ini")
	besideNotLeft = wordsOf(`masih belum aktif sekarang ini saat sampai hingga s d sd ada di dalam balai sentra panti asrama tinggal
		dilayani dibina dirawat layanan pelayanan proses berjalan keluar terminasi selesai pulang ditentukan`)
	besideDeath = wordsOf("md keluar alasan terminasi")
)

// saysNotLeft reads a cell under the day or the reason of leaving. A tick there means that the person did leave.
func saysNotLeft(cell string) bool {
	words := foldWords(cell)
	switch {
	case cell == "" || foldKey(cell) == "tidak":
		return true
	case planned[cellAt(words, 0)]:
		return len(signsIn(cell, false)) == 0
	}
	return notLeft.any(words) && besideNotLeft.all(words)
}

// isYetToLeave reports whether the present cell, a day of leaving, is empty, planned, or says that the person is still here.
func (r *rowReader) isYetToLeave(cell string) bool {
	if saysNotLeft(cell) {
		return true
	}
	probe := r.begin(r.row) // so that r is not marked twice
	probe.column = r.column
	day, shortYear, ok := probe.readDay(probe.wholeDate(cell), nil)
	if !ok || len(day) < 4 || len(probe.doubts) > 0 {
		return false
	}
	if year, err := strconv.Atoi(day[:4]); err == nil && shortYear && year < firstIntakeYear { // "30-06-27" was read as 1927
		day = strconv.Itoa(year+100) + day[4:]
	}
	return day > r.today.Format(time.DateOnly) && day <= r.today.AddDate(plannedYears, 0, 0).Format(time.DateOnly)
}

func (r *rowReader) readLeaving(cell string) {
	if r.isYetToLeave(cell) {
		r.keepAsNote()
		return
	}
	r.legacy.Ended = r.pastDay(r.wholeDate(cell))
}

func (r *rowReader) readReason(cell string) {
	if saysNotLeft(cell) && r.dayIsYetToCome() {
		r.keepAsNote()
		return
	}
	r.legacy.Reason = cmp.Or(r.oneCode("reason", cell), "lainnya")
	if !strings.EqualFold(cell, r.legacy.Reason) {
		r.keepAsNote()
	}
}

// reasonInRemarks returns the reason of leaving if a remark says that and nothing else, as "pulang ke keluarga" does.
// It never returns a death, because a remark may be about a relative. actOn marks such a row for a person to read.
func (r *rowReader) reasonInRemarks() string {
	var reasons []string
	for i, c := range r.signColumns {
		cell := clean(cellAt(r.row.Cells, i))
		if c.text != allRemark || !slices.Equal(c.signs(cell), []string{signLeft}) {
			continue
		}
		if codes, isWhole := matchWords("reason", cell); isWhole {
			reasons = withSigns(reasons, codes...)
		}
	}
	if len(reasons) != 1 {
		return ""
	}
	return reasons[0]
}

// dayIsYetToCome is isYetToLeave for the row's day of leaving, from whichever column is being read.
func (r *rowReader) dayIsYetToCome() bool {
	probe := r.begin(r.row)
	return probe.isYetToLeave(probe.seek("ended"))
}

// isStillHere reports whether nothing in the row says that the person left or died.
func (r *rowReader) isStillHere() bool {
	return !r.gone && r.dayIsYetToCome() && saysNotLeft(r.seek("reason"))
}

// abbreviatesDeath finds the heading MD (meninggal dunia). In a cell or beside other words, it may be a degree or a school.
func abbreviatesDeath(heading string) bool {
	words := foldWords(strings.ReplaceAll(heading, ".", ""))
	return slices.Contains(words, "md") && !slices.ContainsFunc(words, func(w string) bool { return !ofStatus[w] && !besideDeath[w] })
}
