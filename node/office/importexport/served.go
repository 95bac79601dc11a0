package importexport

import (
	"slices"
	"strings"

	"serasi/node/domain"
)

// intakeDays is how long somebody may plausibly still be in intake.
const intakeDays = 14

var (
	ofApplicants = wordsOf("calon usulan pendaftar pendaftaran pemohon permohonan tunggu antrean antrian")
	formStamps   = wordsOf("timestamp capwaktu stempelwaktu")
)

// askIfServed asks once whether the people without a stage are being served, and answers from the file until somebody does.
func (u *Upload) askIfServed(rows []ImportRow, t *tableReader) {
	people, served := 0, 0
	applicants := ofApplicants.any(foldWords(u.Name))
	houseColumn := slices.IndexFunc(u.Headings, func(h string) bool {
		return foldKey(h) != "kelompok" && slices.Contains(houseHeadings, foldKey(h))
	})
	for _, row := range rows {
		if row.Aside == AsideTitle && people == 0 {
			applicants = applicants || ofApplicants.any(foldWords(strings.Join(row.Cells, " ")))
		}
		r := t.begin(row)
		if row.Aside != "" || len(row.Cells) == 0 || r.saysStageOrEnd() {
			continue
		}
		people++
		housed := clean(cellAt(row.Cells, houseColumn)) != "" || houseTitle.MatchString(row.Group)
		if housed || !applicants && r.seemsServed() {
			served++
		}
	}
	if people == 0 {
		u.askAnew(AskServed, nil)
		return
	}
	q := ImportQuestion{
		Key: AskServed, Count: people, Answer: answerNo, Proposed: true,
		ID: "Apakah orang-orang ini sudah dilayani balai?", EN: "Are these people already being served?",
		Choices: []AnswerChoice{
			{Code: answerYes, ID: "Ya, laporan menghitung mereka sejak tanggal masuk", EN: "Yes, the report counts them from their day of intake"},
			{Code: answerNo, ID: "Belum, mereka calon PM dan mulai dari tahap 1", EN: "No, they are applicants and start at stage 1"},
		},
	}
	if 2*served >= people {
		q.Answer = answerYes
	}
	u.askAnew(AskServed, []ImportQuestion{q})
}

func (r *rowReader) saysStageOrEnd() bool {
	if s := r.seek("stage"); s != "" && r.oneCode("stage", s) != "" {
		return true
	}
	s := r.seek("ended")
	return s != "" && !r.pastDay(r.wholeDate(s)).IsZero()
}

func (r *rowReader) seemsServed() bool {
	if slices.ContainsFunc(r.Presence, func(i int) bool { return saysStillHere(cellAt(r.row.Cells, i)) }) {
		return true
	}
	if s := r.seek("ended"); s != "" && r.isYetToLeave(s) {
		return true
	}
	s := r.seek("opened")
	if s == "" || formStamps[foldKey(r.heading())] {
		return false
	}
	came := r.pastDay(r.wholeDate(s))
	return !came.IsZero() && came.Before(r.today.AddDate(0, 0, -intakeDays))
}

// applyServed leaves out a row that speaks of death or leaving: it is marked, and must not raise the report's figure.
func (r *rowReader) applyServed() {
	l := &r.legacy
	answer, _ := r.answerTo(AskServed)
	if answer == answerYes && l.Stage == 0 && r.isStillHere() {
		l.Stage = domain.Implementation
	}
}

// An ImportForecast says what the good rows mean for the monthly report. Once the import runs, it is of the imported rows.
type ImportForecast struct {
	Counted    int `json:"counted" doc:"In this month's report: those being served, and those who left this month"`
	Served     int `json:"served" doc:"Being served now"`
	Former     int `json:"former" doc:"Have left"`
	Applicants int `json:"applicants" doc:"Open cases that the report does not count"`
	Undated    int `json:"undated" doc:"Being served, without a day of intake: they count as admitted on the day of the import"`
	Unassigned int `json:"unassigned" doc:"Open cases without a social worker"`
	NoOrigin   int `json:"noOrigin" doc:"Counted, with an unknown origin"`
}

func (f *ImportForecast) add(r *rowReader) {
	if !r.OfPeople() || r.Format.Type == formatArchive {
		return
	}
	l := r.legacy
	counted := l.FirstStage().NeedsAgreement()
	switch {
	case !l.Ended.IsZero():
		f.Former++
		counted = counted && l.Ended.Year() == r.today.Year() && l.Ended.Month() == r.today.Month()
	case counted:
		f.Served++
	default:
		f.Applicants++
	}
	if l.Ended.IsZero() && l.Intake.Lead == "" {
		f.Unassigned++
	}
	if !counted {
		return
	}
	f.Counted++
	if l.Intake.At.IsZero() {
		f.Undated++
	}
	if r.person().Value(domain.DetailRegion) == "" {
		f.NoOrigin++
	}
}
