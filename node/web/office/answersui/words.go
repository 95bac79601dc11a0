package answersui

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/band"
	"serasi/node/office/answers"
	"serasi/node/office/report"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

// termsWords say who is counted, and how often.
func (v *pageRequest) termsWords(q answers.Asked) string {
	period := v.T("answers.period.now")
	if q.Period != "" {
		var ends []string
		for month := range strings.SplitSeq(q.Period, "..") {
			ends = append(ends, reportparts.MonthName(v.Ctx, report.Month(month)))
		}
		period = v.T("answers.period.of", "months", strings.Join(ends, " – "))
	}
	return i18n.Dotted(slices.Concat([]string{period}, q.Filters, []string{v.T("answers.repeat." + string(q.Repeat))})...)
}

func (v *pageRequest) questionLine(q answers.Asked) ui.LineProps {
	line := ui.LineProps{Href: questionPath(q.ID), What: v.termsWords(q), WhenNote: i18n.ShortDate(v.Ctx, q.Made)}
	if q.State == answers.Open {
		line.When = v.T("answers.count", "n", q.Answered, "all", q.Expected)
	}
	if q.Own == answers.Undecided && v.May(domain.SignReport) {
		line.Tag, line.TagKind = v.T("answers.waits"), ui.Wait
	}
	return line
}

func inState(all []answers.Asked, state string) []answers.Asked {
	return slices.DeleteFunc(slices.Clone(all), func(q answers.Asked) bool { return q.State != state })
}

func (v *pageRequest) people(r band.Range) string { return reportparts.RangeWords(v.PageRequest, r) }

// countTable has a bar for each row, as long as the middle of its range.
func (v *pageRequest) countTable(caption string, q answers.Asked, t *answers.Table) (string, []string, []ui.CountLine) {
	columns := []string{v.T("answers.group")}
	if len(q.By) > 0 {
		columns[0] = q.By[0]
	}
	total := ui.CountLine{Label: v.T("answers.all")}
	for _, column := range t.Columns {
		columns = append(columns, column.Group.Label)
		total.Figures = append(total.Figures, ui.NavItem{Label: v.people(column.Total)})
	}
	total.Figures = append(total.Figures, ui.NavItem{Label: v.people(t.Total)})
	var lines []ui.CountLine
	for _, row := range t.Rows {
		line := ui.CountLine{Label: row.Group.Label}
		if row.Total.Low > 0 { // else there may be nobody
			line.Share = min(1, float64(row.Total.Low+row.Total.High)/float64(t.Total.Low+t.Total.High))
		}
		for _, people := range append(slices.Clone(row.Cells), row.Total) {
			line.Figures = append(line.Figures, ui.NavItem{Label: v.people(people)})
		}
		lines = append(lines, line)
	}
	return caption, append(columns, v.T("answers.people")), append(lines, total)
}

// balaiStates are in the order of the page: those that the sum lacks come first.
var balaiStates = []string{
	answers.Undecided, answers.Refused, answers.Off, answers.NeedsUpgrade, answers.Unable, answers.Outdated, answers.Answered,
}

func balaiIn(r answers.Result, state string) []answers.Balai {
	return slices.DeleteFunc(slices.Clone(r.Balai), func(b answers.Balai) bool { return b.State != state })
}

func (v *pageRequest) balaiLine(b answers.Balai) ui.NewsProps {
	line := ui.NewsProps{Note: v.WordsIf(b.IsSilent && b.State != answers.Off, "directory.silent")}
	if !b.At.IsZero() {
		line.End = v.T("answers.age", "age", referralparts.AgeWords(v.PageRequest, max(0, domain.Since(v.Now(), b.At))))
	}
	return line
}

func (v *pageRequest) ownActs(action string, own answers.Own) (acts []ui.Act) {
	if own.Hash != "" {
		acts = append(acts, ui.PostTo(action, v.T("answers.agree"), "hash", own.Hash).Filled())
	}
	switch own.State {
	case answers.Undecided:
		acts = append(acts, ui.PostTo(action, v.T("answers.refuse")))
	case answers.Answered, answers.Unable:
		acts = append(acts, ui.PostTo(action, v.T("answers.stop")))
	}
	return acts
}
