package caseload

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
)

// wantedForNeed is what a letter asks for if the case has a need but no open goal.
const wantedForNeed = "Asesmen dan layanan untuk kebutuhan tersebut."

// ReferralText returns what a referral is prefilled with. It is the same for the writer and the signer,
// because it leaves out whatever is more confidential than the case. now is in the balai's time zone.
func ReferralText(tx domain.Tx, c domain.Case, now time.Time) (referral.CaseText, error) {
	rows, err1 := care.Read(tx, c.ID, table.Plans, table.Services)
	health, err2 := healthSummary(tx, c, now)
	if err := cmp.Or(err1, err2); err != nil {
		return referral.CaseText{}, err
	}
	var problems, wanted, given []string
	for _, g := range cmp.Or(care.PlanOf(rows.Plans).Best(), &care.Plan{}).Goals {
		if g.Outcome == "tercapai" {
			given = append(given, g.Activity)
			continue
		}
		problems = append(problems, g.Problem)
		wanted = append(wanted, g.Activity+" ("+g.Aim+")")
	}
	const mostServices = 20
	for _, s := range rows.Services {
		if len(given) < mostServices && !slices.Contains(given, s.Data.Activity) {
			given = append(given, s.Data.Activity)
		}
	}
	if len(problems) == 0 && c.Need != "" {
		problems, wanted = []string{c.Need}, []string{wantedForNeed}
	}
	return referral.CaseText{
		Reason: letterField(problems...), Wanted: letterField(wanted...), Given: letterField(given...), Health: letterField(health.HealthText()),
	}, nil
}

// CompleteHealthText returns the health text of a referral with the allergies and medicines of today's chart. It puts
// those that written lacks before it, as far as the field has room, and never shortens written. now is in the balai's time zone.
func CompleteHealthText(tx domain.Tx, c domain.Case, written string, now time.Time) (string, error) {
	s, err := healthSummary(tx, c, now)
	if err != nil {
		return "", err
	}
	// A medicine's name alone is not enough: written may give an earlier dose, or say that it was stopped.
	isQuoted := func(m care.Medicine) bool { return copyrules.Quotes(written, prescriptionText(m)) }
	s.Medicines = slices.DeleteFunc(s.Medicines, isQuoted)
	var added string
	for _, sentence := range s.safetySentences() {
		if strings.Contains(written, sentence) {
			continue
		}
		room := referral.MaxLetter - utf8.RuneCountInString(added+written) - len(" ")
		added += cutSentence(sentence, room)
	}
	return strings.TrimSpace(added + written), nil
}

// cutSentence returns a sentence and a space after it. A sentence that is longer than room ends in an ellipsis, so that
// its reader knows that there is more.
func cutSentence(sentence string, room int) string {
	const shortestOfUse = 40
	letters := []rune(sentence)
	if len(letters) <= room {
		return sentence + " "
	}
	if room < shortestOfUse {
		return ""
	}
	return string(letters[:room-1]) + "… "
}

// healthSummary has the fields of a Summary that HealthText uses.
func healthSummary(tx domain.Tx, c domain.Case, now time.Time) (Summary, error) {
	filled, err := answersFor(tx, c, seesAll)
	if err != nil {
		return Summary{}, err
	}
	s := Summary{Case: c, Findings: forms.Findings{Health: filled.Health()}}
	err = s.addHealth(tx, filled, now, s.reveals)
	return s, err
}

// letterField joins distinct lines, and cuts them to what a field of a referral holds.
func letterField(lines ...string) string {
	var distinct []string
	for _, line := range lines {
		if line != "" && !slices.Contains(distinct, line) {
			distinct = append(distinct, line)
		}
	}
	letters := []rune(strings.ReplaceAll(strings.Join(distinct, "\n"), "\r\n", "\n"))
	return strings.TrimSpace(string(letters[:min(len(letters), referral.MaxLetter)]))
}

// HasPrefilledHealth reports whether a text has the wording in which HealthText gives allergies and medicines.
func HasPrefilledHealth(text string) bool {
	openings := []string{"PM tidak memiliki alergi yang", "PM alergi terhadap ", "PM sedang menggunakan ", "Asesmen menyebut obat "}
	openings = append(openings, reportedOpening)
	return slices.ContainsFunc(openings, func(opening string) bool { return strings.Contains(text, opening) })
}
