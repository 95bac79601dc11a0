package partnerintake

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

// FHIR, REST, the partners' pages and paper all report allergies, medicines and warnings as a care.SafetyReport. The
// referral keeps it in its file. Its case gets it at the acceptance, and each later addition at once.

// moreOnSafety is the text of a message that has only a report. The text becomes a note, which every reader of the
// case sees, so it names no medicine.
const moreOnSafety = "Pengirim menambahkan keterangan tentang keselamatan PM."

// heedWarnings makes a referral with a warning a task for today. Its words may name a danger that no list knows.
func (k *Card) heedWarnings(now time.Time, report care.SafetyReport) {
	if len(report.Warnings) > 0 {
		k.Doubted = now
	}
}

// hearSafety keeps what a later message newly reports, and passes it on to the case with the allergies in its text.
func (c *core) hearSafety(tx domain.Tx, rec *record, reported care.SafetyReport, text string) error {
	known := rec.file.wholeReport()
	rec.file.Safety = rec.file.Safety.With(reported)
	rec.heedWarnings(c.now(), reported)
	if rec.Case == "" {
		return nil
	}
	inTexts := allergiesInTexts(known.With(reported), append([]string{text}, reported.Warnings...))
	reported = reported.With(care.SafetyReport{Allergies: inTexts})
	err := c.cfg.Cases.AddReport(tx, rec.Case, rec.sender.Name, reported)
	if errors.Is(err, domain.Conflict) && !rec.partnerHears() {
		// The case has moved, and a refusal would tell the partner so. Staff must pass the report on today.
		rec.Doubted = c.now()
		return nil
	}
	return err
}

// wholeReport is the partner's report, with the allergies that it has named only in a text.
func (f ReferralFile) wholeReport() care.SafetyReport {
	texts := append([]string{f.Need}, f.Safety.Warnings...)
	for _, m := range f.Messages {
		if !m.FromBalai {
			texts = append(texts, m.Text)
		}
	}
	return f.Safety.With(care.SafetyReport{Allergies: allergiesInTexts(f.Safety, texts)})
}

// The lines that FHIR's resources become have their statuses after commas. None of them is a substance.
var (
	statusCodes  = regexp.MustCompile(`, (?:(?:in)?active|resolved|(?:un)?confirmed|provisional|final|completed|high|low)\b`)
	refutedCodes = regexp.MustCompile(`, (?:refuted|entered-in-error)\b`)
)

// allergiesInTexts returns the allergies that some texts name, unless known has them already.
func allergiesInTexts(known care.SafetyReport, texts []string) (found []care.ReportedAllergy) {
	var items []string
	for _, text := range texts {
		lines := slices.DeleteFunc(strings.Split(text, "\n"), refutedCodes.MatchString)
		items = append(items, forms.AllergiesIn(statusCodes.ReplaceAllString(strings.Join(lines, "\n"), ""))...)
	}
	for _, item := range items {
		isKnown := func(a care.ReportedAllergy) bool {
			if item == forms.UnnamedAllergy {
				return !a.Refuted
			}
			return !a.Refuted && care.Allergies{To: a.Substance}.Covers(item)
		}
		if slices.ContainsFunc(known.Allergies, isKnown) || slices.ContainsFunc(found, isKnown) {
			continue
		}
		allergy := care.ReportedAllergy{Substance: domain.Visible(item), Detail: "disebut dalam teks rujukan"}
		if item == forms.UnnamedAllergy {
			allergy.Substance = ""
		}
		found = append(found, allergy)
	}
	return found
}
