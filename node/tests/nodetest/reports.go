package nodetest

import (
	"serasi/node/client"
	"serasi/node/office/report"
)

// CountFrom declares the records complete from a month on, so that a new balai has reports of the past.
func (b *Balai) CountFrom(month string) {
	b.c.T.Helper()
	in := client.EditReportEntriesInput{Values: map[string]string{report.CompleteEntry: report.Complete}}
	entries, err := b.As("head").GetReportEntries(background, month)
	b.require("read the entries of a report", err)
	_, err = b.As("head").EditReportEntries(background, month, entries.Version, in)
	b.require("declare a month complete", err)
}
